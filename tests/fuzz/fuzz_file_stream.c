/* Any bytes as a result from a host. Only the expected name may appear. */
#include <stdlib.h>
#include <unistd.h>

#include "backends/hasync/file_stream.h"
#include "backends/step/files.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	enum { PIPE_HOLDS = 4096 };
	static struct file_stream s;
	char folder[] = "/tmp/xendeck-fuzz-XXXXXX", *result;
	int ends[2];

	if (n > PIPE_HOLDS)
		return 0;
	if (mkdtemp(folder) == NULL || pipe(ends) != 0 ||
	    write(ends[1], data, n) != (ssize_t)n)
		abort();
	close(ends[1]);
	s.in = ends[0];
	file_stream_receive(&s, folder, "result", true, NULL);
	close(ends[0]);
	result = x_asprintf("%s/result", folder);
	if (files_remove_tree(result, NULL) != 0 || rmdir(folder) != 0)
		abort();
	x_free(result);
	return 0;
}
