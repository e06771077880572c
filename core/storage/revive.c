/* The journal's proof that a host is off is enough to give its VM new disks.
 * A start takes a new proof, as in a failover. */
#include "core/storage/revive.h"

#include <string.h>

#include "core/actions/autostart.h"
#include "core/actions/connect.h"
#include "core/actions/nicfilter.h"
#include "core/base/mem.h"
#include "core/ha/failover.h"
#include "core/ha/witness.h"
#include "core/model/defpending.h"
#include "core/model/hostbound.h"
#include "core/model/hostneeds.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/pacemaker.h"
#include "core/model/room.h"
#include "core/network/vlan.h"
#include "core/pools/copies.h"
#include "core/pools/replicate.h"
#include "core/protect/poolfault.h"
#include "core/protect/remedy.h"
#include "core/xen/defread.h"
#include "core/xen/xledit.h"
#include "core/xen/xlpatch.h"

/* --- Devices --- */

/* The lost host may have been the only one with that bridge. */
static int
check_nic(const struct def *d, struct obs_nic *nic, uint32_t host,
    const struct model *m, struct err *why)
{
	struct hostneed n;

	FOR_EACH_NEED (&n, m, d, host)
		if (n.nic == nic && n.need.kind == NEED_BRIDGE &&
		    (hostneeds_judge(&n, host, NULL) == NEED_MISSING ||
			hostneeds_is_unlisted(&n)))
			return hostneeds_explain(why, &n, host, "");
	return hostbound_check(m, &(struct def){ .nics = nic, .nnics = 1 },
	    host, why);
}

int
revive_check_settings(const char *text, uint32_t host, const struct model *m,
    struct err *why)
{
	struct arena a = { NULL };
	struct hostneed n;
	struct def d;
	int rc = 0;

	def_read(&d, &a, text, strlen(text));
	FOR_EACH_NEED (&n, m, &d, host)
		if (rc == 0 && n.nic == NULL && !needs_is_disk(&n.need) &&
		    !needs_is_worth_trying(&n.need) &&
		    hostneeds_judge(&n, host, why) == NEED_MISSING)
			rc = -1;
	arena_free(&a);
	return rc;
}

static int
drop_nic(struct buf *text, struct arena *a, size_t i, struct err *err)
{
	struct xlcfg c;

	xlcfg_locate(&c, a, text->p, text->len);
	if (c.error != NULL || xledit_item(text, &c, "vif", i, NULL) != 0)
		return err_set(err, ERR_FAILED,
		    "cannot remove NIC %zu from the definition", i + 1);
	return 0;
}

static int
report(struct buf *told, const struct revive *how, const struct def *d,
    const struct err *why, struct err *err)
{
	if (how->start && !how->without_missing)
		return err_set(err, ERR_REFUSED,
		    "cannot start %s: %s. To remove that device, add "
		    "--without-missing",
		    d->name, why->msg);
	buf_printf(told, "%s%s %s: %s.", told->len > 0 ? "\n" : "", d->name,
	    how->without_missing ? "loses a device" : "cannot start as it is",
	    why->msg);
	return 0;
}

/* A host reports only on the files that its own definitions name. */
static int
fit_disks(struct buf *text, struct buf *told, const struct revive *how,
    const struct def *d, uint32_t host, const struct model *m, struct err *err)
{
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	int rc;

	for (size_t i = 0; i < d->nneeds; i++) {
		const struct need *n = &d->needs[i];

		if (!needs_is_disk(n) || hostneeds_has(m, host, n->path))
			continue;
		buf_puts(told, told->len > 0 ? "\n" : "");
		if (how->without_missing ||
		    (n->kind == NEED_CD && hostneeds_lacks(m, host, n->path))) {
			hostneeds_leave_out(&patch, d, n);
			buf_printf(told, "%s loses its %s %s.", d->name,
			    needs_noun(n), n->path);
		} else {
			buf_printf(told,
			    "If %s lacks the %s %s, add --without-missing.",
			    model_host(m, host)->name, needs_noun(n), n->path);
		}
	}
	rc = patch.len > 0 ? xlpatch_apply(text, patch.p, err) : 0;
	buf_free(&patch);
	return rc;
}

int
revive_fit(struct buf *text, struct buf *told, const struct revive *how,
    uint32_t host, const struct model *m, struct err *err)
{
	struct arena a = { NULL };
	struct err why;
	struct def d;
	int rc;

	def_read(&d, &a, arena_strdup(&a, text->p), text->len);
	rc = fit_disks(text, told, how, &d, host, m, err);
	for (size_t i = d.nnics; rc == 0 && i-- > 0;) {
		if (check_nic(&d, &d.nics[i], host, m, &why) == 0)
			continue;
		rc = report(told, how, &d, &why, err);
		if (how->without_missing)
			rc = drop_nic(text, &a, i, err);
	}
	if (rc == 0 &&
	    hostbound_check(m, &(struct def){ .pci_host = d.pci_host }, host,
		&why) != 0) {
		rc = report(told, how, &d, &why, err);
		if (how->without_missing)
			rc = xlpatch_apply(text,
			    "unset.pci = 1\nunset." DEF_PCI_HOST " = 1\n", err);
	}
	arena_free(&a);
	return rc;
}

/* --- The start --- */

int
revive_prove(struct plan *p, const struct revive *how, uint32_t cluster,
    const struct model *m, struct err *err)
{
	enum proof *proofs = failover_proofs(cluster, NULL, m);
	uint32_t first = (uint32_t)p->n;
	int rc;

	for (size_t i = 0; i < how->nconfirmed; i++)
		if (proofs[how->confirmed[i]] != PROOF_NEEDLESS)
			proofs[how->confirmed[i]] = PROOF_CONFIRMED;
	rc = failover_add_proofs(p, proofs, m, err);
	x_free(proofs);
	if (p->n > first && pacemaker_is_declared(m, cluster))
		return err_set(err, ERR_REFUSED,
		    "--start needs a host fenced, and only Pacemaker fences in "
		    "this cluster; run the command again without --start");
	for (uint32_t i = first, n = (uint32_t)p->n; i < n; i++)
		if (request_proves_off(&p->steps[i].req))
			witness_add_steps(p, i, m);
	return rc;
}

/* It chains the steps from `first` on, which include the proofs. */
static void
add_start(struct plan *p, size_t first, const struct def *d, uint32_t host,
    const struct model *m)
{
	const struct vm *vm;
	struct request r;

	request_init(&r, REQ_START);
	r.host = host;
	r.cluster = model_host(m, host)->cluster;
	r.uuid = d->uuid;
	r.name = x_strdup(d->name);
	r.boot_id = x_strdup(model_host(m, host)->facts.boot_id);
	r.arg = x_strdup(d->path);
	r.value =
	    room_needed_kb(d->type, d->mem_kb, d->maxmem_kb, d->vcpus_max);
	FOR_EACH_HOST (h, m)
		if (h->cluster == r.cluster && h->health != HOST_LIVE)
			r.flags |= REQUEST_SWORN | REQUEST_DEAD;
	if ((vm = model_find_vm(m, r.cluster, &r.uuid, r.name)) != NULL)
		autostart_disable_others(p, m, vm, host);
	connect_for_start(p, &r, d, m);
	plan_add(p, &r, NULL);
	plan_chain(p, first);
	plan_release(p, (uint32_t)p->n - 1, model_conf(m));
}

int
revive_start(struct plan *p, const struct revive *how, const struct def *d,
    uint32_t host, const struct model *m, struct err *err)
{
	size_t last = p->n - 1;

	if (revive_prove(p, how, model_host(m, host)->cluster, m, err) != 0)
		return -1;
	add_start(p, last, d, host, m);
	return 0;
}

/* --- A replica --- */

/* The VM may be running on a host that is away, so that takes a failover. */
static int
check_source(const struct replica *r, const struct model *m, struct err *err)
{
	const struct host *h =
	    r->source != MODEL_NONE ? model_host(m, r->source) : NULL;

	if (h == NULL || h->health == HOST_LIVE || hostoff_is(m, h))
		return 0;
	return remedy_refuse(err, remedy_for_unproven(m, h), m,
	    "%s has only a replica, and %s is unreachable; if it is down,",
	    model_host(m, r->host)->name, h->name);
}

/* The definition that a promotion writes, without its passwords. */
static int
read_definition(struct buf *text, const struct vm *vm, const struct hostcopy *c,
    const struct model *m, struct err *err)
{
	struct buf pending = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (c->def == NULL)
		return err_set(err, ERR_FAILED,
		    "the definition in the replica of %s is unreadable",
		    vm->name);
	buf_puts(text, c->def->text);
	defpending_patch(&pending, m, vm, c->host);
	rc = pending.len > 0 ? xlpatch_apply(text, pending.p, err) : 0;
	buf_free(&pending);
	return rc;
}

static int
fit_replica(struct buf *text, struct buf *told, const struct revive *how,
    const struct vm *vm, uint32_t host, const struct model *m, struct err *err)
{
	struct err why;

	if (revive_check_settings(text->p, host, m, &why) == 0)
		return revive_fit(text, told, how, host, m, err);
	if (how->start)
		return err_set(err, ERR_REFUSED,
		    "cannot start %s: %s. Repeat this without --start, and "
		    "run: xendeck edit %s",
		    vm->name, why.msg, vm->name);
	buf_printf(told, "\n%s cannot start as it is: %s.", vm->name, why.msg);
	return revive_fit(text, told, how, host, m, err);
}

/* The choice alone starts nothing, and is the first step of going back again.
 */
static void
tell_rejection(struct plan *p, struct buf *told, const struct revive *how,
    const struct replica *r, const struct vm *vm, const struct model *m)
{
	const struct rejection lacked = replication_rejection(m, vm, r);

	if (lacked.cause == NULL)
		return;
	if (how->start)
		risks_add(&p->risks, RISK_REJECTED,
		    "%s would start on the data that its %s has rejected",
		    vm->name, lacked.cause);
	buf_printf(told,
	    "\nThis undoes its %s%s%s: the replica has the data that "
	    "was rejected.",
	    lacked.cause, lacked.point[0] != '\0' ? " to the point of " : "",
	    lacked.point);
}

/* Whether a round could set the VM's current disks aside there. */
static bool
keeps_disks(uint32_t host, const struct vm *vm, const struct model *m)
{
	const struct volume *disks[OBS_DEVICES_MAX];

	return host != CONF_NO_HOST && model_host_live(m, host) &&
	    replicate_own_disks(disks, m, vm, host) > 0 &&
	    current_holder(m, vm) == host && poolfault_host(m, vm) != host &&
	    copies_check_volumes(m, vm, host, NULL) == 0;
}

/* Whether only that replica has some writes, which the copy on that host lacks.
 */
static bool
has_later_writes(const struct copyrecord *replica, const struct vm *vm,
    uint32_t host, const struct model *m)
{
	const struct hostcopy *own = copyindex_on(m, vm, host);
	const uint32_t source = conf_find_host(model_conf(m), replica->source);

	if (own != NULL && own->r.mark[0] != '\0')
		return replica->ms > own->r.ms;
	if (source == host || keeps_disks(source, vm, m))
		return false;
	return own == NULL ||
	    own->r.lineage.generation <= replica->lineage.generation;
}

void
revive_declare_newer(struct plan *p, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	const struct hostcopy *c = lost_replica(m, vm);

	if (c != NULL && lost_rejection(m, vm).cause == NULL &&
	    has_later_writes(&c->r, vm, host, m))
		risks_add(&p->risks, RISK_LOSS,
		    "%s has a newer replica of %s, which the next round would "
		    "overwrite",
		    model_host(m, c->host)->name, vm->name);
}

int
revive_replica(struct plan *p, struct buf *told, const struct revive *how,
    const struct vm *vm, const struct hostcopy *c, const struct model *m,
    struct err *err)
{
	const struct hostcopy *top = current_newest(m, vm);
	const struct replica r = { c->host,
		current_holder_by(m, top != NULL ? top : c), c->r.ms, c, "" };
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	char which[REPLICATION_TEXT], path[TASK_VALUE], instead[AUTOSTART_TEXT];
	struct arena a = { NULL };
	const char *whole;
	struct def d;
	int rc = -1;

	if (check_source(&r, m, err) != 0 ||
	    read_definition(&text, vm, c, m, err) != 0)
		goto out;
	replication_put_time(which, m, &r);
	buf_printf(told, "%s goes on from %s on %s, without its later writes.",
	    vm->name, which, model_host(m, c->host)->name);
	tell_rejection(p, told, how, &r, vm, m);
	revive_declare_newer(p, vm, c->host, m);
	if (autostart_is_lost(p, m, vm, c->host))
		buf_printf(told, "\n%s",
		    autostart_instead(instead, m, vm->cluster, vm->name));
	whole = arena_strdup(&a, text.p);
	if (fit_replica(&text, told, how, vm, c->host, m, err) != 0)
		goto out;
	def_read(&d, &a, text.p, text.len);
	nicfilter_prepare_start(p, d.nics, d.nnics, m, c->host);
	vlan_prepare_cluster(p, d.nics, d.nnics, m, c->host);
	if (how->start && revive_prove(p, how, vm->cluster, m, err) != 0)
		goto out;
	xlpatch_diff(&patch, whole, text.p);
	replicate_plan_promotion(p, path, &r, patch.p, vm, m);
	copies_plan_outdate(p, m, vm, c->host);
	if (how->start) {
		d.path = path;
		add_start(p, 0, &d, c->host, m);
	} else {
		size_t last = p->n - 1;

		autostart_disable_others(p, m, vm, c->host);
		plan_chain(p, last);
	}
	rc = 0;
out:
	buf_free(&text);
	buf_free(&patch);
	arena_free(&a);
	return rc;
}
