/* Waiting until simulated VMs are ready (core/commands/command_ready.c has the script): a
 * guest's services answer some time after its start, and never while it hangs. */
#include <string.h>

#include "backends/sim/simxl.h"
#include "core/config/ready.h"

enum { ROUND_MS = 2000, GONE_MS = 16000 };

static const struct simdom *
find(const struct simhost *h, const struct ready_vm *vm)
{
	for (size_t i = 0; i < h->ndoms; i++) {
		const struct simdom *d = &h->doms[i];

		if (d->vm != SIM_NONE && d->role == SIM_PLAIN &&
		    (uuid_cmp(&d->uuid, &vm->uuid) == 0 ||
		    strcmp(d->name, vm->name) == 0))
			return d;
	}
	return NULL;
}

/* NULL: it is. */
static const char *
why_not(const struct simworld *w, const struct simdom *d,
    const struct ready_vm *vm, int64_t waited_ms)
{
	struct ready r;

	ready_parse(&r, vm->word, NULL);
	if (d == NULL)
		return "it has no domain here";
	if (r.kind == READY_DELAY)
		return waited_ms >= r.number * INT64_C(1000) ? NULL :
		    "its delay has not elapsed";
	if (!d->paused && !w->vms[d->vm].hung &&
	    w->now >= d->start + w->vms[d->vm].conf->boot_ms)
		return NULL;
	return r.kind == READY_PING ? "it does not answer to ping" :
	    r.kind == READY_TCP ? "nothing listens there" :
	    "its xenstore value differs";
}

/* Keeps the lines of those that are still waited for; p->told counts those that
 * were not ready in their time. */
static void
look(struct simworld *w, struct simproc *p)
{
	int64_t waited = w->now - p->since;
	const char *from = p->input, *text = from;
	struct ready_line line;
	char *kept = p->input;

	for (; ready_get(&line, &text, NULL) > 0; from = text) {
		const struct simdom *d = find(&w->hosts[p->host],
		    &line.vm);
		const char *why = why_not(w, d, &line.vm, waited);
		bool over = waited >= line.vm.limit_s * INT64_C(1000) ||
		    (d == NULL && waited >= GONE_MS);

		if (why == NULL) {
			simproc_print(p, "%s is ready after %lld s\n",
			    line.vm.name, (long long)waited / 1000);
		} else if (over) {
			simproc_print(p, "%s is not ready after %lld s: %s\n",
			    line.vm.name, (long long)waited / 1000, why);
			p->told++;
		} else {
			memmove(kept, from, (size_t)(text - from));
			kept += text - from;
		}
	}
	*kept = '\0';
	if (kept == p->input)
		simproc_end(p, p->told > 0 ? 1 : 0);
	else
		simproc_wait(w, p, 0, ROUND_MS);
}

void
simready_begin(struct simworld *w, struct simproc *p)
{
	if (p->input == NULL) {
		simproc_end(p, 0);
		return;
	}
	p->since = w->now;
	p->step = look;
	simproc_wait(w, p, 0, 0);
}
