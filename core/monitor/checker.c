/* When checks run, and when their results count. */
#include "core/monitor/checker.h"

#include <stdio.h>

#include "core/base/mem.h"
#include "core/model/notice.h"

enum { RETRY_MS = 10000, SPREAD_MS = 6, UPTIME_MS = 60000 };

struct check_slot {
	struct mono due;
	bool running;
	int failures; /* in a row */
};

struct uptime {
	const char *state;
	int64_t since_ms, seen_ms;
};

void
checker_free(struct checker *c)
{
	x_free(c->slots);
	x_free(c->uptimes);
}

static void
record(struct checker *c, const struct service *s, enum service_state state,
    const char *output, const char *perfdata)
{
	struct span span = service_span(c->model, s);
	int64_t now = model_wall_ms(c->model);
	bool gap = s->seen_ms == 0 || s->seen_ms > now ||
	    service_is_stale(c->model, s);

	span.seen_ms = now;
	if (state != s->state && !gap)
		c->history.put(c->history.arg, &span);
	if (state != s->state || gap)
		span.since_ms = now;
	span.state = service_state_names[state];
	span.text = output;
	span.data = perfdata;
	c->history.put(c->history.arg, &span);
	services_apply(c->model, &span);
}

static bool
record_excuse(struct checker *c, const struct service *s)
{
	const char *why;
	enum service_state excuse = service_excuse(c->model, s, &why);

	if (excuse != SERVICE_OK) {
		c->slots[s->id].failures = 0;
		record(c, s, excuse, why, "");
	}
	return excuse != SERVICE_OK;
}

void
checker_result(struct checker *c, uint32_t service,
    const struct check_result *r)
{
	const struct service *s = services_of(c->model)->by_id[service];
	struct check_slot *slot = &c->slots[service];
	char output[sizeof r->output + 40];

	slot->running = false;
	if (record_excuse(c, s))
		return;
	if (r->state == SERVICE_OK || r->state == s->state ||
	    slot->failures == s->check->retries) {
		slot->failures = 0;
		record(c, s, r->state, r->output, r->perfdata);
		return;
	}
	mono_lower(&slot->due, mono_add_ms(model_now(c->model), RETRY_MS));
	snprintf(output, sizeof output, "retry %d of %d: %s", ++slot->failures,
	    s->check->retries, r->output);
	record(c, s,
	    s->state < SERVICE_PENDING && !service_is_stale(c->model, s) ?
		s->state :
		SERVICE_PENDING,
	    output, r->perfdata);
}

static void
run(struct checker *c, const struct service *s)
{
	struct check_slot *slot = &c->slots[s->id];
	struct mono now = model_now(c->model);
	struct checkrun *e;
	struct err err;

	slot->due = mono_add_ms(slot->due, s->check->interval_ms);
	if (mono_reached(slot->due, now))
		slot->due = mono_add_ms(now, s->check->interval_ms);
	if (record_excuse(c, s))
		return;
	e = check_new_run(c->model, s, &err);
	slot->running = e != NULL;
	if (e != NULL)
		c->run(c->history.arg, e);
	else
		record(c, s, SERVICE_UNKNOWN, err.msg, "");
}

static const char *
state_of(const struct model *m, const struct vm *vm)
{
	if (vm->ncopies == 0 &&
	    (vm->seen_on == MODEL_NONE ||
		notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) != NULL))
		return "stopped";
	if (model_vm_stale(m, vm))
		return "unreachable";
	return vm_is_up(vm) ? "up" : "down";
}

static void
record_vm(struct checker *c, const struct vm *vm)
{
	const char *state = state_of(c->model, vm);
	int64_t now = model_wall_ms(c->model);
	struct uptime *u;

	while (c->nuptimes <= vm->id) {
		c->uptimes =
		    x_grow(c->uptimes, c->nuptimes, &c->uptimes_cap, sizeof *u);
		c->uptimes[c->nuptimes++] = (struct uptime){ NULL, 0, 0 };
	}
	u = &c->uptimes[vm->id];
	if (now < u->seen_ms || now - u->seen_ms > INT64_C(2) * UPTIME_MS)
		*u = (struct uptime){ state, now, now };
	/* A young span is extended more often, so that it shows at once. */
	if (state == u->state && now - u->seen_ms < UPTIME_MS &&
	    now - u->seen_ms <= u->seen_ms - u->since_ms)
		return;
	c->history.put(c->history.arg,
	    &(struct span){ "vm",
		model_conf(c->model)->clusters[vm->cluster].name, vm->name, "",
		u->state, "", "", u->since_ms, now });
	*u = (struct uptime){ state, state == u->state ? u->since_ms : now,
		now };
}

void
checker_turn(struct checker *c)
{
	const struct model *m = c->model;
	const struct services *all = services_of(m);

	if (c->nslots == 0 || c->shape != model_shape(m))
		services_discover(c->model);
	c->shape = model_shape(m);
	for (int64_t delay = 0; c->nslots < all->n;
	     c->nslots++, delay += SPREAD_MS) {
		c->slots = x_grow(c->slots, c->nslots, &c->slots_cap,
		    sizeof *c->slots);
		c->slots[c->nslots] = (struct check_slot){
			.due = mono_add_ms(model_now(m),
			    delay % all->by_id[c->nslots]->check->interval_ms)
		};
		if (service_is_stale(m, all->by_id[c->nslots]) &&
		    !service_fails(all->by_id[c->nslots]->state) &&
		    !service_is_orphan(m, all->by_id[c->nslots]))
			record(c, all->by_id[c->nslots], SERVICE_PENDING,
			    "guard has started", "");
	}
	for (size_t i = 0; i < c->nslots; i++)
		if (!c->slots[i].running &&
		    mono_reached(c->slots[i].due, model_now(m)) &&
		    conf_about(model_conf(m), c->cluster,
			all->by_id[i]->cluster) &&
		    !service_is_orphan(m, all->by_id[i]))
			run(c, all->by_id[i]);
	FOR_EACH_VM (vm, m)
		if (vm->name != NULL &&
		    conf_about(model_conf(m), c->cluster, vm->cluster))
			record_vm(c, vm);
}
