/* The only file with libxenstat. It has no UUIDs or shutdown reasons and skips
 * nameless domains, so the list of domains still comes from libxenctrl. Its
 * network and disk collectors wait for QEMU and are never requested. */
#include "backends/agent/stats.h"

#include <xenstat.h>

#include "backends/os/clock.h"
#include "core/base/buf.h"
#include "core/base/mem.h"

/* It fetches domains in chunks of 256, and continues at the wrong domid. */
enum { DOMAINS_MAX = 255 };

struct stats {
	xenstat_handle *handle;
};

struct stats *
stats_open(void)
{
	xenstat_handle *handle = xenstat_init();
	struct stats *s;

	if (handle == NULL)
		return NULL;
	s = x_malloc(sizeof *s);
	s->handle = handle;
	return s;
}

void
stats_close(struct stats *s)
{
	if (s != NULL)
		xenstat_uninit(s->handle);
	x_free(s);
}

static const char *
vcpu_seconds(struct arena *a, xenstat_domain *domain)
{
	const char *text;
	struct buf b = BUF_INIT(OBS_TEXT_MAX);

	for (unsigned i = 0; i < xenstat_domain_num_vcpus(domain); i++) {
		xenstat_vcpu *v = xenstat_domain_vcpu(domain, i);

		if (buf_printf(&b, "%s%llu", i > 0 ? " " : "",
			xenstat_vcpu_ns(v) / 1000000000) != 0)
			break;
	}
	text = arena_strdup(a, b.p);
	buf_free(&b);
	return text;
}

const char *
stats_read(struct stats *s, struct obs *o)
{
	int64_t t_ns = clock_since_boot().ns;
	/* libxenstat does not count memory claimed by a domain being built. */
	bool claims = o->host.claimed_kb > 0;
	xenstat_node *node;

	if (o->ndoms > DOMAINS_MAX)
		return "libxenctrl (too many domains for libxenstat)";
	node = s != NULL ? xenstat_get_node(s->handle, XENSTAT_VCPU) : NULL;
	if (node == NULL)
		return "libxenctrl (libxenstat failed)";
	o->t_ns = t_ns;
	o->host.mem_kb = (int64_t)(xenstat_node_tot_mem(node) / 1024);
	if (!claims)
		o->host.free_kb = (int64_t)(xenstat_node_free_mem(node) / 1024);
	for (size_t i = 0; i < o->ndoms; i++) {
		struct obs_dom *d = &o->doms[i];
		xenstat_domain *domain = xenstat_node_domain(node, d->domid);

		if (domain == NULL)
			continue;
		d->cpu_ns = (int64_t)xenstat_domain_cpu_ns(domain);
		d->vcpu_s = vcpu_seconds(&o->mem, domain);
		if (!claims)
			d->mem_kb =
			    (int64_t)(xenstat_domain_cur_mem(domain) / 1024);
	}
	xenstat_free_node(node);
	return "libxenstat";
}
