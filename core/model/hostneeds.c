/* Judges the needs of core/xen/needs.h by what a host has last reported. */
#include "core/model/hostneeds.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/cksum.h"
#include "core/base/str.h"
#include "core/config/confnet.h"
#include "core/model/bridge.h"
#include "core/model/copyindex.h"
#include "core/model/defdiff.h"
#include "core/model/diskid.h"
#include "core/model/driverdom.h"
#include "core/model/pacemaker.h"
#include "core/xen/blockdrbd.h"
#include "core/xen/vifspec.h"
#include "core/xen/xlpatch.h"

/* --- The needs of a definition on a host --- */

void
hostneeds_begin(struct hostneed *n, const struct model *m, const struct def *d,
    uint32_t host)
{
	n->m = m;
	n->d = d;
	n->host = host;
	n->next = 0;
}

static bool
yield(struct hostneed *n, enum need_kind kind, const char *key,
    const char *name)
{
	n->need = (struct need){ kind, key, name };
	return true;
}

static bool
yield_network(struct hostneed *n)
{
	enum network_type type;

	if (bridge_name(n->name, n->m, n->host, n->nic))
		return yield(n, NEED_BRIDGE, "vif", n->name);
	type = bridge_type(n->m, n->host, n->nic);
	return type != NETWORK_BRIDGE &&
	    yield(n, NEED_FORWARDING, "vif", confnet_script(type));
}

static bool
yield_script(struct hostneed *n)
{
	const char *script = bridge_script(n->m, n->host, n->nic);

	if (vifspec_is_tagged(n->nic))
		return n->nic->bridge != NULL &&
		    yield(n, NEED_VLAN, "vif", n->nic->bridge);
	return !str_same(script, "vif-bridge") &&
	    !vifspec_is_known_script(script) && needs_script(n->name, script) &&
	    yield(n, NEED_SCRIPT, "vif", n->name);
}

/* A start or a migration installs the filter of a bridged NIC where it is
 * missing, but Pacemaker does not. The other filters take a package. */
static bool
yield_filter(struct hostneed *n)
{
	const uint32_t cluster = model_host(n->m, n->host)->cluster;

	return vifspec_is_wrapper(n->nic->script) &&
	    (bridge_type(n->m, n->host, n->nic) != NETWORK_BRIDGE ||
		pacemaker_is_declared(n->m, cluster)) &&
	    needs_script(n->name, n->nic->script) &&
	    yield(n, NEED_SCRIPT, "vif", n->name);
}

static bool (*const nic_needs[])(struct hostneed *) = { yield_network,
	yield_script, yield_filter };
enum { NIC_NEEDS = sizeof nic_needs / sizeof *nic_needs };

/* Whether whoever starts the VM provides it: Pacemaker promotes DRBD, and our
 * own start installs the hotplug script that does. */
static bool
is_provided(const struct hostneed *n, const struct need *need)
{
	if (pacemaker_is_declared(n->m, model_host(n->m, n->host)->cluster))
		return need->kind == NEED_PRIMARY;
	return need->kind == NEED_SCRIPT && str_same(need->path, BLOCK_DRBD);
}

bool
hostneeds_next(struct hostneed *n)
{
	const struct def *d = n->d;
	size_t i;

	if (d == NULL)
		return false;
	while ((i = n->next++) < NIC_NEEDS * d->nnics) {
		n->nic = &d->nics[i / NIC_NEEDS];
		if (!driverdom_serves(d, "vif") && nic_needs[i % NIC_NEEDS](n))
			return true;
	}
	n->nic = NULL;
	i -= NIC_NEEDS * d->nnics;
	for (; i < d->nneeds && is_provided(n, &d->needs[i]); i++)
		n->next++;
	if (i < d->nneeds) {
		n->need = d->needs[i];
		return true;
	}
	if (i == d->nneeds)
		return d->text != NULL && yield(n, NEED_ACCEPTANCE, "", "");
	return i == d->nneeds + 1 &&
	    (d->type == VM_TYPE_HVM || d->type == VM_TYPE_PVH) &&
	    yield(n, NEED_HVM, "type", "HVM or PVH guests");
}

/* --- One need --- */

static enum need_state
state_of(const char *said)
{
	if (said == NULL)
		return NEED_UNKNOWN;
	return str_begins(said, "yes") ? NEED_PRESENT : NEED_MISSING;
}

/* A fact of needs.sh: "yes", or "no" and its reason. */
static enum need_state
judge_answer(const char **detail, const struct hostsetup *setup,
    const struct need *need)
{
	char line[NEEDS_LINE];
	const char *said = needs_line(line, need) ?
	    hostsetup_get(setup, "need", line + 1) :
	    NULL;

	if (said != NULL && str_begins(said, "no "))
		*detail = said + strlen("no ");
	return state_of(said);
}

/* Hosts report only the files that xl has rejected, by their content. */
static enum need_state
judge_acceptance(const char **detail, const struct hostsetup *setup,
    const struct def *d)
{
	char sum[CKSUM_TEXT];

	if (d->fault != NULL) {
		*detail = d->fault;
		return NEED_MISSING;
	}
	if (hostsetup_get(setup, "need", NULL) == NULL)
		return NEED_UNKNOWN;
	cksum_text(sum, d->text, d->len);
	return judge_answer(detail, setup,
	    &(struct need){ NEED_ACCEPTANCE, "", sum });
}

/* For a host that has not been asked about that pool. */
static enum need_state
judge_cpupool(const struct host *h, const char *name)
{
	for (size_t i = 0; i < h->facts.npools; i++)
		if (str_same(h->facts.pools[i].name, name))
			return NEED_PRESENT;
	return NEED_UNKNOWN;
}

/* With smt=off, the threads that are offline keep their numbers. */
static enum need_state
judge_cpu(const struct host *h, const char *number)
{
	enum { THREADS_MAX = 2 };
	long cpu = strtol(number, NULL, 10);

	if (cpu < h->facts.cpus)
		return NEED_PRESENT;
	return h->facts.cpus > 0 &&
		cpu >= (long)h->facts.cpus *
			(h->facts.threads_per_core > 1 ? 1 : THREADS_MAX) ?
	    NEED_MISSING :
	    NEED_UNKNOWN;
}

/* One that the host defines may be started first, and an ID names nothing. */
static enum need_state
judge_backend(const struct model *m, const struct host *h, const char *name)
{
	const struct vm *vm =
	    model_find_vm(m, h->cluster, &(struct uuid){ { 0 } }, name);

	if (vm != NULL && vm_copy_on(vm, h->id) != NULL)
		return NEED_PRESENT;
	return !h->seen || name[strspn(name, "0123456789")] == '\0' ||
		(vm != NULL && def_of_vm(m, vm, h->id) != NULL) ?
	    NEED_UNKNOWN :
	    NEED_MISSING;
}

static enum need_state
judge_bridge(const struct hostneed *n, uint32_t host)
{
	char name[DISK_PATH_MAX];

	if (bridge_is_missing(name, n->m, host, n->nic))
		return NEED_MISSING;
	return hostsetup_get(model_setup(n->m, host), "link", n->need.path) !=
		NULL ?
	    NEED_PRESENT :
	    NEED_UNKNOWN;
}

static enum need_state
judge_vlan(const char **detail, const struct hostneed *n, uint32_t host)
{
	const struct hostsetup *setup = model_setup(n->m, host);
	char bridge[DISK_PATH_MAX], all[DISK_PATH_MAX + sizeof ".all"];
	enum need_state script =
	    state_of(hostsetup_get(setup, "script", "vlan"));
	const char *conflict = hostsetup_get(setup, "no-vlan", n->nic->bridge);

	bridge_name(bridge, n->m, host, n->nic);
	snprintf(all, sizeof all, "%s.all", bridge);
	if (conflict == NULL)
		conflict = hostsetup_get(setup, "no-vlan", all);
	if (script == NEED_MISSING || conflict == NULL)
		return script;
	*detail = conflict;
	return NEED_MISSING;
}

static enum need_state
judge(const char **detail, const struct hostneed *n, uint32_t host)
{
	const struct hostsetup *setup = model_setup(n->m, host);
	const struct host *h = model_host(n->m, host);
	const struct need *need = &n->need;
	enum need_state state;

	if (needs_is_file(need))
		return state_of(hostsetup_get(setup, "file", need->path));
	if (need->kind == NEED_BRIDGE || need->kind == NEED_VLAN) {
		assert(n->nic != NULL);
		return need->kind == NEED_BRIDGE ? judge_bridge(n, host) :
						   judge_vlan(detail, n, host);
	}
	if (need->kind == NEED_ACCEPTANCE)
		return judge_acceptance(detail, setup, n->d);
	if (need->kind == NEED_CPU)
		return judge_cpu(h, need->path);
	if (need->kind == NEED_BACKEND)
		return judge_backend(n->m, h, need->path);
	if (need->kind == NEED_HVM && h->facts.virt_caps != NULL)
		return host_has_cap(h, "hvm") ? NEED_PRESENT : NEED_MISSING;
	state = judge_answer(detail, setup, need);
	return state == NEED_UNKNOWN && need->kind == NEED_CPUPOOL ?
	    judge_cpupool(h, need->path) :
	    state;
}

int
hostneeds_explain(struct err *why, const struct hostneed *n, uint32_t host,
    const char *detail)
{
	const char *name = model_host(n->m, host)->name;
	const struct need *need = &n->need;

	if (need->kind == NEED_ACCEPTANCE)
		return err_set(why, ERR_REFUSED,
		    "xl on %.64s rejects its definition: %.300s", name, detail);
	if (need->kind == NEED_PRIMARY)
		return err_set(why, ERR_REFUSED,
		    "%.200s on %.64s is a DRBD Secondary that nothing "
		    "promotes; write that disk as drbd:RESOURCE",
		    need->path, name);
	if (need->kind == NEED_VLAN && detail[0] == '\0')
		return err_set(why, ERR_REFUSED,
		    "%.64s is not prepared for VLANs (xendeck host add %.64s)",
		    name, name);
	if (need->kind == NEED_SCRIPT && vifspec_is_wrapper(need->path))
		return err_set(why, ERR_REFUSED,
		    "%.64s is not prepared to filter NICs (xendeck host add "
		    "%.64s%s)",
		    name, name,
		    bridge_type(n->m, host, n->nic) != NETWORK_BRIDGE ?
			" --forwarding" :
			"");
	if (need->kind == NEED_VLAN || need->kind == NEED_FORWARDING)
		return err_set(why, ERR_REFUSED, "on %.64s, %.200s", name,
		    detail);
	return err_set(why, ERR_REFUSED, "%.64s %s %s %.300s", name,
	    needs_is_file(need) ? "lacks its" : "has no", needs_noun(need),
	    need->path);
}

enum need_state
hostneeds_judge(const struct hostneed *n, uint32_t host, struct err *why)
{
	const char *detail = "";
	enum need_state state = judge(&detail, n, host);

	if (state == NEED_MISSING && why != NULL)
		hostneeds_explain(why, n, host, detail);
	return state;
}

bool
hostneeds_is_unlisted(const struct hostneed *n)
{
	const struct hostsetup *setup = model_setup(n->m, n->host);

	return n->need.kind == NEED_BRIDGE &&
	    hostsetup_get(setup, "link", NULL) != NULL &&
	    hostsetup_get(setup, "link", n->need.path) == NULL;
}

/* --- A whole definition --- */

/* A start may activate a disk in /dev, or connect to it. A guest starts without
 * forwarding. */
int
hostneeds_check(const struct model *m, const struct def *d, uint32_t host,
    struct err *why)
{
	struct hostneed n;

	FOR_EACH_NEED (&n, m, d, host) {
		bool is_disk = needs_is_disk(&n.need);

		if (n.need.kind == NEED_FORWARDING ||
		    (is_disk && str_begins(n.need.path, "/dev/")) ||
		    hostneeds_judge(&n, host, why) != NEED_MISSING)
			continue;
		return -1;
	}
	return 0;
}

/* vif-bridge and vif-openvswitch each work with their own kind only. */
static int
check_bridge_kind(const struct model *m, const struct def *d, size_t i,
    uint32_t to, struct err *err)
{
	char name[DISK_PATH_MAX];
	const char *kind;

	if (vifspec_is_tagged(&d->nics[i]) ||
	    !bridge_is_missing(name, m, to, &d->nics[i]) ||
	    (kind = hostsetup_get(model_setup(m, to), "link", name)) == NULL)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "NIC %zu uses %s, but %s on %s is %s Linux bridge. Change that "
	    "bridge, or the vif with: xendeck edit %s",
	    i + 1, bridge_script(m, to, &d->nics[i]), name,
	    model_host(m, to)->name, str_same(kind, "bridge") ? "a" : "no",
	    d->name);
}

/* Linux's bridge and Open vSwitch can stand in for each other. */
int
hostneeds_check_defaults(const struct model *m, const struct def *d,
    uint32_t from, uint32_t to, struct err *err)
{
	for (size_t i = 0; i < d->nnics; i++) {
		const struct obs_nic *nic = &d->nics[i];
		const char *was = bridge_script(m, from, nic);
		const char *now = bridge_script(m, to, nic);

		if (check_bridge_kind(m, d, i, to, err) != 0)
			return -1;
		if (str_same(str_base_name(was), str_base_name(now)) ||
		    (vifspec_is_known_script(was) &&
			bridge_type(m, from, nic) == bridge_type(m, to, nic)))
			continue;
		return err_set(err, ERR_REFUSED,
		    "NIC %zu uses the default script of xl.conf, which is %s "
		    "on %s and %s on %s. Add script=%s to its vif with: "
		    "xendeck edit %s",
		    i + 1, was, model_host(m, from)->name, now,
		    model_host(m, to)->name, was, d->name);
	}
	return 0;
}

/* --- Files --- */

bool
hostneeds_has(const struct model *m, uint32_t host, const char *path)
{
	return str_same(hostsetup_get(model_setup(m, host), "file", path),
	    "yes");
}

bool
hostneeds_lacks(const struct model *m, uint32_t host, const char *path)
{
	return str_same(hostsetup_get(model_setup(m, host), "file", path),
	    "no");
}

const struct def *
hostneeds_def(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);

	if (c != NULL && c->def != NULL && c->r.mark[0] != '\0' &&
	    (c->r.role == COPYRECORD_REPLICA ||
		c->r.role == COPYRECORD_PROMOTING))
		return c->def;
	return def_of_vm(m, vm, host);
}

/* Only an HVM guest can have an empty drive. */
void
hostneeds_leave_out(struct buf *patch, const struct def *d,
    const struct need *n)
{
	char spec[DISK_PATH_MAX];

	snprintf(spec, sizeof spec, "vdev=%s,devtype=cdrom", n->key);
	if (n->kind == NEED_CD && d->type == VM_TYPE_HVM)
		xlpatch_put(patch, "disk", spec);
	else
		xlpatch_drop(patch, "disk", n->key);
}

const char *
hostneeds_eject(struct buf *patch, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct def *d = hostneeds_def(m, vm, host);
	const char *path = NULL;

	for (size_t i = 0; d != NULL && i < d->nneeds; i++) {
		const struct need *n = &d->needs[i];

		if (n->kind != NEED_CD || !hostneeds_lacks(m, host, n->path))
			continue;
		path = n->path;
		if (patch != NULL)
			hostneeds_leave_out(patch, d, n);
	}
	return path;
}
