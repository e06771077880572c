/* The plans that take a VM to another host. Both kinds first have the hosts
 * looked at once more, in steps that fail before anything has been touched.
 *
 * Live: xl carries it over. With an explicit hand-over the copy that arrives
 * stays paused (xl migrate -p) until the source is seen to have destroyed its
 * own: two can then not run whatever xl thinks of its last handshake. Cold: shut
 * down, and started there only when it is seen to run nowhere. */
#include "core/actions/migrate.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/autostart.h"
#include "core/actions/connect.h"
#include "core/actions/crm.h"
#include "core/actions/defplan.h"
#include "core/actions/migrate_priv.h"
#include "core/actions/nicfilter.h"
#include "core/actions/repair.h"
#include "core/base/mem.h"
#include "core/pools/copies.h"
#include "core/protect/fallback.h"
#include "core/safety/safety.h"
#include "core/model/bridge.h"
#include "core/model/mirror.h"
#include "core/xen/defs.h"
#include "core/xen/vifspec.h"

enum { ARG_MAX_BYTES = 64 * 1024, LVS_MAX = OBS_DEVICES_MAX };

static struct request
request_for(const struct model *m, const struct vm *vm, enum request_op op,
    uint32_t host, const struct vm_copy *copy, const char *arg)
{
	const char *boot_id = model_host(m, host)->facts.boot_id;
	struct request r;

	request_init(&r, op);
	r.host = host;
	r.cluster = vm->cluster;
	r.uuid = vm->uuid;
	r.name = x_strdup(vm->name);
	r.boot_id = x_strdup(boot_id);
	r.arg = x_strdup(arg);
	if (copy != NULL)
		r.domid = copy->domid;
	return r;
}

uint32_t
migrate_step(struct plan *p, const struct model *m, const struct vm *vm,
    enum request_op op, uint32_t host, const struct vm_copy *copy,
    const char *arg, const char *why)
{
	struct request r = request_for(m, vm, op, host, copy, arg);

	return plan_add(p, &r, why);
}

/* --- Whether, and where ------------------------------------------------------ */

static int
refuse(const struct migrate_target *t, const char *what, struct err *err)
{
	struct err e = { .kind = ERR_REFUSED };
	size_t n = 0;

	e.msg[0] = '\0';
	for (size_t i = 0; i < t->n && t->v[i].weight == MIGRATE_BLOCKS; i++) {
		if (strcmp(t->v[i].code, "source") == 0 ||
		    strcmp(t->v[i].code, "target") == 0)
			e.kind = ERR_UNREACHABLE;
		if (n < sizeof e.msg - 1)
			n += (size_t)snprintf(e.msg + n, sizeof e.msg - n,
			    "%s%s", n > 0 ? " " : "", t->v[i].text);
	}
	n = strlen(e.msg);
	while (n > 0 && e.msg[n - 1] == '.')
		e.msg[--n] = '\0';
	return what == NULL ? err_set(err, e.kind, "%s", e.msg) :
	    err_set(err, e.kind, "%s: %s", what, e.msg);
}

/* Everywhere something is in the way: the weightiest of each host. */
static int
refuse_all(const struct migrate_targets *t, const struct model *m,
    const char *name, struct err *err)
{
	char text[400] = "";
	size_t n = 0;

	for (size_t i = 0; i < t->n && n < sizeof text - 1; i++)
		n += (size_t)snprintf(text + n, sizeof text - n, " %s",
		    t->v[i].n > 0 ? t->v[i].v[0].text :
		    model_host(m, t->v[i].host)->name);
	return err_set(err, ERR_REFUSED, "no host can take %s:%s", name,
	    t->n > 0 ? text : " there is no other host in its cluster");
}

/* Whether it is known that the VM would go on with its own disks, on processors
 * that it can go on with; bridges and logins are asked for by the plan itself,
 * before anything is touched. */
static const struct migrate_reason *
find_unasked(const struct migrate_target *t)
{
	for (size_t i = 0; i < t->n; i++)
		if (t->v[i].weight == MIGRATE_UNASKED &&
		    (strcmp(t->v[i].code, "devices") == 0 ||
		    strcmp(t->v[i].code, "disk") == 0 ||
		    strcmp(t->v[i].code, "cpu") == 0))
			return &t->v[i];
	return NULL;
}

static int
accept(uint32_t *to, const struct migrate_target *t, const struct model *m,
    const char *name, struct err *err)
{
	const struct migrate_reason *r = find_unasked(t);

	*to = t->host;
	return r == NULL ? 0 : err_set(err, ERR_UNREACHABLE, "%.100s cannot go "
	    "to %.64s yet: %.*s; %s", name, model_host(m, t->host)->name,
	    (int)strlen(r->text) - 1, r->text, t->slow ?
	    "wait longer with --timeout 5m" :
	    "try again, and check that host if it stays unreachable");
}

const struct migrate_target *
migrate_best(const struct migrate_targets *t, const struct model *m)
{
	for (size_t i = 0; i < t->n && t->v[i].can; i++)
		if (find_unasked(&t->v[i]) == NULL &&
		    !host_kept_empty(model_host(m, t->v[i].host)))
			return &t->v[i];
	return t->here.can && t->n > 0 && t->v[0].can ? t->v : NULL;
}

static int
choose_best(uint32_t *to, const struct migrate_targets *t,
    const struct model *m, const char *name, struct err *err)
{
	const struct migrate_target *best = migrate_best(t, m);

	if (best == NULL)
		return refuse_all(t, m, name, err);
	if (host_kept_empty(model_host(m, best->host)))
		return err_set(err, ERR_REFUSED, "%.100s can only go to hosts "
		    "in maintenance, such as %.64s: choose one with --to to "
		    "override", name,
		    model_host(m, best->host)->name);
	return accept(to, best, m, name, err);
}

static int
choose(uint32_t *to, const struct action *a, const struct model *m,
    const struct vm *vm, struct err *err)
{
	struct migrate_targets t;
	char what[300];
	int rc = 0;

	migrate_targets_named(&t, a, m);
	if (!t.here.can) {
		rc = refuse(&t.here, NULL, err);
	} else if (a->to == MODEL_NONE) {
		rc = choose_best(to, &t, m, vm->name, err);
	} else if (a->to == t.here.host) {
		rc = err_set(err, ERR_USAGE, "%s is already on %s", vm->name,
		    model_host(m, a->to)->name);
	} else if (t.n == 0) {
		rc = err_set(err, ERR_REFUSED, "%s cannot go to another "
		    "cluster", vm->name);
	} else {
		for (size_t i = 0; i < t.n; i++) {
			if (t.v[i].host != a->to)
				continue;
			snprintf(what, sizeof what, "%.200s cannot go to %s",
			    vm->name, model_host(m, a->to)->name);
			rc = t.v[i].can ? accept(to, &t.v[i], m, vm->name,
			    err) : refuse(&t.v[i], what, err);
		}
	}
	migrate_targets_free(&t);
	return rc;
}

/* --- What both begin with ------------------------------------------------------ */

struct opening {
	uint32_t steps[LVS_MAX + 6]; /* that what follows waits for */
	size_t n;
	char *lvs[LVS_MAX];          /* that are activated there */
	size_t nlvs;
	bool writes;                 /* its definition there, by this step: */
	uint32_t written;
};

static void
wait_for(struct plan *p, uint32_t step, const struct opening *o)
{
	for (size_t i = 0; i < o->n; i++)
		plan_after(p, step, o->steps[i]);
}

/* What is known of the disk here is wanted there. */
static int
want_disk(struct buf *out, const struct passage *g, const char *path,
    bool readonly, struct err *err)
{
	char arg[PROBE_ARG_MAX], want[2 * PROBE_ARG_MAX];
	const struct probe_answer *here;
	const char *id = "";

	snprintf(arg, sizeof arg, "- %s", path);
	here = probes_find(g->a->probes, g->from->id, PROBE_DISK, arg);
	/* Each host has its own name for a share. */
	if (here != NULL && strncmp(here->text, "file ", 5) == 0)
		here = probes_find(g->a->probes, g->to->id, PROBE_DISK, arg);
	if (here != NULL && here->said == PROBE_YES && !readonly)
		id = probe_disk_id(here);
	if (id[0] == '\0' || strchr(id, ' ') != NULL ||
	    strlen(id) + strlen(path) + 1 > PROBE_ARG_MAX)
		id = "-";
	snprintf(want, sizeof want, "%s %s", id, path);
	return probe_line(out, PROBE_DISK, want, err);
}

static int
want_there(struct buf *out, const struct passage *g, struct err *err)
{
	const struct obs_dom *d = passage_devices(g);
	const struct probe_answer *cpu = probes_find(g->a->probes,
	    g->live && passage_policy_fit(g) == CPUPOLICY_FITS ? g->to->id :
	    g->from->id, PROBE_CPU, "-");
	char name[DISK_PATH_MAX];

	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if (diskspec_path(name, &d->disks[i]) &&
		    !passage_takes(g, &d->disks[i]) &&
		    want_disk(out, g, name, d->disks[i].readonly, err) != 0)
			return -1;
	migrate_want_needs(out, g);
	return g->live && cpu != NULL && cpu->said == PROBE_YES ?
	    probe_line(out, PROBE_CPU, cpu->text, err) : 0;
}

static bool
is_asleep(const struct passage *g, const char *path)
{
	char arg[OBS_TEXT_MAX + 3];
	const struct probe_answer *a;

	snprintf(arg, sizeof arg, "- %s", path);
	a = probes_find(g->a->probes, g->to->id, PROBE_DISK, arg);
	return a != NULL && a->said == PROBE_NO && probe_disk_id(a)[0] != '\0';
}

static void
wake_volumes(struct opening *o, struct plan *p, const struct passage *g)
{
	const struct obs_dom *d = passage_devices(g);
	char lv[256];

	for (size_t i = 0; d != NULL && i < d->ndisks && o->nlvs < LVS_MAX;
	     i++) {
		if (d->disks[i].target == NULL ||
		    !is_asleep(g, d->disks[i].target) ||
		    !migrate_volume(lv, sizeof lv, d->disks[i].target))
			continue;
		o->steps[o->n++] = migrate_step(p, g->m, g->vm,
		    REQ_LV_ACTIVATE, g->to->id, NULL, lv,
		    "so that its disk can be used there");
		o->lvs[o->nlvs++] = x_strdup(lv);
	}
}

/* A login that fails keeps xl migrate from touching the VM. So one that preflight
 * has seen to work is tried again only if disks are copied first. */
static bool
checks_login(const struct passage *g)
{
	char login[PASSAGE_LOGIN];
	const struct probe_answer *a = probes_find(g->a->probes, g->from->id,
	    PROBE_SSH, passage_login(login, g));

	if (g->carried)
		return false;
	return g->moves_disks || (g->live && (a == NULL || a->said != PROBE_YES));
}

/* A running guest may have a NIC that its definition lacks, or the reverse. */
static void
prepare_nics(struct opening *o, struct plan *p, const struct passage *g)
{
	const struct obs_dom *running = passage_devices(g);
	const struct def *d = migrate_def_on(g, g->from->id);
	const size_t first = p->n;

	if (d != NULL)
		nicfilter_prepare_start(p, d->nics, d->nnics, g->m, g->to->id);
	if (running != NULL && p->n == first)
		nicfilter_prepare_start(p, running->nics, running->nnics, g->m,
		    g->to->id);
	if (p->n > first)
		o->steps[o->n++] = (uint32_t)p->n - 1;
}

static int
open_plan(struct opening *o, struct plan *p, const struct passage *g,
    struct err *err)
{
	char login[PASSAGE_LOGIN];
	struct buf out = BUF_INIT(ARG_MAX_BYTES);
	uint32_t step;
	int rc;

	step = (uint32_t)p->n;
	connect_for_arrival(p, g->vm, g->to->id, passage_devices(g), g->m);
	if (p->n > step)
		o->steps[o->n++] = (uint32_t)p->n - 1;
	prepare_nics(o, p, g);
	wake_volumes(o, p, g);
	rc = want_there(&out, g, err);
	if (rc == 0 && out.len > 0) {
		step = migrate_step(p, g->m, g->vm, REQ_PROBE, g->to->id, NULL,
		    out.p, "check the VM's disks and bridges");
		wait_for(p, step, o);
		o->steps[o->n++] = step;
	}
	buf_clear(&out);
	if (rc == 0 && checks_login(g)) {
		char why[200];

		snprintf(why, sizeof why, "check the ssh login to %.100s",
		    g->to->name);
		rc = probe_line(&out, PROBE_SSH, passage_login(login, g), err);
		if (rc == 0)
			o->steps[o->n++] = migrate_step(p, g->m, g->vm,
			    REQ_PROBE, g->from->id, NULL, out.p, why);
	}
	buf_free(&out);
	return rc;
}

/* The definition goes along, so that the VM can be started there; over no
 * other's. A guest that runs is not held up by it. */
static int
bring_definition(struct opening *o, struct plan *p, const struct passage *g,
    struct err *err)
{
	const struct def *known = migrate_def_known(g);
	size_t before = p->n;
	int rc = 0;

	if (migrate_def_on(g, g->to->id) != NULL) {
		rc = defplan_catch_up(p, g->m, g->vm, g->to->id, err);
	} else if (known != NULL && (!g->live || migrate_def_taken(g) == NULL)) {
		char *path = migrate_def_path(g);

		rc = defplan_write(p, g->m, g->vm, g->to->id, path, NULL,
		    known->text, err);
		x_free(path);
	}
	if (p->n == before)
		return g->live ? 0 : rc;
	o->writes = true;
	o->written = (uint32_t)p->n - 1;
	x_replace(&p->steps[o->written].why, "so that it can be started there");
	wait_for(p, o->written - 1, o);
	return 0;
}

/* One after the other, once the target has passed its checks. */
static void
disable_autostart(struct opening *o, struct plan *p, const struct passage *g)
{
	uint32_t first = (uint32_t)p->n;

	autostart_disable_others(p, g->m, g->vm, g->to->id);
	if (p->n == first)
		return;
	wait_for(p, first, o);
	plan_chain(p, first);
	o->steps[o->n++] = (uint32_t)p->n - 1;
}

static void
enable_autostart(struct plan *p, const struct passage *g)
{
	char *path = migrate_def_there(g);

	if (!g->moves_disks ||
	    !autostart_carry(p, g->m, g->vm, g->from->id, g->to->id, path))
		autostart_enable(p, g->m, g->vm, g->to->id);
	x_free(path);
}

static void
close_opening(struct opening *o)
{
	for (size_t i = 0; i < o->nlvs; i++)
		x_free(o->lvs[i]);
}

/* Of its domain where it is, or will be by then. */
void
migrate_request(struct request *r, const struct passage *g)
{
	*r = request_for(g->m, g->vm, g->live ? REQ_MIGRATE : REQ_SHUTDOWN,
	    g->from->id, g->copy, g->live ? passage_address(g) : NULL);
	if (g->from->id != g->copy->host)
		r->domid = REQUEST_LATER_DOMID;
	if (!g->live) {
		r->flags |= REQUEST_FALLBACK;
		return;
	}
	r->to = g->to->id;
	r->flags |= (g->a->paused ? REQUEST_PAUSED : 0) |
	    (g->carried ? REQUEST_CARRIED : 0);
}

static uint32_t
domain_step(struct plan *p, const struct passage *g)
{
	struct request r;

	migrate_request(&r, g);
	return plan_add(p, &r, NULL);
}

/* --- Live ---------------------------------------------------------------------- */

static void
plan_live(struct plan *p, const struct passage *g, const struct opening *o)
{
	bool explicitly = model_conf(g->m)->clusters[g->vm->cluster].handover ==
	    HANDOVER_EXPLICIT;
	uint32_t step, last;
	char why[200];

	step = domain_step(p, g);
	p->steps[step].req.arg2 = migrate_switched_resources(g);
	if (!g->a->paused && !g->carried && crm_route(&p->steps[step].req, g->m))
		explicitly = false;
	if (explicitly)
		p->steps[step].req.flags |= REQUEST_PAUSED;
	wait_for(p, step, o);
	if (o->writes)
		plan_behind(p, step, o->written);
	if (explicitly && !g->a->paused) {
		snprintf(why, sizeof why, "%s no longer has a copy",
		    g->from->name);
		last = migrate_step(p, g->m, g->vm, REQ_UNPAUSE, g->to->id,
		    NULL, NULL, why);
		p->steps[last].req.domid = REQUEST_LATER_DOMID;
		plan_after(p, last, step);
	}
	connect_after_migration(p, step);
}

/* --- Cold ---------------------------------------------------------------------- */

static void
start_there(struct plan *p, const struct passage *g, const struct opening *o,
    uint32_t after)
{
	char *path = migrate_def_there(g);
	struct request r = request_for(g->m, g->vm, REQ_START, g->to->id, NULL,
	    path);
	uint32_t first = (uint32_t)p->n, start, step;

	x_free(path);
	if (g->copy == NULL)
		r.value = fallback_memory_kb(g->m, g->vm);
	if (g->a->paused)
		r.flags |= REQUEST_PAUSED;
	r.flags |= action_oath(g->a);
	crm_route(&r, g->m);
	connect_for_move(p, &r, mirror_def(g->m, g->vm), g->m);
	start = plan_add(p, &r, NULL);
	plan_after(p, start, after);
	/* The VM is down by then, so its start is tried in any case. */
	if (start > first) {
		plan_after(p, first, after);
		plan_behind(p, start, start - 1);
	}
	start = plan_release(p, start, model_conf(g->m));
	/* Where volumes are active on one host only, they stay so. */
	for (size_t i = 0; i < o->nlvs; i++) {
		step = migrate_step(p, g->m, g->vm, REQ_LV_DEACTIVATE,
		    g->from->id, NULL, o->lvs[i], "only one host uses it");
		plan_after(p, step, start);
	}
}

static void
plan_cold(struct plan *p, const struct passage *g, const struct opening *o)
{
	uint32_t down = domain_step(p, g);

	wait_for(p, down, o);
	if (o->writes)
		plan_after(p, down, o->written);
	crm_route(&p->steps[down].req, g->m);
	start_there(p, g, o, down);
}

/* --- With local disks ---------------------------------------------------------- */

/* The task brings the definition itself, with the disks' new paths. The old
 * autostart entry stays until the old disks have lost their names, so a copy that
 * fails changes nothing. */
static int
plan_diskmove(struct plan *p, const struct passage *g, const struct opening *o,
    struct err *err)
{
	uint32_t first = (uint32_t)p->n;
	int64_t arrived = migrate_plan_diskmove(p, g, err);

	if (arrived < 0)
		return -1;
	wait_for(p, first, o);
	if (g->starts)
		start_there(p, g, o, (uint32_t)arrived);
	first = (uint32_t)p->n;
	autostart_disable_others(p, g->m, g->vm, g->to->id);
	if (p->n > first)
		plan_after(p, first, (uint32_t)arrived);
	plan_chain(p, first);
	return 0;
}

/* Where its disks are already, the move of a stopped VM is its start. */
static int
plan_start(struct plan *p, const struct passage *g, struct err *err)
{
	struct action start = *g->a;

	start.kind = ACTION_START;
	start.host = g->to->id;
	start.to = MODEL_NONE;
	start.choosing = true;
	return action_plan(p, &start, g->m, err);
}

int
migrate_plan(struct plan *p, const struct action *a, const struct model *m,
    struct err *err)
{
	const struct vm *vm = model_vm(m, a->vm);
	struct opening o = { .n = 0 };
	uint32_t to = MODEL_NONE;
	struct passage g;
	size_t n = p->n;
	int rc;

	if (vm == NULL)
		return err_set(err, ERR_FAILED, "the VM no longer exists");
	if (a->kind == ACTION_REPAIR && vm->ncopies < 2 &&
	    copies_plan_settle(p, m, vm))
		return 0;
	if (a->kind == ACTION_REPAIR)
		return repair_plan(p, a, m, err);
	if (choose(&to, a, m, vm, err) != 0)
		return -1;
	g = passage_of(a, m, to);
	if (g.copy == NULL && !g.moves_disks && a->kind == ACTION_MOVE)
		return plan_start(p, &g, err);
	rc = open_plan(&o, p, &g, err);
	if (rc == 0 && !g.moves_disks)
		rc = bring_definition(&o, p, &g, err);
	if (rc == 0) {
		if (!g.moves_disks)
			disable_autostart(&o, p, &g);
		if (g.moves_disks)
			rc = plan_diskmove(p, &g, &o, err);
		else if (g.live)
			plan_live(p, &g, &o);
		else
			plan_cold(p, &g, &o);
	}
	if (rc == 0) {
		size_t last = p->n - 1;

		enable_autostart(p, &g);
		autostart_tell_loss(p, n, m, vm, g.from->id);
		plan_chain(p, last);
	}
	for (size_t i = n; rc == 0 && i < p->n; i++)
		rc = safety_check_manager(m, &p->steps[i].req, err);
	if (rc != 0)
		plan_cut(p, n);
	close_opening(&o);
	if (rc == 0 && p->title == NULL)
		p->title = x_asprintf("%s %s from %s to %s", g.live ?
		    "migrate" : "move", vm->name, g.from->name, g.to->name);
	return rc;
}
