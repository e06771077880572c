/* Opens a gap, and puts it into words. */
#include "core/protect/gap.h"

#include <stdio.h>

#include "core/model/current.h"
#include "core/model/lost.h"
#include "core/protect/phrase.h"

void
gap_init(struct gap *g, const struct vm *vm)
{
	*g = (struct gap){ .vm = vm };
}

/* No command on the VM helps before that host is back. */
static void
blame_host(struct gap *g, const struct model *m)
{
	const struct host *h = g->host;
	bool is_fault = gap_infos[g->kind].is_fault;

	if (h->health == HOST_LIVE && (is_fault || !host_kept_empty(h)))
		return;
	g->away = h;
	g->remedy = remedy_for_host(m, h);
	if (!is_fault &&
	    (h->health == HOST_LIVE || h->health == HOST_WAITING ||
		host_rests(h)))
		g->level = GAP_IS_PASSING;
}

static struct gap
gap_of(enum gap_kind kind, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	const struct host *h =
	    host < model_nhosts(m) ? model_host(m, host) : NULL;
	struct gap g = { kind, GAP_IS_PROBLEM, vm, h,
		.remedy = { gap_infos[kind].remedy, vm, .host = h } };
	uint32_t doubt;

	if (lost_is_remnant(m, vm))
		g.remedy.id = REMEDY_DELETE;
	/* Until a broken move is settled, its disks take no other command. */
	if (remedy_infos[g.remedy.id].kind == REMEDY_IS_COMMAND &&
	    vm->ncopies == 0 && current_arrival(m, vm) != NULL)
		g.remedy.id = REMEDY_REPAIR;
	if (g.remedy.id == REMEDY_REPLICATE && h != NULL &&
	    h->health == HOST_LIVE)
		g.remedy = remedy_for_replica(m, vm, h);
	/* Setting protection up needs the host that has the VM. */
	if ((g.remedy.id == REMEDY_SCHEDULE ||
		g.remedy.id == REMEDY_ADD_REPLICA) &&
	    vm->host < model_nhosts(m) &&
	    model_host(m, vm->host)->health != HOST_LIVE)
		g.remedy = remedy_for_host(m, model_host(m, vm->host));
	/* It also needs each host that may have a newer copy. */
	if ((g.remedy.id == REMEDY_SCHEDULE ||
		g.remedy.id == REMEDY_ADD_REPLICA) &&
	    (doubt = current_doubt(m, vm)) != MODEL_NONE &&
	    model_host(m, doubt)->health != HOST_LIVE)
		g.remedy = remedy_for_host(m, model_host(m, doubt));
	g.remedy = remedy_for_disks(m, g.remedy);
	if (gap_infos[kind].needs_host && h != NULL)
		blame_host(&g, m);
	return g;
}

/* A fault of its own must not hide behind one that passes, or that is listed
 * under a host's. */
static int
weight_of(const struct gap *g)
{
	return (int)g->level + (g->level == GAP_IS_PROBLEM && g->away == NULL);
}

bool
gap_shares_alarm(enum gap_kind a, enum gap_kind b)
{
	return a == b ||
	    (gap_infos[a].is_stage && gap_infos[b].is_stage &&
		gap_infos[a].alarm == gap_infos[b].alarm);
}

static bool
keep_worse(struct gap *g, const struct gap *other, const char *why)
{
	struct gap_search *search = g->search;

	if (search != NULL) {
		search->opened[other->kind] = true;
		if (search->only != GAP_NONE &&
		    !gap_shares_alarm(search->only, other->kind))
			return false;
	}
	if (weight_of(other) <= weight_of(g))
		return false;
	*g = *other;
	g->search = search;
	if (why != NULL)
		snprintf(g->why, sizeof g->why, "%s", why);
	return true;
}

bool
gap_open(struct gap *g, enum gap_kind kind, uint32_t host, const char *why,
    const struct model *m)
{
	const struct gap other = gap_of(kind, g->vm, host, m);

	return keep_worse(g, &other, why);
}

bool
gap_expect(struct gap *g, enum gap_kind kind, uint32_t host, bool is_routine,
    const struct model *m)
{
	struct gap other = gap_of(kind, g->vm, host, m);

	if (is_routine && other.away == NULL)
		other.level = GAP_IS_PASSING;
	return keep_worse(g, &other, NULL);
}

void
gap_for_each(const struct vm *vm, void (*judge)(void *arg, struct gap *g),
    void (*take)(void *arg, const struct gap *g), void *arg)
{
	struct gap_search search = { .only = GAP_NONE };
	struct gap g = { .vm = vm, .search = &search };
	enum gap_kind worst;

	judge(arg, &g);
	if ((worst = g.kind) == GAP_NONE)
		return;
	take(arg, &g);
	for (enum gap_kind k = GAP_NONE + 1; k < GAP_KINDS; k++) {
		struct gap_search one;

		if (!search.opened[k] || gap_shares_alarm(k, worst))
			continue;
		one = (struct gap_search){ .only = k };
		g = (struct gap){ .vm = vm, .search = &one };
		judge(arg, &g);
		if (g.kind != GAP_NONE)
			take(arg, &g);
	}
}

const char *
gap_text(char out[NOTICE_TEXT], const struct gap *g, const struct model *m)
{
	char command[REMEDY_TEXT];
	const struct phrase p = { m, g->vm, g->host, g->remedy.item, g->why,
		.command = remedy_command(command, &g->remedy, m) };

	return phrase_text(out, NOTICE_TEXT, gap_infos[g->kind].sentence, &p);
}
