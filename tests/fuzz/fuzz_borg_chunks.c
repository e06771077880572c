/* Any dump of an archive gives chunks, and a gap only if it lists one. */
#include <stdlib.h>
#include <string.h>

#include "backends/backup/borg_chunks.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup((const char *)data, n), *rest;
	bool is_repaired = strstr(text, "chunks_healthy") != NULL;
	struct borg_chunks chunks = { 0 };
	struct borg_chunks_parser parser = { .out = &chunks };

	for (const char *line = strtok_r(text, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest))
		borg_chunks_parse_line(&parser, line);
	if (borg_chunks_lost_bytes(&chunks) > 0 && !is_repaired)
		abort();
	borg_chunks_free(&chunks);
	x_free(text);
	return 0;
}
