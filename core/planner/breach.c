/* Finds the placement rule that a running VM breaks, and the migration that
 * would mend it. One judge serves both: a move mends a rule if the VM has no
 * breach at its target, or a soft one in place of a hard one. */
#include "core/planner/breach.h"

#include <stdio.h>

#include "core/actions/migrate.h"
#include "core/base/globs.h"
#include "core/base/mem.h"

/* FLEET_NONE if it does not run, or if that is unknown. */
static uint32_t
host_of(const struct fleet *f, uint32_t vm)
{
	uint32_t at = f->vms[vm].at;

	return at != FLEET_NONE && !f->hosts[at].silent ? at : FLEET_NONE;
}

static bool
is_allowed(const struct conf_vm *rule, const char *host)
{
	return rule == NULL ||
	    (!globs_match(rule->forbidden_hosts, host) &&
		(rule->allowed_hosts == NULL ||
		    globs_match(rule->allowed_hosts, host)));
}

/* Another member on that host; or FLEET_NONE. */
static uint32_t
find_neighbour(const struct fleet *f, const struct fleet_group *g, uint32_t vm,
    uint32_t host)
{
	for (size_t i = 0; i < g->n; i++)
		if (g->vms[i] != vm && host_of(f, g->vms[i]) == host)
			return g->vms[i];
	return FLEET_NONE;
}

/* A member on a host that has more of the others than this one; or FLEET_NONE.
 * So only the minority of a split group is asked to move. */
static uint32_t
find_majority(const struct fleet *f, const struct fleet_group *g, uint32_t vm,
    uint32_t host)
{
	uint32_t *members = x_calloc(f->nhosts, sizeof *members);
	uint32_t most = host;

	for (size_t i = 0; i < g->n; i++)
		if (g->vms[i] != vm && host_of(f, g->vms[i]) != FLEET_NONE)
			members[host_of(f, g->vms[i])]++;
	for (uint32_t i = 0; i < f->nhosts; i++)
		if (members[i] > members[most])
			most = i;
	x_free(members);
	return most != host ? find_neighbour(f, g, vm, most) : FLEET_NONE;
}

static struct breach
judge(const struct fleet *f, uint32_t vm, uint32_t host, const struct model *m)
{
	const struct fleet_vm *x = &f->vms[vm];
	const struct vm *own = model_vm(m, x->id);
	struct breach b = { BREACH_NONE, vm, host, FLEET_NONE, FLEET_NONE,
		.hard = false };

	if (host == FLEET_NONE)
		return b;
	if ((b.hard = !is_allowed(own->conf, f->hosts[host].name)))
		b.kind = BREACH_ALLOWED;
	else if (own->home != MODEL_NONE && own->home != f->hosts[host].id)
		b.kind = BREACH_HOME;
	for (size_t i = 0; i < x->ngroups; i++) {
		const struct fleet_group *g = &f->groups[x->groups[i]];
		enum breach_kind kind =
		    g->apart ? BREACH_APART : BREACH_TOGETHER;
		uint32_t other = g->apart ? find_neighbour(f, g, vm, host) :
					    find_majority(f, g, vm, host);

		if (other != FLEET_NONE &&
		    (g->hard != b.hard ? g->hard : kind > b.kind))
			b = (struct breach){ kind, vm, host, x->groups[i],
				other, g->hard };
	}
	return b;
}

struct breach
breach_of(const struct fleet *f, uint32_t vm, const struct model *m)
{
	return judge(f, vm, host_of(f, vm), m);
}

const char *
breach_word(enum breach_kind kind)
{
	static const char *const words[] = {
		[BREACH_NONE] = "",
		[BREACH_HOME] = "home",
		[BREACH_TOGETHER] = "together",
		[BREACH_APART] = "apart",
		[BREACH_ALLOWED] = "allowed",
	};

	return words[kind];
}

const char *
breach_text(char out[BREACH_TEXT], const struct breach *b,
    const struct fleet *f, const struct model *m)
{
	const struct vm *vm = model_vm(m, f->vms[b->vm].id);

	out[0] = '\0';
	switch (b->kind) {
	case BREACH_NONE: break;
	case BREACH_HOME:
		snprintf(out, BREACH_TEXT, "%s is not its home, %s",
		    f->hosts[b->host].name, model_host(m, vm->home)->name);
		break;
	case BREACH_TOGETHER:
		snprintf(out, BREACH_TEXT, "%s runs on %s (group %s)",
		    f->vms[b->other].name, f->hosts[f->vms[b->other].at].name,
		    f->groups[b->group].name);
		break;
	case BREACH_APART:
		snprintf(out, BREACH_TEXT, "%s runs on %s too (group %s)",
		    f->vms[b->other].name, f->hosts[b->host].name,
		    f->groups[b->group].name);
		break;
	case BREACH_ALLOWED:
		snprintf(out, BREACH_TEXT, "%s is not an allowed host",
		    f->hosts[b->host].name);
		break;
	}
	return out;
}

/* As in a plan, a soft rule gives way to a hard one, if it must. */
static bool
would_mend(const struct breach *b, uint32_t to, bool must,
    const struct fleet *f, const struct model *m)
{
	uint32_t host = fleet_find_host(f, model_host(m, to)->name);
	const struct breach then = judge(f, b->vm, host, m);

	return then.kind == BREACH_NONE ||
	    (then.kind == BREACH_HOME && b->kind != then.kind) ||
	    (must && b->hard && !then.hard);
}

/* False if nothing is against it. */
static bool
objects(char why[BREACH_TEXT], const struct migrate_target *t,
    const struct model *m)
{
	if (!t->can)
		snprintf(why, BREACH_TEXT, "%s", t->v[0].text);
	else if (host_kept_empty(model_host(m, t->host)))
		snprintf(why, BREACH_TEXT, "%s is in maintenance.",
		    model_host(m, t->host)->name);
	else
		return false;
	return true;
}

uint32_t
breach_mend(char why[BREACH_TEXT], const struct breach *b, bool cold,
    const struct fleet *f, const struct model *m)
{
	struct migrate_targets all;
	struct action a;
	uint32_t to = MODEL_NONE;

	action_init(&a, cold ? ACTION_MOVE : ACTION_MIGRATE, f->vms[b->vm].id);
	migrate_targets(&all, &a, m);
	snprintf(why, BREACH_TEXT, "Every other host breaks a rule too.");
	if (!all.here.can)
		objects(why, &all.here, m);
	for (int must = 0; all.here.can && must < 2; must++)
		for (size_t i = 0; to == MODEL_NONE && i < all.n; i++)
			if (would_mend(b, all.v[i].host, must, f, m) &&
			    !objects(why, &all.v[i], m))
				to = all.v[i].host;
	migrate_targets_free(&all);
	return to;
}
