/* The end of a mirror. The source keeps its side. The target's goes first,
 * which leaves a mirror with one side if the step breaks off. Once the source's
 * record is open, the only way is forward. */
#include "backends/replica/mirrorend.h"

#include <stdio.h>

#include "backends/pool/drbd.h"
#include "backends/pool/volume.h"
#include "backends/replica/handover.h"
#include "backends/replica/mirrorswitch.h"
#include "backends/replica/replica.h"
#include "core/base/str.h"

/* --- The side that goes --- */

static int
set_aside(struct taskrun *t, const struct outdated_disk *d, struct err *err)
{
	const char *host = t->args.target;
	const char *plain =
	    taskrun_text(t, "%.*s%s", (int)(str_base_name(d->aside) - d->aside),
		d->aside, str_base_name(d->path));
	struct diskvols s;

	if (diskvols_read(&s, t, host, plain, err) != 0 ||
	    diskvols_sweep(&s, t, MARKS_BACKUP, NULL, NULL, err) != 0 ||
	    diskvols_sweep(&s, t, MARKS_ROUND, NULL, NULL, err) != 0 ||
	    mirrorswitch_uncover(t, d->path, host, d->aside, err) != 0)
		return -1;
	return replica_set_snapshots_aside(t, host, d->aside, err);
}

/* The definition goes last, as a repetition finds the host by it. */
static int
drop_target(struct taskrun *t, struct err *err)
{
	const struct move_args *def = &t->args.move;
	struct record x;

	for (size_t i = 0; i < t->args.replica.outdated.n; i++)
		if (set_aside(t, &t->args.replica.outdated.v[i], err) != 0)
			return -1;
	if (def->def_old[0] != '\0' &&
	    hostcall_with(t, t->args.target,
		TOOL_ARGV("retire", def->def_old, def->def_aside),
		HOSTCALL_INSIST, err) == NULL)
		return -1;
	if (record_read(&x, t, t->args.target, err) != 0)
		return -1;
	return record_remove(&x, err);
}

static void
report(const struct taskrun *t)
{
	printf("%s has plain volumes on %s", t->args.vm, t->args.source);
	if (t->args.replica.outdated.n > 0)
		printf("; its side on %s is kept until: xendeck purge %s",
		    t->args.target, t->args.move.label);
	putchar('\n');
}

static int
drop(struct taskrun *t, struct err *err)
{
	const char *target = t->args.target;
	struct record x;

	if (record_read(&x, t, t->args.source, err) != 0)
		return -1;
	if (x.r.role != COPYRECORD_CURRENT && x.r.role != COPYRECORD_GONE)
		return err_set(err, ERR_FAILED,
		    "%s no longer has the current disks of %s", x.host, x.r.vm);
	if (drop_target(t, err) != 0)
		return -1;
	copyrecord_set_peer(&x.r, &t->mem, target, NULL);
	copyrecord_drop(&x.r.overruled, &t->mem, target);
	if (record_write(&x, err) != 0)
		return -1;
	report(t);
	return 0;
}

int
mirrorend_step_drop(struct taskrun *t, struct err *err)
{
	return replica_with_lock(t, drop, err);
}

static int
clean(struct taskrun *t, struct err *err)
{
	const char *host = t->args.target;

	for (size_t i = 0; i < t->args.replica.outdated.n; i++) {
		const struct outdated_disk *d = &t->args.replica.outdated.v[i];
		const char *facts = hostcall_with(t, host,
		    TOOL_ARGV("drbd_facts", d->path), HOSTCALL_INSIST, err);

		if (facts == NULL ||
		    (str_begins(facts, "draft ") &&
			drbd_uncover(t, d->path, host, d->aside, err) != 0))
			return -1;
	}
	return 0;
}

int
mirrorend_clean(struct taskrun *t, struct err *err)
{
	return replica_with_lock(t, clean, err);
}

/* --- The side that stays --- */

/* DRBD promotes only a current side, and outdates a peer that leaves it. */
static int
hold(struct taskrun *t, const struct switched_disk *d, struct err *err)
{
	const char *resource = mirrorswitch_resource(t, d);
	const char *answer = hostcall(t, t->args.source,
	    TOOL_ARGV("mirror_hold", resource, d->path), err);

	if (answer == NULL)
		return -1;
	if (!str_same(answer, "Primary UpToDate"))
		return err_set(err, ERR_FAILED,
		    "%s is not current on %s; see xendeck protection %s",
		    resource, t->args.source, t->args.vm);
	return 0;
}

/* The record stays for as long as it must outdate an absent side. */
static int
finish(struct record *x, struct err *err)
{
	struct taskrun *t = x->t;
	const struct switched_disk *v = t->args.mirror.disks.v;

	for (size_t i = 0; i < t->args.mirror.disks.n; i++)
		if (mirrorswitch_uncover(t, mirrorswitch_resource(t, &v[i]),
			x->host, v[i].path, err) != 0)
			return -1;
	if (handover_define(t, x->host, t->args.move.def_path,
		t->args.move.def_text, err) != 0 ||
	    (x->r.overruled.n > 0 ? mirrorswitch_close(x, err) :
				    record_remove(x, err)) != 0)
		return -1;
	report(t);
	return 0;
}

static int
end(struct taskrun *t, struct err *err)
{
	const struct switched_disk *v = t->args.mirror.disks.v;
	struct record x;

	if (mirrorswitch_check_definition(t, err) != 0 ||
	    record_read(&x, t, t->args.source, err) != 0)
		return -1;
	record_raise(&x);
	x.r.disks.n = 0;
	for (size_t i = 0; i < t->args.mirror.disks.n; i++) {
		if (hold(t, &v[i], err) != 0)
			return -1;
		copyrecord_add(&x.r.disks, &t->mem, v[i].path);
	}
	if ((t->args.target[0] != '\0' && drop_target(t, err) != 0) ||
	    mirrorswitch_open(&x, err) != 0)
		return -1;
	return finish(&x, err);
}

int
mirrorend_step(struct taskrun *t, struct err *err)
{
	return replica_with_lock(t, end, err);
}

static int
settle(struct taskrun *t, struct err *err)
{
	struct record x;

	if (record_read(&x, t, t->args.source, err) != 0)
		return -1;
	return mirrorswitch_is_open(&x) ? finish(&x, err) : 0;
}

/* A source that is away has its own record. If it died before the target lost
 * its side, nothing may keep the VM from failing over. */
int
mirrorend_settle(struct taskrun *t, struct err *err)
{
	if (replica_with_lock(t, settle, err) == 0)
		return 0;
	if (err->kind != ERR_UNREACHABLE)
		return -1;
	printf("when %s is back, run: xendeck repair %s\n", t->args.source,
	    t->args.vm);
	return 0;
}
