/* Any bytes as a corosync.conf. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/hosts/nodelist.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup((const char *)data, n);
	struct nodelist l;
	size_t at = 0;

	if (nodelist_read(&l, text) == 0) {
		for (const struct nodelist_node *x = l.v; x < l.v + l.n; x++) {
			if (x->from < at || x->to <= x->from ||
			    nodelist_find(&l, x->name) == NULL)
				abort();
			at = x->to;
		}
		if (at > strlen(text) || l.two_node >= strlen(text))
			abort();
	}
	x_free(text);
	return 0;
}
