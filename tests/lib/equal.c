/* Whether a value has come through a format unchanged. */
#include "tests/lib/equal.h"

#include "core/base/str.h"

bool
obs_dom_equal(const struct obs_dom *a, const struct obs_dom *b)
{
	return a->domid == b->domid && uuid_cmp(&a->uuid, &b->uuid) == 0 &&
	    str_same(a->name, b->name) && a->type == b->type &&
	    a->flags == b->flags && a->reason == b->reason &&
	    a->vcpus == b->vcpus && a->vcpus_max == b->vcpus_max &&
	    a->mem_kb == b->mem_kb && a->maxmem_kb == b->maxmem_kb &&
	    a->cpu_ns == b->cpu_ns && a->cpu_pm == b->cpu_pm &&
	    a->net_rx == b->net_rx && a->net_tx == b->net_tx &&
	    a->disk_rd == b->disk_rd && a->disk_wr == b->disk_wr &&
	    a->start_s == b->start_s && a->vnc_port == b->vnc_port &&
	    a->pv_reboot == b->pv_reboot && str_same(a->vcpu_s, b->vcpu_s) &&
	    a->stubdom_of == b->stubdom_of && obs_devices_equal(a, b);
}

static bool
host_equal(const struct obs_host *a, const struct obs_host *b)
{
	return str_same(a->hostname, b->hostname) &&
	    str_same(a->boot_id, b->boot_id) &&
	    str_same(a->xen_version, b->xen_version) &&
	    str_same(a->kernel, b->kernel) &&
	    str_same(a->virt_caps, b->virt_caps) &&
	    str_same(a->scheduler, b->scheduler) &&
	    str_same(a->rebooting, b->rebooting) &&
	    str_same(a->xen_commandline, b->xen_commandline) &&
	    str_same(a->stats, b->stats) &&
	    str_same(a->unmonitored, b->unmonitored) &&
	    a->starting == b->starting && a->cpus == b->cpus &&
	    a->cpu_mhz == b->cpu_mhz && a->nodes == b->nodes &&
	    a->mem_kb == b->mem_kb && a->free_kb == b->free_kb &&
	    a->claimed_kb == b->claimed_kb && a->load_pm == b->load_pm &&
	    a->uptime_s == b->uptime_s && a->sockets == b->sockets &&
	    a->cores_per_socket == b->cores_per_socket &&
	    a->threads_per_core == b->threads_per_core &&
	    obs_topology_equal(a, b);
}

bool
obs_equal(const struct obs *a, const struct obs *b)
{
	if (a->t_ns != b->t_ns || a->wall_ms != b->wall_ms ||
	    !host_equal(&a->host, &b->host) || a->ndoms != b->ndoms)
		return false;
	for (size_t i = 0; i < a->ndoms; i++)
		if (!obs_dom_equal(&a->doms[i], &b->doms[i]))
			return false;
	return true;
}

bool
request_equal(const struct request *a, const struct request *b)
{
	return a->op == b->op && a->host == b->host &&
	    a->cluster == b->cluster && uuid_cmp(&a->uuid, &b->uuid) == 0 &&
	    str_same(a->name, b->name) && a->domid == b->domid &&
	    str_same(a->boot_id, b->boot_id) && a->to == b->to &&
	    a->value == b->value && a->cap == b->cap && a->flags == b->flags &&
	    str_same(a->arg, b->arg) && str_same(a->arg2, b->arg2) &&
	    str_same(a->body, b->body);
}
