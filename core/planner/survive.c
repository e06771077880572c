/* Hosts die one after the other on one assignment, and each death is taken back. */
#include "core/planner/survive.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/planner/packing.h"
#include "core/planner/seats.h"

enum {
	/* Places tried for all deaths together, and for each when they are used up: a few
	 * seconds. */
	WORK = 300000,
	WORK_LEAST = 1000,
};

struct death {
	struct seats *s;
	uint32_t *vms; /* that have to start elsewhere, as they are placed */
	size_t n;
	long work;
};

static void
add_victims(struct death *d, uint32_t host)
{
	const struct fleet_vm *vms = d->s->f->vms;

	for (uint32_t vm = d->s->first[host]; vm != FLEET_NONE;
	    vm = d->s->next[vm])
		if (vms[vm].wanted && !vms[vm].expendable)
			d->vms[d->n++] = vm;
}

bool
survive_is_lost(const struct fleet_host *h)
{
	return h->use == FLEET_DOWN || h->silent;
}

/* Who was on hosts that are lost already needs a place as well. */
static void
add_homeless(struct death *d)
{
	const struct fleet *f = d->s->f;

	for (uint32_t i = 0; i < f->nvms; i++) {
		const struct fleet_vm *vm = &f->vms[i];

		if (vm->at == FLEET_NONE || !vm->wanted || vm->expendable ||
		    !survive_is_lost(&f->hosts[vm->at]))
			continue;
		seats_set_part(d->s, i, SEATS_CARED);
		d->vms[d->n++] = i;
	}
	for (uint32_t h = 0; h < f->nhosts; h++)
		if (survive_is_lost(&f->hosts[h]))
			seats_kill(d->s, h);
}

static enum survive_verdict
judge(struct death *d)
{
	static const enum survive_verdict says[] = {
		[PACKING_FITS] = SURVIVE_YES,
		[PACKING_FITS_NOT] = SURVIVE_NO,
		[PACKING_UNKNOWN] = SURVIVE_UNKNOWN,
	};

	size_t mark = seats_mark(d->s);
	enum packing p;

	if (d->work < WORK_LEAST)
		d->work = WORK_LEAST;
	p = packing_seat(d->s, d->vms, d->n, &d->work);
	seats_undo(d->s, mark);
	return says[p];
}

/* --- Several at once ---------------------------------------------------------------- */

/* All sets of hosts from `from` on. A proven no outweighs a doubt. */
static void
kill_more(struct death *d, uint32_t from, unsigned depth, unsigned failures,
    uint32_t *dead, struct survival *out)
{
	const struct fleet *f = d->s->f;
	enum survive_verdict v;

	if (depth == failures) {
		v = judge(d);
		if (v == SURVIVE_YES || (v == SURVIVE_UNKNOWN &&
		    out->verdict != SURVIVE_YES))
			return;
		out->verdict = v;
		memcpy(out->hosts, dead, failures * sizeof *dead);
		return;
	}
	for (uint32_t h = from; h < f->nhosts && out->verdict != SURVIVE_NO;
	    h++) {
		size_t mark = seats_mark(d->s), n = d->n;
		uint32_t *vms = d->vms;

		if (survive_is_lost(&f->hosts[h]))
			continue;
		d->vms = x_malloc((f->nvms + 1) * sizeof *d->vms);
		if (n > 0)
			memcpy(d->vms, vms, n * sizeof *vms);
		add_victims(d, h);
		seats_kill(d->s, h);
		dead[depth] = h;
		kill_more(d, h + 1, depth + 1, failures, dead, out);
		seats_undo(d->s, mark);
		seats_revive(d->s, h);
		x_free(d->vms);
		d->vms = vms;
		d->n = n;
	}
}

/* Those that are lost, and then any others: it does not get better with them. */
static void
blame_lost(struct survival *out, const struct fleet *f, unsigned failures)
{
	unsigned n = 0;

	for (int lost = 1; lost >= 0; lost--)
		for (uint32_t h = 0; h < f->nhosts && n < failures; h++)
			if (survive_is_lost(&f->hosts[h]) == (lost == 1))
				out->hosts[n++] = h;
}

void
survive_any(struct survival *out, const struct fleet *f, unsigned failures)
{
	struct seats s;
	struct death d = { .s = &s, .work = WORK };
	uint32_t dead[SURVIVE_MAX];

	*out = (struct survival){ .verdict = SURVIVE_YES };
	if (failures == 0 || failures > SURVIVE_MAX)
		return;
	seats_init(&s, f);
	d.vms = x_malloc((f->nvms + 1) * sizeof *d.vms);
	for (size_t i = 0; i < f->nhosts; i++)
		out->besides |= survive_is_lost(&f->hosts[i]);
	for (size_t i = 0; i < f->nvms; i++)
		out->expendable |= f->vms[i].at != FLEET_NONE &&
		    f->vms[i].wanted && f->vms[i].expendable;
	add_homeless(&d);
	if (d.n > 0)
		out->verdict = judge(&d);
	if (out->verdict == SURVIVE_YES)
		kill_more(&d, 0, 0, failures, dead, out);
	else
		blame_lost(out, f, failures);
	x_free(d.vms);
	seats_free(&s);
}

void
survive_text(char *out, size_t size, const struct survival *s,
    unsigned failures)
{
	const char *but = s->expendable ? " that are not expendable" : "";

	if (failures == 1)
		snprintf(out, size, "%s host can fail: all of its VMs%s fit "
		    "elsewhere.", s->besides ? "Another" : "Any", but);
	else
		snprintf(out, size, "Any %u %shosts can fail at once: all of "
		    "their VMs%s fit elsewhere.", failures,
		    s->besides ? "more " : "", but);
}
