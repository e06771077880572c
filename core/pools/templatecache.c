/* A copy gets its name only when it is whole and verified, and is never written
 * again. Its name has the template's ID, so a template that was replaced gets
 * another copy. */
#include "core/pools/templatecache.h"

#include <stdio.h>
#include <string.h>

#include "core/pools/marks.h"
#include "core/pools/vmdisk.h"

#define KIND "xdtpl"

const char *
templatecache_template(const struct volume *v)
{
	return marks_is_kind(v->name, KIND) ?
	    strstr(v->name + sizeof KIND, "..") + 2 :
	    NULL;
}

int
templatecache_check_change(const char *path, struct err *err)
{
	const char *slash = strrchr(path, '/');

	if (slash == NULL || !marks_is_kind(slash + 1, KIND))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%.200s is a template's copy, and new VMs would inherit any "
	    "change; "
	    "make your own with volume clone",
	    path);
}

static void
path_of(char out[DISK_PATH_MAX], const struct pool *p,
    const struct template *template)
{
	char path[DISK_PATH_MAX];

	snprintf(path, sizeof path, "%s/%s", p->directory, template->name);
	pool_aside_path(out, path, KIND, template->id);
}

/* Two thin pools of one group share their names. A copy that somebody gave to
 * a VM may have been written to. */
bool
templatecache_suits(const struct pool *p, const struct template *template,
    const struct model *m)
{
	char path[DISK_PATH_MAX];
	const struct volume *v;

	if (!marks_suit(m, p) || template->id == NULL ||
	    template->id[0] == '\0' ||
	    pool_check_name(template->name, NULL) != 0)
		return false;
	path_of(path, p, template);
	v = pool_volume(m, p->host, path);
	return v == NULL ||
	    (pool_of_volume(m, v) == p && vmdisk_user(m, v, NULL) == NULL);
}

static int
add_copy(struct task *t, const struct new_volume *copy, const struct model *m,
    struct err *err)
{
	char scratch[DISK_PATH_MAX];
	struct buf *args;

	if (volplan_fill(scratch, t, copy, m, err) != 0)
		return -1;
	args = &task_step(t, TASK_PREPARE, TASKSTEP_KEEP,
	    "keep template %s in pool %s", copy->template->name,
	    copy->pool->name)
		    ->args;
	STEP_PUT(args, .path = scratch, .to = copy->path);
	return 0;
}

static void
add_patch(struct task *t, const struct new_volume *v,
    const struct template *template)
{
	char scratch[DISK_PATH_MAX];
	struct buf *args;

	volplan_scratch_name(scratch, t, v->path);
	volplan_prepare(t, v, scratch);
	args = &task_step(t, TASK_PREPARE, TASKSTEP_PATCH,
	    "write the changed blocks to %s and verify them",
	    strrchr(v->path, '/') + 1)
		    ->args;
	STEP_PUT(args, .path = scratch, .file = strrchr(scratch, '/') + 1,
	    .volume.template_name = template->name,
	    .volume.template_id = template->id);
}

int
templatecache_make(struct task *t, const struct new_volume *v,
    const struct template *template, bool edited, const struct model *m,
    struct err *err)
{
	char path[DISK_PATH_MAX];
	const struct volume from = { .host = v->pool->host,
		.path = path,
		.kb = (template->kb + 1023) / 1024 * 1024 };
	const struct new_volume copy = { .pool = v->pool,
		.path = path,
		.format = "raw",
		.kb = from.kb,
		.template = template };
	const struct new_volume clone = { .pool = v->pool,
		.path = v->path,
		.format = "raw",
		.kb = v->kb,
		.from = &from,
		.clone = true };

	path_of(path, v->pool, template);
	if ((pool_volume(m, from.host, path) == NULL &&
		add_copy(t, &copy, m, err) != 0) ||
	    volplan_make(t, &clone, m, err) != 0)
		return -1;
	if (edited)
		add_patch(t, v, template);
	return 0;
}
