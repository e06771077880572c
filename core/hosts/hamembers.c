/* A running Corosync cannot change a node's ID or addresses. So its file is
 * edited, which also keeps what an administrator has tuned. */
#include "core/hosts/hamembers.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/hosts/nodelist.h"

static bool
is_node(const struct server *s)
{
	return strcmp(server_fact(s, "stack", "owner"), "ours") == 0;
}

/* One without quorum may have missed a change. */
size_t
hamembers_source(const struct hastack *h)
{
	size_t first = h->n;

	for (size_t i = 0; i < h->n; i++) {
		if (!is_node(&h->nodes[i]))
			continue;
		if (server_has(&h->nodes[i], "stack", "quorate"))
			return i;
		if (first == h->n)
			first = i;
	}
	return first;
}

bool
hamembers_is_new(const struct hastack *h, size_t node)
{
	size_t source = hamembers_source(h);

	return source == h->n ||
	    !server_has(&h->nodes[source], "node", hastack_host(h, node)->name);
}

int
hamembers_check(const struct hastack *h, struct err *err)
{
	size_t source = hamembers_source(h);
	const struct server *s = h->nodes + source;
	const struct setup_fact *f = NULL;

	if (source == h->n)
		return 0;
	for (size_t i = 0; i < h->n; i++)
		if (is_node(&h->nodes[i]) &&
		    strcmp(server_fact(&h->nodes[i], "stack", "key"),
			server_fact(s, "stack", "key")) != 0)
			return err_set(err, ERR_REFUSED,
			    "%s belongs to another Corosync cluster than %s; "
			    "see its /etc/corosync/corosync.conf",
			    hastack_host(h, i)->name,
			    hastack_host(h, source)->name);
	while ((f = hostsetup_next(&s->facts, "node", NULL, f)) != NULL)
		if (conf_find_host(h->conf, f->key) == CONF_NO_HOST)
			return err_set(err, ERR_REFUSED,
			    "%s is in a Corosync cluster with %.63s. Add that "
			    "host to %s",
			    hastack_host(h, source)->name, f->key,
			    h->conf->file);
	return 0;
}

/* --- The file --- */

/* The one in which the server has that address; or NULL. */
static const char *
network_of(const struct server *s, const char *address)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(&s->facts, "network", NULL, f)) != NULL)
		if (strcmp(f->value, address) == 0)
			return f->key;
	return NULL;
}

/* Until it restarts, Pacemaker calls a removed node's ID by the old name. -1 if
 * one that runs has not reported its IDs. */
static long
last_id(const struct hastack *h, const struct nodelist *l)
{
	long id = 0;

	for (size_t i = 0; i < l->n; i++)
		id = l->v[i].id > id ? l->v[i].id : id;
	for (size_t i = 0; i < h->n; i++) {
		long cached =
		    (long)server_number(&h->nodes[i], "stack", "last_id");

		if (cached == 0 && server_has(&h->nodes[i], "stack", "running"))
			return -1;
		id = cached > id ? cached : id;
	}
	return id;
}

/* Every node must have every link. */
static int
put_new_nodes(struct buf *out, const struct hastack *h,
    const struct nodelist *l, struct err *err)
{
	size_t source = hamembers_source(h);
	const struct nodelist_node *old =
	    nodelist_find(l, hastack_host(h, source)->name);
	const char *second =
	    old != NULL ? network_of(&h->nodes[source], old->second) : NULL;
	long id = last_id(h, l);

	for (size_t i = 0; i < h->n; i++) {
		if (nodelist_find(l, hastack_host(h, i)->name) != NULL)
			continue;
		if (id < 0)
			return err_set(err, ERR_FAILED,
			    "Pacemaker does not answer on every host; see "
			    "xendeck ha status");
		if (hastack_check(h, i, err) != 0)
			return -1;
		if (l->v->second[0] != '\0' &&
		    (second == NULL || !hastack_is_second_link(h, second)))
			return err_set(err, ERR_REFUSED,
			    "Corosync's second link is the network of %s. "
			    "Connect %s and all other hosts to it first",
			    l->v->second, hastack_host(h, i)->name);
		hastack_put_node(out, h, i, ++id, second);
	}
	return 0;
}

char *
hamembers_fit_consensus(const char *text, bool is_pair)
{
	static const char totem[] = "\ntotem {\n";
	const char *ours = strstr(text, HASTACK_PAIR_LINES),
		   *at = strstr(text, totem);

	if (!is_pair && ours != NULL)
		return x_asprintf("%.*s%s", (int)(ours - text), text,
		    ours + strlen(HASTACK_PAIR_LINES));
	if (!is_pair || at == NULL || strstr(text, "consensus:") != NULL ||
	    strstr(text, "join:") != NULL)
		return x_strdup(text);
	at += strlen(totem);
	return x_asprintf("%.*s" HASTACK_PAIR_LINES "%s", (int)(at - text),
	    text, at);
}

int
hamembers_corosync(struct buf *out, const struct hastack *h, struct err *err)
{
	size_t source = hamembers_source(h), at = 0;
	struct nodelist l;
	char *text;
	int rc;

	if (source == h->n) {
		hastack_corosync(out, h);
		buf_puts(out, "\n");
		return 0;
	}
	text = hamembers_fit_consensus(h->nodes[source].interfaces, h->n == 2);
	if (nodelist_read(&l, text) != 0) {
		x_free(text);
		return err_set(err, ERR_REFUSED,
		    "/etc/corosync/corosync.conf on %s needs two_node, and a "
		    "name and a nodeid for each node",
		    hastack_host(h, source)->name);
	}
	if (l.n != h->n)
		text[l.two_node] = h->n == 2 ? '1' : '0';
	for (const struct nodelist_node *x = l.v; x < l.v + l.n; x++) {
		bool stays = conf_find_host(h->conf, x->name) != CONF_NO_HOST;
		size_t end = stays ? x->to : x->from;

		buf_printf(out, "%.*s", (int)(end - at), text + at);
		at = x->to;
	}
	rc = put_new_nodes(out, h, &l, err);
	if (buf_puts(out, text + at) != 0)
		rc = err_set(err, ERR_REFUSED, "corosync.conf is too large");
	x_free(text);
	return rc;
}
