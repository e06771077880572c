/* Finds receivers of alarms that go down with the cluster. It knows a VM by its
 * address or its name. Where sendmail or a script delivers is unknown. */
#include "core/protect/own_relay.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/weburl.h"
#include "core/model/vmaddress.h"

static bool
is_address(struct vmaddress a, const char *server)
{
	return a.text != NULL && strlen(server) == (size_t)a.len &&
	    strncasecmp(a.text, server, (size_t)a.len) == 0;
}

/* The VM "mail" may be mail.example.net. */
static bool
serves(const struct vm *vm, const char *server, const struct model *m)
{
	size_t n = strlen(vm->name);

	if (strncasecmp(vm->name, server, n) == 0 &&
	    (server[n] == '\0' || server[n] == '.'))
		return true;
	for (size_t i = 0; i < vm->detail.nnics; i++)
		if (is_address(vmaddress_of_nic(m, vm, &vm->detail.nics[i]),
			server))
			return true;
	return is_address(vmaddress_of(m, vm), server);
}

static const struct vm *
vm_of(const char *url, const struct model *m)
{
	char site[WEBURL_SITE], *server;

	if (url == NULL)
		return NULL;
	weburl_site(site, url);
	server = site + (site[0] == '[');
	server[strcspn(server, server != site ? "]" : ":")] = '\0';
	FOR_EACH_VM (vm, m)
		if (serves(vm, server, m))
			return vm;
	return NULL;
}

bool
own_relay_warning(char out[OWN_RELAY_TEXT], const struct conf *conf,
    const struct model *m)
{
	const struct vm *vm = vm_of(conf->heartbeat, m);

	if (conf->heartbeat != NULL && vm == NULL)
		return false;
	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];

		if (r->type <= REACT_BALANCE || r->type == REACT_POPUP)
			continue;
		if ((vm = vm_of(r->type == REACT_MAIL ? r->smtp : r->url, m)) ==
		    NULL)
			return false;
	}
	if (vm != NULL)
		snprintf(out, OWN_RELAY_TEXT,
		    "Every receiver seems to depend on your own VMs, so no "
		    "alarm "
		    "may arrive while %.64s is down",
		    vm->name);
	return vm != NULL;
}
