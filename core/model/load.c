/* Lookups in the hosts' load windows, and the ranking of users. */
#include "core/model/load.h"

#include "core/base/bisect.h"
#include "core/base/str.h"
#include "core/model/hostoff.h"
#include "core/model/load_priv.h"
#include "core/model/model_priv.h"

int32_t
load_share_pm(int64_t part, int64_t whole)
{
	double pm;

	if (part < 0 || whole <= 0)
		return OBS_UNKNOWN;
	pm = (double)part * 1000 / (double)whole + 0.5;
	return pm < OBS_CPU_MAX_PM ? (int32_t)pm : OBS_CPU_MAX_PM;
}

void
load_io_add(struct load_io *io, const struct load_io *more)
{
	bool had_none = io->latency_us < 0;

	io->iops = obs_sum(io->iops, more->iops);
	io->bytes_s = obs_sum(io->bytes_s, more->bytes_s);
	io->queue_pm = obs_sum(io->queue_pm, more->queue_pm);
	if (had_none)
		io->latency_us = more->latency_us;
	else if (more->latency_us >= 0 && io->iops > 0)
		io->latency_us = io->queue_pm * 1000 / io->iops; /* Little */
}

const struct load_vm *
load_find_vm(const struct load_host *h, uint32_t domid)
{
	size_t at;

	BISECT(at, h->nvms, h->vms[at].domid < domid);
	return at < h->nvms && h->vms[at].domid == domid ? &h->vms[at] : NULL;
}

const struct load_host *
load_of_host(const struct model *m, uint32_t host)
{
	const struct load_window *w;

	if (!model_host_live(m, host) || (w = m->hosts[host].load) == NULL)
		return NULL;
	return mono_diff_ms(m->hosts[host].pub.last, w->at) <= LOAD_WINDOW_MS ?
	    &w->sum :
	    NULL;
}

const struct load_vm *
load_of_vm(const struct model *m, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	const struct load_host *h = c != NULL ? load_of_host(m, c->host) : NULL;
	const struct load_vm *v = h != NULL ? load_find_vm(h, c->domid) : NULL;

	return v != NULL && v->vm == vm->id && v->span_ms > 0 ? v : NULL;
}

/* --- Users ---------------------------------------------------------------- */

struct ranking {
	struct load_user *v;
	size_t n, max;
};

static void
rank(struct ranking *r, struct load_user u)
{
	size_t at = r->n;

	if (u.share_pm <= 0)
		return;
	if (r->n < r->max)
		r->n++;
	for (; at > 0 && r->v[at - 1].share_pm < u.share_pm; at--)
		if (at < r->max)
			r->v[at] = r->v[at - 1];
	if (at < r->max)
		r->v[at] = u;
}

static const struct load_pool *
find_shared(const struct load_host *h, const char *id)
{
	for (size_t i = 0; i < h->npools; i++)
		if (str_same(h->pools[i].id, id))
			return &h->pools[i];
	return NULL;
}

/* Returns the pool as that host sees it, or NULL. */
static const struct load_pool *
pool_on(const struct model *m, const struct load_pool *p, uint32_t host)
{
	const struct load_host *h;

	if (host == p->host)
		return p;
	if (p->id == NULL || (h = load_of_host(m, host)) == NULL)
		return NULL;
	return find_shared(h, p->id);
}

/* Local disks have IDs too, so it counts what a host had when it last sent. */
static bool
may_use_unseen(const struct model *m, const struct host *h,
    const struct load_pool *p)
{
	const struct load_window *last = m->hosts[h->id].load;

	if (load_of_host(m, h->id) != NULL || (h->seen && h->ncopies == 0) ||
	    hostoff_is(m, h))
		return false;
	if (last != NULL)
		return find_shared(&last->sum, p->id) != NULL;
	return h->cluster == model_host(m, p->host)->cluster;
}

bool
load_pool_lacks_hosts(const struct model *m, const struct load_pool *p)
{
	for (uint32_t host = 0; p->id != NULL && host < m->nhosts; host++)
		if (may_use_unseen(m, model_host(m, host), p))
			return true;
	return false;
}

static struct load_user
with_share(struct load_user u, const struct load_io *all)
{
	enum { ALIKE_PM = 20 }; /* or rounding would decide */
	int32_t requests = load_share_pm(u.io.iops, all->iops);
	int32_t bytes = load_share_pm(u.io.bytes_s, all->bytes_s);
	bool by_bytes = bytes > requests + ALIKE_PM;

	u.measure = by_bytes ? LOAD_BYTES : LOAD_REQUESTS;
	u.share_pm = by_bytes ? bytes : requests;
	return u;
}

size_t
load_pool_users(struct load_user *out, size_t max, const struct model *m,
    const struct load_pool *p)
{
	struct ranking r = { .v = out, .max = max };
	struct load_io all = { 0 };

	for (uint32_t host = 0; host < m->nhosts; host++) {
		const struct load_pool *seen = pool_on(m, p, host);

		for (size_t i = 0; seen != NULL && i < seen->nusers; i++) {
			all.iops += seen->users[i].io.iops;
			all.bytes_s += seen->users[i].io.bytes_s;
		}
	}
	for (uint32_t host = 0; host < m->nhosts; host++) {
		const struct load_pool *seen = pool_on(m, p, host);

		for (size_t i = 0; seen != NULL && i < seen->nusers; i++)
			rank(&r, with_share(seen->users[i], &all));
	}
	return r.n;
}

static struct load_user
user_of(const struct load_host *h, uint32_t vm, enum load_measure measure,
    int32_t share_pm)
{
	return (struct load_user){ .kind = vm != MODEL_NONE ? OBS_USER_VM :
							      OBS_USER_DOM0,
		.host = h->host,
		.vm = vm,
		.measure = measure,
		.share_pm = share_pm,
		.io = LOAD_IO_UNKNOWN };
}

size_t
load_cpu_users(struct load_user *out, size_t max, const struct model *m,
    const struct load_host *h)
{
	int64_t all = INT64_C(1000) * model_host(m, h->host)->facts.cpus;
	struct ranking r = { .v = out, .max = max };

	for (const struct load_vm *v = h->vms; v < h->vms + h->nvms; v++)
		rank(&r,
		    user_of(h, v->vm, LOAD_CPU, load_share_pm(v->cpu_pm, all)));
	rank(&r,
	    user_of(h, MODEL_NONE, LOAD_CPU,
		load_share_pm(h->dom0_cpu_pm, all)));
	return r.n;
}

size_t
load_link_users(struct load_user *out, size_t max, const struct load_host *h,
    const struct load_link *l)
{
	struct ranking r = { .v = out, .max = max };
	int64_t all = 0, own = obs_sum(l->rx_bytes_s, l->tx_bytes_s);

	for (const struct load_vm *v = h->vms; v < h->vms + h->nvms; v++)
		if (v->link == l)
			all = obs_sum(all, v->net_bytes_s);
	/* The VMs also talk to each other, or over other links. It is unknown
	 * which of them. */
	if (all > own + own / 4)
		return 0;
	/* The rest is dom0's: migrations, backups and storage. */
	if (own > all) {
		rank(&r,
		    user_of(h, MODEL_NONE, LOAD_TRAFFIC,
			load_share_pm(own - all, own)));
		all = own;
	}
	for (const struct load_vm *v = h->vms; v < h->vms + h->nvms; v++)
		if (v->link == l)
			rank(&r,
			    user_of(h, v->vm, LOAD_TRAFFIC,
				load_share_pm(v->net_bytes_s, all)));
	return r.n;
}
