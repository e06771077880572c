/* The arithmetic of named networks. */
#include "core/config/confnet.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/config/conf_schema.h"

const struct conf_network *
confnet_find(const struct conf *c, const char *name, struct err *err)
{
	for (size_t i = 0; i < c->nnetworks; i++)
		if (strcmp(c->networks[i].name, name) == 0)
			return &c->networks[i];
	err_set(err, ERR_USAGE,
	    "no network is called '%.60s'; xendeck network add adds one", name);
	return NULL;
}

const char *
confnet_read(uint32_t *address, const char *text)
{
	size_t n = text != NULL ? strspn(text, "0123456789.") : 0;
	char alone[CONFNET_TEXT] = "";

	if (n == 0 || n >= sizeof alone)
		return NULL;
	memcpy(alone, text, n);
	if (inet_pton(AF_INET, alone, address) != 1)
		return NULL;
	*address = ntohl(*address);
	return text + n;
}

const char *
confnet_text(char out[CONFNET_TEXT], uint32_t address)
{
	address = htonl(address);
	inet_ntop(AF_INET, &address, out, CONFNET_TEXT);
	return out;
}

bool
confnet_subnet(struct confnet_span *out, const struct conf_network *n)
{
	const char *rest = confnet_read(&out->first, n->subnet);
	uint32_t host_bits;

	if (rest == NULL || !globs_match("/[89] /[12][0-9] /3[0-2]", rest))
		return false;
	out->prefix = (int)strtol(rest + 1, NULL, 10);
	host_bits = (UINT32_C(1) << (32 - out->prefix)) - 1;
	out->first &= ~host_bits;
	out->last = out->first | host_bits;
	return true;
}

bool
confnet_range(struct confnet_span *out, const struct conf_network *n)
{
	struct confnet_span whole;
	const char *rest;

	if (!confnet_subnet(&whole, n))
		return false;
	*out = whole;
	if (whole.prefix < 31) {
		out->first++;
		out->last--;
	}
	if (n->range == NULL)
		return true;
	if (n->type != NETWORK_ROUTED)
		whole = *out;
	rest = confnet_read(&out->first, n->range);
	if (rest != NULL && rest[strspn(rest, " ")] == '-')
		rest = confnet_read(&out->last, rest + strspn(rest, " -"));
	else
		out->last = out->first;
	/* No guest may take another's address for the broadcast address. */
	if (n->type == NETWORK_ROUTED && whole.prefix < 31 &&
	    (out->first == whole.first || out->last == whole.last))
		out->prefix = 32;
	return rest != NULL && *rest == '\0' && whole.first <= out->first &&
	    out->first <= out->last && out->last <= whole.last;
}

bool
confnet_has(const struct conf_network *n, const char *text)
{
	struct confnet_span s;
	uint32_t address;

	return confnet_read(&address, text) != NULL && confnet_subnet(&s, n) &&
	    s.first <= address && address <= s.last;
}

bool
confnet_works_on(const struct conf_network *n, const char *host)
{
	return n->hosts == NULL || globs_match(n->hosts, host);
}

const char *
confnet_script(enum network_type type)
{
	static const char *const scripts[] = {
		[NETWORK_BRIDGE] = "vif-bridge",
		[NETWORK_ROUTED] = "vif-route",
		[NETWORK_NAT] = "vif-nat",
	};

	return scripts[type];
}

const char *
confnet_summary(char out[CONFNET_SUMMARY], const struct conf_network *n)
{
	const char *type =
	    conf_word_of(conf_find_setting(CONF_NETWORK, "type")->words,
		n->type);

	snprintf(out, CONFNET_SUMMARY, "%s, %s%s%s",
	    n->subnet != NULL ? n->subnet : "DHCP",
	    n->bridge != NULL ? n->bridge : type,
	    n->hosts != NULL ? " on " : "", n->hosts != NULL ? n->hosts : "");
	return out;
}
