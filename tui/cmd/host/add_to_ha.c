/* The part of host add for a cluster under ha enable, whose nodes the new hosts
 * become. Every refusal comes before the first change to a server. */
#include "tui/cmd/host/add_to_ha.h"

#include <unistd.h>

#include "tui/session/hahosts.h"
#include "tui/session/hanode.h"
#include "tui/session/settings.h"

/* The hosts' own configuration. */
static const struct conf *
roster_of(const struct newhosts *h)
{
	return h->theirs.nhosts > 0 ? &h->theirs : &h->saved;
}

static bool
has_no_devices(const struct conf *conf)
{
	for (size_t i = 0; i < conf->nhosts; i++)
		if (conf->hosts[i].nfences > 0)
			return false;
	return true;
}

int
newnodes_find_devices(struct newnodes *n, struct newhosts *h, uint64_t seed,
    struct err *err)
{
	if (!n->any)
		return 0;
	n->fences.known = n->ha.theirs = roster_of(h);
	n->ha.was_enabled = true;
	if (isatty(STDIN_FILENO) &&
	    askfences_ask(&n->fences, &h->changes, &n->ha.stack, seed, err) !=
		0)
		return -1;
	hahosts_keep_fence_delay(&h->changes, &h->conf.clusters[h->cluster],
	    &h->theirs);
	if (h->changes.len > 0) {
		n->ha.draft = h->joining.draft = h->changes.p;
		if (settings_draft(&h->conf, &h->saved, h->changes.p, err) != 0)
			return -1;
	}
	for (size_t i = 0; i < n->ha.stack.n; i++) {
		const struct conf_host *c = hastack_host(&n->ha.stack, i);

		if (c->nfences == 0 && !n->fences.has_none &&
		    !has_no_devices(roster_of(h)) &&
		    conf_find_host(roster_of(h), c->name) == CONF_NO_HOST)
			return err_set(err, ERR_REFUSED,
			    "HA needs a fence device for %s. Run this on a "
			    "terminal, or first add the host with its device "
			    "to %s",
			    c->name, h->path);
	}
	return 0;
}

int
newnodes_gather(struct newnodes *n, struct newhosts *h, struct err *err)
{
	struct hastack *stack = &n->ha.stack;

	if (h->is_first || h->cluster != conf_ha_cluster(&h->conf))
		return 0;
	n->any = !hastack_has_same_nodes(roster_of(h), &h->conf);
	if (h->nabsent > 0 && n->any)
		return err_set(err, ERR_UNREACHABLE,
		    "%s is unreachable, and must learn of a new host. Power it "
		    "on, or reinstall it under the same name",
		    h->absent[0]);
	if (h->nabsent > 0)
		return 0;
	if (hastack_init(stack, &h->conf, err) != 0)
		return -1;
	for (size_t i = 0; i < stack->n; i++)
		if (hanode_survey(stack, i, &h->mem, err) != 0)
			return -1;
	n->any |= haplan_has_joiners(stack);
	return n->any ? haplan_check_join(stack, err) : 0;
}

bool
newnodes_install_on(const struct newnodes *n, uint32_t host)
{
	const struct hastack *stack = &n->ha.stack;

	return n->any && host >= stack->first &&
	    host - stack->first < stack->n &&
	    haplan_join_installs(stack, host - stack->first);
}
