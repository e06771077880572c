/* Any text as a guest's network settings, in every format: the names that come
 * out are safe in a udev rule and a path, and no two NICs share a slot. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/guestedit/guestnet_priv.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
check(const struct guestnet_old *old, const struct guestnet_new *n)
{
	for (int i = 0; i < n->net.nnics; i++)
		if (n->names[i][0] == '\0' ||
		    strpbrk(n->names[i], "/.\"\\$%*: \n") != NULL)
			abort();
	for (int i = 0; i < old->nnics; i++)
		for (int j = 0; j < i; j++)
			if (old->nics[i].slot >= 0 &&
			    old->nics[i].slot == old->nics[j].slot)
				abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	static const char *const macs[] = { "00:16:3e:00:00:01", NULL };
	char *text = x_strndup(n > 0 ? (const char *)data : "", n);
	struct guestnet_old old = { .nnics = 0 };
	struct guestnet_new new = { .via_network_manager = false };
	const struct guestnet_profile p =
	    guestnet_read_profile(GUESTNET_KEYFILE, "", text);
	struct buf out;

	if (guestnet_outranks(&p, &p))
		abort();
	for (int format = GUESTNET_FORMATS; format-- > 0;)
		guestnet_read(&old, (enum guestnet_format)format, "ifcfg-em1",
		    text);
	if (netspec_read(&new.net, "192.0.2.7/24", NULL, NULL, NULL) != 0 ||
	    netspec_set_nics(&new.net, macs, 2, NULL) != 0)
		abort();
	netspec_inherit(&new.net, old.gateways, old.dns);
	guestnet_assign(&old, &new);
	check(&old, &new);
	buf_init(&out, 65536);
	guestnet_translate(&out, text, &old, &new.net);
	buf_free(&out);
	x_free(text);
	return 0;
}
