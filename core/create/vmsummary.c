/* The summary with which a VM's details begin: its backup, failover, disks and
 * pending changes. */
#include "core/create/vmsummary.h"

#include <stdlib.h>

#include "core/base/units.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/nextstart.h"
#include "core/pools/dependants.h"
#include "core/pools/vmdisk.h"
#include "core/protect/protection.h"
#include "core/protect/snapshottie.h"
#include "core/storage/snapshot.h"

const char *const vmsummary_labels[VMSUMMARY_LINES] = {
	[VMSUMMARY_BACKUP] = "Backup",
	[VMSUMMARY_TESTED] = "Tested",
	[VMSUMMARY_FAILOVER] = "Failover",
	[VMSUMMARY_DISKS] = "Disks",
	[VMSUMMARY_SNAPSHOTS] = "Snapshots",
	[VMSUMMARY_PENDING] = "Pending",
};

struct disks {
	const struct obs_disk *v;
	size_t n;
	uint32_t host;
};

static struct disks
disks_of(const struct vm *vm, const struct model *m)
{
	uint32_t host = devreach_origin(m, vm);
	const struct def *d;

	if (vm->ncopies > 0)
		return (struct disks){ vm->detail.disks, vm->detail.ndisks,
			vm->host };
	if (host >= model_nhosts(m))
		host = vm->def_host;
	d = def_of_vm(m, vm, host);
	return d != NULL ? (struct disks){ d->disks, d->ndisks, host } :
			   (struct disks){ .n = 0 };
}

static const struct volume *
volume_at(const struct disks *d, size_t i, const struct model *m)
{
	if (!inventory_of(m)->known || d->v[i].target == NULL)
		return NULL;
	return vmdisk_volume(m, d->host, &d->v[i], NULL);
}

static const char *
comma(const struct buf *out)
{
	return out->len > 0 ? ", " : "";
}

static void
put_disks(struct buf *out, const struct disks *d, const struct model *m)
{
	const struct pool *last = NULL;
	char size[UNITS_TEXT];

	for (size_t i = 0; i < d->n; i++) {
		const struct volume *v = volume_at(d, i, m);
		const struct pool *p = v != NULL ? pool_of_volume(m, v) : NULL;

		if (d->v[i].target == NULL || d->v[i].vdev == NULL)
			continue;
		buf_printf(out, "%s%s %s", comma(out), d->v[i].vdev,
		    v != NULL ? units_text_kb(size, v->kb) : d->v[i].target);
		if (p != NULL && p != last)
			buf_printf(out, " in %s (%s)", p->name,
			    pool_count_hosts(m, p) > 1 ? "shared" : "local");
		last = p;
	}
}

static bool
has_earlier(const struct disks *d, size_t i, const char *label,
    const struct model *m)
{
	while (i-- > 0) {
		const struct volume *v = volume_at(d, i, m);

		if (v != NULL && snapshot_find(m, v, label) != NULL)
			return true;
	}
	return false;
}

static bool
put_snapshots(struct buf *out, const struct disks *d, const struct vm *vm,
    const struct model *m)
{
	char label[DISK_PATH_MAX], age[UNITS_TEXT];

	for (size_t i = 0; i < d->n; i++) {
		const struct volume *v = volume_at(d, i, m), *s = NULL;

		while (v != NULL &&
		    (s = dependants_next_snapshot(m, v, s)) != NULL) {
			int64_t age_ms = snapshottie_age_ms(m, vm, s->name);

			pool_aside_label(label, s);
			if (has_earlier(d, i, label, m))
				continue;
			buf_printf(out, "%s%s", out->len > 0 ? "; " : "",
			    label);
			if (age_ms != INT64_MAX)
				buf_printf(out, ", %s old",
				    units_text_age(age, age_ms));
		}
	}
	if (out->len == 0 || snapshottie_volume(m, vm) == NULL)
		return false;
	buf_puts(out, ": blocks migration");
	return true;
}

static bool
put_protection(struct buf *out, const struct protection *p, const char *prompt,
    const struct model *m)
{
	const struct remedy *r = &p->cause.remedy;
	char text[REMEDY_TEXT];

	buf_puts(out, p->text);
	if (p->gap[0] != '\0' && !gap_infos[p->cause.kind].is_evident)
		buf_printf(out, ": %s", p->gap);
	if (r->id != REMEDY_NONE)
		buf_printf(out, ". %s", remedy_sentence(text, r, prompt, m));
	return p->gap[0] != '\0';
}

bool
vmsummary_put(struct buf *out, enum vmsummary_line line, const char *prompt,
    const struct vm *vm, const struct model *m)
{
	const struct disks d = disks_of(vm, m);
	struct protection p;

	if (!notice_is_followed(m))
		return false;
	switch (line) {
	case VMSUMMARY_BACKUP:
		protection_backup(&p, m, vm);
		return put_protection(out, &p, prompt, m);
	case VMSUMMARY_TESTED:
		if (protection_test(&p, m, vm))
			buf_puts(out, p.text);
		break;
	case VMSUMMARY_FAILOVER:
		protection_failover(&p, m, vm);
		return put_protection(out, &p, prompt, m);
	case VMSUMMARY_DISKS: put_disks(out, &d, m); break;
	case VMSUMMARY_SNAPSHOTS: return put_snapshots(out, &d, vm, m);
	case VMSUMMARY_PENDING: nextstart_put(out, vm, m); break;
	case VMSUMMARY_LINES: break;
	}
	return false;
}
