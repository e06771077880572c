/* Checks named networks. Their texts become parts of definitions. */
#include "core/validate/conf_networks.h"

#include <arpa/inet.h>

#include "core/base/globs.h"
#include "core/config/confnet.h"

static bool
is_address(int family, const char *text)
{
	struct in6_addr unused;

	return inet_pton(family, text, &unused) == 1;
}

static bool
is_plain(const char *name)
{
	return name == NULL || !globs_match("*[!A-Za-z0-9_.-]*", name);
}

/* These return the fault, or NULL. */
static const char *
check_values(const struct conf_network *n)
{
	struct confnet_span span;
	char word[GLOBS_WORD];

	if (!is_plain(n->name) || !is_plain(n->bridge))
		return "its name and bridge may have only letters, digits and "
		       ". _ -";
	if (n->subnet != NULL && !confnet_subnet(&span, n))
		return "\"subnet\" must look like \"192.0.2.0/24\", from /8 to "
		       "/32";
	if (n->range != NULL && !confnet_range(&span, n))
		return "\"range\" must lie in \"subnet\", and look like "
		       "\"192.0.2.100-192.0.2.199\"; only a routed one may "
		       "have its first and last address";
	if (n->gateway != NULL && !is_address(AF_INET, n->gateway))
		return "\"gateway\" must be an IPv4 address";
	for (const char *list = n->dns; globs_word(&list, word);)
		if (!is_address(AF_INET, word) && !is_address(AF_INET6, word))
			return "\"dns\" must be a list of IP addresses";
	return NULL;
}

static const char *
check_type(const struct conf_network *n)
{
	struct confnet_span span;

	if (n->trunk && (n->type != NETWORK_BRIDGE || n->vlan > 0))
		return "\"trunk\" is for a bridge without a \"vlan\"";
	if (n->reach_hosts && n->type == NETWORK_BRIDGE)
		return "\"reach_hosts\" is for the types routed and nat";
	if (n->type == NETWORK_BRIDGE)
		return n->hosts != NULL ?
		    "\"only_on\" is for the types routed and nat" :
		    NULL;
	if (n->bridge != NULL || n->vlan > 0)
		return "this type has no \"bridge\" or \"vlan\"";
	if (!confnet_subnet(&span, n))
		return "this type needs a \"subnet\"";
	if (n->type == NETWORK_ROUTED &&
	    (n->hosts == NULL || n->gateway == NULL))
		return "a routed network needs, in \"only_on\", the hosts that "
		       "its subnet "
		       "is routed to, and the address of one as \"gateway\"";
	if (n->type == NETWORK_NAT && (n->gateway != NULL || span.prefix > 24))
		return "vif-nat needs a subnet of /24 or larger, and chooses "
		       "the \"gateway\" itself";
	return NULL;
}

/* A NIC's network is found by its script and address. */
static const char *
check_others(const struct conf *c, const struct conf_network *n)
{
	bool has_host = n->hosts == NULL;

	if (confnet_find(c, n->name, NULL) != n)
		return "another network has that name";
	for (const struct conf_network *o = c->networks; o < n; o++)
		if (n->type != NETWORK_BRIDGE && o->type == n->type &&
		    (confnet_has(o, n->subnet) || confnet_has(n, o->subnet)))
			return "its subnet overlaps that of another network of "
			       "its type";
	for (size_t i = 0; i < c->nhosts; i++)
		has_host |= confnet_works_on(n, c->hosts[i].name);
	return has_host ? NULL : "\"only_on\" matches no host";
}

void
conf_networks_check(const struct conf *c, struct conf_errors *errs)
{
	for (size_t i = 0; i < c->nnetworks; i++) {
		const struct conf_network *n = &c->networks[i];
		const char *fault = check_values(n);

		if (fault == NULL)
			fault = check_type(n);
		if (fault == NULL)
			fault = check_others(c, n);
		if (fault != NULL)
			conf_errors_add(errs, n->file, n->line,
			    "network %s: %s", n->name, fault);
	}
}
