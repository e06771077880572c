/* The meter's state from one sample to the next: two readings of the counters,
 * the domains' CPU times, and the last layout. */
#include "backends/meter/loadmeter.h"

#include <stdlib.h>

#include "backends/meter/loadrows.h"
#include "core/base/bisect.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/xen/xltime.h"

enum {
	EARLY_MS = 300, /* a poll may come that much before its time */
	LAYOUT_MS = 60000,
	/* A new domain gets its disks some time after it has appeared. */
	LAYOUTS_AFTER_CHANGE = 2,
};

struct cpu_time {
	uint32_t domid;
	int64_t ns;
};

struct reading {
	int64_t t_ns;
	struct counters counters;
	struct cpu_time *times; /* by domid; in the counters' arena */
	size_t ntimes;
	uint64_t domains; /* a checksum of them and their disks */
};

struct loadmeter {
	struct reading now, before;
	bool has_begun;
	int32_t span_ms; /* between the two; 0: they make no sample */
	struct devfacts layout;
	int64_t layout_ns; /* of the reading that it followed */
	int layouts_wanted;
	bool has_layout;
};

struct loadmeter *
loadmeter_new(void)
{
	return x_calloc(1, sizeof(struct loadmeter));
}

void
loadmeter_free(struct loadmeter *m)
{
	if (m == NULL)
		return;
	arena_free(&m->now.counters.mem);
	arena_free(&m->before.counters.mem);
	arena_free(&m->layout.mem);
	x_free(m);
}

static int64_t
ms_between(int64_t before_ns, int64_t now_ns)
{
	return now_ns / 1000000 - before_ns / 1000000;
}

bool
loadmeter_is_due(const struct loadmeter *m, int64_t t_ns)
{
	int64_t ms = ms_between(m->now.t_ns, t_ns);

	return !m->has_begun || ms < 0 || ms >= OBS_LOAD_MS - EARLY_MS;
}

static void
take_domains(struct reading *r, const struct obs *o)
{
	r->t_ns = o->t_ns;
	r->times = arena_array(&r->counters.mem, o->ndoms, sizeof *r->times);
	r->ntimes = o->ndoms;
	r->domains = 0;
	for (size_t i = 0; i < o->ndoms; i++) {
		const struct obs_dom *d = &o->doms[i];

		r->times[i] = (struct cpu_time){ d->domid, d->cpu_ns };
		r->domains =
		    (r->domains * 1000003 + d->domid) * 131 + d->ndisks;
	}
}

bool
loadmeter_take_counters(struct loadmeter *m, const struct obs *o,
    const char *text, size_t n)
{
	struct reading spare = m->before;
	int64_t ms = ms_between(m->now.t_ns, o->t_ns);
	bool changed = true;

	m->before = m->now;
	m->now = spare;
	counters_parse(&m->now.counters, text, n);
	take_domains(&m->now, o);
	m->span_ms = m->has_begun && ms > 0 && ms <= OBS_LOAD_SPAN_MAX_MS ?
	    (int32_t)ms :
	    0;
	m->has_begun = true;
	if (m->span_ms > 0)
		changed = counters_compare(&m->now.counters,
		    &m->before.counters, m->span_ms);
	if (changed || m->now.domains != m->before.domains)
		m->layouts_wanted = m->has_layout ? LAYOUTS_AFTER_CHANGE : 1;
	return m->span_ms > 0;
}

static bool
has_zfs(const struct counters *c)
{
	for (size_t i = 0; i < c->ndevices; i++)
		if (str_begins(c->devices[i].name, "zd"))
			return true;
	for (size_t i = 0; i < c->nmounts; i++)
		if (str_same(c->mounts[i].type, "zfs"))
			return true;
	return false;
}

const char *
loadmeter_wanted_layout(const struct loadmeter *m)
{
	int64_t age_ms = ms_between(m->layout_ns, m->now.t_ns);

	if (!m->has_begun || (m->has_layout && age_ms == 0) ||
	    (m->layouts_wanted == 0 && age_ms < LAYOUT_MS))
		return NULL;
	return has_zfs(&m->now.counters) ? DEVFACT_FILES " " DEVFACT_ZFS_FILES :
					   DEVFACT_FILES;
}

void
loadmeter_take_layout(struct loadmeter *m, const char *text, size_t n)
{
	devfacts_parse(&m->layout, text, n);
	m->layout_ns = m->now.t_ns;
	m->layouts_wanted -= m->layouts_wanted > 0;
	m->has_layout = true;
}

/* --- The sample ----------------------------------------------------------- */

const struct obs_dom *
loadrows_domain(const struct loadrows *r, const char *backend)
{
	char *end;
	long domid = strtol(backend, &end, 10);

	return *end == '-' && domid > 0 && domid <= INT32_MAX &&
		backend[0] != '-' ?
	    obs_find(r->o, (uint32_t)domid) :
	    NULL;
}

static int64_t
cpu_ms(const struct loadmeter *m, const struct obs_dom *d)
{
	const struct reading *was = &m->before;
	size_t at;

	BISECT(at, was->ntimes, was->times[at].domid < d->domid);
	if (at == was->ntimes || was->times[at].domid != d->domid ||
	    was->times[at].ns < 0 || d->cpu_ns < was->times[at].ns)
		return OBS_UNKNOWN;
	if (xltime_step_ns(d->cpu_ns) == 0 ||
	    xltime_step_ns(was->times[at].ns) == 0)
		return ms_between(was->times[at].ns, d->cpu_ns);
	/* xl's readings are too coarse, so only xentop's figure will do. */
	return d->cpu_pm >= 0 ? (int64_t)d->cpu_pm * m->span_ms / 1000 :
				OBS_UNKNOWN;
}

struct obs_load *
loadmeter_sample(const struct loadmeter *m, const struct obs *o,
    struct arena *a)
{
	const struct counters *now = &m->now.counters,
			      *was = &m->before.counters;
	struct loadrows r = { NULL, a, o, now, &m->layout };

	if (m->span_ms == 0 || !m->has_layout)
		return NULL;
	r.load = arena_alloc(a, sizeof *r.load);
	r.load->span_ms = m->span_ms;
	r.load->steal_ms =
	    was->steal_ms >= 0 && now->steal_ms >= was->steal_ms ?
	    now->steal_ms - was->steal_ms :
	    OBS_UNKNOWN;
	r.load->doms = arena_array(a, o->ndoms, sizeof *r.load->doms);
	r.load->ndoms = o->ndoms;
	for (size_t i = 0; i < o->ndoms; i++) {
		struct obs_load_dom *d = &r.load->doms[i];

		*d = obsload_dom((int32_t)o->doms[i].domid);
		d->cpu_ms = cpu_ms(m, &o->doms[i]);
		if (o->doms[i].vcpus == 1)
			d->busiest_ms = d->cpu_ms;
	}
	if (was->ndevices > 0)
		loadrows_add_storage(&r);
	loadrows_add_network(&r);
	return r.load;
}
