/* Samples the vCPUs with libxenctrl. Xen tells only a guest itself how long it
 * waits for a CPU. So this counts how often a vCPU is not blocked, and the
 * model subtracts its exact running time. Counting "neither blocked nor
 * running" would be wrong, as the agent displaces the guest when it looks. */
#include "backends/agent/vcpus.h"

#include <stdlib.h>
#include <string.h>
/* Its anonymous unions are standard since C11, but it still asks for GNU C. */
#undef __STRICT_ANSI__
#include <xenctrl.h>
#include <xentoollog.h>

#include "core/base/bisect.h"
#include "core/base/cpuset.h"
#include "core/base/mem.h"
#include "core/base/prng.h"

enum {
	/* At random in between, so that no guest's timer keeps step. */
	SOONEST_MS = 50,
	LATEST_MS = 150,
	TURNS_MIN = 10,  /* in a span; fewer say too little */
	ACTIVE_PM = 50,  /* then its cap and pins are read in each span, */
	IDLE_SPANS = 12, /* else after so many */
	SLACK = 16,      /* domains that may come within a span */
};

struct guest {
	uint32_t domid;
	int64_t turns, ready; /* in this span: looks, and vCPUs not blocked */
	uint64_t *ran_ns;     /* of each vCPU, when the span began; or NULL */
	int32_t nvcpus;
	int32_t cap, weight;
	char *pins;
	int spans_to_wait; /* until those three are read again */
};

struct vcpus {
	xentoollog_logger *log;
	xc_interface *xc;
	struct prng prng;
	struct mono due;
	struct guest *guests; /* by domid; those of the last sample */
	size_t n;
	xc_domaininfo_t *listed; /* room for n + SLACK */
};

struct vcpus *
vcpus_open(void)
{
	struct vcpus *v = x_calloc(1, sizeof *v);

	v->log = (xentoollog_logger *)xtl_createlogger_stdiostream(stderr,
	    XTL_CRITICAL, 0);
	v->xc = xc_interface_open(v->log, v->log, 0);
	if (v->xc == NULL) {
		vcpus_close(v);
		return NULL;
	}
	prng_init(&v->prng, 1);
	return v;
}

static void
free_guests(struct vcpus *v)
{
	for (size_t i = 0; i < v->n; i++) {
		x_free(v->guests[i].ran_ns);
		x_free(v->guests[i].pins);
	}
	x_free(v->guests);
}

void
vcpus_close(struct vcpus *v)
{
	if (v == NULL)
		return;
	if (v->xc != NULL)
		xc_interface_close(v->xc);
	if (v->log != NULL)
		xtl_logger_destroy(v->log);
	free_guests(v);
	x_free(v->listed);
	x_free(v);
}

static struct guest *
find_guest(const struct vcpus *v, uint32_t domid)
{
	size_t at;

	BISECT(at, v->n, v->guests[at].domid < domid);
	return at < v->n && v->guests[at].domid == domid ? &v->guests[at] :
							   NULL;
}

/* --- Waits ---------------------------------------------------------------- */

/* A domain is "blocked" if all its vCPUs are, which settles most of them. */
static int64_t
count_ready(const struct vcpus *v, const xc_domaininfo_t *d)
{
	const uint32_t rests = XEN_DOMINF_blocked | XEN_DOMINF_paused |
	    XEN_DOMINF_shutdown | XEN_DOMINF_dying;
	int64_t n = 0;

	if ((d->flags & rests) != 0)
		return 0;
	if (d->nr_online_vcpus <= 1)
		return d->nr_online_vcpus;
	for (uint32_t i = 0; i <= d->max_vcpu_id; i++) {
		xc_vcpuinfo_t info;

		if (xc_vcpu_getinfo(v->xc, d->domain, i, &info) != 0)
			break;
		n += info.online && !info.blocked;
	}
	return n;
}

struct mono
vcpus_turn(struct vcpus *v, struct mono now)
{
	int count;

	if (v->n == 0)
		return MONO_NEVER;
	if (!mono_reached(v->due, now))
		return v->due;
	count =
	    xc_domain_getinfolist(v->xc, 1, (unsigned)v->n + SLACK, v->listed);
	for (int i = 0; i < count; i++) {
		struct guest *g = find_guest(v, v->listed[i].domain);

		if (g == NULL)
			continue;
		g->turns++;
		g->ready += count_ready(v, &v->listed[i]);
	}
	v->due = mono_add_ms(now,
	    SOONEST_MS + (int64_t)prng_below(&v->prng, LATEST_MS - SOONEST_MS));
	return v->due;
}

/* --- The end of a span ---------------------------------------------------- */

/* Returns the time of the vCPU that has run most since the last call. */
static int64_t
busiest_ms(const struct vcpus *v, struct guest *g, int32_t nvcpus)
{
	bool is_known = g->ran_ns != NULL && g->nvcpus == nvcpus;
	uint64_t most_ns = 0;

	if (!is_known)
		g->ran_ns = x_reallocarray(g->ran_ns, (size_t)nvcpus,
		    sizeof *g->ran_ns);
	g->nvcpus = nvcpus;
	for (int32_t i = 0; i < nvcpus; i++) {
		xc_vcpuinfo_t info;

		if (xc_vcpu_getinfo(v->xc, g->domid, (uint32_t)i, &info) != 0) {
			g->nvcpus = 0;
			return OBS_UNKNOWN;
		}
		if (is_known && info.cpu_time > g->ran_ns[i] + most_ns)
			most_ns = info.cpu_time - g->ran_ns[i];
		g->ran_ns[i] = info.cpu_time;
	}
	return is_known ? (int64_t)(most_ns / 1000000) : OBS_UNKNOWN;
}

/* Each call fails for a domain that has another scheduler. */
static void
read_share(const struct vcpus *v, struct guest *g)
{
	struct xen_domctl_sched_credit2 credit2;
	struct xen_domctl_sched_credit credit;

	g->cap = g->weight = OBS_UNKNOWN;
	if (xc_sched_credit2_domain_get(v->xc, g->domid, &credit2) == 0) {
		g->cap = credit2.cap;
		g->weight = credit2.weight;
	} else if (xc_sched_credit_domain_get(v->xc, g->domid, &credit) == 0) {
		g->cap = credit.cap;
		g->weight = credit.weight;
	}
}

static void
read_pins(const struct vcpus *v, struct guest *g, int32_t nvcpus, int32_t cpus)
{
	int bits = 8 * xc_get_cpumap_size(v->xc);
	xc_cpumap_t hard = xc_cpumap_alloc(v->xc),
		    soft = xc_cpumap_alloc(v->xc);
	char text[OBS_NAME_MAX + 1];
	struct cpuset set = { 0 };
	bool is_pinned = hard != NULL && soft != NULL && nvcpus > 0;

	for (int32_t i = 0; is_pinned && i < nvcpus; i++) {
		is_pinned = xc_vcpu_getaffinity(v->xc, g->domid, i, hard, soft,
				XEN_VCPUAFFINITY_HARD) == 0;
		for (int cpu = 0; is_pinned && cpu < bits; cpu++)
			if (xc_cpumap_testcpu(cpu, hard))
				cpuset_add(&set, cpu);
		is_pinned = is_pinned && cpuset_count(&set) < cpus;
	}
	if (is_pinned)
		cpuset_format(text, sizeof text, &set);
	x_replace(&g->pins, is_pinned ? text : NULL);
	free(hard);
	free(soft);
}

static void
fill_row(const struct vcpus *v, struct obs_load_dom *row, struct guest *g,
    const struct obs_dom *d, const struct obs *o, int32_t span_ms)
{
	int64_t active_ms = (int64_t)span_ms * ACTIVE_PM / 1000;

	if (g->turns >= TURNS_MIN)
		row->ready_ms = g->ready * span_ms / g->turns;
	if (g->spans_to_wait-- == 0 || row->cpu_ms >= active_ms ||
	    row->ready_ms >= active_ms) {
		read_share(v, g);
		read_pins(v, g, d->vcpus_max, o->host.cpus);
		g->spans_to_wait = IDLE_SPANS;
	}
	row->cap = g->cap;
	row->weight = g->weight;
	row->pins = g->pins;
}

/* Moves what is known of a domain out of the old list. */
static struct guest
carry(struct vcpus *v, uint32_t domid)
{
	struct guest *old = find_guest(v, domid), g = { .domid = domid };

	if (old != NULL) {
		g = *old;
		*old = (struct guest){ .domid = domid };
	}
	return g;
}

void
vcpus_fill(struct vcpus *v, struct obs_load *load, const struct obs *o)
{
	struct guest *guests = x_calloc(o->ndoms, sizeof *guests);
	size_t n = 0;

	for (size_t i = 0; i < o->ndoms; i++) {
		const struct obs_dom *d = &o->doms[i];
		int64_t busiest = OBS_UNKNOWN;
		struct guest *g = &guests[n];

		if (d->domid == 0)
			continue;
		*g = carry(v, d->domid);
		n++;
		if (d->vcpus > 1 && d->vcpus_max > 1)
			busiest = busiest_ms(v, g, d->vcpus_max);
		else
			g->nvcpus = 0;
		if (load != NULL) {
			fill_row(v, &load->doms[i], g, d, o, load->span_ms);
			if (d->vcpus > 1)
				load->doms[i].busiest_ms = busiest;
		}
		g->turns = g->ready = 0;
	}
	free_guests(v);
	v->guests = guests;
	v->n = n;
	v->listed = x_reallocarray(v->listed, n + SLACK, sizeof *v->listed);
}
