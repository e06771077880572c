/* Any text as a PCI address or vif, and any two lines as a subnet and its
 * range. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/config/confnet.h"
#include "core/xen/pcispec.h"
#include "core/xen/vifspec.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup(n > 0 ? (const char *)data : "", n), *rest;
	char once[PCISPEC_ADDRESS], twice[PCISPEC_ADDRESS], ip[CONFNET_TEXT];
	struct conf_network net = { .name = NULL };
	struct confnet_span range;
	struct buf others = BUF_INIT(BUF_UNLIMITED);
	char value[OBS_TEXT_MAX + 1];

	vifspec_put_others(&others, text, (const char *[]){ "vlan", NULL });
	if (vifspec_get(value, others.p, "vlan"))
		abort();
	buf_free(&others);
	if (pcispec_read(once, text) &&
	    (!pcispec_read(twice, once) || strcmp(once, twice) != 0))
		abort();
	net.subnet = strtok_r(text, "\n", &rest);
	net.range = strtok_r(NULL, "\n", &rest);
	if (confnet_range(&range, &net) &&
	    (range.first > range.last ||
		!confnet_has(&net, confnet_text(ip, range.first)) ||
		!confnet_has(&net, confnet_text(ip, range.last))))
		abort();
	x_free(text);
	return 0;
}
