/* Any survey can be judged, and no interfaces file gets its bridge twice. */
#include <stdlib.h>
#include <string.h>

#include "core/hosts/ifupdown.h"
#include "core/hosts/provision.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
rewrite(const char *text)
{
	struct buf once, twice;

	buf_init(&once, IFUPDOWN_MAX);
	buf_init(&twice, IFUPDOWN_MAX);
	if (ifupdown_add_bridge(&once, text, "eth0", "br0", NULL) == 0 &&
	    (strstr(once.p, "\nauto br0\niface br0 ") == NULL ||
		ifupdown_add_bridge(&twice, once.p, "eth0", "br1", NULL) == 0))
		abort();
	buf_free(&once);
	buf_free(&twice);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct server s = { .goal = { 1 << 20, "br0", "vg0", "pool", "/dev/sdb",
				0 } };
	struct arena mem = { NULL };
	const char *text =
	    arena_strndup(&mem, n > 0 ? (const char *)data : "", n);
	struct err err;

	if (server_read(&s, &mem, text, &err) == 0) {
		for (enum provision_part part = 0; part <= PROVISION_REBOOT;
		     part++)
			if (provision_lacks(&s, part))
				provision_check(&s, part, &err);
		text = s.interfaces;
	}
	rewrite(text);
	arena_free(&mem);
	return 0;
}
