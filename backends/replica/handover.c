/* At most one set of a VM's volumes has the real names, and it is the current
 * one. The source's lose them before the guest can run elsewhere, and the
 * target's get them only when it cannot resume on the source. */
#include "backends/replica/handover.h"

#include <stdio.h>
#include <string.h>

#include "backends/os/spawn.h"
#include "backends/pool/changes.h"
#include "backends/pool/disk.h"
#include "backends/pool/guests.h"
#include "backends/pool/volume.h"
#include "backends/replica/arrival.h"
#include "backends/replica/moveboot.h"
#include "backends/replica/moveround.h"
#include "backends/replica/record.h"
#include "backends/replica/replica.h"
#include "core/pools/pool.h"
#include "core/xen/defs.h"

/* The note of that key is made before the source's volumes are renamed, changed
 * before the guest may run on the target, and again when the source's evidence
 * is no longer needed. */
static const char stage_key[] = "handover";
static const char setting_aside[] = "aside", departed[] = "departed",
		  landing[] = "landing";

static int
rename_open(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return hostcall_with(t, host, words, HOSTCALL_INSIST, err) != NULL ? 0 :
									     -1;
}

/* Renames the volume, unless that was done. id may be "". */
static int
ensure_name(struct taskrun *t, const char *host, const char *from,
    const char *to, const char *id, struct err *err)
{
	struct look was, v;

	if (volume_look(&was, t, host, from, "raw", err) != 0)
		return -1;
	if (was.present &&
	    (volume_check_identity(&was, from, id[0] != '\0' ? id : NULL,
		 err) != 0 ||
		rename_open(t, host, TOOL_ARGV("rename_open", from, to), err) !=
		    0))
		return -1;
	if (volume_look(&v, t, host, to, "raw", err) != 0)
		return -1;
	if (!v.present || (was.present && strcmp(was.id, v.id) != 0))
		return err_set(err, ERR_FAILED, "%s was not renamed on %s",
		    from, host);
	return 0;
}

/* The guest may be suspended, so this is one call. */
static int
set_aside(struct movecopy *m, struct err *err)
{
	const char **words =
	    arena_array(&m->t->mem, 2 * m->n + 2, sizeof *words);
	const char *answer;

	words[0] = "rename_open";
	for (size_t i = 0; i < m->n; i++) {
		words[2 * i + 1] = m->v[i].path;
		words[2 * i + 2] = m->v[i].aside;
	}
	if (taskrun_note(m->t, stage_key, setting_aside, err) != 0)
		return -1;
	answer = hostcall_with(m->t, m->source, words, HOSTCALL_INSIST, err);
	if (answer == NULL)
		return -1;
	if (strcmp(answer, "renamed") != 0)
		return err_set(err, ERR_FAILED,
		    "%s did not set the old volumes aside", m->source);
	return 0;
}

/* The target must still be there afterwards. */
int
handover_depart(struct movecopy *m, struct err *err)
{
	if (set_aside(m, err) != 0 || rangecopy_sync(&m->copy, err) != 0)
		return -1;
	return taskrun_note(m->t, stage_key, departed, err);
}

/* Only the target's xl gives the domain its name there. */
static bool
runs_on_target(const struct movecopy *m)
{
	struct guest g;

	return guests_look(&g, m->t, m->target, m->t->args.about, NULL) == 0 &&
	    g.present;
}

static int
is_at_stage(bool *is, struct taskrun *t, const char *name, struct err *err)
{
	const char *stage;

	if (taskrun_recall(t, stage_key, &stage, err) != 0)
		return -1;
	*is = stage != NULL && strcmp(stage, name) == 0;
	return 0;
}

int
handover_has_left(bool *left, struct movecopy *m, struct err *err)
{
	struct taskrun *t = m->t;
	const char *answer = NULL;
	bool open;

	if (is_at_stage(&open, t, departed, err) != 0)
		return -1;
	/* The target has all that the guest had written at the handover. */
	if (open && hostcall_is_off(t, m->source)) {
		*left = true;
		return taskrun_note(t, stage_key, landing, err);
	}
	if (open && t->args.domid != 0)
		answer = hostcall_with(t, m->source,
		    TOOL_ARGV("migrate_outcome", t->args.token,
			taskrun_decimal(t, t->args.domid), t->args.about),
		    HOSTCALL_INSIST, err);
	/* Another job's recovery may have decided it, and cleaned up. */
	if (is_at_stage(&open, t, departed, err) != 0)
		return -1;
	if (!open)
		return is_at_stage(left, t, landing, err);
	*left = answer == NULL || strcmp(answer, "stayed") != 0;
	if (!*left)
		return taskrun_note(t, stage_key, setting_aside, err);
	if (t->args.domid == 0 ||
	    (answer != NULL && strcmp(answer, "left") == 0) ||
	    runs_on_target(m))
		return taskrun_note(t, stage_key, landing, err);
	return answer == NULL ?
	    -1 :
	    err_set(err, ERR_FAILED, "%s did not report whether %s has left",
		m->source, t->args.about);
}

int
handover_define(struct taskrun *t, const char *host, const char *path,
    const char *text, struct err *err)
{
	const char *answer = hostcall_with(t, host,
	    TOOL_ARGV("define", path, taskrun_text(t, "%zu", strlen(text)),
		HANDOVER_MODE),
	    (struct hostcall_how){ .input = text, .insist = true }, err);

	if (answer == NULL)
		return -1;
	if (strncmp(answer, text, strlen(text) - 1) != 0)
		return err_set(err, ERR_FAILED, "%s was not written on %s",
		    path, host);
	return 0;
}

/* The old one goes first, as the hosts may share their folder of definitions.
 * One that stays is harmless: its volumes have no names. */
int
handover_move_definition(struct taskrun *t, struct err *err)
{
	const char *text = moveboot_definition(t, err);
	struct err why;

	if (text == NULL)
		return -1;
	if (t->args.move.def_old[0] != '\0' &&
	    hostcall_with(t, t->args.source,
		TOOL_ARGV("retire", t->args.move.def_old,
		    t->args.move.def_aside),
		HOSTCALL_INSIST, &why) == NULL)
		printf("the old definition is still on %s\n", why.msg);
	if (text[0] == '\0')
		return 0;
	return handover_define(t, t->args.target, t->args.move.def_path, text,
	    err);
}

int
handover_land(struct movecopy *m, struct err *err)
{
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++)
		if (ensure_name(m->t, m->target, d->scratch, d->name, "",
			err) != 0)
			return -1;
	if (handover_move_definition(m->t, err) != 0)
		return -1;
	return arrival_land(m, err);
}

const char *
handover_fate(const struct movecopy *m)
{
	if (m->to_replica)
		return taskrun_text(m->t, "the old disks on %s are its replica",
		    m->source);
	return taskrun_text(m->t,
	    "the old disks are kept until: xendeck purge %s",
	    m->t->args.move.label);
}

static int
complete_copies(struct movecopy *m, struct err *err)
{
	if (movecopy_complete(m, err) != 0)
		return -1;
	return m->to_replica ? moveround_commit(m, err) : 0;
}

/* Both, for a guest that was shut down. */
int
handover_step_switch(struct taskrun *t, struct err *err)
{
	struct movecopy m;
	int rc = -1;

	if (movecopy_open(&m, t, err) == 0 && complete_copies(&m, err) == 0 &&
	    arrival_open(&m, err) == 0 && handover_depart(&m, err) == 0)
		rc = handover_land(&m, err);
	if (rc == 0)
		printf("the disks are on %s now; %s\n", m.target,
		    handover_fate(&m));
	movecopy_close(&m);
	return rc;
}

/* The positive proof for a return: the source has no such domain, nothing there
 * uses the disks, and the target still has all the old ones. */
static int
check_unused(const struct movecopy *m, struct err *err)
{
	struct taskrun *t = m->t;
	struct guest g;
	struct look v;

	if (guests_look(&g, t, m->source, t->args.about, err) != 0)
		return -1;
	if (g.present)
		return err_set(err, ERR_FAILED, "%s has a domain of %s",
		    m->source, t->args.about);
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++) {
		const struct disk unused = { m->source, d->path, "raw" };

		if (disk_check_idle(t, &unused, err) != 0 ||
		    volume_look(&v, t, m->target, d->scratch, "raw", err) != 0)
			return -1;
		if (!v.present)
			return err_set(err, ERR_FAILED,
			    "the old disk %s is missing on %s", d->scratch,
			    m->target);
	}
	return 0;
}

/* The proof that nothing has written to the new disks. It reads both sets
 * whole, and the guest could run meanwhile. So it is repeated once they are
 * aside. */
static int
check_equal(const struct movecopy *m, bool are_aside, struct err *err)
{
	if (!m->t->args.move.compare)
		return 0;
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++) {
		struct ranges changed;
		int rc = changes_compare(&changed, m->t, m->target, d->scratch,
		    m->source, are_aside ? d->aside : d->path, err);
		bool differs = changed.n > 0;

		ranges_free(&changed);
		if (rc != 0)
			return -1;
		if (differs)
			return err_set(err, ERR_FAILED,
			    "%s has changed since the move, so %s keeps its "
			    "disks on %s",
			    d->path, m->t->args.about, m->source);
	}
	return 0;
}

/* The old disks have become the replica, and a round that broke off leaves them
 * in an unknown state. */
static int
lock_replica(struct movecopy *m, struct err *err)
{
	struct record target;

	if ((m->lock = replica_lock(m->t, err)) < 0 ||
	    record_read(&target, m->t, m->target, err) != 0)
		return -1;
	if (target.r.writer[0] == '\0')
		return 0;
	return err_set(err, ERR_FAILED,
	    "another job has written to the old disks on %s", m->target);
}

/* The file itself comes back, with its owner and mode. The hosts may share
 * their folder, so the newer one goes first. */
static int
recover_definition(struct taskrun *t, struct err *err)
{
	const struct move_args *a = &t->args.move;

	if (t->args.path[0] == '\0')
		return 0;
	if (hostcall_with(t, t->args.source,
		TOOL_ARGV("retire", a->def_old, a->def_aside), HOSTCALL_INSIST,
		err) == NULL ||
	    hostcall_with(t, t->args.target,
		TOOL_ARGV("retire", t->args.path, a->def_path), HOSTCALL_INSIST,
		err) == NULL)
		return -1;
	return 0;
}

static int
switch_back(struct movecopy *m, struct err *err)
{
	struct taskrun *t = m->t;
	struct look old;

	if (volume_look(&old, t, m->target, m->v->name, "raw", err) != 0)
		return -1;
	if (old.present) {
		printf("the disks have stayed on %s\n", m->target);
		return 0;
	}
	if ((m->to_replica && lock_replica(m, err) != 0) ||
	    check_equal(m, false, err) != 0 || check_unused(m, err) != 0 ||
	    arrival_open(m, err) != 0 || set_aside(m, err) != 0 ||
	    check_equal(m, true, err) != 0 ||
	    taskrun_note(t, stage_key, departed, err) != 0 ||
	    recover_definition(t, err) != 0 || handover_land(m, err) != 0)
		return -1;
	printf("the disks are on %s again; ", m->target);
	if (m->to_replica)
		printf("those on %s are its replica\n", m->source);
	else
		printf("their copies on %s are kept until: xendeck purge %s\n",
		    m->source, t->args.move.label);
	return 0;
}

/* A handover in the other direction, for a guest that has never run on its new
 * disks. The old disks still equal those, so they stand in for the copies, and
 * nothing is sent. `path` is the old definition, where it was set aside. */
int
handover_step_switch_back(struct taskrun *t, struct err *err)
{
	struct movecopy m;
	int rc;

	movecopy_read(&m, t);
	rc = switch_back(&m, err);
	spawn_close_fd(&m.lock);
	return rc;
}

static int
restore_names(const struct movecopy *m, struct err *err)
{
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++)
		if (ensure_name(m->t, m->source, d->aside, d->path, d->id,
			err) != 0)
			return -1;
	return 0;
}

/* For a move to a replica whose host is off. The source's disks have all that
 * the guest wrote up to the handover, so they stay its own, unless the landing
 * has made them the replica. The VM's next start outdates the target's copy. */
static int
stay_on_source(const struct movecopy *m, struct err *err)
{
	struct taskrun *t = m->t;
	const struct move_args *a = &t->args.move;
	struct record source;

	if (record_read(&source, t, m->source, err) != 0)
		return -1;
	if (source.r.role != COPYRECORD_CURRENT) {
		printf("%s is off; %s has a replica of %s\n", m->target,
		    m->source, t->args.about);
		return 0;
	}
	if (taskrun_note(t, stage_key, setting_aside, err) != 0 ||
	    restore_names(m, err) != 0 ||
	    (a->def_old[0] != '\0' &&
		hostcall_with(t, m->source,
		    TOOL_ARGV("retire", a->def_aside, a->def_old),
		    HOSTCALL_INSIST, err) == NULL))
		return -1;
	printf("%s is off, so %s keeps its disks on %s\n", m->target,
	    t->args.about, m->source);
	return 0;
}

/* For any other move of a guest that was shut down, if the target is off. The
 * source's definition leaves before the target gets one. While it is there, the
 * guest cannot have run on the target, and the source's disks are current. */
static int
take_departure_back(const struct movecopy *m, struct err *err)
{
	struct taskrun *t = m->t;
	const struct move_args *a = &t->args.move;
	struct look own, aside;

	if (t->args.domid != 0 || a->def_old[0] == '\0' ||
	    !hostcall_is_off(t, m->target))
		return 0;
	/* In a shared folder, the target's may have taken its place. */
	if (volume_look(&own, t, m->source, a->def_old, "raw", err) != 0 ||
	    volume_look(&aside, t, m->source, a->def_aside, "raw", err) != 0)
		return -1;
	if (!own.present || aside.present)
		return 0;
	return taskrun_note(t, stage_key, setting_aside, err);
}

int
handover_settle(struct taskrun *t, struct err *err)
{
	const char *stage;
	struct movecopy m;
	bool left;

	movecopy_read(&m, t);
	if (m.to_replica && hostcall_is_off(t, m.target))
		return stay_on_source(&m, err);
	if (take_departure_back(&m, err) != 0 ||
	    handover_has_left(&left, &m, err) != 0 ||
	    taskrun_recall(t, stage_key, &stage, err) != 0)
		return -1;
	if (!left && m.to_replica && hostcall_is_off(t, m.source)) {
		printf("%s is off; %s has a replica of %s\n", m.source,
		    m.target, t->args.about);
		return 0;
	}
	if (left && handover_land(&m, err) != 0)
		return -1;
	if (!left && stage != NULL && restore_names(&m, err) != 0)
		return -1;
	printf("the disks of %s are on %s\n", t->args.about,
	    left ? m.target : m.source);
	return 0;
}

/* The stage that the volumes show. The source's last one is set aside last. */
static int
find_stage(const char **stage, const struct movecopy *m, bool same,
    struct err *err)
{
	const struct movecopy_disk *last = &m->v[m->n - 1];
	struct look v;

	if (volume_look(&v, m->t, m->target, m->v->name, "raw", err) != 0)
		return -1;
	*stage = v.present ? landing : NULL;
	if (v.present || !same)
		return 0;
	*stage = departed;
	if (volume_look(&v, m->t, m->source, last->path, "raw", err) == 0) {
		*stage = v.present ? setting_aside : departed;
		return 0;
	}
	if (runs_on_target(m))
		return 0;
	/* Only a replica is of use whether or not the copy was completed. */
	*stage = NULL;
	return m->to_replica && hostcall_is_off(m->t, m->source) ? 0 : -1;
}

/* For a target that was off while its VM went on from the source's disks. A
 * copy that has got its name becomes a replica again, and a snapshot keeps what
 * the guest has written to it. */
static int
take_landing_back(const struct movecopy *m, struct err *err)
{
	struct taskrun *t = m->t;
	const struct move_args *a = &t->args.move;
	char kept[DISK_PATH_MAX];
	struct look v;

	/* The first disk goes last, as a repetition finds the stage by it. */
	for (size_t i = m->n; i-- > 0;) {
		const struct movecopy_disk *d = &m->v[i];

		pool_aside_path(kept, d->name, "deleted", a->label);
		if (volume_look(&v, t, m->target, d->name, "raw", err) != 0)
			return -1;
		if (!v.present)
			continue;
		if (volume_look(&v, t, m->target, kept, "raw", err) != 0 ||
		    (!v.present &&
			changes_mark(t, m->target, d->name, kept, err) != 0) ||
		    ensure_name(t, m->target, d->name, d->scratch, "", err) !=
			0)
			return -1;
	}
	printf("what %s wrote on %s is kept until: xendeck purge %s\n",
	    t->args.about, m->target, a->label);
	return 0;
}

/* Whether both hosts have the VM's disks under their own names, and the target
 * has no domain of it. Only a source that is off may leave that unanswered. */
static int
has_stayed(bool *stayed, const struct movecopy *m, struct err *err)
{
	struct taskrun *t = m->t;
	struct guest g;
	struct look v;

	*stayed = false;
	if (volume_look(&v, t, m->target, m->v->name, "raw", err) != 0)
		return -1;
	if (!v.present || hostcall_is_off(t, m->source))
		return 0;
	if (guests_look(&g, t, m->target, t->args.about, err) != 0)
		return -1;
	if (g.present)
		return 0;
	if (volume_look(&v, t, m->source, m->v[m->n - 1].path, "raw", err) != 0)
		return -1;
	*stayed = v.present;
	return 0;
}

/* For the target of take_departure_back(), when it is back. The copies that
 * have got their names become scratch volumes again, but only if the source
 * has the very disks that were to move. */
static int
take_names_back(const struct movecopy *m, struct err *err)
{
	const struct movecopy_disk *last = &m->v[m->n - 1];
	struct look v;
	bool is_open, stayed = false;

	if (m->to_replica || m->t->args.domid != 0)
		return 0;
	if (arrival_is_open(&is_open, m, err) != 0 ||
	    (is_open && has_stayed(&stayed, m, err) != 0))
		return -1;
	if (!stayed)
		return 0;
	if (volume_look(&v, m->t, m->source, last->path, "raw", err) != 0 ||
	    volume_check_identity(&v, last->path, last->id, err) != 0)
		return -1;
	for (size_t i = m->n; i-- > 0;)
		if (volume_look(&v, m->t, m->target, m->v[i].scratch, "raw",
			err) != 0 ||
		    (!v.present &&
			ensure_name(m->t, m->target, m->v[i].name,
			    m->v[i].scratch, "", err) != 0))
			return -1;
	return 0;
}

int
handover_reconstruct(struct taskrun *t, bool same, struct err *err)
{
	const char *stage;
	struct movecopy m;
	bool stayed;

	movecopy_read(&m, t);
	if (m.n == 0)
		return err_set(err, ERR_FAILED,
		    "the record of the move names no disk");
	if (m.to_replica &&
	    (has_stayed(&stayed, &m, err) != 0 ||
		(stayed && take_landing_back(&m, err) != 0)))
		return -1;
	if (take_names_back(&m, err) != 0 ||
	    taskrun_recall(t, stage_key, &stage, err) != 0 ||
	    (stage == NULL && find_stage(&stage, &m, same, err) != 0))
		return -1;
	return stage != NULL ? taskrun_note(t, stage_key, stage, err) : 0;
}

/* Without old disks that were set aside, there is nothing to undelete. */
static int
remove_old_definition(const struct movecopy *m, struct err *err)
{
	const char *aside = m->t->args.move.def_aside;

	if (!m->to_replica || aside[0] == '\0' ||
	    hostcall_is_off(m->t, m->source))
		return 0;
	return volume_remove(m->t, m->source, aside, NULL, err);
}

/* A volume that still has its scratch name shows that the guest did not arrive.
 * Else the processes with the task's token belong to the running guest. */
int
handover_clean(struct taskrun *t, struct err *err)
{
	struct movecopy m;
	struct guest g;
	struct look v;

	movecopy_read(&m, t);
	if (take_names_back(&m, err) != 0 ||
	    volume_look(&v, t, m.target, m.v->scratch, "raw", err) != 0)
		return -1;
	if (!v.present)
		return remove_old_definition(&m, err);
	if (hostcall(t, m.target, TOOL_ARGV("end_copy", t->args.token), err) ==
		NULL ||
	    arrival_cancel(&m, err) != 0)
		return -1;
	if (t->args.domid == 0)
		return 0;
	if (guests_look(&g, t, m.target,
		taskrun_text(t, "%s--incoming", t->args.about), err) != 0 ||
	    (g.present &&
		hostcall(t, m.target, TOOL_ARGV("destroy", g.domid), err) ==
		    NULL))
		return -1;
	for (const struct movecopy_disk *d = m.v; d < m.v + m.n; d++)
		if (hostcall(t, m.target,
			TOOL_ARGV("remove_link", d->name, d->scratch),
			err) == NULL)
			return -1;
	return 0;
}
