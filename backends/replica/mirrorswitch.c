/* The switch from a replica to a mirror. The definitions are written once both
 * sides are UpToDate, and the source's first. So a host whose definition names
 * the mirror goes forward even without its peer, and any other goes back. */
#include "backends/replica/mirrorswitch.h"

#include <stdio.h>
#include <string.h>

#include "backends/pool/disk.h"
#include "backends/pool/drbd.h"
#include "backends/pool/rangecopy.h"
#include "backends/pool/volume.h"
#include "backends/replica/handover.h"
#include "backends/replica/replica.h"
#include "backends/replica/replica_boot.h"
#include "core/base/str.h"
#include "core/model/mirror.h"
#include "core/xen/defread.h"

static const struct switched_disk *
end_of_disks(const struct taskrun *t)
{
	return t->args.mirror.disks.v + t->args.mirror.disks.n;
}

/* --- Records and definitions --- */

int
mirrorswitch_open(struct record *x, struct err *err)
{
	if (x->r.arrival[0] != '\0')
		return err_set(err, ERR_FAILED,
		    "an earlier job is not finished; run: xendeck repair %s",
		    x->r.vm);
	x->r.arrival = x->t->args.token;
	x->r.recovery = x->t->args.lines;
	return record_write(x, err);
}

bool
mirrorswitch_is_open(const struct record *x)
{
	return strcmp(x->r.arrival, x->t->args.token) == 0;
}

int
mirrorswitch_close(struct record *x, struct err *err)
{
	x->r.arrival = x->r.recovery = "";
	return record_write(x, err);
}

const char *
mirrorswitch_resource(struct taskrun *t, const struct switched_disk *d)
{
	return taskrun_text(t, "/dev/drbd/by-res/%s", str_base_name(d->path));
}

int
mirrorswitch_uncover(struct taskrun *t, const char *resource, const char *host,
    const char *lv, struct err *err)
{
	struct look v;

	if (drbd_uncover(t, resource, host, lv, err) != 0 ||
	    volume_look(&v, t, host, lv, "raw", err) != 0)
		return -1;
	return v.present ?
	    0 :
	    err_set(err, ERR_FAILED, "%s does not exist on %s", lv, host);
}

/* "" if the file is missing; NULL and why. */
static const char *
read_definition(struct taskrun *t, const char *host, const char *path,
    struct err *err)
{
	const char *answer = hostcall_with(t, host,
	    TOOL_ARGV("mirror_definition", path), HOSTCALL_INSIST, err);
	size_t n = answer != NULL ? strlen(answer) : 0;

	if (n > 0 && answer[n - 1] == '.')
		return arena_strndup(&t->mem, answer, n - 1);
	if (answer != NULL)
		err_set(err, ERR_FAILED, "cannot read %s on %s", path, host);
	return NULL;
}

int
mirrorswitch_check_definition(struct taskrun *t, struct err *err)
{
	const char *text =
	    read_definition(t, t->args.source, t->args.move.def_path, err);

	if (text == NULL)
		return -1;
	if (strcmp(text, t->args.move.def_old_text) != 0)
		return err_set(err, ERR_FAILED,
		    "the definition of %s has changed meanwhile; try again",
		    t->args.vm);
	return 0;
}

static bool
is_source(const struct record *x)
{
	return strcmp(x->host, x->t->args.source) == 0;
}

/* The name that the host's copy has without a mirror. */
static const char *
plain_path(const struct record *x, const struct switched_disk *d)
{
	return is_source(x) ? d->path : replica_path(x, d->twin);
}

/* --- While the VM runs --- */

static int
check_volume(struct taskrun *t, const struct switched_disk *d, struct err *err)
{
	struct look v;

	if (volume_look(&v, t, t->args.source, d->path, "raw", err) != 0 ||
	    volume_check_identity(&v, d->path, d->id, err) != 0)
		return -1;
	if (!v.present || v.bytes != d->kb * 1024)
		return err_set(err, ERR_FAILED,
		    "%s has changed meanwhile; try again", d->path);
	return 0;
}

static int
check_port(struct taskrun *t, const char *resource, struct err *err)
{
	const char *const *words = TOOL_ARGV("mirror_port", resource);
	struct hostcall calls[] = {
		{ .host = t->args.source, .words = words },
		{ .host = t->args.target, .words = words },
	};

	if (hostcall_all(t, calls, 2, err) != 0)
		return -1;
	if (!str_same(calls[0].answer, "open") ||
	    !str_same(calls[1].answer, "open"))
		return err_set(err, ERR_FAILED, "cannot test the port of %s",
		    resource);
	return 0;
}

int
mirrorswitch_step_prepare(struct taskrun *t, struct err *err)
{
	for (const struct switched_disk *d = t->args.mirror.disks.v;
	     d < end_of_disks(t); d++) {
		const char *resource = mirrorswitch_resource(t, d);
		const struct drbd_side sides[] = { { t->args.source, d->pool },
			{ t->args.target, d->twin_pool } };

		if (check_volume(t, d, err) != 0 ||
		    drbd_prepare(t, resource, d->kb, sides, err) != 0 ||
		    check_port(t, resource, err) != 0)
			return -1;
	}
	return mirrorswitch_check_definition(t, err);
}

/* --- While it is down --- */

static int
list_changes(struct ranges *out, const struct record *target,
    const struct switched_disk *d, struct err *err)
{
	struct taskrun *t = target->t;
	const struct disk own = { t->args.source, d->path, "raw" };
	struct replica_disk r;
	struct ranges data;
	int rc;

	if (disk_check_idle(t, &own, err) != 0 ||
	    replica_survey(&r, target, d->path, d->twin, err) != 0)
		return -1;
	if (r.base_here == NULL ||
	    diskvols_find(&r.here, d->path)->bytes != d->kb * 1024)
		return err_set(err, ERR_FAILED,
		    "%s or its replica has changed meanwhile; try again",
		    d->path);
	rc = replica_lacks(out, &data, t, &r, d->path, err);
	ranges_free(&data);
	return rc;
}

/* A round without new marks, as the disks are at rest. To a later round or a
 * failover it is one that broke off. */
static int
send_last_changes(const struct record *target, struct err *err)
{
	struct taskrun *t = target->t;
	const struct switched_disk *v = t->args.mirror.disks.v;
	size_t n = t->args.mirror.disks.n;
	const char **copies = arena_array(&t->mem, n + 1, sizeof *copies);
	struct rangecopy copy;
	int rc;

	for (size_t i = 0; i < n; i++)
		copies[i] = plain_path(target, &v[i]);
	rc = rangecopy_open(&copy, t, copies, err);
	for (size_t i = 0; rc == 0 && i < n; i++) {
		struct ranges changed = { .v = NULL };

		rc = list_changes(&changed, target, &v[i], err);
		rangecopy_begin(&copy, ranges_bytes(&changed));
		if (rc == 0 && changed.n > 0)
			rc = rangecopy_send(&copy, i, v[i].path, &changed,
			    RANGECOPY_CHANGES, err);
		ranges_free(&changed);
	}
	if (rc == 0)
		rc = rangecopy_sync(&copy, err);
	rangecopy_close(&copy);
	return rc;
}

static int
cover(const struct record *target, const struct switched_disk *d,
    struct err *err)
{
	struct taskrun *t = target->t;
	const char *resource = mirrorswitch_resource(t, d), *state;

	if (drbd_cover(t, resource, TOOL_ARGV(t->args.source, target->host),
		TOOL_ARGV(d->path, plain_path(target, d)), err) != 0)
		return -1;
	state = hostcall_with(t, t->args.source,
	    TOOL_ARGV("mirror_disks", resource), HOSTCALL_INSIST, err);
	if (state == NULL)
		return -1;
	if (strcmp(state, "UpToDate/UpToDate") != 0)
		return err_set(err, ERR_FAILED,
		    "the sides of %s are not UpToDate", resource);
	return 0;
}

/* The last round has brought the boot files. */
static int
finish_target(struct record *target, const char *text, struct err *err)
{
	if (handover_define(target->t, target->host,
		target->t->args.mirror.twin_def,
		replica_boot_carry(target, NULL, text), err) != 0)
		return -1;
	return record_remove(target, err);
}

/* Until the target's record is open, a failover can use its replica. */
static int
switch_over(struct taskrun *t, struct err *err)
{
	const char *const hosts[] = { t->args.source, t->args.target };
	const struct move_args *def = &t->args.move;
	struct record source, target;

	if (record_read_both(&source, &target, t, hosts[0], hosts[1], err) !=
		0 ||
	    replica_check_pair(&source, &target, err) != 0 ||
	    mirrorswitch_check_definition(t, err) != 0)
		return -1;
	if (target.r.mark[0] == '\0')
		return err_set(err, ERR_FAILED,
		    "%s has no complete replica of %s", hosts[1], t->args.vm);
	if (mirrorswitch_open(&source, err) != 0 ||
	    replica_claim(&target, "round", err) != 0 ||
	    send_last_changes(&target, err) != 0 ||
	    mirrorswitch_open(&target, err) != 0)
		return -1;
	for (const struct switched_disk *d = t->args.mirror.disks.v;
	     d < end_of_disks(t); d++)
		if (cover(&target, d, err) != 0)
			return -1;
	if (handover_define(t, hosts[0], def->def_path, def->def_text, err) !=
		0 ||
	    finish_target(&target, def->def_text, err) != 0 ||
	    record_remove(&source, err) != 0)
		return -1;
	printf("%s is mirrored on %s and %s\n", t->args.vm, hosts[0], hosts[1]);
	return 0;
}

int
mirrorswitch_step(struct taskrun *t, struct err *err)
{
	return replica_with_lock(t, switch_over, err);
}

/* --- Recovery --- */

struct side {
	struct record x;
	bool away;
	/* Only if a record is open. */
	const char *def_path, *def_text;
	bool defined;   /* as a mirror */
	size_t covered; /* so many disks are below their resources */
};

static int
is_covered(bool *yes, const struct record *x, const struct switched_disk *d,
    struct err *err)
{
	const char *answer = hostcall_with(x->t, x->host,
	    TOOL_ARGV("mirror_covers", mirrorswitch_resource(x->t, d),
		plain_path(x, d)),
	    HOSTCALL_INSIST, err);

	*yes = str_same(answer, "yes");
	if (*yes || str_same(answer, "no"))
		return 0;
	return answer == NULL ?
	    -1 :
	    err_set(err, ERR_FAILED, "%s did not report its side of the mirror",
		x->host);
}

static int
read_side(struct side *s, struct taskrun *t, const char *host, struct err *err)
{
	s->away = record_read(&s->x, t, host, err) != 0;
	return s->away && err->kind != ERR_UNREACHABLE ? -1 : 0;
}

static int
examine(struct side *s, struct err *err)
{
	struct taskrun *t = s->x.t;
	char path[DISK_PATH_MAX];
	struct def def;
	bool covered;

	if (s->away)
		return 0;
	for (const struct switched_disk *d = t->args.mirror.disks.v;
	     d < end_of_disks(t); d++) {
		if (is_covered(&covered, &s->x, d, err) != 0)
			return -1;
		s->covered += covered;
	}
	s->def_text = read_definition(t, s->x.host, s->def_path, err);
	if (s->def_text == NULL)
		return -1;
	s->defined =
	    def_read(&def, &t->mem, s->def_text, strlen(s->def_text)) &&
	    mirror_next_disk(path, &def, &(size_t){ 0 });
	return 0;
}

/* Whether that host has never come so far, or has gone back. */
static bool
lacks_mirror(const struct side *s)
{
	if (!mirrorswitch_is_open(&s->x))
		return !s->away && s->covered == 0;
	return s->covered < s->x.t->args.mirror.disks.n;
}

static int
go_forward(struct side *source, struct side *target, struct err *err)
{
	const struct side *known = target->defined ? target : source;

	if (mirrorswitch_is_open(&target->x) &&
	    finish_target(&target->x, known->def_text, err) != 0)
		return -1;
	return mirrorswitch_is_open(&source->x) ?
	    record_remove(&source->x, err) :
	    0;
}

static int
restore_definition(const struct side *s, struct err *err)
{
	struct taskrun *t = s->x.t;
	const char *aside =
	    taskrun_text(t, "%s.%s.disabled", s->def_path, t->args.token);

	if (is_source(&s->x))
		return handover_define(t, s->x.host, s->def_path,
		    t->args.move.def_old_text, err);
	return hostcall_with(t, s->x.host,
		   TOOL_ARGV("retire", s->def_path, aside), HOSTCALL_INSIST,
		   err) != NULL ?
	    0 :
	    -1;
}

static int
go_back(struct side *s, struct err *err)
{
	struct taskrun *t = s->x.t;

	if (!mirrorswitch_is_open(&s->x))
		return 0;
	if (s->defined && restore_definition(s, err) != 0)
		return -1;
	for (const struct switched_disk *d = t->args.mirror.disks.v;
	     d < end_of_disks(t); d++)
		if (mirrorswitch_uncover(t, mirrorswitch_resource(t, d),
			s->x.host, plain_path(&s->x, d), err) != 0)
			return -1;
	return mirrorswitch_close(&s->x, err);
}

/* A host that is away has its own record, by which it follows later. */
static int
settle(struct taskrun *t, struct err *err)
{
	struct side source = { .def_path = t->args.move.def_path };
	struct side target = { .def_path = t->args.mirror.twin_def };

	if (read_side(&source, t, t->args.source, err) != 0 ||
	    read_side(&target, t, t->args.target, err) != 0 ||
	    (source.away && target.away))
		return -1;
	if (!mirrorswitch_is_open(&source.x) &&
	    !mirrorswitch_is_open(&target.x))
		return 0;
	if (examine(&source, err) != 0 || examine(&target, err) != 0)
		return -1;
	if ((source.defined || target.defined) && !lacks_mirror(&source) &&
	    !lacks_mirror(&target)) {
		if (go_forward(&source, &target, err) != 0)
			return -1;
		printf("%s is mirrored\n", t->args.vm);
		return 0;
	}
	if (go_back(&source, err) != 0 || go_back(&target, err) != 0)
		return -1;
	printf("%s is not mirrored, and keeps its replica\n", t->args.vm);
	return 0;
}

int
mirrorswitch_settle(struct taskrun *t, struct err *err)
{
	return replica_with_lock(t, settle, err);
}

/* With a record, the marks belong to a replica. */
static int
clean_host(struct taskrun *t, const char *host, struct err *err)
{
	struct record x;

	if (record_read(&x, t, host, err) != 0)
		return -1;
	for (const struct switched_disk *d = t->args.mirror.disks.v;
	     d < end_of_disks(t); d++) {
		struct diskvols s;

		if (hostcall_with(t, host,
			TOOL_ARGV("drbd_discard", mirrorswitch_resource(t, d)),
			HOSTCALL_INSIST, err) == NULL)
			return -1;
		if (x.found)
			continue;
		if (diskvols_read(&s, t, host,
			is_source(&x) ? d->path : d->twin, err) != 0 ||
		    diskvols_sweep(&s, t, MARKS_ROUND, NULL, NULL, err) != 0)
			return -1;
	}
	return 0;
}

static int
clean(struct taskrun *t, struct err *err)
{
	int rc;

	if (settle(t, err) != 0)
		return -1;
	rc = clean_host(t, t->args.source, err);
	return clean_host(t, t->args.target, err) != 0 ? -1 : rc;
}

int
mirrorswitch_clean(struct taskrun *t, struct err *err)
{
	return replica_with_lock(t, clean, err);
}

int
mirrorswitch_repair(struct taskrun *t, struct err *err)
{
	if (mirrorswitch_settle(t, err) != 0)
		return -1;
	return mirrorswitch_clean(t, err) == 0 || err->kind == ERR_UNREACHABLE ?
	    0 :
	    -1;
}
