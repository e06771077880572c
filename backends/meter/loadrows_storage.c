/* A sample's disks and pools. The users of a pool are the VMs' disks, and every
 * other device that is at the top of the stack. */
#include <stdio.h>
#include <stdlib.h>

#include "backends/meter/loadrows.h"
#include "backends/meter/stack.h"
#include "core/base/buf.h"
#include "core/base/str.h"
#include "core/pools/marks.h"
#include "core/xen/vdev.h"

/* What belongs to a node, at the same index. The second part is only set for
 * the node that stands for a group. */
struct usage {
	int32_t domid; /* of the VM that has it as a disk; else 0 */

	const char *location; /* NULL: no VM and no job uses the group */
	bool has_unseen_users;
	int64_t seen[DEVICE_COUNTERS]; /* the sum of its users */
};

struct filling {
	const struct loadrows *r;
	struct stack s;
	struct usage *usage;
	const struct stack_node **row_groups; /* of each row in load->disks */
};

static struct usage *
usage_of(const struct filling *x, const struct stack_node *n)
{
	return &x->usage[n - x->s.v];
}

static struct obs_io
io_of(const struct counted_device *d)
{
	return (struct obs_io){ d->grown[DEVICE_REQS], d->grown[DEVICE_MS],
		d->grown[DEVICE_SECTORS] / 2 };
}

static const char *
dm_name(const struct filling *x, const struct stack_node *n)
{
	return devfacts_value(x->r->layout, DEVFACT_DM_NAME, n->name);
}

static void
add_up(int64_t sum[DEVICE_COUNTERS], const struct counted_device *d)
{
	for (size_t i = 0; i < DEVICE_COUNTERS; i++)
		if (sum[i] < INT64_MAX / 4)
			sum[i] += d->grown[i];
}

/* --- Users ---------------------------------------------------------------- */

static void
add_row(struct filling *x, const struct stack_node *n, struct obs_load_disk row)
{
	x->row_groups[x->r->load->ndisks] = n->group;
	x->r->load->disks[x->r->load->ndisks++] = row;
}

/* A group takes the first of its users' locations, so that it keeps its name
 * while jobs come and go. */
static void
name_group(struct filling *x, const struct stack_node *n)
{
	const struct stack_node *volume = stack_volume(n);
	struct usage *group = usage_of(x, n->group);
	const char *location = dm_name(x, n) != NULL ? dm_name(x, n) : n->name;

	if (volume != NULL) {
		location = volume->location;
		group->has_unseen_users |= volume->is_in_file_system;
	}
	if (group->location == NULL || strcmp(location, group->location) < 0)
		group->location = location;
}

static void
add_user(struct filling *x, const struct stack_node *n, enum obs_user user,
    int32_t domid, const char *name)
{
	const struct counted_device *d = n->counted;

	add_up(usage_of(x, n->group)->seen, d);
	add_row(x, n,
	    (struct obs_load_disk){ .user = user,
		.domid = domid,
		.name = name,
		.io = io_of(d),
		.stalled_ms = d->stalled_ms,
		.suspended = d->is_suspended ? dm_name(x, n) : NULL });
}

/* The name that the domain's configuration has for that device number. */
static const char *
vdev_of(const struct obs_dom *dom, const char *devid)
{
	for (size_t i = 0; i < dom->ndisks; i++)
		if (vdev_same(dom->disks[i].vdev, devid))
			return dom->disks[i].vdev;
	return devid;
}

static void
add_vbd(struct filling *x, const struct devfact *vbd)
{
	const struct obs_dom *dom = loadrows_domain(x->r, vbd->name);
	const struct stack_node *n;
	char *end;
	long major = strtol(vbd->value, &end, 16);

	if (dom == NULL || major <= 0 || *end != ':')
		return;
	n = stack_numbered(&x->s, major, strtol(end + 1, NULL, 16));
	if (n == NULL)
		return;
	usage_of(x, n)->domid = (int32_t)dom->domid;
	name_group(x, n);
	add_user(x, n, OBS_USER_VM, (int32_t)dom->domid,
	    vdev_of(dom, strchr(vbd->name, '-') + 1));
}

/* By its name: see core/pools/marks.h and volplan_scratch(). */
static enum obs_user
user_of(const char *volume)
{
	static const struct {
		const char *prefix;
		enum obs_user user;
	} kinds[] = {
		{ MARKS_BACKUP ".", OBS_USER_BACKUP },
		{ MARKS_ROUND ".", OBS_USER_ROUND },
		{ MARKS_REPLICA ".", OBS_USER_ROUND },
		{ "xdtmp.", OBS_USER_COPY },
	};

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (str_begins(volume, kinds[i].prefix) &&
		    strstr(volume, "..") != NULL)
			return kinds[i].user;
	return OBS_USER_DOM0;
}

/* The VM that has the disk of which that volume is a snapshot; or unknown. */
static int32_t
origin_domid(const struct filling *x, const struct stack_node *snapshot)
{
	const char *name = strstr(snapshot->volume, "..") + 2;

	if (str_begins(snapshot->volume, MARKS_REPLICA "."))
		return OBS_UNKNOWN; /* its disk is on another host */
	for (const struct stack_node *n = x->s.v; n < x->s.v + x->s.n; n++) {
		const struct stack_node *volume = stack_volume(n);

		if (usage_of(x, n)->domid > 0 && volume != NULL &&
		    str_same(volume->location, snapshot->location) &&
		    str_same(volume->volume, name))
			return usage_of(x, n)->domid;
	}
	return OBS_UNKNOWN;
}

static void
add_other(struct filling *x, const struct stack_node *n)
{
	const struct stack_node *volume = stack_volume(n);
	enum obs_user user =
	    volume != NULL ? user_of(volume->volume) : OBS_USER_DOM0;
	int32_t domid = OBS_UNKNOWN;

	if (user != OBS_USER_DOM0) {
		domid = origin_domid(x, volume);
	} else if (str_begins(n->name, "drbd") && n->lower != NULL) {
		/* What the peer writes shows only on the device below. */
		user = OBS_USER_ROUND;
		n = n->lower;
	}
	if (n->counted == NULL || n->counted->grown[DEVICE_REQS] == 0)
		return;
	if (user != OBS_USER_DOM0 && usage_of(x, n->group)->location == NULL)
		name_group(x, n);
	if (usage_of(x, n->group)->location != NULL)
		add_user(x, n, user, domid,
		    volume != NULL ? volume->volume : n->name);
}

/* --- Pools ---------------------------------------------------------------- */

/* The ID that other hosts have for a physical device too; or NULL. Only NAA and
 * EUI names are unique in the world. */
static const char *
shared_id(const struct filling *x, const struct stack_node *n)
{
	const char *wwid = devfacts_value(x->r->layout, DEVFACT_WWID, n->name);

	if (n->counted->major < 0)
		return n->name;
	return str_begins(wwid, "naa.") || str_begins(wwid, "eui.") ? wwid :
								      NULL;
}

/* The most that these requests can make the layers below them read: each may
 * cost a whole record of ZFS, or the rest of a stripe. */
static double
caused_sectors(const int64_t sum[DEVICE_COUNTERS])
{
	enum { RECORD_SECTORS = 256 };

	return (double)sum[DEVICE_READ_SECTORS] +
	    (double)sum[DEVICE_REQS] * RECORD_SECTORS;
}

/* The same for the group's software RAID; -1 if it has none. */
static double
caused_by_raid(const struct filling *x, const struct stack_node *group)
{
	int64_t sum[DEVICE_COUNTERS] = { 0 };
	bool has_raid = false;

	for (const struct stack_node *n = x->s.v; n < x->s.v + x->s.n; n++)
		if (n->group == group && n->counted != NULL &&
		    str_begins(n->name, "md")) {
			add_up(sum, n->counted);
			has_raid = true;
		}
	return has_raid ? caused_sectors(sum) : -1;
}

/* A backup of a file, `zfs send`, a scrub and a check of a RAID have no device.
 * So dom0 gets the reads that no device can have caused. Writes are no measure:
 * journals and copies multiply them. */
static void
add_unseen(struct filling *x, const struct stack_node *group,
    const int64_t sum[DEVICE_COUNTERS])
{
	const struct usage *u = usage_of(x, group);
	const double all = (double)sum[DEVICE_READ_SECTORS],
		     by_raid = caused_by_raid(x, group);
	double caused = caused_sectors(u->seen), rest, reads;

	if (!u->has_unseen_users && by_raid < 0)
		return;
	if (!u->has_unseen_users && by_raid > caused)
		caused = by_raid;
	rest = all - caused;
	if (rest <= all / 2)
		return;
	reads = (double)sum[DEVICE_READS] * rest / all;
	add_row(x, group,
	    (struct obs_load_disk){ .user = OBS_USER_DOM0,
		.domid = OBS_UNKNOWN,
		.name = u->location,
		.io = { .reqs = (int64_t)reads, .kb = (int64_t)rest / 2 } });
}

/* One volume group can lie on disks that have nothing in common. */
static void
make_unique(struct filling *x, const struct stack_node *group,
    const char *devices)
{
	const struct obs_load *load = x->r->load;
	struct usage *u = usage_of(x, group);
	char name[OBS_NAME_MAX + 1];

	for (size_t i = 0; devices != NULL && i < load->npools; i++)
		if (str_same(load->pools[i].name, u->location)) {
			snprintf(name, sizeof name, "%.150s on %.100s",
			    u->location, devices);
			u->location = arena_strdup(x->r->a, name);
			return;
		}
}

static void
add_pool(struct filling *x, const struct stack_node *group)
{
	struct obs_load_pool p = { .io = { OBS_UNKNOWN, OBS_UNKNOWN,
				       OBS_UNKNOWN } };
	struct buf devices = BUF_INIT(OBS_NAME_MAX);
	struct counted_device all = { 0 };

	for (const struct stack_node *n = x->s.v; n < x->s.v + x->s.n; n++) {
		const char *id;

		if (n->group != group || n->lower != NULL || n->counted == NULL)
			continue;
		buf_printf(&devices, "%s%s", devices.len > 0 ? " " : "",
		    n->name);
		add_up(all.grown, n->counted);
		p.io = io_of(&all);
		id = shared_id(x, n);
		if (id != NULL && (p.id == NULL || strcmp(id, p.id) < 0))
			p.id = id;
	}
	p.devices = arena_strdup(x->r->a, devices.p);
	buf_free(&devices);
	make_unique(x, group, p.devices);
	p.name = usage_of(x, group)->location;
	x->r->load->pools[x->r->load->npools++] = p;
	add_unseen(x, group, all.grown);
}

void
loadrows_add_storage(const struct loadrows *r)
{
	struct filling x = { r, stack_build(r->a, r->counters, r->layout), NULL,
		NULL };
	size_t room = r->layout->of[DEVFACT_VBD].n + 2 * x.s.n;
	const struct stack_node *end = x.s.v + x.s.n;
	struct obs_load *load = r->load;

	x.usage = arena_array(r->a, x.s.n, sizeof *x.usage);
	x.row_groups = arena_array(r->a, room, sizeof *x.row_groups);
	load->disks = arena_array(r->a, room, sizeof *load->disks);
	load->pools = arena_array(r->a, x.s.n, sizeof *load->pools);
	FOR_EACH_DEVFACT (vbd, r->layout, DEVFACT_VBD)
		add_vbd(&x, vbd);
	for (const struct stack_node *n = x.s.v; n < end; n++)
		if (!n->has_upper && usage_of(&x, n)->domid == 0)
			add_other(&x, n);
	for (const struct stack_node *n = x.s.v; n < end; n++)
		if (usage_of(&x, n)->location != NULL)
			add_pool(&x, n);
	for (size_t i = 0; i < load->ndisks; i++)
		load->disks[i].pool = usage_of(&x, x.row_groups[i])->location;
}
