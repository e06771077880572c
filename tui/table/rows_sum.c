/* Totals per host and cluster. VMs are counted when the model's shape changes;
 * all else is the hosts' own figures, so that a frame costs nothing per VM. A VM
 * counts once, where its main copy is, however many domains it has just now.
 * Figures of hosts that are not live do not count as what the cluster does or has
 * now, but their VMs still exist. */
#include <string.h>

#include "core/base/mem.h"
#include "tui/table/rows.h"

/* Rates are as large as somebody's counters say. */
static void
add_known(int64_t *to, int64_t v)
{
	if (v < 0)
		return;
	if (*to < 0)
		*to = 0;
	*to = v < INT64_MAX - *to ? *to + v : INT64_MAX;
}

static struct sum
empty(void)
{
	return (struct sum){ .net_rx = -1, .net_tx = -1, .disk_rd = -1,
		.disk_wr = -1 };
}

static void
add_sum(struct sum *to, const struct sum *s)
{
	to->hosts += s->hosts;
	to->live += s->live;
	to->vms += s->vms;
	to->running += s->running;
	to->unsure += s->unsure;
	to->crashed += s->crashed;
	to->vcpus += s->vcpus;
	to->cpu_pm += s->cpu_pm;
	to->cpus += s->cpus;
	to->used_kb += s->used_kb;
	to->mem_kb += s->mem_kb;
	add_known(&to->net_rx, s->net_rx);
	add_known(&to->net_tx, s->net_tx);
	add_known(&to->disk_rd, s->disk_rd);
	add_known(&to->disk_wr, s->disk_wr);
}

/* What is left of a domain that crashed, shut down or is being destroyed does
 * not run. */
static void
count_vm(struct sum *s, const struct vm *vm)
{
	s->vms++;
	if (vm_has_crashed(vm))
		s->crashed++;
	else if (vm->ncopies > 0 && (vm->state == VM_RUNNING ||
	    vm->state == VM_PAUSED || vm->state == VM_MIGRATING))
		s->running++;
}

int64_t
host_used_kb(const struct host *h)
{
	return h->facts.mem_kb >= 0 && h->facts.free_kb >= 0 ?
	    h->facts.mem_kb - h->facts.free_kb : 0;
}

/* Keeps the counts of VMs that s has. */
static void
sum_host(struct sum *s, const struct host *h)
{
	const struct sum counted = *s;

	*s = empty();
	s->hosts = 1;
	s->vms = counted.vms;
	s->crashed = counted.crashed;
	s->vcpus = h->vcpus;
	if (h->health != HOST_LIVE) {
		s->unsure = counted.running + counted.unsure;
		return;
	}
	s->running = counted.running + counted.unsure;
	s->live = 1;
	s->net_rx = h->net_rx;
	s->net_tx = h->net_tx;
	s->disk_rd = h->disk_rd;
	s->disk_wr = h->disk_wr;
	s->cpu_pm = h->cpu_pm > 0 ? h->cpu_pm : 0;
	s->cpus = h->facts.cpus > 0 ? h->facts.cpus : 0;
	if (h->facts.mem_kb > 0) {
		s->mem_kb = h->facts.mem_kb;
		s->used_kb = host_used_kb(h);
	}
}

static void
reset(struct rows *r, const struct model *m)
{
	size_t nhosts = model_nhosts(m), nclusters = model_conf(m)->nclusters;

	if (r->nhosts != nhosts || r->nclusters != nclusters ||
	    r->host == NULL) {
		x_free(r->host);
		x_free(r->cluster);
		r->host = x_calloc(nhosts + 1, sizeof *r->host);
		r->cluster = x_calloc(nclusters + 1, sizeof *r->cluster);
		r->nhosts = nhosts;
		r->nclusters = nclusters;
	}
	for (size_t i = 0; i < nhosts; i++)
		r->host[i] = empty();
	r->nowhere = 0;
}

static void
measure_name(struct rows *r, const char *name, size_t more)
{
	int w = name != NULL ? (int)(strlen(name) + more) : 0;

	r->name_w = w > r->name_w ? w : r->name_w;
}

void
rows_count(struct rows *r, const struct model *m)
{
	reset(r, m);
	r->name_w = 0;
	FOR_EACH_HOST (h, m)
		measure_name(r, h->name, strlen("(100)"));
	for (size_t i = 0; i < model_conf(m)->nchecks; i++)
		measure_name(r, model_conf(m)->checks[i].name, 0);
	FOR_EACH_VM (vm, m) {
		measure_name(r, vm->name, 0);
		if (vm->host < r->nhosts)
			count_vm(&r->host[vm->host], vm);
		else
			r->nowhere++;
	}
	rows_sum(r, m);
}

void
rows_sum(struct rows *r, const struct model *m)
{
	for (size_t i = 0; i < r->nclusters; i++)
		r->cluster[i] = empty();
	r->all = empty();
	r->all.vms = r->nowhere;
	for (uint32_t i = 0; i < r->nhosts; i++) {
		const struct host *h = model_host(m, i);

		sum_host(&r->host[i], h);
		if (h->cluster < r->nclusters)
			add_sum(&r->cluster[h->cluster], &r->host[i]);
		add_sum(&r->all, &r->host[i]);
	}
}
