/* See wayback.h. The names and dates of points come from `rewind VM`, and their
 * bytes from the fake hosts and stores. */
#include "tests/baddays/wayback.h"

#include <assert.h>
#include <json-c/json.h>
#include <string.h>

#include "backends/os/clock.h"
#include "core/base/str.h"
#include "core/base/utc.h"
#include "tests/baddays/promises.h"
#include "tests/baddays/site.h"
#include "tests/baddays/tally.h"

enum { POINTS = 512, TIGHT_PERCENT = 80, SLACK_S = 2 * MINUTE_S };

/* One for each store that has the backup. */
struct point {
	char name[FAKE_NAME];
	int64_t at_s;
	struct image bytes;
	bool is_backup, is_usable, is_rotten;
};

static struct point points[POINTS];
static size_t npoints;

/* A way back under way. */
struct trip {
	int vm;
	unsigned disk; /* the ID of the one that it had; or 0 */
	struct image allowed[POINTS];
	size_t n;
};

static bool is_misled[SITE_VMS];

bool
wayback_is_calm(void)
{
	FOR_EACH_SITE_HOST (host)
		if (fake_host(site_hosts[host])->fill >= TIGHT_PERCENT)
			return false;
	return site_dead_host() == SITE_NOWHERE;
}

bool
wayback_is_misled(int vm)
{
	return is_misled[vm];
}

void
wayback_start(int vm)
{
	if (site_host_of(vm) == SITE_NOWHERE)
		promises_run("start %s --yes", site_vms[vm]);
}

/* --- The list of points --- */

static void
add_point(struct point p)
{
	assert(npoints < POINTS);
	points[npoints++] = p;
}

/* The volume of a set-aside point is deleted.POINT.TIME..DISK. */
static void
find_bytes(int vm, struct point p)
{
	char pattern[FAKE_PATH];
	const struct fake_file *f;

	FOR_EACH_BACKUP (b, vm)
		if (str_same(b->id, p.name)) {
			p.bytes = b->stored;
			p.is_backup = true;
			p.is_rotten = b->is_rotten;
			add_point(p);
		}
	snprintf(pattern, sizeof pattern, SITE_POOL "deleted.%s.*", p.name);
	FOR_EACH_SITE_HOST (host)
		if ((f = fake_match(site_hosts[host], pattern)) != NULL) {
			p.bytes = image_of(f);
			add_point(p);
		}
}

static void
list_points(int vm)
{
	npoints = 0;
	promises_run("rewind %s --json", site_vms[vm]);
	for (const char *s = site_output(); (s = strchr(s, '{')) != NULL; s++) {
		json_object *o = json_tokener_parse(s);
		json_object *name = json_object_object_get(o, "point");
		struct point p = {
			.at_s = json_object_get_int64(json_object_object_get(o,
				    "date_ms")) /
			    1000,
			.is_usable =
			    json_object_get_boolean(json_object_object_get(o,
				"is_usable"))
		};

		if (name != NULL) {
			snprintf(p.name, sizeof p.name, "%s",
			    json_object_get_string(name));
			find_bytes(vm, p);
		}
		json_object_put(o);
	}
}

/* --- Trips --- */

static struct trip *
begin_trip(int vm)
{
	static struct trip trips[SITE_VMS];

	trips[vm].vm = vm;
	trips[vm].disk = site_disk(vm) != NULL ? site_disk(vm)->id : 0;
	trips[vm].n = 0;
	return &trips[vm];
}

static void
allow(struct trip *t, struct image bytes)
{
	t->allowed[t->n++] = bytes;
}

static bool
has_decay(int vm)
{
	for (const struct fake_file *f = fake->files;
	     f < fake->files + FAKE_FILES; f++)
		if (str_begins(f->path, SITE_POOL) &&
		    strstr(f->path, site_vms[vm]) != NULL &&
		    !image_same(image_of(f), image_as_written(image_of(f))))
			return true;
	return false;
}

/* A command that fails may have changed the disk all the same. Returns whether
 * the VM runs on the point. */
static bool
end_trip(struct trip *t, int status)
{
	const struct state *left = truth_of(t->vm), *got;
	const struct fake_file *disk = site_disk(t->vm);
	bool is_exact = false;

	if (disk == NULL || (status != 0 && disk->id == t->disk)) {
		tally(TALLY_REFUSED);
		return false;
	}
	tally(TALLY_REWIND);
	for (size_t i = 0; i < t->n; i++)
		is_exact |= image_same(t->allowed[i], image_of(disk));
	tally_check(has_decay(t->vm) ? TALLY_OVER_DECAY : TALLY_RETURNED,
	    is_exact, "%s has not got the bytes of the point", site_vms[t->vm]);
	if ((got = truth_find(image_of(disk))) == NULL || got == left)
		return is_exact;
	promises_set_aside(left);
	promises_return(t->vm, got);
	return is_exact;
}

static bool
end_rewind(struct trip *t, int status)
{
	bool has_arrived;

	wayback_start(t->vm);
	if ((has_arrived = end_trip(t, status)))
		is_misled[t->vm] = truth_of(t->vm)->infected_s != 0;
	return has_arrived;
}

/* --- Rewinds --- */

static bool
is_rotten(const char *name)
{
	for (const struct point *p = points; p < points + npoints; p++)
		if (str_same(p->name, name) && p->is_rotten)
			return true;
	return false;
}

static void
allow_named(struct trip *t, const char *name)
{
	for (const struct point *p = points; p < points + npoints; p++)
		if (str_same(p->name, name))
			allow(t, p->bytes);
}

static bool
rewind_to(int vm, const char *name)
{
	struct trip *t = begin_trip(vm);

	allow_named(t, name);
	return end_rewind(t,
	    promises_run("rewind %s --to %s --yes", site_vms[vm], name));
}

/* The last intact backup up to then, or a later point up to then. */
static void
allow_until(struct trip *t, int64_t until_s, int64_t slack_s)
{
	int64_t from_s = 0;

	for (const struct point *p = points; p < points + npoints; p++)
		if (p->is_backup && p->is_usable && !is_rotten(p->name) &&
		    p->at_s <= until_s - slack_s)
			from_s = p->at_s;
	for (const struct point *p = points; p < points + npoints; p++)
		if (p->at_s >= from_s && p->at_s <= until_s + slack_s)
			allow(t, p->bytes);
}

static void
rewind_and_undo(int vm, const char *name)
{
	const struct image before = image_of(site_disk(vm));
	struct trip *t;

	if (!rewind_to(vm, name))
		return;
	truth_write(vm, TRUTH_WORK, 0, 1);
	t = begin_trip(vm);
	allow(t, before);
	end_rewind(t, promises_run("rewind %s --undo --yes", site_vms[vm]));
}

/* Half of the choices are among the latest points, which have the bases. */
static const char *
any_point(struct prng *r)
{
	const uint32_t n = (uint32_t)npoints, latest = n < 8 ? n : 8;

	return points[n - 1 - prng_below(r, prng_below(r, 2) ? n : latest)]
	    .name;
}

void
wayback_wander(int vm, struct prng *r)
{
	const int hours = (int)prng_between(r, 1, 30);
	struct trip *t = begin_trip(vm);

	list_points(vm);
	if (npoints == 0)
		return;
	switch (prng_below(r, 5)) {
	case 0:
		allow_until(t, clock_wall_s() - (int64_t)hours * HOUR_S,
		    SLACK_S);
		end_rewind(t,
		    promises_run("rewind %s --to %dh --yes", site_vms[vm],
			hours));
		break;
	case 1:
		allow_until(t, clock_wall_s(), 0);
		end_rewind(t,
		    promises_run("backup restore %s --stop --yes",
			site_vms[vm]));
		break;
	case 2: rewind_and_undo(vm, any_point(r)); break;
	default: rewind_to(vm, any_point(r));
	}
}

static bool
has_rotten_backup(int vm)
{
	FOR_EACH_BACKUP (b, vm)
		if (b->is_rotten)
			return true;
	return false;
}

void
wayback_follow(int vm, const char *point)
{
	struct trip *t = begin_trip(vm);
	bool has_arrived;

	list_points(vm);
	if (utc_text_ms(point) >= 0)
		allow_until(t, utc_text_ms(point) / 1000, 0);
	allow_named(t, point);
	has_arrived = end_rewind(t,
	    promises_run("rewind %s --to %s --yes", site_vms[vm], point));
	if (wayback_is_calm() && (has_arrived || !has_rotten_backup(vm)))
		tally_check(TALLY_REACHED, has_arrived,
		    "%s cannot go back to the advised %s", site_vms[vm], point);
}

/* A backup is passed over if its twin in the other store has other bytes. */
static const char *
point_with(const struct state *s)
{
	for (size_t i = npoints; i-- > 0;) {
		bool is_exact = points[i].is_usable;

		for (const struct point *p = points; p < points + npoints; p++)
			if (str_same(p->name, points[i].name))
				is_exact &= !p->is_rotten &&
				    image_same(p->bytes, s->image);
		if (is_exact)
			return points[i].name;
	}
	return NULL;
}

static bool
has_bad_twin(int vm, const struct state *s)
{
	FOR_EACH_BACKUP (b, vm)
		if (b->state == s &&
		    (b->is_rotten || !image_same(b->stored, s->image)))
			return true;
	return false;
}

void
wayback_recover(int vm)
{
	const struct state *good = promises_newest_good(vm);
	const char *name;
	bool has_arrived;

	if (good == NULL || !truth_is_sick(vm))
		return;
	list_points(vm);
	if ((name = point_with(good)) == NULL && has_bad_twin(vm, good))
		return;
	has_arrived = name != NULL && rewind_to(vm, name);
	if (wayback_is_calm())
		tally_check(TALLY_HAD, has_arrived,
		    "the newest good state of %s %s", site_vms[vm],
		    name != NULL ? "does not come back" : "is not in its list");
}

/* --- Deletions --- */

/* Returns the VM's newest copy, which is its replica if the pool loses its disk
 * first; or NULL. */
static const struct fake_file *
stop_for_deletion(int vm, bool loses_disk)
{
	struct fake_file *disk = site_disk(vm);
	const int peer = !site_host_of(vm);

	truth_write(vm, TRUTH_WORK, 0, 1);
	loses_disk =
	    loses_disk && promises_run("replicate %s --yes", site_vms[vm]) == 0;
	if (promises_run("kill %s --yes", site_vms[vm]) != 0)
		return NULL;
	if (!loses_disk)
		return disk;
	fake_remove(disk);
	return site_replica(vm, peer);
}

void
wayback_delete(int vm, struct prng *r, void (*meanwhile)(void))
{
	struct trip *t = begin_trip(vm);
	const struct fake_file *newest =
	    stop_for_deletion(vm, prng_below(r, 4) == 0);
	const struct state *deleted = truth_of(vm);
	int status;

	if (newest == NULL)
		return;
	allow(t, image_of(newest));
	promises_set_aside(deleted);
	site_pass(MINUTE_S);
	if (promises_run("delete %s --yes", site_vms[vm]) == 0)
		tally(TALLY_DELETION);
	meanwhile();
	status =
	    promises_run(prng_below(r, 2) ? "undelete %s --yes" :
					    "backup restore %s --start --yes",
		site_vms[vm]);
	wayback_start(vm);
	tally_check(TALLY_HAD, end_trip(t, status),
	    "the deleted %s does not come back as it was", site_vms[vm]);
	if (truth_of(vm) == deleted)
		promises_return(vm, deleted);
}

/* --- Failovers --- */

static void
end_failover(struct trip *t)
{
	const struct state *before = truth_of(t->vm);

	if (site_disk(t->vm) == NULL) {
		tally(TALLY_STAYS_DOWN);
		return;
	}
	tally(TALLY_FAILOVER);
	end_trip(t, 0);
	tally_check(TALLY_REJECTED, truth_descends(before, truth_of(t->vm)),
	    "the failover starts a state that %s has gone back from",
	    site_vms[t->vm]);
}

void
wayback_fail_over(int host)
{
	struct trip *trips[SITE_VMS] = { NULL };

	FOR_EACH_SITE_VM (vm) {
		if (site_host_of(vm) != host)
			continue;
		trips[vm] = begin_trip(vm);
		if (site_replica(vm, !host) != NULL)
			allow(trips[vm], image_of(site_replica(vm, !host)));
	}
	site_cut_power(host);
	site_pass(MINUTE_S);
	promises_run("failover %s --yes", site_hosts[host]);
	FOR_EACH_SITE_VM (vm)
		if (trips[vm] != NULL)
			end_failover(trips[vm]);
}
