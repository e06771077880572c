/* Sums each minute up from what live hosts report. Everything goes by names, as
 * a VM without a UUID in its definition gets a new one at each start. */
#include "core/monitor/sampler.h"

#include <stdio.h>
#include <string.h>

#include "core/base/bisect.h"
#include "core/base/mem.h"
#include "core/model/inventory.h"
#include "core/model/notice.h"
#include "core/monitor/slowlog.h"
#include "core/protect/poolforecast.h"

struct sampled {
	int64_t series;
	struct stats_sum sums[STATS_METRICS];
	int64_t minute; /* in which the model last had it */
	/* Of a VM: */
	uint32_t host;        /* where it ran last; or MODEL_NONE */
	bool lost;            /* with that host */
	int64_t renamed_ms;   /* the last rename that is marked */
	struct slowlog *slow; /* or NULL */
	uint32_t slow_vm;
};

static const char *
cluster_name(const struct sampler *s, uint32_t cluster)
{
	return model_conf(s->model)->clusters[cluster].name;
}

/* The pointer holds until the next call. */
static struct sampled *
obtain(struct sampler *s, enum stats_kind kind, uint32_t cluster,
    const char *name)
{
	int64_t series = stats_series(kind, cluster_name(s, cluster), name);
	size_t at;

	BISECT(at, s->n, s->v[at].series < series);
	if (at == s->n || s->v[at].series != series) {
		s->v = x_grow(s->v, s->n, &s->cap, sizeof *s->v);
		memmove(&s->v[at + 1], &s->v[at], (s->n++ - at) * sizeof *s->v);
		s->v[at] = (struct sampled){ series, .host = MODEL_NONE };
	}
	s->v[at].minute = s->minute;
	return &s->v[at];
}

static void
write_minute(struct sampler *s)
{
	size_t kept = 0;

	for (size_t i = 0; i < s->n; i++) {
		struct sampled *x = &s->v[i];

		for (enum stats_metric k = 0; k < STATS_METRICS; k++)
			if (x->sums[k].samples > 0)
				stats_put(&s->history, STATS_NEW,
				    &(struct stats_row){ STATS_MINUTE,
					s->minute, x->series, k, x->sums[k] });
		memset(x->sums, 0, sizeof x->sums);
		if (x->minute == s->minute)
			s->v[kept++] = *x;
		else
			slowlog_end(&x->slow, &s->history);
	}
	s->n = kept;
}

/* --- Marks --- */

static void
mark_move(const struct sampler *s, const struct sampled *x, const struct vm *vm)
{
	const char *from = model_host(s->model, x->host)->name;
	const char *to = model_host(s->model, vm->host)->name;
	int64_t now = model_wall_ms(s->model);
	char text[SPAN_TEXT_MAX];

	snprintf(text, sizeof text, "%s %s from %s to %s", vm->name,
	    x->lost ? "failed over" : "moved", from, to);
	s->history.put(s->history.arg,
	    &(struct span){ "mark", cluster_name(s, vm->cluster), vm->name,
		x->lost ? "failover" : "move", from, text, to, now, now });
}

static void
follow_vm(const struct sampler *s, struct sampled *x, const struct vm *vm)
{
	if (vm->ncopies > 0 ? model_vm_stale(s->model, vm) : vm->cut_off) {
		if (x->host == MODEL_NONE)
			x->host = vm->host;
		x->lost |= x->host == vm->host;
	} else if (vm->state == VM_RUNNING && vm->conflict == CONFLICT_NONE) {
		if (x->host != MODEL_NONE && x->host != vm->host)
			mark_move(s, x, vm);
		x->host = vm->host;
		x->lost = false;
	} else if (vm->state == VM_MIGRATING) {
		x->lost = false;
	}
}

/* The notice has the time, so a guard that starts later writes the same mark.
 */
static void
mark_rename(struct sampler *s, const struct notice *n)
{
	struct sampled *x = obtain(s, STATS_OF_VM, n->cluster, n->name);
	int64_t ms = n->until_ms - NOTICE_RENAMED_MS;
	char text[SPAN_TEXT_MAX];

	if (x->renamed_ms == ms)
		return;
	x->renamed_ms = ms;
	snprintf(text, sizeof text, "%s was renamed to %s", n->text, n->name);
	s->history.put(s->history.arg,
	    &(struct span){ "mark", cluster_name(s, n->cluster), n->name,
		"rename", n->text, text, n->name, ms, ms });
}

/* --- Samples --- */

/* Only beside a verdict, so that a reader can tell "no cause" from "unknown".
 */
static void
sample_waits(struct sampled *x, const struct model *m, const struct vm *vm)
{
	const struct load_vm *l = load_of_vm(m, vm);

	if (l == NULL || slow_of(m, vm).kind == SLOW_UNKNOWN)
		return;
	stats_sample(&x->sums[STATS_WAIT], l->wait_pm);
	stats_sample(&x->sums[STATS_REQUESTS], l->io.iops);
	if (l->io.iops >= 0 && l->io.latency_us >= 0)
		stats_sample(&x->sums[STATS_DISK_TIME],
		    l->io.iops * l->io.latency_us);
}

static void
sample_vm(struct sampler *s, const struct vm *vm)
{
	struct sampled *x = obtain(s, STATS_OF_VM, vm->cluster, vm->name);
	const struct vm_copy *c = vm_main(vm);

	follow_vm(s, x, vm);
	/* A namesake shares the series, and must not end the other's span. */
	if (x->slow == NULL || x->slow_vm == vm->id ||
	    model_vm(s->model, x->slow_vm) == NULL) {
		x->slow_vm = vm->id;
		slowlog_follow(&x->slow, &s->history, s->model, vm);
	}
	if (c == NULL || !vm_runs(vm) ||
	    model_host(s->model, c->host)->health != HOST_LIVE)
		return;
	stats_sample(&x->sums[STATS_CPU], c->cpu_pm);
	stats_sample(&x->sums[STATS_MEMORY], c->mem_kb);
	stats_sample(&x->sums[STATS_NETWORK], obs_sum(c->net_rx, c->net_tx));
	stats_sample(&x->sums[STATS_DISK], obs_sum(c->disk_rd, c->disk_wr));
	sample_waits(x, s->model, vm);
}

static void
sample_host(struct sampler *s, const struct host *h)
{
	struct sampled *x = obtain(s, STATS_OF_HOST, h->cluster, h->name);
	const struct obs_host *o = &h->facts;

	if (h->cpu_pm >= 0 && o->cpus > 0)
		stats_sample(&x->sums[STATS_CPU], h->cpu_pm / o->cpus);
	if (o->mem_kb > 0 && o->free_kb >= 0)
		stats_sample(&x->sums[STATS_MEMORY], o->mem_kb - o->free_kb);
	stats_sample(&x->sums[STATS_NETWORK], obs_sum(h->net_rx, h->net_tx));
	stats_sample(&x->sums[STATS_DISK], obs_sum(h->disk_rd, h->disk_wr));
}

static void
sample_pool(struct sampler *s, const struct pool *p)
{
	const struct host *h = model_host(s->model, p->host);
	char name[NOTICE_KEY];
	struct sampled *x = obtain(s, STATS_OF_POOL, h->cluster,
	    poolforecast_name(name, h->name, p->name));

	if (p->size_kb <= 0 || p->free_kb < 0)
		return;
	stats_sample(&x->sums[STATS_USED], p->size_kb - p->free_kb);
	stats_sample(&x->sums[STATS_SIZE], p->size_kb);
}

static bool
covers(const struct sampler *s, uint32_t cluster)
{
	return conf_about(model_conf(s->model), s->cluster, cluster);
}

static bool
hears(const struct sampler *s, uint32_t host)
{
	const struct host *h = model_host(s->model, host);

	return h->health == HOST_LIVE && covers(s, h->cluster);
}

void
sampler_turn(struct sampler *s)
{
	const struct model *m = s->model;
	const struct inventory *inv = inventory_of(m);
	int64_t minute = model_wall_ms(m) / 1000 / STATS_MINUTE * STATS_MINUTE;

	if (minute != s->minute)
		write_minute(s);
	s->minute = minute;
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_RENAMED, n)) != NULL;)
		if (covers(s, n->cluster))
			mark_rename(s, n);
	FOR_EACH_VM (vm, m)
		if (vm->name != NULL && covers(s, vm->cluster))
			sample_vm(s, vm);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (hears(s, i) && !conf_is_server(model_conf(m), i))
			sample_host(s, model_host(m, i));
	if (notice_since_ms(m, inv->read_ms) > SAMPLER_LISTING_MS)
		return;
	for (size_t i = 0; i < inv->npools; i++)
		if (hears(s, inv->pools[i].host) && inv->pools[i].below == NULL)
			sample_pool(s, &inv->pools[i]);
}

void
sampler_close(struct sampler *s)
{
	write_minute(s);
	for (size_t i = 0; i < s->n; i++)
		slowlog_end(&s->v[i].slow, &s->history);
	x_free(s->v);
}
