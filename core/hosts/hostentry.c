/* Carries a host from one configuration to another. */
#include "core/hosts/hostentry.h"

#include <stdio.h>
#include <string.h>

#include "core/config/conf_print.h"
#include "core/config/confedit.h"

static void
add_settings(struct buf *changes, const char *entry,
    enum conf_section_id section, const void *at)
{
	char value[CONF_PRINT_VALUE];

	for (const struct conf_setting *s = conf_sections[section].settings;
	     s->name != NULL; s++)
		if (strcmp(s->name, "name") != 0 &&
		    !conf_print_is_default(s, at))
			confedit_add(changes, entry, s->name,
			    conf_print_value(value, s, at));
}

void
hostentry_add(struct buf *changes, const char *cluster,
    const struct conf_host *h)
{
	char entry[CONFKEY_TEXT];

	snprintf(entry, sizeof entry, "host.%s/%s", cluster, h->name);
	if (h->address == NULL)
		confedit_add(changes, entry, "address", h->name);
	add_settings(changes, entry, CONF_HOST, h);
	for (size_t i = 0; i < h->nfences; i++) {
		snprintf(entry, sizeof entry, "fence.%s/%zu", h->name, i + 1);
		add_settings(changes, entry, CONF_FENCE, &h->fences[i]);
	}
}

void
hostentry_remove(struct buf *changes, const char *name)
{
	buf_printf(changes, "host.%s\n", name);
}

/* It is reached as its peer is. Its devices' passwords stay on the hosts. */
static void
adopt(struct buf *changes, const char *cluster, struct conf_host h,
    const struct conf_host *peer)
{
	h.user = peer->user;
	h.sudo = peer->sudo;
	h.key = peer->key;
	h.known_hosts = peer->known_hosts;
	h.ssh_config = peer->ssh_config;
	h.jump = peer->jump;
	if (peer->transport != TRANSPORT_LOCAL)
		h.transport = peer->transport;
	h.nfences = 0;
	hostentry_add(changes, cluster, &h);
}

void
hostentry_align(struct buf *changes, const struct conf *ours,
    const struct conf *theirs, const bool *keep)
{
	const struct conf_host *peer = NULL;

	for (uint32_t i = 0; i < ours->nhosts; i++) {
		if (conf_is_server(ours, i))
			continue;
		if (conf_find_host(theirs, ours->hosts[i].name) != CONF_NO_HOST)
			peer = &ours->hosts[i];
		else if (keep == NULL || !keep[i])
			hostentry_remove(changes, ours->hosts[i].name);
	}
	for (uint32_t i = 0; peer != NULL && i < theirs->nhosts; i++)
		if (!conf_is_server(theirs, i) &&
		    conf_find_host(ours, theirs->hosts[i].name) == CONF_NO_HOST)
			adopt(changes, ours->clusters[peer->cluster].name,
			    theirs->hosts[i], peer);
}
