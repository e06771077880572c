/* Kept marks and replicas, by their names. */
#include "core/pools/marks.h"

#include <stdio.h>
#include <string.h>

#include "core/base/headroom.h"
#include "core/pools/snapaway.h"
#include "core/pools/volplan.h"

bool
marks_is_kind(const char *name, const char *kind)
{
	size_t n = strlen(kind);

	return strncmp(name, kind, n) == 0 && name[n] == '.' &&
	    strstr(name + n + 1, "..") != NULL;
}

bool
marks_is_kept(const char *name)
{
	return marks_is_kind(name, MARKS_ROUND) ||
	    marks_is_kind(name, MARKS_BACKUP);
}

const char *
marks_disk_name(const char *name)
{
	if (!marks_is_kept(name) && !marks_is_kind(name, MARKS_REPLICA))
		return "";
	return strstr(strchr(name, '.') + 1, "..") + 2;
}

bool
marks_disk_path(char out[DISK_PATH_MAX], const struct volume *v)
{
	const char *name = marks_disk_name(v->name);

	inventory_path_as(out, v, name);
	return name[0] != '\0';
}

int
marks_check_path(const struct model *m, uint32_t host, const char *path,
    const char *own, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	char disk[DISK_PATH_MAX], label[DISK_PATH_MAX];

	FOR_EACH_KIN (v, inv, host, path)
		if (v->host == host && marks_is_kind(v->name, MARKS_REPLICA) &&
		    marks_disk_path(disk, v) && strcmp(disk, path) == 0 &&
		    (own == NULL ||
			strcmp(pool_aside_label(label, v), own) != 0))
			return err_set(err, ERR_REFUSED,
			    "the replica %s needs the name %s for a failover",
			    v->path, path);
	return snapaway_check_path(m, host, path, own, err);
}

void
marks_replica_path(char out[DISK_PATH_MAX], const char *path, const char *vm)
{
	pool_aside_path(out, path, MARKS_REPLICA, vm);
}

void
marks_round_path(char out[DISK_PATH_MAX], const char *path, const char *time,
    const char *peer)
{
	char label[DISK_PATH_MAX];

	snprintf(label, sizeof label, "%s.%s", time, peer);
	pool_aside_path(out, path, MARKS_ROUND, label);
}

const char *
marks_time(char out[MARKS_TIME], const char *name)
{
	const char *time =
	    marks_is_kind(name, MARKS_ROUND) ? strchr(name, '.') + 1 : "";

	snprintf(out, MARKS_TIME, "%s",
	    strspn(time, "0123456789TZ") == MARKS_TIME - 1 ? time : "");
	return out;
}

bool
marks_suit(const struct model *m, const struct pool *p)
{
	return p != NULL && p->kind->keeps_marks && pool_count_hosts(m, p) == 1;
}

/* An inactive pool is not known to be full, so it must lose no marks. */
int64_t
marks_room_kb(const struct pool *p)
{
	const int64_t free_kb = p->free_kb >= 0 ? p->free_kb : p->size_kb;

	return pool_lacks_metadata(p) ? 0 :
					free_kb - headroom_pool_kb(p->size_kb);
}

static void
drop_on_host(struct task *t, const struct volume *v, const struct model *m)
{
	const char *base = v->backing != NULL ? v->backing : v->path;
	const struct inventory *inv = inventory_of(m);

	for (const struct dependency *d = NULL;
	     (d = inventory_next_dependency(inv, base, d)) != NULL;) {
		const struct volume *mark =
		    d->host == v->host && strcmp(d->base, base) == 0 ?
		    pool_volume(m, d->host, d->path) :
		    NULL;

		if (mark == NULL || !marks_is_kept(mark->name))
			continue;
		volplan_change(t, mark, TASKSTEP_REMOVE, "remove");
		task_mark_expendable(t);
	}
}

void
marks_drop(struct task *t, const struct volume *v, const struct model *m)
{
	const struct volume *other = pool_other_side(m, v);

	drop_on_host(t, v, m);
	if (other != NULL)
		drop_on_host(t, other, m);
}
