/* Local runs in the simulator. Each takes effect at once, at its end. */
#include "backends/sim/simlocal.h"

#include <stdio.h>
#include <string.h>

#include "backends/os/argvcopy.h"
#include "backends/sim/siminside.h"
#include "backends/sim/simtask.h"
#include "backends/sim/simworld.h"
#include "core/base/mem.h"
#include "core/model/inventory.h"

enum { RUN_MS = 1500, STEP_MS = 300 /* of a storage task */ };

struct pending {
	char id[RUN_ID_MAX + 1];
	uint32_t host;
	char **argv; /* NULL: an attach to a run that was lost */
	struct mono due;
	bool begun, is_cancelled;
};

struct simlocal {
	struct runner base;
	struct backend *sim;
	struct run_sink sink;
	struct pending *v;
	size_t n, cap;
};

static struct simlocal *
self(struct runner *r)
{
	return (struct simlocal *)(void *)r;
}

/* As fence.sh. */
static int
fence(struct backend *sim, const struct pending *p, struct buf *out,
    struct mono now)
{
	const struct simhost *h =
	    &sim_world(sim)->hosts[sim_host(sim, p->host)];
	const char *action = p->argv[4];
	bool tell = strcmp(action, "tell") == 0, on;

	if (h->fence_fails) {
		buf_printf(out, "%sthe fence device timed out\n",
		    tell ? "xendeck-probe:power:cannot\t-\t" : "");
		return !tell;
	}
	if (strcmp(action, "off") == 0)
		sim->ops->control(sim, p->host, CONTROL_SIM_DIE, now);
	else if (strcmp(action, "on") == 0)
		sim->ops->control(sim, p->host, CONTROL_SIM_HEAL, now);
	on = h->power != SIM_POWER_OFF && !h->fence_lies;
	if (tell)
		buf_printf(out, "xendeck-probe:power:%s\t-\t\n",
		    on ? "yes" : "no");
	else
		buf_printf(out, "power is %s\n", on ? "on" : "off");
	return strcmp(action, on ? "verify" : "test") == 0;
}

/* False: it is not over yet. */
static bool
finish(const struct simlocal *r, const struct pending *p, struct mono now)
{
	struct run_news n = { .what =
				  p->argv != NULL ? RUN_STARTED : RUN_ABSENT,
		.id = p->id,
		.host = p->host };
	struct buf out;

	if (!p->begun)
		r->sink.news(r->sink.arg, &n);
	if (p->argv == NULL)
		return true;
	/* The reader of the output sets the limit. */
	buf_init(&out, (size_t)2 * INVENTORY_MAX);
	if (p->begun && p->is_cancelled)
		simtask_cancel(sim_world(r->sim), sim_host(r->sim, p->host),
		    p->argv + 4);
	if (strcmp(p->argv[0], "xendeck") == 0)
		n.status = simtask_run(sim_world(r->sim),
		    sim_host(r->sim, p->host), p->argv + 4, p->begun, &out);
	else if (strcmp(p->argv[0], "sh") == 0)
		n.status = fence(r->sim, p, &out, now);
	n.what = RUN_OUTPUT;
	n.text = out.p;
	n.n = out.len;
	if (n.n > 0)
		r->sink.news(r->sink.arg, &n);
	n.what = RUN_ENDED;
	if (n.status != SIMTASK_AGAIN)
		r->sink.news(r->sink.arg, &n);
	buf_free(&out);
	return n.status != SIMTASK_AGAIN;
}

static int
op_start(struct runner *base, const struct run *run, struct mono now)
{
	struct simlocal *r = self(base);
	struct pending p = { .host = run->host,
		.due = mono_add_ms(now, RUN_MS) };

	if (sim_host(r->sim, run->host) == SIM_NONE)
		return -1;
	snprintf(p.id, sizeof p.id, "%s", run->id);
	p.argv = run->argv != NULL ? argvcopy_new(run->argv) : NULL;
	if (p.argv != NULL && strcmp(p.argv[0], "xendeck") == 0) {
		p.argv = argvcopy_add(p.argv, run->input);
		p.due = mono_add_ms(now,
		    strcmp(p.argv[4], "list") == 0 ? 0 : STEP_MS);
	} else if (p.argv != NULL && strcmp(p.argv[0], "sh") == 0 &&
	    strcmp(p.argv[4], "tell") == 0 &&
	    sim_world(r->sim)->conf->sim.pair) {
		p.due = now; /* the demo opens once guard has these answers */
	}
	*X_APPEND(r->v, r->n, r->cap) = p;
	return 0;
}

static int
op_attach(struct runner *base, uint32_t host, const char *id,
    const char *boot_id, struct mono now)
{
	(void)boot_id;
	return op_start(base, &(struct run){ .id = id, .host = host }, now);
}

/* Only a step that goes on can be cancelled; the other runs are too short. */
static int
op_cancel(struct runner *base, uint32_t host, const char *id)
{
	struct simlocal *r = self(base);

	for (size_t i = 0; i < r->n; i++)
		r->v[i].is_cancelled |= strcmp(r->v[i].id, id) == 0;
	return sim_host(r->sim, host) == SIM_NONE ? -1 : 0;
}

static void
op_forget(struct runner *base, uint32_t host, const char *id)
{
	(void)base;
	(void)host;
	(void)id;
}

static void
op_tick(struct runner *base, struct mono now, struct mono *deadline)
{
	struct simlocal *r = self(base);

	for (size_t i = r->n; i-- > 0;) {
		struct pending p = r->v[i];

		mono_lower(deadline, p.due);
		if (!mono_reached(p.due, now) || !sim_has_begun(r->sim))
			continue;
		r->v[i] = r->v[--r->n];
		if (finish(r, &p, now)) {
			argvcopy_free(p.argv);
			continue;
		}
		p.begun = true;
		p.due = mono_add_ms(now, STEP_MS);
		*X_APPEND(r->v, r->n, r->cap) = p;
	}
}

static void
op_free(struct runner *base)
{
	struct simlocal *r = self(base);

	for (size_t i = 0; i < r->n; i++)
		argvcopy_free(r->v[i].argv);
	x_free(r->v);
	x_free(r);
}

struct runner *
simlocal_new(struct backend *sim, const struct run_sink *sink)
{
	static const struct runner_ops ops = {
		.name = "simlocal",
		.local = true,
		.start = op_start,
		.attach = op_attach,
		.cancel = op_cancel,
		.forget = op_forget,
		.tick = op_tick,
		.free = op_free,
	};
	struct simlocal *r = x_calloc(1, sizeof *r);

	*r = (struct simlocal){ .base = { &ops }, .sim = sim, .sink = *sink };
	return &r->base;
}
