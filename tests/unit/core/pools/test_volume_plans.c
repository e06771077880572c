/* What core/pools says of pools and volumes, and its steps for one volume, by
 * the tables beside this file. */
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/pools/dependants.h"
#include "core/pools/lun.h"
#include "core/pools/marks.h"
#include "core/pools/snapaway.h"
#include "core/pools/snapsize.h"
#include "core/pools/templatecache.h"
#include "core/pools/vmdisk.h"
#include "tests/lib/plantable.h"
#include "tests/lib/unit.h"

/* --- Steps --- */

static int
begin(struct task *t, const struct plancall *c, const struct pool *p,
    enum pool_change change)
{
	task_init(t, c->plan, &c->site->conf, p->host);
	return pool_permit(t, c->m, p, change, c->err);
}

static int
finish(struct task *t, const struct plancall *c, int rc)
{
	if (rc == 0)
		task_add(c->plan, t, "change a volume");
	task_free(t);
	return rc;
}

static int
add_volume(struct task *t, const struct plancall *c, struct new_volume *v)
{
	const char *name = plancall_option(c, "template");
	const struct template *template;

	if (marks_check_path(c->m, t->host, v->path, plancall_option(c, "own"),
		c->err) != 0)
		return -1;
	if (name == NULL)
		return volplan_make(t, v, c->m, c->err);
	if ((template = pool_find_template(c->m, name, c->err)) == NULL)
		return -1;
	v->image = "template";
	if (!templatecache_suits(v->pool, template, c->m))
		return volplan_make(t, v, c->m, c->err);
	return templatecache_make(t, v, template, plancall_flag(c, "edited"),
	    c->m, c->err);
}

/* create NAME [HOST:ORIGIN] */
static int
create(const struct plancall *c)
{
	char path[DISK_PATH_MAX];
	struct new_volume v = { pool_find(c->m, 0, plancall_host(c, "on"),
				    plancall_option(c, "pool"), c->err),
		path, siteline_option(&c->line, "format", "raw"),
		plancall_kb(c, "size"), .clone = plancall_flag(c, "clone"),
		.warm = plancall_flag(c, "warm") };
	const char *why;
	struct task t;
	int rc;

	if (v.pool == NULL ||
	    pool_new_path(path, c->m, v.pool, c->line.words[0], v.format,
		c->err) != 0)
		return -1;
	if (strstr(c->line.words[1], ":/") != NULL)
		v.from = plancall_volume(c, 1);
	rc = begin(&t, c, v.pool, POOL_ADDS);
	if (finish(&t, c, rc != 0 ? rc : add_volume(&t, c, &v)) != 0)
		return -1;
	if ((why = c->plan->risks.why[RISK_EXPOSED]) != NULL)
		buf_printf(c->told, "%.*s\n", (int)strcspn(why, "."), why);
	vmdisk_put_target(c->told, v.pool, path, v.format);
	return buf_puts(c->told, pool_losses(v.pool, v.from));
}

static int
add_change(struct task *t, const struct plancall *c, const struct volume *v)
{
	const char *to = plancall_option(c, "name");
	const char *label = plancall_option(c, "snapshot");
	char base[DISK_PATH_MAX], path[DISK_PATH_MAX];

	if (to != NULL)
		return volplan_rename(t, c->told, v, to, c->m, c->err);
	if (plancall_flag(c, "back-to"))
		return volplan_replace(t, v, plancall_volume(c, 2), "label",
		    c->m, c->err);
	if (label == NULL)
		return volplan_resize(t, v, plancall_kb(c, "size"), c->m,
		    c->err);
	pool_aside_path(path, pool_snapshot_base(base, v), "snap", label);
	STEP_PUT(&t->args, .snap.percent = 20);
	if (plancall_flag(c, "live"))
		return volplan_snapshot_live(t, v, path, c->m, c->err);
	return volplan_snapshot(t, v, path, c->m, c->err);
}

/* change HOST:PATH, and size=, name=, snapshot= or back-to HOST:SNAPSHOT */
static int
change(const struct plancall *c)
{
	const struct volume *v = plancall_volume(c, 0);
	struct task t;
	int rc = begin(&t, c, pool_of_volume(c->m, v), POOL_ALTERS);

	if (rc == 0 && plancall_flag(c, "and"))
		rc = pool_permit(&t, c->m,
		    pool_of_volume(c->m, plancall_volume(c, 2)), POOL_ALTERS,
		    c->err);
	return finish(&t, c, rc != 0 ? rc : add_change(&t, c, v));
}

/* Two volumes that are planned apart, and then together. */
static int
create_twice(const struct plancall *c)
{
	for (int i = 0; i < 2; i++) {
		struct plancall part = *c;
		struct plan plan;

		plan_init(&plan);
		part.plan = &plan;
		assert_int_equal(create(&part), 0);
		plan_append(c->plan, &plan);
		plan_free(&plan);
	}
	buf_clear(c->told);
	return volplan_check_space(c->plan, c->m, c->err);
}

/* --- Questions --- */

static int
user(const struct plancall *c)
{
	const struct volume *v = plancall_volume(c, 0);
	const struct vm *vm = vmdisk_user(c->m, v, NULL);

	return buf_printf(c->told, "%s, as %s",
	    vm != NULL ? vm->name : "nobody", vmdisk_format(c->m, v));
}

static int
removable(const struct plancall *c)
{
	const struct volume *v = plancall_volume(c, 0);

	if (dependants_check_unused(c->m, v, c->err) != 0)
		return -1;
	return dependants_check(c->m, v, DEPENDANTS_BY_DATA, c->err);
}

static int
stopped(const struct plancall *c)
{
	return vmdisk_check_stopped(plancall_vm(c), c->m, c->err);
}

static int
root(const struct plancall *c)
{
	const struct obs_disk *disk;
	const struct volume *v;
	const struct def *d;
	uint32_t host;

	if ((d = vmdisk_definition(&host, plancall_vm(c), c->m, c->err)) ==
	    NULL)
		return -1;
	if ((disk = vmdisk_root(d)) == NULL)
		return buf_puts(c->told, "none");
	if ((v = vmdisk_volume(c->m, host, disk, c->err)) == NULL)
		return -1;
	return buf_printf(c->told, "%s on %s", v->path,
	    model_host(c->m, host)->name);
}

/* Of a snapshot. */
static int
disk_of(const struct plancall *c)
{
	const struct volume *s = plancall_volume(c, 0);
	const struct volume *v = snapaway_disk(c->m, s);
	char label[DISK_PATH_MAX];

	if (v == NULL)
		return buf_puts(c->told, "unknown");
	assert_ptr_equal(snapaway_find(c->m, v, pool_aside_label(label, s)),
	    snapaway_is(c->m, s) ? s : NULL);
	assert_null(snapaway_find(c->m, v, "never"));
	return buf_printf(c->told, "%s on %s%s", v->path,
	    model_host(c->m, v->host)->name,
	    snapaway_is_displaced(c->m, s->host, s->path) ?
		"; no other volume may be its disk" :
		"");
}

/* snapshot-size USE HOST:PATH... */
static int
snapshot_size(const struct plancall *c)
{
	enum snapsize_use use = SNAPSIZE_BRIEF;
	const struct volume *v[SITELINE_WORDS];
	char size[UNITS_TEXT];
	struct snapsize s;

	if (!plancall_flag(c, "brief"))
		use = plancall_flag(c, "named") ? SNAPSIZE_NAMED :
						  SNAPSIZE_ONE_OF_MANY;
	for (size_t i = 1; i < c->line.nwords; i++)
		v[i - 1] = plancall_volume(c, i);
	if (snapsize_choose(&s, v, c->line.nwords - 1, use, c->m, c->err) != 0)
		return -1;
	return buf_printf(c->told, "%d %%, %s in %s", s.percent,
	    units_text_kb(size, s.kb),
	    s.pool != NULL ? s.pool->name : "no pool");
}

static int
name(const struct plancall *c)
{
	char suffix[5];

	if (pool_check_name(c->line.words[0], NULL) != 0)
		return err_set(c->err, ERR_USAGE, "invalid");
	return buf_printf(c->told, "as a second LUN: %s",
	    lun_suffix(suffix, c->line.words[0], 1));
}

static const struct plancommand commands[] = {
	{ "create", create },
	{ "create-twice", create_twice },
	{ "change", change },
	{ "user", user },
	{ "removable", removable },
	{ "stopped", stopped },
	{ "root", root },
	{ "disk-of", disk_of },
	{ "snapshot-size", snapshot_size },
	{ "name", name },
	{ NULL },
};

PLANTABLE(volumes, "tests/unit/core/pools/volplan.txt", commands)
PLANTABLE(disks, "tests/unit/core/pools/vmdisk.txt", commands)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(volumes),
		cmocka_unit_test(disks),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
