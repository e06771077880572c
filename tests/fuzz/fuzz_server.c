/* Any survey can be judged, and no interfaces file gets its bridge twice. */
#include <stdlib.h>
#include <string.h>

#include "core/hosts/ifupdown.h"
#include "core/hosts/provision.h"
#include "core/hosts/uplink.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
rewrite(const char *text)
{
	struct ifupdown_bridge first = { "br0", "eth0", "eth0", 9000 };
	struct ifupdown_bridge second = { "br1", "eth0", "eth0", 9000 };
	struct buf once, twice;

	buf_init(&once, IFUPDOWN_MAX);
	buf_init(&twice, IFUPDOWN_MAX);
	if (ifupdown_add_bridge(&once, NULL, text, &first, NULL) == 0 &&
	    (strstr(once.p, "auto br0\n") == NULL ||
		strstr(once.p, "\niface br0 ") == NULL ||
		ifupdown_add_bridge(&twice, NULL, once.p, &second, NULL) == 0))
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
	struct buf words = BUF_INIT(IFUPDOWN_MAX);
	struct err err;

	if (server_read(&s, &mem, text, &err) == 0) {
		for (enum provision_part part = 0; part <= PROVISION_KEEP_XEN;
		     part++)
			if (provision_lacks(&s, part))
				provision_check(&s, part, &err);
		uplink_advise(&words, &s);
		uplink_warn_of_part(&words, "host", &s, PROVISION_BRIDGE);
		text = s.interfaces;
	}
	rewrite(text);
	buf_free(&words);
	arena_free(&mem);
	return 0;
}
