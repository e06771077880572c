/* The judge of why a VM is slow: a list of rules, of which the first that
 * matches wins. A rule needs its figures; it never matches on an unknown one.
 */
#include "core/model/slow.h"

#include <stdio.h>
#include <stdlib.h>

#include "core/base/str.h"
#include "core/model/load_priv.h"
#include "core/model/model_priv.h"
#include "core/xen/vdev.h"

enum {
	YOUNG_MS = 2 * LOAD_WINDOW_MS, /* until its boot has left the window */
	KEPT_MS = 30000,               /* a sentence, so that it can be read */

	STALLED_MS = 9500, /* two spans, which may each be a little short */
	FULL_PM = 900,     /* of a cap, a host, pinned CPUs or an uplink */
	CROWDED_PM = 750,  /* of the same, if the VM is known to wait */
	DOM0_BUSY_PM = 850,
	DOM0_STEAL_PM = 100,
	ACTIVE_IOPS = 10, /* from these on, a VM depends on dom0 */
	ACTIVE_PACKETS_S = 100,
	DISK_US = 10000,
	POOL_US = 5000, /* below it, the pool's other users are no cause */
	HALF_PM = 500,
	WAIT_PM = 150,
	FIRST_WAIT_PM = 250, /* a short window has fewer samples */
	ACTIVE_CPU_PM = 100,
	SATURATED_PM = 950,
	DROPS_PM = 10,
	DROPS_S = 10,
	MEMORY_PM = 50,
};

struct trial {
	const struct model *m;
	const struct load_host *host;
	const struct load_vm *v;
	const struct vm *vm;
	const struct vm_copy *copy;
	struct slow *s;
};

/* Returns true, for a rule that has matched. */
static bool
find(const struct trial *t, enum slow_kind kind, int64_t figure,
    const char *what)
{
	t->s->kind = kind;
	t->s->figure = figure;
	snprintf(t->s->what, sizeof t->s->what, "%s", what != NULL ? what : "");
	return true;
}

static void
blame(const struct trial *t, const struct load_user *u)
{
	t->s->has_culprit = true;
	t->s->culprit = *u;
}

/* --- Disks ---------------------------------------------------------------- */

static bool
is_stalled(const struct trial *t)
{
	for (size_t i = 0; i < t->v->ndisks; i++) {
		const struct load_disk *d = &t->v->disks[i];

		if (d->stalled_ms < STALLED_MS)
			continue;
		if (d->suspended != NULL)
			snprintf(t->s->where, sizeof t->s->where, "%s",
			    d->suspended);
		return find(t, SLOW_STALLED, d->stalled_ms, d->vdev);
	}
	return false;
}

/* The slowest disk that had a queue for most of the window, as one burst is no
 * wait; or NULL. */
static const struct load_disk *
slowest_disk(const struct load_vm *v)
{
	const struct load_disk *worst = NULL;

	for (size_t i = 0; i < v->ndisks; i++) {
		const struct load_disk *d = &v->disks[i];

		if (d->queued_pm > HALF_PM && d->io.latency_us >= DISK_US &&
		    (worst == NULL || d->io.latency_us > worst->io.latency_us))
			worst = d;
	}
	return worst;
}

static bool
has_slow_pool(const struct load_disk *d)
{
	return d != NULL && d->pool != NULL &&
	    d->pool->io.latency_us >= POOL_US;
}

static bool
waits_for_disk(const struct trial *t)
{
	const struct load_disk *d = slowest_disk(t->v);
	struct load_user top;

	if (d == NULL)
		return false;
	if (d->pool != NULL)
		snprintf(t->s->where, sizeof t->s->where, "%s", d->pool->name);
	t->s->lacks_hosts =
	    has_slow_pool(d) && load_pool_lacks_hosts(t->m, d->pool);
	if (has_slow_pool(d) && !t->s->lacks_hosts &&
	    load_pool_users(&top, 1, t->m, d->pool) == 1 &&
	    top.share_pm >= HALF_PM)
		blame(t, &top);
	return find(t, SLOW_DISK, d->io.latency_us, d->vdev);
}

/* The vdev of a disk that has no figures, or NULL. A CD does not count. */
static const char *
unseen_disk(const struct trial *t)
{
	const struct obs_dom *dom = &t->vm->detail;

	for (size_t i = 0; i < dom->ndisks; i++) {
		const struct obs_disk *d = &dom->disks[i];
		size_t k = 0;

		while (k < t->v->ndisks &&
		    !str_same(t->v->disks[k].vdev, d->vdev) &&
		    !vdev_same(t->v->disks[k].vdev, d->vdev))
			k++;
		if (k == t->v->ndisks && !d->readonly && d->target != NULL)
			return d->vdev;
	}
	return NULL;
}

/* --- CPUs ----------------------------------------------------------------- */

static bool
waits(const struct trial *t)
{
	bool is_short = t->v->span_ms < LOAD_WINDOW_MS - OBS_LOAD_MS;

	return t->v->wait_pm >= (is_short ? FIRST_WAIT_PM : WAIT_PM);
}

static bool
is_at_cap(const struct trial *t)
{
	const struct load_vm *v = t->v;

	if (v->cap <= 0 || v->cap >= INT64_C(100) * t->copy->vcpus)
		return false;
	return load_share_pm(v->cpu_pm, 10 * v->cap) >=
	    (waits(t) ? CROWDED_PM : FULL_PM) &&
	    find(t, SLOW_CAP, v->cap, NULL);
}

/* A slow pool is the nearer cause: dom0 does not delay its physical devices. */
static bool
waits_for_dom0(const struct trial *t)
{
	const struct load_host *h = t->host;

	if ((t->v->io.iops < ACTIVE_IOPS &&
		t->v->packets_s < ACTIVE_PACKETS_S) ||
	    has_slow_pool(slowest_disk(t->v)))
		return false;
	if (h->dom0_busy_pm >= DOM0_BUSY_PM)
		return find(t, SLOW_DOM0, h->dom0_busy_pm, NULL);
	return h->dom0_steal_pm >= DOM0_STEAL_PM &&
	    find(t, SLOW_DOM0, h->dom0_steal_pm, NULL);
}

/* Of a list such as "0-3,8". */
static int64_t
count_cpus(const char *list)
{
	int64_t n = 0;
	char *end;

	for (; *list != '\0'; list = end + (*end != '\0')) {
		long first = strtol(list, &end, 10), last = first;

		if (*end == '-')
			last = strtol(end + 1, &end, 10);
		if (first >= 0 && last >= first && last <= UINT16_MAX)
			n += last - first + 1;
	}
	return n;
}

/* Returns how full the CPUs of a pinned VM are with the VMs that have the same
 * pins, and sets *top to the largest other one. It is unknown where any other
 * domain runs. */
static int32_t
pins_full_pm(const struct trial *t, struct load_user *top)
{
	int64_t capacity = 1000 * count_cpus(t->v->pins), used = 0;

	for (size_t i = 0; i < t->host->nvms; i++) {
		const struct load_vm *v = &t->host->vms[i];
		int32_t share_pm = load_share_pm(v->cpu_pm, capacity);

		if (!str_same(v->pins, t->v->pins))
			continue;
		used = obs_sum(used, v->cpu_pm);
		if (v == t->v || share_pm <= top->share_pm)
			continue;
		top->vm = v->vm;
		top->share_pm = share_pm;
	}
	return load_share_pm(used, capacity);
}

/* Returns how full the CPUs that the VM may use are. If they are crowded, it
 * blames their largest other user. */
static int32_t
crowding_pm(const struct trial *t)
{
	struct load_user top[2] = { { .kind = OBS_USER_VM,
	    .host = t->host->host,
	    .measure = LOAD_CPU,
	    .io = LOAD_IO_UNKNOWN } };
	int32_t full_pm = t->host->cpu_pm;
	size_t other = 0;

	if (t->v->pins != NULL)
		full_pm = pins_full_pm(t, &top[0]);
	else if (load_cpu_users(top, 2, t->m, t->host) > 0)
		other = top[0].vm == t->v->vm;
	if (full_pm >= CROWDED_PM && top[other].share_pm >= ACTIVE_CPU_PM)
		blame(t, &top[other]);
	return full_pm;
}

/* Xen does not call a vCPU blocked while QEMU emulates a device for it. That
 * is the wait that is left if nothing keeps the guest from idle CPUs. */
static bool
waits_for_qemu(const struct trial *t)
{
	return t->copy->type == VM_TYPE_HVM && t->v->pins == NULL &&
	    t->v->cap <= 0 && t->host->cpu_pm < HALF_PM &&
	    model_host(t->m, t->host->host)->facts.npools <= 1;
}

static bool
waits_for_cpu(const struct trial *t)
{
	if (!waits(t) || waits_for_qemu(t))
		return false;
	crowding_pm(t);
	return find(t, SLOW_CPU, t->v->wait_pm, t->v->pins);
}

static bool
may_wait_for_cpu(const struct trial *t)
{
	const struct load_vm *v = t->v;
	int32_t full_pm;

	if (v->wait_pm >= 0 || v->cpu_pm < ACTIVE_CPU_PM ||
	    v->busiest_pm >= SATURATED_PM ||
	    (v->pins == NULL && t->host->cpu_pm < FULL_PM))
		return false;
	full_pm = crowding_pm(t);
	if (full_pm >= FULL_PM)
		return find(t, SLOW_CPUS_FULL, full_pm, v->pins);
	t->s->has_culprit = false;
	return false;
}

static bool
saturates_vcpu(const struct trial *t)
{
	int32_t n = t->v->cpu_pm / SATURATED_PM;

	if (n > t->copy->vcpus)
		n = t->copy->vcpus;
	return t->v->busiest_pm >= SATURATED_PM &&
	    find(t, SLOW_VCPU, n > 1 ? n : 1, NULL);
}

/* --- Network and memory --------------------------------------------------- */

static bool
fills_uplink(const struct trial *t)
{
	const struct load_link *l = t->v->link;
	struct load_user top;

	if (l == NULL || l->full_pm < FULL_PM ||
	    t->v->packets_s < ACTIVE_PACKETS_S)
		return false;
	if (load_link_users(&top, 1, t->host, l) == 1 &&
	    top.share_pm >= HALF_PM)
		blame(t, &top);
	return find(t, SLOW_UPLINK, l->full_pm, l->name);
}

/* A guest that has not brought its NIC up drops every broadcast. */
static bool
drops_packets(const struct trial *t)
{
	const struct load_vm *v = t->v;
	int32_t share_pm = load_share_pm(v->drops_s, v->packets_s + v->drops_s);

	return v->packets_s >= ACTIVE_PACKETS_S && v->drops_s >= DROPS_S &&
	    share_pm > DROPS_PM && find(t, SLOW_DROPS, share_pm, NULL);
}

static bool
lacks_memory(const struct trial *t)
{
	return t->v->avail_pm >= 0 && t->v->avail_pm < MEMORY_PM &&
	    find(t, SLOW_MEMORY, t->v->avail_pm, NULL);
}

/* --- The verdict ---------------------------------------------------------- */

static bool
is_young(const struct model *m, const struct vm_copy *c)
{
	int64_t up_s = model_uptime_s(m, c, m->now);

	if (up_s >= 0 && up_s < YOUNG_MS / 1000)
		return true;
	return up_s < 0 && mono_before(m->hosts[c->host].pub.first, c->named) &&
	    mono_diff_ms(m->now, c->named) < YOUNG_MS;
}

static void
try_rules(const struct trial *t)
{
	static bool (*const rules[])(const struct trial *) = { is_at_cap,
		waits_for_dom0, waits_for_disk, waits_for_cpu, may_wait_for_cpu,
		saturates_vcpu, fills_uplink, drops_packets, lacks_memory };
	const char *unseen;

	if (is_stalled(t))
		return;
	if (t->vm->state == VM_MIGRATING || is_young(t->m, t->copy)) {
		t->s->unknown = SLOW_YOUNG;
		return;
	}
	if (t->v->span_ms < LOAD_FIRST_MS) {
		t->s->unknown = SLOW_MEASURING;
		return;
	}
	for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
		if (rules[i](t))
			return;
	unseen = unseen_disk(t);
	find(t, unseen != NULL ? SLOW_UNKNOWN : SLOW_NO_CAUSE, 0, unseen);
	t->s->unknown = unseen != NULL ? SLOW_UNSEEN_DISK : SLOW_KNOWN;
}

/* Whether a sentence outlasts its cause. A stall and a cap end for certain,
 * where a mean may only have dipped below its threshold. */
static bool
is_kept(const struct trial *t, const struct slow *before)
{
	if (before->kind == SLOW_STALLED || t->s->unknown == SLOW_YOUNG ||
	    (before->kind == SLOW_CAP && before->figure != t->v->cap))
		return false;
	return mono_diff_ms(t->m->now, before->since) < KEPT_MS;
}

static bool
runs(const struct vm *vm)
{
	return vm->state == VM_RUNNING || vm->state == VM_MIGRATING;
}

struct slow
slow_judge(const struct model *m, const struct load_host *h,
    const struct load_vm *v, const struct slow *before)
{
	struct slow s = { .vm = v->vm, .host = h->host };
	const struct vm *vm = model_vm(m, v->vm);
	const struct trial t = { m, h, v, vm, vm_main(vm), &s };
	bool had_cause = before != NULL && slow_has_cause(before);

	if (!runs(vm) || t.copy->host != h->host || t.copy->domid != v->domid) {
		s.unknown = SLOW_MEASURING; /* in case that it soon is */
		return s;
	}
	try_rules(&t);
	if (!slow_has_cause(&s))
		return had_cause && is_kept(&t, before) ? *before : s;
	s.since = had_cause ? before->since : m->now;
	s.since_wall_ms = had_cause ? before->since_wall_ms : m->wall_ms;
	return s;
}

/* Why a VM that runs on a live host has no figures. */
static enum slow_unknown
why_unmeasured(const struct model *m, const struct vm_copy *c)
{
	const struct host *h = &m->hosts[c->host].pub;
	struct mono began =
	    mono_before(h->first, h->since) ? h->since : h->first;

	if (load_of_host(m, c->host) == NULL &&
	    mono_diff_ms(h->last, began) >
		3 * OBS_LOAD_MS + m->conf->refresh_ms)
		return SLOW_NO_SAMPLES;
	return is_young(m, c) ? SLOW_YOUNG : SLOW_MEASURING;
}

struct slow
slow_of(const struct model *m, const struct vm *vm)
{
	struct slow s = { .vm = vm->id, .host = vm->host };
	const struct vm_copy *c = vm_main(vm);
	const struct load_window *w;
	const struct load_vm *v;

	if (c == NULL || !runs(vm)) {
		s.unknown = SLOW_NOT_RUNNING;
	} else if (!model_host_live(m, c->host)) {
		s.unknown = SLOW_HOST_SILENT;
	} else if ((v = load_of_vm(m, vm)) == NULL) {
		s.unknown = why_unmeasured(m, c);
	} else {
		w = m->hosts[c->host].load;
		s = w->verdicts[v - w->sum.vms];
	}
	return s;
}

const char *
slow_kind_name(enum slow_kind k)
{
	static const char *const names[SLOW_KINDS] = {
		[SLOW_UNKNOWN] = "unknown",
		[SLOW_NO_CAUSE] = "none",
		[SLOW_STALLED] = "stalled",
		[SLOW_CAP] = "cap",
		[SLOW_DOM0] = "dom0",
		[SLOW_DISK] = "disk",
		[SLOW_CPU] = "cpu",
		[SLOW_CPUS_FULL] = "cpus-full",
		[SLOW_VCPU] = "vcpu",
		[SLOW_UPLINK] = "uplink",
		[SLOW_DROPS] = "drops",
		[SLOW_MEMORY] = "memory",
	};

	return names[k];
}
