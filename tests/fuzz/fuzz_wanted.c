/* A record of a wanted VM is refused, or has a known state and no unknown host.
 */
#include <stdlib.h>

#include "core/base/mem.h"
#include "core/model/wanted.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup((const char *)data, n);
	struct wanted w;
	struct conf conf;

	conf_init(&conf);
	if (wanted_read(&w, &conf,
		&(struct notice){ NOTICE_WANTED, 0, "web", text, 1 }) &&
	    (w.state >= WANTED_STATES || w.host != MODEL_NONE))
		abort();
	conf_free(&conf);
	x_free(text);
	return 0;
}
