/* In a random world: every alarm that was raised goes on or has ended, none is
 * told too early or twice, a figure between its two limits changes nothing, and
 * what the lists say agrees with what the model shows. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/alarms/alarm.h"
#include "core/base/mem.h"
#include "core/base/prng.h"
#include "tests/lib/world.h"

enum { HOSTS = 4, STEPS = 400, SEEDS = 60, LIST = 4000 };

struct env {
	struct world w;
	struct alarms *a;
	struct prng r;
	unsigned silent;
};

static void
set_up(struct env *e, uint64_t seed)
{
	struct conf_vm *v;

	*e = (struct env){ 0 };
	prng_init(&e->r, seed);
	world_init(&e->w, 1, HOSTS);
	e->w.conf.stale_ms = 4000;
	e->w.conf.alarms.vm_cpu = 90;
	e->w.conf.alarms.vm_cpu_for_ms = 20000;
	e->w.conf.alarms.min_interval_ms = (int)prng_below(&e->r, 8000);
	v = conf_add_vm(&e->w.conf);
	v->match = x_strdup("vm[1-4]");
	v->watch = TRI_YES;
	e->a = alarms_new(&e->w.conf);
}

static void
change_domain(struct env *e)
{
	static const unsigned flags[] = { DOM_RUNNING, DOM_BLOCKED,
		DOM_BLOCKED, DOM_SHUTDOWN, DOM_DYING };
	uint32_t host = prng_below(&e->r, HOSTS);
	uint32_t domid = 1 + prng_below(&e->r, 5);
	unsigned n = 1 + prng_below(&e->r, 8);
	struct obs_dom *d;
	char name[16];

	world_undom(&e->w, host, domid);
	if (prng_below(&e->r, 2) == 0)
		return;
	snprintf(name, sizeof name, "vm%u", n);
	d = world_dom(&e->w, host, domid, prng_below(&e->r, 9) == 0 ? 50 + n :
	    n, name);
	d->flags = flags[prng_below(&e->r, 5)];
	if (d->flags == DOM_SHUTDOWN)
		d->reason = prng_below(&e->r, 2) ? REASON_CRASH :
		    REASON_POWEROFF;
	d->cpu_pm = (int32_t)prng_below(&e->r, 2001);
}

static void
change_host(struct env *e)
{
	uint32_t host = prng_below(&e->r, HOSTS);
	struct obs_host *h = &e->w.obs[host].host;

	switch (prng_below(&e->r, 6)) {
	case 0:
		e->silent ^= 1u << host;
		break;
	case 1:
		world_link(&e->w, host, LINK_DOWN, "no route to host");
		e->silent |= 1u << host;
		break;
	case 2:
		world_link(&e->w, host, LINK_REFUSED, "its key changed");
		e->silent |= 1u << host;
		break;
	default:
		h->free_kb = h->mem_kb / 100 * prng_between(&e->r, 0, 15);
		break;
	}
}

static void
step(struct env *e)
{
	struct mono next = MONO_NEVER;

	if (prng_below(&e->r, 4) == 0)
		change_domain(e);
	if (prng_below(&e->r, 8) == 0)
		change_host(e);
	world_pass(&e->w, prng_between(&e->r, 300, 2500));
	for (uint32_t h = 0; h < HOSTS; h++)
		if ((e->silent & 1u << h) == 0)
			world_send(&e->w, h);
	world_pass(&e->w, 0);
	alarms_update(e->a, e->w.model, e->w.now, e->w.now.ns / 1000000,
	    &next);
	assert_true(mono_before(e->w.now, next));
}

static void
act(struct env *e, const struct alarm *x)
{
	struct mono now = e->w.now;

	if (prng_below(&e->r, 30) == 0)
		alarms_ack(e->a, x->id, "me", now, now.ns / 1000000);
	else if (prng_below(&e->r, 30) == 0)
		alarms_silence(e->a, x->id, mono_add_ms(now, 7000));
}

static void
check_one(const struct env *e, const struct alarm *x)
{
	int64_t lasted = mono_diff_ms(x->state == ALARM_ENDED ? x->ended :
	    e->w.now, x->since);

	assert_ptr_equal(alarms_find(e->a, x->id), x);
	assert_true(x->id >= 1 && x->name != NULL);
	assert_true(lasted >= 0);
	assert_true(x->last <= x->worst);
	if (x->state == ALARM_ENDED)
		assert_false(alarm_is_loud(x));
	else
		assert_int_equal(x->ended.ns, INT64_MAX);
	if (x->kind == ALARM_HOST_MEMORY) {
		assert_true(lasted >= 60000);
		assert_true(x->worst >= 950);
	}
	if (x->kind == ALARM_HOST_DOWN)
		assert_true(lasted >= 30000);
	if (x->kind == ALARM_VM_CPU)
		assert_true(lasted >= 20000 && x->worst >= 900);
	if (x->kind == ALARM_VM_MISSING)
		assert_true(x->name[2] >= '1' && x->name[2] <= '4');
}

/* No subject has two alarms of a kind that go on. */
static void
check_list(struct env *e)
{
	static const struct alarm *v[LIST];
	size_t n = alarms_list(e->a, v, LIST), active = 0;
	struct alarm_counts c = alarms_count(e->a);

	for (size_t i = 0; i < n; i++) {
		check_one(e, v[i]);
		if (v[i]->state == ALARM_ENDED)
			continue;
		assert_int_equal(active, i); /* those that ended are last */
		active++;
		for (size_t k = 0; k < i; k++)
			assert_false(v[k]->kind == v[i]->kind &&
			    v[k]->vm == v[i]->vm && (v[i]->vm != MODEL_NONE ||
			    v[k]->host == v[i]->host));
	}
	assert_int_equal(active, c.active);
	assert_int_equal(c.active, c.acked + c.silenced +
	    c.loud[NOTE_WARNING] + c.loud[NOTE_ALARM]);
	assert_int_equal(c.untold, 0);
	if (n > 0)
		act(e, v[prng_below(&e->r, (uint32_t)n)]);
}

/* What the model shows at this moment is told, or ended at most so long ago as
 * counts as flapping. */
static void
check_model(const struct env *e)
{
	for (size_t i = 0; i < model_nvms(e->w.model); i++) {
		const struct vm *vm = model_vm_at(e->w.model, i);
		const struct alarm *x = alarms_about(e->a, vm->host, vm->id);

		if (vm->state == VM_CRASHED || vm->conflict == CONFLICT_UUID)
			assert_non_null(x);
	}
	for (uint32_t i = 0; i < HOSTS; i++)
		if (model_host(e->w.model, i)->health == HOST_REFUSED)
			assert_non_null(alarms_about(e->a, i, MODEL_NONE));
}

static void
episodes_are_whole(void **state)
{
	(void)state;
	for (uint64_t seed = 0; seed < SEEDS; seed++) {
		struct env e;

		set_up(&e, seed);
		for (int i = 0; i < STEPS; i++) {
			step(&e);
			check_list(&e);
			check_model(&e);
		}
		alarms_free(e.a);
		world_free(&e.w);
	}
}

/* A figure that wanders near its limit: what is told changes only where the
 * rule says so, worked out here in another way. */
static void
hysteresis_does_not_flap(void **state)
{
	enum { FAST = 1000 };

	(void)state;
	for (uint64_t seed = 0; seed < SEEDS; seed++) {
		bool told = false;
		int64_t percent = 92;
		struct env e;
		int run = 0;

		set_up(&e, seed);
		e.w.conf.alarms.host_memory_for_ms = 3000;
		e.w.conf.alarms.min_duration_ms = 0;
		e.w.conf.alarms.min_interval_ms = 0;
		for (int i = 0; i < STEPS; i++) {
			struct obs_host *h = &e.w.obs[0].host;
			struct mono next = MONO_NEVER;

			percent += prng_between(&e.r, -3, 3);
			percent = percent < 85 ? 85 : percent > 99 ? 99 :
			    percent;
			h->free_kb = h->mem_kb / 100 * (100 - percent);
			world_pass(&e.w, FAST);
			world_send(&e.w, 0);
			alarms_update(e.a, e.w.model, e.w.now, 0, &next);
			run = percent >= 95 ? run + 1 : 0;
			/* Three whole seconds: four answers in a row. */
			if (run >= 4)
				told = true;
			else if (percent < 90)
				told = false;
			assert_int_equal(alarms_about(e.a, 0, MODEL_NONE) !=
			    NULL, told);
		}
		alarms_free(e.a);
		world_free(&e.w);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(episodes_are_whole),
		cmocka_unit_test(hysteresis_does_not_flap),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
