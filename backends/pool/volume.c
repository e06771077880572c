/* Changes of volumes. A volume group that several hosts see is destroyed by two
 * writers of its metadata, or by a host that keeps an outdated mapping. */
#include "backends/pool/volume.h"

#include <stdlib.h>
#include <string.h>

#include "backends/pool/drbd.h"
#include "backends/pool/drbd_rollback.h"
#include "backends/pool/iscsi.h"

enum { LOOK_FIELDS = 6 };

static bool
is(const char *a, const char *b)
{
	return strcmp(a, b) == 0;
}

/* s: the driver's answer; NULL if there is none. */
static int
read_look(struct look *out, struct taskrun *t, const char *host,
    const char *path, const char *s, struct err *err)
{
	const char *f[LOOK_FIELDS];

	*out = (struct look){ .id = "", .origin = "", .dependant = "" };
	if (s == NULL)
		return -1;
	if (is(s, "absent"))
		return 0;
	hostcall_split(f, LOOK_FIELDS, t, s);
	if (!is(f[0], "present"))
		return err_set(err, ERR_FAILED,
		    "%s did not report whether %s exists", host, path);
	*out = (struct look){ true, strtoll(f[1], NULL, 10), f[2], f[3],
		is(f[4], "ok"), f[5] };
	return 0;
}

/* Runs an operation that answers as `look` does. */
static int
ask_look(struct look *out, struct taskrun *t, const char *host,
    const char *const *words, struct err *err)
{
	return read_look(out, t, host, words[1],
	    hostcall_with(t, host, words, HOSTCALL_INSIST, err), err);
}

/* A DRBD resource is there as long as one host of its pair has it. */
int
volume_look(struct look *out, struct taskrun *t, const char *host,
    const char *path, const char *format, struct err *err)
{
	const char *partner = drbd_partner(t, host, path);

	if (ask_look(out, t, host, TOOL_ARGV("look", path, format), err) != 0)
		return -1;
	if (out->present || partner == NULL)
		return 0;
	return ask_look(out, t, partner, TOOL_ARGV("look", path, format), err);
}

/* The hosts activate those paths again, with a fresh mapping. */
static int
adopt(struct taskrun *t, const char *host, const char *path, const char *other,
    struct err *err)
{
	const char *const *words = TOOL_ARGV("adopt", path, other);
	const char *const *peer = hostcall_peers(t, path);
	int rc = 0;

	if (*peer != NULL &&
	    hostcall_with(t, host, words, HOSTCALL_INSIST, err) == NULL)
		rc = -1;
	for (; *peer != NULL; peer++)
		if (!is(*peer, host) &&
		    hostcall_with(t, *peer, words, HOSTCALL_INSIST,
			rc == 0 ? err : NULL) == NULL)
			rc = -1;
	return rc;
}

/* For "DIRECTORY/KIND.LABEL..NAME", which may be a snapshot, its origin. */
static const char *
origin_by_name(struct taskrun *t, const char *path)
{
	const char *name = strrchr(path, '/') + 1, *dots = strstr(name, "..");

	return dots == NULL ?
	    NULL :
	    taskrun_text(t, "%.*s%s", (int)(name - path), path, dots + 2);
}

int
volume_release(struct taskrun *t, const char *host, const char *path,
    struct err *err)
{
	for (const char *const *peer = hostcall_peers(t, path); *peer != NULL;
	     peer++)
		if (!is(*peer, host) &&
		    hostcall_with(t, *peer, TOOL_ARGV("release", path),
			HOSTCALL_INSIST, err) == NULL)
			return -1;
	return 0;
}

/* The end of a merge changes the group's metadata, so that keeps the lock. */
static int
change_shared(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	const char *op = words[0], *path = words[1];
	struct poollock *lock = how.lock;
	int rc = 0;

	if (is(op, "rollback"))
		how.lock = NULL;
	if (is(op, "create") || is(op, "cow"))
		return hostcall_with(t, host, words, how, err) != NULL ? 0 : -1;
	if (!is(op, "grow"))
		rc = volume_release(t, host, path, err);
	if (rc == 0 && hostcall_with(t, host, words, how, err) == NULL)
		rc = -1;
	if (poollock_take(lock, t, path, rc == 0 ? err : NULL) != 0 ||
	    adopt(t, host, path,
		is(op, "rename")     ? words[2] :
		    is(op, "remove") ? origin_by_name(t, path) :
				       NULL,
		rc == 0 ? err : NULL) != 0)
		rc = -1;
	return rc;
}

int
volume_change(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	struct poollock lock = POOLLOCK_NONE;
	int rc;

	how.more_ms += HOSTCALL_LOCK_MS;
	how.lock = &lock;
	if (poollock_take(&lock, t, words[1], err) != 0)
		rc = -1;
	else if (drbd_partner(t, host, words[1]) != NULL)
		rc = drbd_change(t, host, words, how, err);
	else if (iscsi_vm(t, words[1]) != NULL)
		rc = iscsi_change(t, host, words, how, err);
	else
		rc = change_shared(t, host, words, how, err);
	poollock_release(&lock);
	return rc;
}

int
volume_reattach(struct taskrun *t, const char *host, const char *path,
    struct err *err)
{
	struct poollock lock = POOLLOCK_NONE;
	int rc = poollock_take(&lock, t, path, err);

	if (rc == 0 && iscsi_vm(t, path) != NULL)
		rc = iscsi_export(t, path, err);
	else if (rc == 0 && drbd_partner(t, host, path) == NULL)
		rc = adopt(t, host, path, origin_by_name(t, path), err);
	else if (rc == 0) /* a dead peer must not keep the task open */
		adopt(t, host, path, NULL, NULL);
	poollock_release(&lock);
	return rc == 0 ? drbd_rollback_undo(t, host, path, err) : -1;
}

int
volume_check_identity(const struct look *v, const char *path, const char *id,
    struct err *err)
{
	if (id == NULL || is(v->id, id))
		return 0;
	return err_set(err, ERR_FAILED,
	    "%s is no longer the volume that this job was planned for", path);
}

int
volume_rename(struct taskrun *t, const char *host, const char *path,
    const char *to, const char *id, struct err *err)
{
	struct look v;

	if (volume_change(t, host, TOOL_ARGV("rename", path, to),
		HOSTCALL_INSIST, err) != 0 ||
	    volume_look(&v, t, host, to, "raw", err) != 0)
		return -1;
	if (!v.present)
		return err_set(err, ERR_FAILED, "%s was not renamed", path);
	return volume_check_identity(&v, to, id, err);
}

static int
check_removable(const struct look *v, const char *path, const char *id,
    struct err *err)
{
	if (volume_check_identity(v, path, id, err) != 0)
		return -1;
	if (v->dependant[0] != '\0')
		return err_set(err, ERR_FAILED,
		    "removing %s would destroy %s too", path, v->dependant);
	return 0;
}

/* *after: the volume as it is then. */
static int
remove_shared(struct look *after, struct taskrun *t, const char *host,
    const char *path, const char *id, struct err *err)
{
	if (volume_look(after, t, host, path, "raw", err) != 0)
		return -1;
	if (!after->present)
		return 0;
	if (check_removable(after, path, id, err) != 0 ||
	    volume_change(t, host, TOOL_ARGV("remove", path), HOSTCALL_INSIST,
		err) != 0)
		return -1;
	return volume_look(after, t, host, path, "raw", err);
}

/* Where no other host takes part, one request checks, removes and looks. */
int
volume_remove(struct taskrun *t, const char *host, const char *path,
    const char *id, struct err *err)
{
	struct look v;
	int rc = poollock_is_needed(t, path) ?
	    remove_shared(&v, t, host, path, id, err) :
	    ask_look(&v, t, host, TOOL_ARGV("remove_alone", path, id), err);

	if (rc != 0 || !v.present)
		return rc;
	if (check_removable(&v, path, id, err) != 0)
		return -1;
	return err_set(err, ERR_FAILED, "%s was not removed", path);
}
