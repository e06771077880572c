/* The status of the VMs and of their protection. It groups their verdicts. */
#include <stdio.h>

#include "core/base/window.h"
#include "core/commands/unfinished.h"
#include "core/doctor/status_priv.h"
#include "core/model/crash.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/hoststate.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/model/pausestate.h"
#include "core/model/storestate.h"
#include "core/model/wanted.h"
#include "core/planner/breach.h"
#include "core/planner/fleet_model.h"
#include "core/pools/vmdisk.h"
#include "core/protect/verdict.h"
#include "core/restore/sheet.h"
#include "core/storage/protect.h"

static void
join_gap(struct status *s, struct status_group *group, const struct gap *g)
{
	char text[NOTICE_TEXT];

	if (group->n == 0)
		group->detail = arena_strdup(&s->mem, gap_text(text, g, s->m));
	status_join(group, g->vm->name,
	    g->level == GAP_IS_PASSING && g->away == NULL ?
		STATUS_REMEDY(NONE) :
		g->remedy);
}

/* --- Whether they run --- */

struct census {
	struct status_group gaps[GAP_KINDS], twice, frozen, paused, unreleased;
	struct status_group off; /* stranded on a host that is proven off */
	size_t running, stopped;
	size_t startable; /* of those that are down */
};

/* NULL if its time is unknown. */
static const char *
crash_detail(struct status *s, const struct vm *vm)
{
	char text[2 * NOTICE_TEXT], when[WINDOW_TEXT], cause[CRASH_CAUSE];
	struct crash c;

	if (!crash_of(&c, s->m, vm) || c.at_ms == 0)
		return NULL;
	windows_moment(when, c.at_ms, model_wall_ms(s->m),
	    model_conf(s->m)->reader_ahead_s);
	snprintf(text, sizeof text, "on %.64s, %s%s%s",
	    model_host(s->m, c.host)->name, when,
	    c.in_reboot ? ", in a reboot: " : "",
	    c.in_reboot ? crash_cause(cause, &c) : "");
	return arena_strdup(&s->mem, text);
}

/* Guard records a domain that has never run as lost. */
static bool
is_left_paused(const struct model *m, const struct vm *vm)
{
	struct wanted w;

	return pausestate_is_overdue(m, vm) || pausestate_is_abandoned(m, vm) ||
	    wanted_is_stopped_as(m, vm, NOTICE_INTERRUPTED) ||
	    (wanted_find(&w, m, vm) && w.state == WANTED_LOST);
}

/* Whether a job that has left it off has also removed one of its disks, as a
 * restore with --overwrite does. */
static bool
has_lost_disk(const struct model *m, const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, vm->def_host);
	char path[DISK_PATH_MAX];

	if (d == NULL || !wanted_is_stopped_as(m, vm, NOTICE_INTERRUPTED) ||
	    !inventory_of(m)->known || inventory_check_whole(m, NULL) != 0)
		return false;
	for (size_t i = 0; i < d->ndisks; i++) {
		bool is_missing = vmdisk_is_own(&d->disks[i]) &&
		    vmdisk_path(path, &d->disks[i], NULL) == 0 &&
		    pool_has_directory(m, vm->def_host, path);

		FOR_EACH_HOST (h, m)
			if (is_missing && h->cluster == vm->cluster)
				is_missing = vmdisk_volume(m, h->id,
						 &d->disks[i], NULL) == NULL;
		if (is_missing)
			return true;
	}
	return false;
}

static void
count_vm(struct status *s, struct census *c, const struct vm *vm)
{
	struct mirror mirror;
	struct gap g;

	verdict_run(&g, s->m, vm);
	if (g.kind == GAP_CRASHED && c->gaps[g.kind].n == 0)
		c->gaps[g.kind].detail = crash_detail(s, vm);
	if (g.remedy.id == REMEDY_START &&
	    unfinished_check_vm(s->m, vm->cluster, vm->name, NULL) != 0)
		g.remedy = STATUS_REMEDY(REPAIR_VOLUMES);
	if (g.remedy.id == REMEDY_START && has_lost_disk(s->m, vm))
		g.remedy = remedy_for_lost_disk(s->m, vm);
	c->startable += g.kind == GAP_DOWN && g.remedy.id == REMEDY_START;
	if (vm->conflict == CONFLICT_UUID)
		status_join(&c->twice, vm->name, STATUS_REMEDY(SHOW_ALARMS));
	else if (g.kind == GAP_STRANDED && hostoff_is(s->m, g.host))
		status_join(&c->off, vm->name, g.remedy);
	else if (g.kind != GAP_NONE)
		status_join(&c->gaps[g.kind], vm->name, g.remedy);
	else if (vm->state == VM_PAUSED)
		status_join(is_left_paused(s->m, vm) ? &c->unreleased :
						       &c->paused,
		    vm->name, (struct remedy){ REMEDY_UNPAUSE, .vm = vm });
	else if (mirror_of(&mirror, s->m, vm) == MIRROR_FROZEN)
		status_join(&c->frozen, vm->name, STATUS_REMEDY(SHOW_ALARMS));
	else if (vm_runs(vm))
		c->running++;
	else
		c->stopped++;
}

/* A VM that cannot start must not hold up the first one. */
static void
start_together(struct status_group *down, const struct model *m)
{
	const struct remedy all = { REMEDY_START_ALL, .vm = down->remedy.vm };
	char obstacle[REMEDY_TEXT];

	if (remedy_obstacle(obstacle, &all, m)[0] == '\0')
		down->remedy = all;
}

static void
judge_rules(struct status *s)
{
	const struct conf *conf = model_conf(s->m);
	struct status_group broken = { .n = 0 };

	for (uint32_t i = 0;
	     conf->nvms + conf->ngroups > 0 && i < conf->nclusters; i++) {
		struct fleet f;

		fleet_with_rules(&f, s->m, i, conf);
		for (uint32_t vm = 0; vm < f.nvms; vm++)
			if (breach_of(&f, vm, s->m).hard)
				status_join(&broken,
				    model_vm(s->m, f.vms[vm].id)->name,
				    STATUS_REMEDY(SHOW_BROKEN_RULES));
		fleet_free(&f);
	}
	status_add_group(s, GRADE_HINT, "broken-rule",
	    "running against a hard placement rule", &broken);
}

/* Only xendeck's own starts write such a change first. */
static void
judge_missed_changes(struct status *s)
{
	struct status_group missed = { .n = 0 };

	if (notice_next(s->m, NOTICE_PENDING, NULL) == NULL)
		return;
	FOR_EACH_VM (vm, s->m) {
		bool lacks = false;

		FOR_EACH_HOST (h, s->m)
			lacks |= h->cluster == vm->cluster &&
			    h->health == HOST_LIVE &&
			    current_successor(s->m, vm, h->id) == MODEL_NONE &&
			    defpending_lacks(s->m, vm, h->id);
		if (lacks)
			status_join(&missed, vm->name,
			    (struct remedy){ REMEDY_CATCH_UP, .vm = vm });
	}
	status_add_group(s, GRADE_PROBLEM, "missed-change",
	    "a host has missed a change of their definition", &missed);
}

void
status_judge_vms(struct status *s)
{
	static const struct {
		enum gap_kind kind;
		const char *state;
	} states[] = {
		{ GAP_STRANDED, "on an unreachable host" },
		{ GAP_LOST, "lost with their host" },
		{ GAP_POOL_FAILED, "their pool is missing or has failed" },
		{ GAP_NO_UPLINK, "their bridge has lost its uplink" },
		{ GAP_CRASHED, "crashed" },
		{ GAP_DOWN, "down, but should run" },
	};
	struct census c = { .running = 0 };

	FOR_EACH_VM (vm, s->m)
		count_vm(s, &c, vm);
	for (size_t i = 0; lost_stand_in(s->m, i) != NULL; i++)
		count_vm(s, &c, lost_stand_in(s->m, i));
	if (c.startable > 1 && c.startable == c.gaps[GAP_DOWN].n)
		start_together(&c.gaps[GAP_DOWN], s->m);
	status_add_group(s, GRADE_PROBLEM, "twice", "RUNNING TWICE", &c.twice);
	status_add_group(s, GRADE_PROBLEM, gap_infos[GAP_STRANDED].name,
	    "down, as their host is off", &c.off);
	for (size_t i = 0; i < sizeof states / sizeof *states; i++)
		status_add_group(s, GRADE_PROBLEM,
		    gap_infos[states[i].kind].name, states[i].state,
		    &c.gaps[states[i].kind]);
	status_add_group(s, GRADE_PROBLEM, "frozen", "stalled on a frozen disk",
	    &c.frozen);
	status_add_group(s, GRADE_PROBLEM, "left-paused",
	    "paused, but should run", &c.unreleased);
	status_judge_autostart(s);
	judge_missed_changes(s);
	status_add_group(s, GRADE_HINT, "paused", "paused", &c.paused);
	if (c.gaps[GAP_STRANDED].n + c.off.n == 0)
		status_add_doubts(s);
	if (!status_has_line(s) && s->has_journal)
		status_add_ok(s, c.running, "%zu running, %zu stopped",
		    c.running, c.stopped);
	judge_rules(s);
}

/* --- Whether they are protected --- */

/* One command makes the sheets of all clusters. The demo could not keep one. A
 * fire that takes the only copy of a passphrase takes all backups. */
static void
judge_sheet(struct status *s)
{
	const struct conf *conf = model_conf(s->m);
	const bool is_encrypted = s->passphrase != NULL ?
	    s->passphrase[0] != '\0' :
	    conf->backup_passphrase_file != NULL;

	for (uint32_t i = 0; !conf->simulated && i < conf->nclusters; i++) {
		enum sheet_state state = sheet_state(&(struct sheet){
		    s->m, i, .passphrase = s->passphrase });

		if (state == SHEET_NEEDLESS || state == SHEET_CURRENT)
			continue;
		status_add(s, is_encrypted ? GRADE_PROBLEM : GRADE_HINT,
		    "no-sheet", "", STATUS_REMEDY(MAKE_SHEET), "%s",
		    state == SHEET_OUTDATED ?
			"a store or the passphrase has changed since the last "
			"emergency sheet" :
			is_encrypted ?
			"no emergency sheet has the passphrase, so a fire "
			"would make the backups unreadable" :
			"no emergency sheet says how to restore after a fire")
		    ->count = 0;
		return;
	}
}

static void
judge_exposed(struct status *s)
{
	if (s->open_file != NULL)
		status_add(s, GRADE_PROBLEM, "open-secret", "",
		    STATUS_REMEDY(NONE),
		    "all users can read a secret; run: chmod o= %s",
		    s->open_file)
		    ->count = 0;
	for (size_t i = 0; i < s->exposed.n; i++) {
		const char *store = s->exposed.v[i];

		status_add(s, GRADE_PROBLEM, "unencrypted", "",
		    (struct remedy){ REMEDY_ENCRYPT_STORE, .item = store },
		    "the store %s gets unencrypted backups, so whoever can "
		    "read %s can read the disks",
		    store, confstore_location(model_conf(s->m), store))
		    ->count = 0;
	}
}

/* Whether the VM has backups, but none in a store that is append-only. What
 * is left in the default folder from before ha enable is in no store. */
static bool
is_erasable(const struct vm *vm, const struct model *m)
{
	const struct confstore_list all = confstore_all(model_conf(m));
	bool has_backup = false;

	for (size_t i = 0; i < all.n; i++) {
		if (backupstate_notice(m, NOTICE_BACKUP, vm, all.v[i]) ==
			NULL ||
		    confstore_is_undefined_main(model_conf(m), all.v[i]))
			continue;
		if (storestate_is_append_only(m, vm->cluster, all.v[i]))
			return false;
		has_backup = true;
	}
	return has_backup;
}

/* Returns the last store that has a backup of that VM, as main may be an
 * earlier default folder. */
static const char *
last_store_of(const struct vm *vm, const struct model *m)
{
	const struct confstore_list all = confstore_all(model_conf(m));

	for (size_t i = all.n - 1; i > 0; i--)
		if (backupstate_notice(m, NOTICE_BACKUP, vm, all.v[i]) != NULL)
			return all.v[i];
	return CONFSTORE_MAIN;
}

/* The line has no subject, since scripts take those for unprotected VMs. The
 * demo has no server to probe. */
static void
judge_erasable(struct status *s)
{
	const struct vm *first = NULL;
	char more[32] = "";
	size_t n = 0;

	FOR_EACH_VM (vm, s->m)
		if ((vm->defined || vm->ncopies > 0) && is_erasable(vm, s->m) &&
		    n++ == 0)
			first = vm;
	if (first == NULL || model_conf(s->m)->simulated)
		return;
	if (n > 1)
		snprintf(more, sizeof more, " and %zu more", n - 1);
	status_add(s, GRADE_HINT, "erasable", "",
	    (struct remedy){
		REMEDY_RESTRICT_STORE, .item = last_store_of(first, s->m) },
	    "an intruder could erase the backups of %s%s: none is in a store "
	    "that is known to be append-only",
	    first->name, more)
	    ->count = 0;
}

void
status_judge_protection(struct status *s)
{
	struct status_group problems[GAP_KINDS] = { { .n = 0 } };
	struct status_group passing = { .n = 0 }, unasked = passing;
	size_t good = 0;

	FOR_EACH_VM (vm, s->m) {
		struct vm_verdict v;
		const struct gap *g;

		if (!vm->defined && vm->ncopies == 0)
			continue;
		verdict_of(&v, s->m, vm);
		g = verdict_worst(&v);
		switch (g->level) {
		case GAP_IS_CLOSED: good++; break;
		case GAP_IS_UNASKED:
			status_join(&unasked, vm->name,
			    STATUS_REMEDY(SHOW_GAPS));
			break;
		case GAP_IS_PASSING: join_gap(s, &passing, g); break;
		case GAP_IS_PROBLEM: join_gap(s, &problems[g->kind], g); break;
		}
	}
	for (enum gap_kind k = 0; k < GAP_KINDS; k++)
		status_add_group(s, GRADE_PROBLEM, gap_infos[k].name,
		    "not protected now", &problems[k]);
	status_add_group(s, GRADE_HINT, "passing",
	    "not protected until a first copy, a move or maintenance ends",
	    &passing);
	status_add_group(s, GRADE_HINT, "not-set-up", "not fully set up",
	    &unasked);
	if (!status_has_line(s))
		status_add_doubts(s);
	if (!status_has_line(s))
		status_add_ok(s, good, "%zu of %zu VMs protected", good, good);
	judge_exposed(s);
	status_judge_hidden_rules(s);
	status_judge_unused_stores(s);
	judge_sheet(s);
	judge_erasable(s);
}
