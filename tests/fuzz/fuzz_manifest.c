/* Any bytes as a backup's manifest: each disk it accepts has a name and size.
 */
#include <stdint.h>
#include <stdlib.h>

#include "backends/backup/manifest.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup(n > 0 ? (const char *)data : "", n);
	struct manifest_disks m;

	if (manifest_parse(&m, text, NULL) == 0)
		for (size_t i = 0; i < m.n; i++)
			if (m.v[i].vdev[0] == '\0' || m.v[i].bytes <= 0)
				abort();
	x_free(text);
	return 0;
}
