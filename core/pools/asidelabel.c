/* Chooses the label for disks that are set aside: core/model/asidename.h has
 * the form. Its number makes it unique, and its time is raised above that of
 * earlier labels, so it orders them whatever the clock does. */
#include "core/pools/asidelabel.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/utc.h"
#include "core/model/former.h"
#include "core/model/notice.h"
#include "core/model/promoted.h"
#include "core/model/replication.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/vmdisk.h"

enum {
	/* The device mapper's limit for GROUP-VOLUME, less LVM's "-real". */
	MAPPED_MAX = 127 - (sizeof "-real" - 1),
	LABEL_MAX = 63, /* of pool_aside_path */
	/* What a label has beside its VM, with a doubled dash. */
	BESIDE_VM = sizeof "--replaced999" - 1 + ASIDENAME_TIME,
};

/* What the volumes of the VM's disks demand of a new label. */
struct demands {
	size_t longest;    /* GROUP-VOLUME, of those that will get it */
	int64_t newest_ms; /* of the earlier labels; or -1 */
};

static size_t
mapped_length(const struct volume *v)
{
	char path[DISK_PATH_MAX];

	pool_snapshot_base(path, v);
	path[str_base_name(path) - path - 1] = '\0';
	return asidename_length(str_base_name(path)) + 1 +
	    asidename_length(v->name);
}

/* A failover's label is written later than its time, so those have an order of
 * their own. */
static void
add_demands(struct demands *d, const struct volume *v, const char *disk,
    enum aside_cause cause)
{
	char time[MARKS_TIME];
	struct asidename n;

	/* A deleted VM's disks are newer than its replicas. */
	if (cause == ASIDE_DELETE &&
	    utc_parse_ms(marks_time(time, v->name)) > d->newest_ms)
		d->newest_ms = utc_parse_ms(time);
	if (asidename_read(&n, v->name)) {
		if ((n.cause == ASIDE_FAILOVER) == (cause == ASIDE_FAILOVER) &&
		    utc_parse_ms(n.time) > d->newest_ms)
			d->newest_ms = utc_parse_ms(n.time);
	} else if (strcmp(v->name, disk) == 0 ||
	    (dependants_is_snapshot(v) &&
		strcmp(strstr(v->name, "..") + 2, disk) == 0)) {
		if (mapped_length(v) > d->longest)
			d->longest = mapped_length(v);
	} else if (cause == ASIDE_REPLICA &&
	    marks_is_kind(v->name, MARKS_REPLICA) &&
	    mapped_length(v) > d->longest) {
		d->longest = mapped_length(v);
	}
}

static struct demands
demands_of(const struct vm *vm, enum aside_cause cause, const struct model *m)
{
	struct demands d = { .newest_ms = -1 };
	char path[DISK_PATH_MAX];
	uint32_t host;
	const struct def *def = vmdisk_any_definition(&host, vm, m, NULL);

	for (size_t i = 0; def != NULL && i < def->ndisks; i++) {
		if (!vmdisk_is_own(&def->disks[i]) ||
		    vmdisk_path(path, &def->disks[i], NULL) != 0)
			continue;
		FOR_EACH_KIN (v, inventory_of(m), MODEL_NONE, path)
			if (model_host(m, v->host)->cluster == vm->cluster)
				add_demands(&d, v, str_base_name(path), cause);
	}
	return d;
}

static size_t
room_for_vm(const struct demands *d)
{
	size_t used = d->longest + strlen("deleted...") + BESIDE_VM;
	size_t room = used < MAPPED_MAX ? MAPPED_MAX - used : 0;

	return room < LABEL_MAX - BESIDE_VM ? room : LABEL_MAX - BESIDE_VM;
}

static bool
has_label(const struct volume *v, size_t n, const char *label)
{
	struct asidename name;

	for (size_t i = 0; i < n; i++)
		if (asidename_read(&name, v[i].name) &&
		    asidename_is_called(&name, label))
			return true;
	return false;
}

/* With the VM's whole name, as an earlier label may be cut elsewhere. Commands
 * take a VM's name as a label too, and db-replica is a likely one. */
static bool
is_taken(const struct vm *vm, enum aside_cause cause, unsigned number,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char label[ASIDENAME_LABEL];

	asidename_label(label, vm->name, SIZE_MAX, cause, number);
	return inventory_has_label(inv, label) ||
	    vmdisk_existing(m, vm->cluster, label) != NULL ||
	    former_next(m, vm->cluster, label, NULL) != NULL ||
	    has_label(inv->volumes, inv->nvolumes, label) ||
	    has_label(inv->remembered, inv->nremembered, label);
}

int64_t
asidelabel_failover_ms(const struct vm *vm, const struct model *m)
{
	const struct notice *n =
	    notice_find(m, NOTICE_PROMOTED, vm->cluster, vm->name);

	/* Only that of a promotion names the old host after the time. */
	return n != NULL && !str_begins(n->text, PROMOTED_BY_MOVE) &&
		strchr(n->text, ' ') != NULL ?
	    notice_at_ms(n) :
	    -1;
}

/* With the first free number, after passing over `skips` free ones. */
static struct asidelabel
make_label(const struct vm *vm, enum aside_cause cause, int64_t ms,
    unsigned skips, const struct demands *d, const struct model *m)
{
	char time[UTC_STAMP];
	struct asidelabel label;
	unsigned number = 1;

	utc_stamp(time, ms);
	while (is_taken(vm, cause, number, m) || skips-- > 0)
		number++;
	asidename_label(label.name, vm->name, room_for_vm(d), cause, number);
	snprintf(label.timed, sizeof label.timed, "%s.%s", label.name, time);
	return label;
}

struct asidelabel
asidelabel_of_replica(const struct vm *vm, uint32_t host,
    enum aside_cause cause, int64_t ms, const struct model *m)
{
	const struct demands d = demands_of(vm, ASIDE_REPLICA, m);
	struct replica r;
	unsigned before = 0;

	for (uint32_t i = 0; i < host; i++)
		before += model_host(m, i)->cluster == vm->cluster &&
		    replication_find(&r, m, vm, i);
	return make_label(vm, cause, ms, before, &d, m);
}

struct asidelabel
asidelabel_of(const struct vm *vm, enum aside_cause cause,
    const struct model *m)
{
	const struct demands d = demands_of(vm, cause, m);
	int64_t ms =
	    cause == ASIDE_FAILOVER ? asidelabel_failover_ms(vm, m) : -1;

	if (ms < 0)
		ms = model_wall_ms(m);
	if (ms < d.newest_ms + 1000 && d.newest_ms >= 0)
		ms = d.newest_ms + 1000;
	return make_label(vm, cause, ms, 0, &d, m);
}
