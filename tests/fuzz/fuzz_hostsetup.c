/* Any bytes as a host's set-up, and as a disk specification. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/xen/diskspec.h"
#include "core/xen/hostsetup.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char path[DISK_PATH_MAX], canonical[DISK_PATH_MAX];
	struct arena a = { NULL };
	struct hostsetup s;
	struct obs_disk d;

	hostsetup_read(&s, &a, (const char *)data, n);
	for (size_t i = 0; i < s.n; i++) {
		if (hostsetup_get(&s, s.v[i].kind, s.v[i].key) == NULL)
			abort();
		if (!diskspec_read(&d, &a, s.v[i].value) ||
		    !diskspec_path(path, &d))
			continue;
		diskspec_canonical(canonical, path);
		if (canonical[0] != '/' || strlen(canonical) > strlen(path))
			abort();
	}
	arena_free(&a);
	return 0;
}
