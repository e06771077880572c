/* Narrows the hosts that a VM may run on to those that have its disks and
 * bridges. */
#include "core/planner/fleet_devices.h"

#include "core/base/str.h"
#include "core/base/units.h"
#include "core/config/reach.h"
#include "core/model/current.h"
#include "core/model/hostneeds.h"
#include "core/model/lost.h"
#include "core/model/replication.h"
#include "core/protect/fallback.h"

/* A replica serves a start after a failure, but no move that makes room. -1 if
 * it is rejected, as only a person may choose such a replica. */
static int
note_replica(struct fleet *f, struct fleet_vm *x, const struct model *m,
    uint32_t host, struct err *why)
{
	const struct vm *vm = model_vm(m, x->id);
	char age[REPLICATION_TEXT], backup[UNITS_TEXT];
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	uint32_t absent = current_absent_peer(m, vm);
	struct replica r;

	x->live = x->cold = false;
	x->stuck = "its disks are local";
	if (!replication_find(&r, m, vm, f->hosts[host].id))
		return 0;
	if (replication_check_accepted(m, vm, &r, why) != 0)
		return -1;
	if (x->replicas == NULL)
		x->replicas =
		    arena_array(&f->mem, f->nhosts, sizeof *x->replicas);
	replication_put_age(age, m, &r);
	buf_puts(&text, age);
	if (r.record != NULL && lost_prefers_backup(m, vm, r.record))
		buf_printf(&text, " (its backup is newer: %s old)",
		    units_text_age(backup, lost_backup_ms(m, vm)));
	if (absent != MODEL_NONE)
		buf_printf(&text, " (%.64s may have a newer copy)",
		    model_host(m, absent)->name);
	x->replicas[host] = arena_strdup(&f->mem, text.p);
	buf_free(&text);
	return 0;
}

static void
add_caveat(struct fleet *f, struct fleet_vm *x, uint32_t host, const char *what,
    const char *detail)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (x->caveats == NULL)
		x->caveats =
		    arena_array(&f->mem, f->nhosts, sizeof *x->caveats);
	if (x->caveats[host] != NULL)
		buf_printf(&text, "%s; ", x->caveats[host]);
	buf_printf(&text, "%s %s", what, detail);
	x->caveats[host] = arena_strdup(&f->mem, text.p);
	buf_free(&text);
}

static void
note_cd(struct fleet *f, struct fleet_vm *x, const struct model *m,
    uint32_t host)
{
	const char *cd =
	    hostneeds_eject(NULL, m, model_vm(m, x->id), f->hosts[host].id);

	if (cd != NULL)
		add_caveat(f, x, host, "leaves out the missing CD",
		    str_base_name(cd));
}

/* Lost writes count more than the rules' preferences. The VM's own host comes
 * first, as the planner takes that place for its home. */
static void
prefer_newest(struct fleet *f, struct fleet_vm *x, const struct model *m)
{
	struct replica *found = arena_array(&f->mem, f->nhosts, sizeof *found);
	uint32_t *hosts = arena_array(&f->mem, f->nhosts + 1, sizeof *hosts);
	size_t first = x->at != FLEET_NONE, n = 0;

	hosts[0] = x->at;
	for (uint32_t i = 0; i < f->nhosts; i++) {
		struct replica r;
		size_t at = n;

		if (x->replicas[i] == NULL ||
		    !replication_find(&r, m, model_vm(m, x->id),
			f->hosts[i].id))
			continue;
		for (n++; at > 0 && replication_is_newer(&r, &found[at - 1]);
		     at--) {
			found[at] = found[at - 1];
			hosts[first + at] = hosts[first + at - 1];
		}
		found[at] = r;
		hosts[first + at] = i;
	}
	if (n < 2)
		return;
	x->prefer = hosts;
	x->nprefer = first + n;
	x->rank = NULL;
}

/* Ranks the hosts that seem to lack a boot file after all others. The order
 * within both groups stays. */
static void
prefer_bootable(struct fleet *f, struct fleet_vm *x, const struct model *m)
{
	uint32_t *hosts = arena_array(&f->mem, f->nhosts, sizeof *hosts);
	uint32_t *ranks = arena_array(&f->mem, f->nhosts, sizeof *ranks);
	bool any = false;
	size_t n = 0;

	for (uint32_t i = 0; i < f->nhosts; i++) {
		uint32_t rank = i == x->at ? 0 : 1 + fleet_rank(x, i);
		struct err why;
		size_t at;

		if (!reach_has(x->allowed, i))
			continue;
		if (devreach_is_last_resort(m, model_vm(m, x->id),
			f->hosts[i].id, &why)) {
			add_caveat(f, x, i, "may fail, as", why.msg);
			rank += (uint32_t)f->nhosts + 1;
			any = true;
		}
		for (at = n++; at > 0 && rank < ranks[at - 1]; at--) {
			hosts[at] = hosts[at - 1];
			ranks[at] = ranks[at - 1];
		}
		hosts[at] = i;
		ranks[at] = rank;
	}
	if (!any)
		return;
	x->prefer = hosts;
	x->rank = ranks;
	x->nprefer = n;
}

static void
narrow(struct fleet *f, struct fleet_vm *x, const struct model *m,
    enum devreach tolerated, bool forecast)
{
	const struct vm *vm = model_vm(m, x->id);
	uint64_t *bits = arena_array(&f->mem, f->nhosts / 64 + 1, sizeof *bits);
	const uint32_t own = fallback_own_host(m, vm);
	struct err why = { 0 };
	uint32_t refuser = MODEL_NONE; /* its own host, else the first one */
	struct devreach_scan scan;
	bool elsewhere = false;

	devreach_scan_begin(&scan, m, vm, forecast);
	for (uint32_t i = 0; i < f->nhosts; i++) {
		uint32_t host = f->hosts[i].id;
		enum devreach reach;

		if (!reach_has(x->allowed, i))
			continue;
		if (i == x->at)
			reach = DEVREACH_SAME;
		else if (tolerated < DEVREACH_UNKNOWN &&
		    devreach_scan_rules_out(&scan, host))
			reach = DEVREACH_UNKNOWN;
		else
			reach = devreach_scan_of(&scan, host, NULL);
		if (reach == DEVREACH_REPLICA && tolerated == reach &&
		    note_replica(f, x, m, i, &why) != 0) {
			refuser = host;
			continue;
		}
		if (reach <= tolerated && tolerated == DEVREACH_REPLICA &&
		    (!scan.has_strangers ||
			hostfilter_passes(&scan.known, host)))
			note_cd(f, x, m, i);
		if (reach <= tolerated) {
			bits[i / 64] |= UINT64_C(1) << (i % 64);
			elsewhere |= i != x->at;
		} else if (refuser == MODEL_NONE || host == own) {
			refuser = host;
		}
	}
	if (x->replicas != NULL)
		prefer_newest(f, x, m);
	if (refuser == MODEL_NONE)
		return;
	x->allowed = bits;
	if (elsewhere)
		return;
	if (why.msg[0] == '\0')
		devreach_scan_of(&scan, refuser, &why);
	x->claimed = arena_strdup(&f->mem, why.msg);
}

static bool
has_reports(const struct fleet *f, const struct model *m)
{
	for (size_t i = 0; i < f->nhosts; i++)
		if (model_setup(m, f->hosts[i].id)->text != NULL)
			return true;
	return false;
}

static void
narrow_all(struct fleet *f, const struct model *m, enum devreach tolerated,
    bool forecast)
{
	bool reported = has_reports(f, m);

	for (size_t i = 0; reported && i < f->nvms; i++)
		if (f->vms[i].id != MODEL_NONE)
			narrow(f, &f->vms[i], m, tolerated, forecast);
}

void
fleet_devices_require(struct fleet *f, const struct model *m,
    enum devreach tolerated)
{
	narrow_all(f, m, tolerated, false);
}

void
fleet_devices_foresee(struct fleet *f, const struct model *m)
{
	narrow_all(f, m, DEVREACH_REPLICA, true);
}

/* If no host is left, the reason is that of a host that comes close. */
void
fleet_devices_for_failover(struct fleet *f, const struct model *m)
{
	bool reported = has_reports(f, m);

	for (size_t i = 0; reported && i < f->nvms; i++) {
		struct fleet_vm *x = &f->vms[i];
		const struct fleet_vm before = *x;

		if (x->id == MODEL_NONE)
			continue;
		narrow(f, x, m, DEVREACH_REPLICA, false);
		if (x->claimed != before.claimed) {
			*x = before;
			narrow(f, x, m, DEVREACH_UNKNOWN, false);
			narrow(f, x, m, DEVREACH_REPLICA, false);
		}
		if (devreach_is_orphaned(m, model_vm(m, x->id)))
			prefer_bootable(f, x, m);
	}
}
