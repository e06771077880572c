/* The order is: the checks; new volumes and detachments, which may fail and
 * change no definition; the definitions; then the running VM. So no definition
 * names a missing disk, and no running VM has a disk that its next start would
 * lack. A new volume's task lasts until the first definition is written, so
 * that its recovery can remove the volume.
 *
 * libxl keeps hot-plugged memory, vCPUs and devices through a guest's reboot
 * and a migration. All else waits for the next start. `xl config-update` is not
 * used: a migration drops its text, and a reboot would apply it in place of
 * later hot-plugs, without a check of the host's capacity (xl_vmcontrol.c,
 * reload_domain_config). */
#include "core/hardware/hardware.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/defplan.h"
#include "core/actions/downtime.h"
#include "core/actions/sizing.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/hardware/hardware_priv.h"
#include "core/hardware/pci.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/room.h"
#include "core/pools/vmdisk.h"
#include "core/xen/defread.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

static const char next_start[] = ", at the next start";

const char *
hardware_later(const struct hardware *h)
{
	h->out->needs_start = h->vm->ncopies > 0;
	return h->out->needs_start ? next_start : "";
}

const char *
hardware_live(struct hardware *h, const struct action *a)
{
	struct err why = { 0 };
	char text[sizeof next_start + sizeof why.msg + 4];

	if (h->vm->ncopies == 0)
		return "";
	if (action_plan(&h->then, a, h->m, &why) == 0) {
		h->out->takes_away |= action_interrupts(a, h->m);
		return ", now";
	}
	snprintf(text, sizeof text, "%s (%s)", hardware_later(h), why.msg);
	return arena_strdup(&h->mem, text);
}

/* --- Memory and vCPUs ----------------------------------------------------- */

/* Both have a value and a maximum, which xl takes to be the value if unset. */
struct amount {
	const char *what, *key, *max_key;
	enum action_kind kind;
	int64_t unit; /* of the keys */
	int64_t was, was_max, now, now_max;
	int64_t running; /* OBS_UNKNOWN without a domain */
	bool is_tied;    /* the maximum follows the value down too */
};

static const char *
amount_text(char out[UNITS_TEXT], const struct amount *a, int64_t n)
{
	if (n < 0)
		return "unset";
	if (a->kind == ACTION_MEMORY)
		return units_memory_exact(out, n);
	snprintf(out, UNITS_TEXT, "%" PRId64, n);
	return out;
}

/* A guest's balloon and firmware keep its memory a little off its target. */
static bool
runs_with(const struct amount *a)
{
	int64_t off =
	    a->running > a->now ? a->running - a->now : a->now - a->running;

	return a->running < 0 || off == 0 ||
	    (a->kind == ACTION_MEMORY && a->now == a->was && off < a->now / 16);
}

static void
change_value(struct hardware *h, const struct amount *a)
{
	const char *when = "";
	char was[UNITS_TEXT], now[UNITS_TEXT], warning[400];
	struct action live;

	action_init(&live, a->kind, h->vm->id);
	live.value = a->now;
	if (!runs_with(a))
		when = hardware_live(h, &live);
	else if (a->now == a->was)
		return;
	buf_printf(&h->out->told, "%s: %s -> %s%s\n", a->what,
	    amount_text(was, a, a->now != a->was ? a->was : a->running),
	    amount_text(now, a, a->now), when);
	if (a->kind == ACTION_VCPUS && a->running > 0 && a->now > a->running &&
	    strcmp(when, ", now") == 0)
		buf_puts(&h->out->told,
		    "A Linux guest may leave new vCPUs offline until you run "
		    "chcpu -e there.\n");
	if (action_warning(warning, sizeof warning, &live, h->m)) {
		buf_printf(&h->out->told, "Warning: %s\n", warning);
		h->out->doubtful = true;
	}
}

/* The patch fixes both keys, so that no host's own maximum ends up below the
 * new value. */
static int
change_amount(struct hardware *h, struct amount *a, const struct xlcfg *cfg,
    struct err *err)
{
	bool has_max = a->now_max > 0 || xlcfg_find(cfg, a->max_key) != NULL;
	bool given = a->now > 0;
	char x[UNITS_TEXT], y[UNITS_TEXT];

	if (!given && a->now_max == 0)
		return 0;
	if (!given)
		a->now = a->was > 0 ? a->was : a->now_max;
	if (a->now_max == 0)
		a->now_max = has_max && !a->is_tied && a->was_max > a->now ?
		    a->was_max :
		    a->now;
	if (a->now > a->now_max)
		return err_set(err, ERR_USAGE,
		    "%s: %s is above the maximum of %s", a->what,
		    amount_text(x, a, a->now), amount_text(y, a, a->now_max));
	xlpatch_number(&h->patch, a->key, a->now / a->unit);
	if (has_max)
		xlpatch_number(&h->patch, a->max_key, a->now_max / a->unit);
	else
		xlpatch_text(&h->patch, a->max_key, NULL);
	if (given)
		change_value(h, a);
	if (has_max && a->now_max != a->was_max)
		buf_printf(&h->out->told, "%s, maximum: %s -> %s%s\n", a->what,
		    amount_text(x, a, a->was_max),
		    amount_text(y, a, a->now_max), hardware_later(h));
	return 0;
}

/* Whether some host could start it with that much memory now. */
static bool
has_room(const struct hardware *h, int64_t kb)
{
	FOR_EACH_HOST (host, h->m) {
		const struct vm_copy *own = vm_copy_on(h->vm, host->id);
		int64_t left;

		if (host->cluster == h->vm->cluster &&
		    host->health == HOST_LIVE &&
		    (!room_left_kb(&left, h->m, host) ||
			left + (own != NULL ? own->mem_kb : 0) >= kb))
			return true;
	}
	return false;
}

static int
check_sizes(struct hardware *h, struct err *err)
{
	const struct hardware_change *c = h->c;
	uint32_t cluster = h->vm->cluster;
	struct buf *told = &h->out->told;
	size_t before = told->len;

	if ((c->mem_kb > 0 &&
		sizing_memory(told, h->m, cluster, c->mem_kb, err) != 0) ||
	    (c->maxmem_kb > 0 &&
		sizing_memory(NULL, h->m, cluster, c->maxmem_kb, err) != 0) ||
	    sizing_vcpus(told, h->m, cluster, c->vcpus, err) != 0 ||
	    sizing_vcpus(NULL, h->m, cluster, c->vcpus_max, err) != 0)
		return -1;
	if (c->mem_kb > h->d->mem_kb && !has_room(h, c->mem_kb))
		buf_puts(told,
		    "Warning: no host has that much memory free to start "
		    "it.\n");
	h->out->doubtful |= told->len > before;
	return 0;
}

static int
change_amounts(struct hardware *h, const struct xlcfg *cfg, struct err *err)
{
	const struct hardware_change *c = h->c;
	const struct vm_copy *copy = vm_main(h->vm);
	struct amount memory = { "memory", "memory", "maxmem", ACTION_MEMORY,
		1024, h->d->mem_kb, h->d->maxmem_kb, c->mem_kb, c->maxmem_kb,
		copy != NULL ? copy->mem_kb : OBS_UNKNOWN,
		sizing_needs_all_memory(h->d) };
	struct amount vcpus = { "vCPUs", "vcpus", "maxvcpus", ACTION_VCPUS, 1,
		h->d->vcpus, h->d->vcpus_max, c->vcpus, c->vcpus_max,
		copy != NULL ? copy->vcpus : OBS_UNKNOWN, false };

	if (change_amount(h, &memory, cfg, err) != 0 ||
	    change_amount(h, &vcpus, cfg, err) != 0 || check_sizes(h, err) != 0)
		return -1;
	/* xl.cfg(5), "Guest Memory Allocation": populate on demand. */
	if (h->d->type == VM_TYPE_HVM &&
	    (c->add_pci != NULL || (h->d->npci > 0 && memory.now > 0)) &&
	    (memory.now > 0 ? memory.now < memory.now_max :
			      memory.was < memory.was_max))
		return err_set(err, ERR_REFUSED,
		    "with a PCI device, an HVM guest needs --max-memory equal "
		    "to its memory");
	if (memory.is_tied && memory.now < memory.now_max) {
		buf_puts(&h->out->told,
		    "Warning: below its maximum memory, an HVM or PVH guest "
		    "without a balloon driver crashes.\n");
		h->out->doubtful = true;
	}
	return 0;
}

/* --- Other settings ------------------------------------------------------- */

static void
change_text(struct hardware *h, const char *what, const char *was,
    const char *now, const char *when)
{
	if (strcmp(was != NULL ? was : "", now) != 0)
		buf_printf(&h->out->told, "%s: %.60s -> %.60s%s\n", what,
		    was != NULL ? was : "unset", *now != '\0' ? now : "unset",
		    when);
}

static int
change_settings(struct hardware *h, const struct xlcfg *cfg, struct err *err)
{
	const struct hardware_change *c = h->c;
	/* A rule may outrank the definition. */
	const struct vm was = { .conf = h->vm->conf,
		.def_priority = h->d->priority,
		.def_description = h->vm->def_description };
	const char old_priority[] = { (char)('0' + vm_priority(&was)), '\0' };
	const char priority[] = { (char)('0' + c->priority), '\0' };

	if (c->boot != NULL && h->d->type != VM_TYPE_HVM)
		return err_set(err, ERR_USAGE,
		    "only an HVM guest has a boot order, and %s is %s",
		    h->vm->name, vm_type_name(h->d->type));
	if (c->boot != NULL) {
		xlpatch_text(&h->patch, "boot", c->boot);
		change_text(h, "boot order", xlcfg_string(cfg, "boot"), c->boot,
		    hardware_later(h));
	}
	if (c->description != NULL) {
		xlpatch_text(&h->patch, "xendeck_description",
		    *c->description != '\0' ? c->description : NULL);
		change_text(h, "description", vm_description(&was),
		    c->description, "");
	}
	if (c->priority > 0) {
		xlpatch_number(&h->patch, "xendeck_priority", c->priority);
		change_text(h, "priority",
		    vm_priority(&was) > 0 ? old_priority : NULL, priority, "");
	}
	return 0;
}

/* --- The plan ------------------------------------------------------------- */

/* A failed hot-plug does not hold back the next one. */
static void
add_then(struct hardware *h, uint32_t recorded)
{
	uint32_t first = (uint32_t)h->p->n;

	plan_append(h->p, &h->then);
	for (uint32_t step = first; step < h->p->n; step++) {
		if (recorded != UINT32_MAX)
			plan_after(h->p, step, recorded);
		if (step > first)
			plan_behind(h->p, step, step - 1);
	}
}

static uint32_t
move_step(struct plan *to, struct step *s)
{
	return plan_add(to, &s->req, s->why);
}

static void
add_commit(struct hardware *h)
{
	struct task *t = &h->volume;
	struct plan *p = h->p;
	size_t at = p->n;

	if (t->n == 0) {
		for (size_t i = 0; i < h->commit.n; i++)
			move_step(p, &h->commit.steps[i]);
		return;
	}
	for (size_t i = 0; i < h->commit.n; i++) {
		task_join(t, &h->commit.steps[i].req);
		t->steps[t->n - 1].phase = TASK_FINISH;
	}
	task_add(p, t, "add a disk to %s", h->vm->name);
	/* Joined steps have lost their reasons. */
	for (size_t i = 0; at < p->n; at++)
		if (p->steps[at].req.op != REQ_TASK)
			x_replace(&p->steps[at].why, h->commit.steps[i++].why);
}

/* Takes over the steps of defplan_spread, and returns the new index of its
 * `recorded`. */
static uint32_t
add_definitions(struct hardware *h, struct plan *defs)
{
	struct plan *p = h->p;
	uint32_t recorded;

	for (size_t i = 0; i < defs->n; i++) {
		struct step *s = &defs->steps[i];

		if (s->req.op == REQ_DEF_CHECK)
			move_step(&h->checks, s);
		else if (s->req.op == REQ_DEF_WRITE && s->req.host == h->host)
			move_step(&h->commit, s);
	}
	risks_merge(&h->p->risks, &h->commit.risks);
	add_commit(h);
	plan_chain(p, 0);
	recorded = p->n > 0 ? (uint32_t)p->n - 1 : UINT32_MAX;
	for (size_t i = 0; i < defs->n; i++) {
		struct step *s = &defs->steps[i];
		enum request_op op = s->req.op;
		uint32_t step;

		if (op == REQ_NONE) /* it was moved above */
			continue;
		step = move_step(p, s);
		if (recorded != UINT32_MAX)
			plan_after(p, step, recorded);
		if (op == REQ_DEF_NOTE)
			recorded = step;
	}
	return recorded;
}

/* The checks run side by side, and all other steps require them. */
static void
lead_with_checks(struct hardware *h)
{
	uint32_t n = (uint32_t)h->checks.n;
	struct plan *p = h->p, rest;

	plan_copy(&rest, p);
	plan_cut(p, 0);
	for (size_t i = 0; i < n; i++)
		move_step(p, &h->checks.steps[i]);
	plan_chain(p, 0);
	plan_append(p, &rest);
	plan_require(p, n);
	plan_free(&rest);
}

/* xl's own check lets some faults pass that would end the next start. */
static int
check_text(struct hardware *h, const struct buf *text, struct err *err)
{
	struct def d;

	if (h->d->fault != NULL || !def_read(&d, &h->mem, text->p, text->len) ||
	    d.fault == NULL)
		return 0;
	return err_set(err, ERR_USAGE, "xl could not start %s afterwards: %s",
	    h->vm->name, d.fault);
}

static int
add_steps(struct hardware *h, struct err *err)
{
	struct defplan_change c = { .host = h->host,
		.was = def_of_vm(h->m, h->vm, h->host),
		.patch = h->patch.len > 0 ? h->patch.p : "" };
	struct plan *p = h->p, defs;
	size_t first;

	if (defpending_text(&h->out->text, h->m, h->vm, h->host, err) != 0)
		return -1;
	if (xlpatch_apply(&h->out->text, c.patch, err) != 0)
		return err_prefix(err, "%.200s on %s", h->d->path,
		    model_host(h->m, h->host)->name);
	if (check_text(h, &h->out->text, err) != 0)
		return -1;
	c.text = h->out->text.p;
	plan_init(&defs);
	if (defplan_spread(&defs, &h->out->told, &c, h->m, h->vm, err) != 0) {
		plan_free(&defs);
		return -1;
	}
	c.recorded = add_definitions(h, &defs);
	plan_free(&defs);
	add_then(h, c.recorded);
	if (h->attached != NULL)
		plan_after(p, pci_plan(p, PCI_ATTACH, h->attached, h->vm, h->m),
		    c.recorded);
	if (h->released != NULL)
		plan_after(p, pci_plan(p, PCI_RELEASE, h->released, NULL, h->m),
		    c.recorded);
	first = p->n;
	if (hardware_set_aside(h, err) != 0)
		return -1;
	if (p->n > first)
		plan_after(p, (uint32_t)first, c.recorded);
	lead_with_checks(h);
	return 0;
}

static int
build(struct hardware *h, struct err *err)
{
	const struct vm *vm = h->vm;
	struct buf *told = &h->out->told;
	char reboot[DOWNTIME_ADVICE];
	struct xlcfg cfg;

	if (vm->state == VM_MIGRATING || vm->state == VM_GONE)
		return err_set(err, ERR_REFUSED,
		    "%s is migrating or rebooting; try again when that is over",
		    vm->name);
	h->d = vmdisk_any_definition(&h->host, vm, h->m, err);
	if (h->d == NULL)
		return -1;
	if (def_is_another(h->d, vm))
		return err_set(err, ERR_REFUSED,
		    "%.200s on %s defines another VM called %s", h->d->path,
		    model_host(h->m, h->host)->name, vm->name);
	h->d = defpending_def(&h->mem, h->m, vm, h->host);
	xlcfg_read(&cfg, &h->mem, h->d->text, h->d->len);
	if (change_amounts(h, &cfg, err) != 0 ||
	    change_settings(h, &cfg, err) != 0 ||
	    hardware_change_type(h, &cfg, err) != 0 ||
	    (h->c->firmware != NULL &&
		hardware_change_firmware(h, &cfg, err) != 0) ||
	    hardware_devices(h, err) != 0 ||
	    hardware_change_pci(h, &cfg, err) != 0)
		return -1;
	if (h->out->needs_start)
		buf_printf(told, "To apply the pending changes, %s\n",
		    downtime_advise_reboot(reboot, vm, h->m));
	return add_steps(h, err);
}

int
hardware_plan(struct plan *p, struct hardware_result *out,
    const struct hardware_change *c, const struct vm *vm, const struct model *m,
    struct err *err)
{
	struct hardware h = { .c = c, .vm = vm, .m = m, .out = out, .p = p };
	int rc;

	x_free(p->title);
	p->title = x_asprintf("change %s", vm->name);
	buf_init(&h.patch, BUF_UNLIMITED);
	plan_init(&h.checks);
	h.checks.seed = ~p->seed; /* its tasks need tokens of their own */
	plan_init(&h.commit);
	plan_init(&h.then);
	rc = build(&h, err);
	plan_free(&h.checks);
	task_free(&h.volume);
	plan_free(&h.commit);
	plan_free(&h.then);
	buf_free(&h.patch);
	arena_free(&h.mem);
	return rc;
}
