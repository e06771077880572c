/* Compares the failover forecasts of two sets of rules. Each host's failure is
 * planned twice, by the planner that a failover uses. */
#include "core/planner/rulediff.h"

#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/planner/fleet_devices.h"
#include "core/planner/fleet_model.h"
#include "core/planner/reorg.h"

/* A form compares after each key, so the plans look at only so many VMs. */
enum { PLANNED_VMS = 4000 };

/* What a failover does to one VM. */
struct fate {
	enum { UNTOUCHED, RESTARTED, LOST, STOPPED, MOVED } kind;
	uint32_t to;
};

/* In the order of a sentence. */
enum change {
	NOW_RESTARTS,
	KEEPS_RUNNING,
	NOW_LOST,
	NOW_STOPPED,
	OTHER_HOST,
	NOW_MOVED,
	STAYS,
	CHANGES,
	UNCHANGED = CHANGES,
};

static const char *const phrases[CHANGES] = {
	[NOW_RESTARTS] = "would now restart",
	[KEEPS_RUNNING] = "would now keep running",
	[NOW_LOST] = "would stay down",
	[NOW_STOPPED] = "would be stopped",
	[OTHER_HOST] = "would now go to",
	[NOW_MOVED] = "would move to free memory",
	[STAYS] = "would no longer move",
};

/* One for each VM; to be freed. */
static struct fate *
plan_failure(struct fleet *f, uint32_t host)
{
	const struct reorg_want want = { REORG_DOWN, &host, .nhosts = 1 };
	struct fate *v = x_calloc(f->nvms + 1, sizeof *v);
	enum fleet_use use = f->hosts[host].use;
	struct reorg r;

	f->hosts[host].use = FLEET_DOWN;
	reorg_solve(&r, f, &want);
	f->hosts[host].use = use;
	for (size_t i = 0; i < r.n; i++) {
		const struct move *step = &r.v[i];
		bool was_there = f->vms[step->vm].at == host;

		v[step->vm] =
		    (struct fate){ was_there ? RESTARTED : MOVED, step->to };
	}
	for (size_t i = 0; i < r.nleft; i++) {
		uint32_t vm = r.left[i].vm;

		if (f->vms[vm].at == host)
			v[vm] = (struct fate){ LOST, FLEET_NONE };
		else if (r.left[i].why == LEFT_SACRIFICED)
			v[vm] = (struct fate){ STOPPED, FLEET_NONE };
	}
	reorg_free(&r);
	return v;
}

static enum change
compare(struct fate was, struct fate is)
{
	if (was.kind == is.kind)
		return was.to == is.to ? UNCHANGED : OTHER_HOST;
	switch (is.kind) {
	case RESTARTED: return NOW_RESTARTS;
	case LOST: return NOW_LOST;
	case STOPPED: return NOW_STOPPED;
	case MOVED: return was.kind == STOPPED ? KEEPS_RUNNING : NOW_MOVED;
	case UNTOUCHED: break;
	}
	return was.kind == STOPPED ? KEEPS_RUNNING : STAYS;
}

/* One host's failure, under the old rules and the new. */
struct failure {
	const struct fleet *f;
	struct fate *was, *is;
	size_t count[CHANGES + 1];
};

static void
put_clause(struct buf *out, const struct failure *x, enum change change)
{
	const size_t n = x->count[change];
	struct words_list names = { 0 };
	const char *to = "other hosts than before";

	for (size_t i = 0; names.n < n; i++) {
		if (compare(x->was[i], x->is[i]) != change)
			continue;
		words_list_add(&names, x->f->vms[i].name);
		if (n == 1 && x->is[i].to != FLEET_NONE)
			to = x->f->hosts[x->is[i].to].name;
	}
	words_put(out, &names);
	buf_printf(out, " %s", phrases[change]);
	if (change == OTHER_HOST)
		buf_printf(out, " %s", to);
}

static void
put_failure(struct rulediff *d, const struct failure *x, const char *host)
{
	bool harms = x->count[NOW_LOST] + x->count[NOW_STOPPED] > 0;
	struct buf *out = harms ? &d->harmful : &d->other;
	size_t left = x->f->nvms - x->count[UNCHANGED];
	bool first = true;

	for (enum change c = 0; c < CHANGES; c++) {
		if (x->count[c] == 0)
			continue;
		left -= x->count[c];
		if (first)
			buf_printf(out, "If %s fails: ", host);
		else
			buf_puts(out, left == 0 ? ", and " : ", ");
		put_clause(out, x, c);
		first = false;
	}
	if (!first)
		buf_puts(out, ".\n");
}

/* Both fleets have the same hosts and VMs, in the same order. */
static void
compare_failure(struct rulediff *d, struct fleet *before, struct fleet *after,
    uint32_t host)
{
	struct failure x = { after, plan_failure(before, host),
		.is = plan_failure(after, host) };

	for (size_t i = 0; i < after->nvms; i++)
		x.count[compare(x.was[i], x.is[i])]++;
	put_failure(d, &x, after->hosts[host].name);
	x_free(x.was);
	x_free(x.is);
}

enum concern { RUNS_NOTHING, RUNS_OTHERS, RUNS_CHANGED };

/* One for each host; to be freed. */
static enum concern *
find_concerns(const struct fleet *f, const struct model *m,
    const uint32_t *changed, size_t nchanged)
{
	enum concern *v = x_calloc(f->nhosts + 1, sizeof *v);

	for (size_t i = 0; i < f->nvms; i++)
		if (f->vms[i].at != FLEET_NONE)
			v[f->vms[i].at] = RUNS_OTHERS;
	for (size_t i = 0; i < nchanged; i++)
		for (size_t k = 0; k < f->nhosts; k++)
			if (v[k] != RUNS_NOTHING &&
			    f->hosts[k].id == model_vm(m, changed[i])->host)
				v[k] = RUNS_CHANGED;
	return v;
}

void
rulediff_make(struct rulediff *d, const struct model *m, uint32_t cluster,
    const struct conf *rules, const uint32_t *changed, size_t nchanged)
{
	struct fleet before, after;
	enum concern *concerns;
	size_t planned = 0;

	*d = (struct rulediff){ .harmful = BUF_INIT(BUF_UNLIMITED),
		.other = BUF_INIT(BUF_UNLIMITED) };
	fleet_with_rules(&before, m, cluster, model_conf(m));
	fleet_devices_foresee(&before, m);
	fleet_with_rules(&after, m, cluster, rules);
	fleet_devices_foresee(&after, m);
	concerns = find_concerns(&after, m, changed, nchanged);
	for (enum concern c = RUNS_CHANGED; c > RUNS_NOTHING; c--)
		for (uint32_t i = 0; i < after.nhosts; i++) {
			if (concerns[i] != c)
				continue;
			if (planned < PLANNED_VMS)
				compare_failure(d, &before, &after, i);
			else
				d->skipped++;
			planned += 2 * after.nvms;
		}
	x_free(concerns);
	fleet_free(&before);
	fleet_free(&after);
}

void
rulediff_free(struct rulediff *d)
{
	buf_free(&d->harmful);
	buf_free(&d->other);
}
