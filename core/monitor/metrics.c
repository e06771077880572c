/* The model in the Prometheus text format. Unknown and stale values are left
 * out, except that host_up and vm_up are 0 then. */
#include "core/monitor/metrics.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/model/backupstate.h"
#include "core/model/slow.h"
#include "core/monitor/check.h"
#include "core/pools/pool.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"

enum { LISTING_STALE_MS = 3600000 };

struct family {
	const char *name, *help;
};

static const struct family cluster_families[] = {
	{ "guard_up", "Whether a guard that can act sends its heartbeat." },
	{ "guard_heartbeat_expiry_seconds",
	    "When guard's last heartbeat expires; 0 without one." },
	{ "ha_armed", "Whether guard would fail over now." },
	{ "ha_on_hold", "Whether guard is on hold." },
};

static const struct family host_families[] = {
	{ "host_up", "Whether the host reports." },
	{ "host_maintenance", "Whether it is in maintenance." },
	{ "host_cpus", "Physical CPUs." },
	{ "host_cpus_busy", "Physical CPUs in use." },
	{ "host_memory_bytes", "Memory that Xen manages." },
	{ "host_memory_free_bytes", "Free memory." },
};

static const struct family vm_families[] = {
	{ "vm_up", "Whether the VM is known to run." },
	{ "vm_vcpus", "Online vCPUs." },
	{ "vm_memory_bytes", "Current memory." },
	{ "vm_cpu_seconds_total", "CPU time of its domain." },
	{ "vm_network_receive_bytes_total", "Bytes received." },
	{ "vm_network_transmit_bytes_total", "Bytes sent." },
	{ "vm_disk_read_bytes_total", "Bytes read." },
	{ "vm_disk_written_bytes_total", "Bytes written." },
};

static const struct family wait_families[] = {
	{ "vm_disk_requests_per_second", "Requests of its disks, over 30 s." },
	{ "vm_disk_latency_seconds", "Mean time of such a request, in dom0." },
	{ "vm_cpu_wait_ratio", "Share of the time that it waits for a CPU." },
	{ "vm_slow", "Whether the host sees a cause; xendeck why names it." },
};

static const struct family pool_load_families[] = {
	{ "pool_requests_per_second", "Requests of its devices, over 30 s." },
	{ "pool_latency_seconds", "Mean time of such a request." },
};

static const struct family replica_families[] = {
	{ "vm_replica_age_seconds", "Age of the VM's newest replica." },
	{ "vm_replica_late", "Whether a replica is late, missing or failing." },
};

static const struct family backup_families[] = {
	{ "vm_backup_age_seconds", "Age of the VM's newest backup." },
	{ "vm_backup_late",
	    "Whether a backup or its test is late or failing." },
};

static const struct family pool_families[] = {
	{ "pool_size_bytes", "Size of the pool." },
	{ "pool_free_bytes", "Free space." },
	{ "pool_metadata_used_ratio", "Used part of a thin pool's metadata." },
};

static const struct family service_families[] = {
	{ "check_state", "0 ok, 1 warning, 2 critical, 3 unknown." },
	{ "check_timestamp_seconds", "Time of the last result." },
	{ "check_value", "Performance data." },
};

static void
put_head(struct buf *out, const struct family *f)
{
	buf_printf(out, "# HELP xendeck_%s %s\n# TYPE xendeck_%s %s\n", f->name,
	    f->help, f->name,
	    strstr(f->name, "_total") != NULL ? "counter" : "gauge");
}

/* labels: pairs of name and clean text, then NULL. */
static void
put_sample(struct buf *out, const struct family *f, const char *const *labels,
    double value)
{
	char number[32];

	snprintf(number, sizeof number, "%.15g", value);
	if (strtod(number, NULL) != value)
		snprintf(number, sizeof number, "%.17g", value);
	buf_printf(out, "xendeck_%s", f->name);
	for (size_t i = 0; labels[i] != NULL; i += 2) {
		buf_printf(out, "%s%s=\"", i > 0 ? "\"," : "{", labels[i]);
		for (const char *s = labels[i + 1]; *s != '\0'; s++) {
			if (*s == '"' || *s == '\\')
				buf_puts(out, "\\");
			buf_add(out, s, 1);
		}
	}
	buf_printf(out, "%s %s\n", labels[0] != NULL ? "\"}" : "", number);
}

static void
put_cluster(struct buf *out, size_t k, const struct model *m, uint32_t cluster)
{
	const struct notice *guard = notice_find(m, NOTICE_GUARD, cluster, "");
	char text[NOTICE_TEXT];
	const double values[] = { guard != NULL,
		guard != NULL ? (double)guard->until_ms / 1e3 : 0,
		notice_ha(text, m, cluster) == HA_ARMED,
		notice_find(m, NOTICE_HOLD, cluster, "") != NULL };

	put_sample(out, &cluster_families[k],
	    (const char *const[]){
		"cluster", model_conf(m)->clusters[cluster].name, NULL },
	    values[k]);
}

static void
put_host(struct buf *out, size_t k, const struct conf *conf,
    const struct host *h)
{
	const double values[] = { h->health == HOST_LIVE, host_kept_empty(h),
		h->facts.cpus, h->cpu_pm / 1e3, (double)h->facts.mem_kb * 1024,
		(double)h->facts.free_kb * 1024 };

	if (values[k] >= 0 && (k < 2 || h->health == HOST_LIVE))
		put_sample(out, &host_families[k],
		    (const char *const[]){ "cluster",
			conf->clusters[h->cluster].name, "host", h->name,
			NULL },
		    values[k]);
}

/* host NULL: the family has no such label. */
static void
put_vm_sample(struct buf *out, const struct family *f, const struct model *m,
    const struct vm *vm, const char *host, double value)
{
	char uuid[UUID_STR];

	uuid_format(uuid, &vm->uuid);
	put_sample(out, f,
	    (const char *const[]){ "cluster",
		model_conf(m)->clusters[vm->cluster].name, "vm", vm->name,
		"uuid", uuid, host != NULL ? "host" : NULL, host, NULL },
	    value);
}

static double
vm_value(size_t k, const struct vm *vm, const struct vm_copy *c)
{
	const double values[] = { vm_is_up(vm), c->vcpus,
		(double)c->mem_kb * 1024, (double)c->cpu_ns / 1e9,
		(double)c->c_net_rx, (double)c->c_net_tx, (double)c->c_disk_rd,
		(double)c->c_disk_wr };

	return values[k];
}

static void
put_vm(struct buf *out, size_t k, const struct model *m, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	bool current = c != NULL && !model_vm_stale(m, vm);
	double value = current ? vm_value(k, vm, c) : 0;

	if (vm->name != NULL && value >= 0 && (current || k == 0))
		put_vm_sample(out, &vm_families[k], m, vm,
		    c != NULL ? model_host(m, c->host)->name : "", value);
}

static void
put_wait(struct buf *out, size_t k, const struct model *m, const struct vm *vm)
{
	const struct load_vm *l = load_of_vm(m, vm);
	const enum slow_kind kind = slow_of(m, vm).kind;

	if (l != NULL && vm->name != NULL) {
		const double values[] = { (double)l->io.iops,
			(double)l->io.latency_us / 1e6, l->wait_pm / 1e3,
			kind == SLOW_UNKNOWN ? -1 : kind != SLOW_NO_CAUSE };

		if (values[k] >= 0)
			put_vm_sample(out, &wait_families[k], m, vm,
			    model_host(m, vm->host)->name, values[k]);
	}
}

static void
put_pool_loads(struct buf *out, size_t k, const struct model *m,
    const struct host *h)
{
	const struct load_host *l = load_of_host(m, h->id);

	for (size_t i = 0; l != NULL && i < l->npools; i++) {
		const struct load_pool *p = &l->pools[i];
		const double values[] = { (double)p->io.iops,
			(double)p->io.latency_us / 1e6 };

		if (values[k] >= 0)
			put_sample(out, &pool_load_families[k],
			    (const char *const[]){ "cluster",
				model_conf(m)->clusters[h->cluster].name,
				"host", h->name, "pool", p->name, "location",
				p->location, NULL },
			    values[k]);
	}
}

static void
put_waits(struct buf *out, const struct model *m)
{
	const size_t size = sizeof(struct family);

	for (size_t k = 0; k < sizeof wait_families / size; k++) {
		put_head(out, &wait_families[k]);
		FOR_EACH_VM (vm, m)
			put_wait(out, k, m, vm);
	}
	for (size_t k = 0; k < sizeof pool_load_families / size; k++) {
		put_head(out, &pool_load_families[k]);
		FOR_EACH_HOST (h, m)
			put_pool_loads(out, k, m, h);
	}
}

/* The families are the age of a copy, and whether it is late or missing. */
static void
put_copies(struct buf *out, const struct family families[2],
    enum gap_alarm alarm, const struct model *m)
{
	struct gap g;

	for (size_t k = 0; k < 2; k++) {
		put_head(out, &families[k]);
		FOR_EACH_VM (vm, m) {
			int64_t ms = alarm == GAP_ALARM_BACKUP ?
			    backupstate_newest_ms(m, vm) :
			    replicaduty_age_ms(m, vm, MODEL_NONE);
			bool late = k == 1 &&
			    (verdict_alarm(&g, alarm, m, vm) ||
				g.level == GAP_IS_PASSING);

			if (ms != INT64_MAX || late)
				put_vm_sample(out, &families[k], m, vm, NULL,
				    k == 0 ? (double)ms / 1e3 : late);
		}
	}
}

static void
put_pool(struct buf *out, size_t k, const struct model *m, const struct pool *p)
{
	const struct host *h = model_host(m, p->host);
	const double values[] = { (double)p->size_kb * 1024,
		(double)p->free_kb * 1024,
		p->thin[0] != '\0' && p->free_kb >= 0 ?
		    (double)p->metadata_percent / 100 :
		    -1 };

	if (values[k] >= 0 && h->health == HOST_LIVE && !pool_is_mirror(p))
		put_sample(out, &pool_families[k],
		    (const char *const[]){ "cluster",
			model_conf(m)->clusters[h->cluster].name, "host",
			h->name, "pool", p->name, NULL },
		    values[k]);
}

static void
put_pools(struct buf *out, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	if (!inv->known || notice_since_ms(m, inv->read_ms) > LISTING_STALE_MS)
		return;
	for (size_t k = 0; k < sizeof pool_families / sizeof *pool_families;
	     k++) {
		put_head(out, &pool_families[k]);
		for (size_t i = 0; i < inv->npools; i++)
			put_pool(out, k, m, &inv->pools[i]);
	}
}

static void
put_protection(struct buf *out, const struct model *m)
{
	static const struct family family = { "vm_protected",
		"Whether it has a current backup and automatic failover." };

	put_head(out, &family);
	FOR_EACH_VM (vm, m)
		if (vm->defined || vm->ncopies > 0)
			put_vm_sample(out, &family, m, vm, NULL,
			    !protection_has_gap(m, vm));
}

/* Prometheus rejects a whole file that has a series twice. */
static bool
has_label(const char *perfdata, const char *label)
{
	struct check_value v;

	while (check_next_value(&v, &perfdata))
		if (strcmp(v.label, label) == 0)
			return true;
	return false;
}

static void
put_service(struct buf *out, size_t k, const struct model *m,
    const struct service *s)
{
	const struct family *f = &service_families[k];
	const struct span r = service_span(m, s);
	bool current = s->state < SERVICE_PENDING && !service_is_stale(m, s);
	struct check_value v;
	const char *const labels[] = { "cluster", r.cluster, "kind", r.kind,
		"subject", r.subject, "check", r.name, k == 2 ? "label" : NULL,
		v.label, "unit", v.unit, NULL };

	if (k == 0 && current)
		put_sample(out, f, labels, s->state);
	if (k == 1 && !service_is_orphan(m, s))
		put_sample(out, f, labels, (double)s->seen_ms / 1e3);
	for (const char *rest = r.data;
	     k == 2 && current && check_next_value(&v, &rest);)
		if (!has_label(rest, v.label))
			put_sample(out, f, labels, v.value);
}

void
metrics_put(struct buf *out, const struct model *m, const struct alarms *a)
{
	static const struct family alarms = { "alarms",
		"Active alarms and warnings." };
	static const struct family written = { "metrics_timestamp_seconds",
		"When these metrics were written." };

	put_head(out, &written);
	put_sample(out, &written, (const char *const[]){ NULL },
	    (double)model_wall_ms(m) / 1e3);
	for (size_t k = 0; k < sizeof cluster_families / sizeof alarms; k++) {
		put_head(out, &cluster_families[k]);
		for (uint32_t i = 0; i < model_conf(m)->nclusters; i++)
			put_cluster(out, k, m, i);
	}
	for (size_t k = 0; k < sizeof host_families / sizeof alarms; k++) {
		put_head(out, &host_families[k]);
		for (uint32_t i = 0; i < model_nhosts(m); i++)
			put_host(out, k, model_conf(m), model_host(m, i));
	}
	for (size_t k = 0; k < sizeof vm_families / sizeof alarms; k++) {
		put_head(out, &vm_families[k]);
		for (size_t i = 0; i < model_nvms(m); i++)
			put_vm(out, k, m, model_vm_at(m, i));
	}
	put_waits(out, m);
	if (replicaduty_any(m))
		put_copies(out, replica_families, GAP_ALARM_REPLICA, m);
	if (notice_is_followed(m)) {
		put_copies(out, backup_families, GAP_ALARM_BACKUP, m);
		put_protection(out, m);
	}
	put_pools(out, m);
	for (size_t k = 0; k < sizeof service_families / sizeof alarms; k++) {
		put_head(out, &service_families[k]);
		for (size_t i = 0; i < services_of(m)->n; i++)
			put_service(out, k, m, services_of(m)->sorted[i]);
	}
	put_head(out, &alarms);
	for (enum alarm_kind k = 0; k < ALARM_NKINDS; k++) {
		struct alarm_kind_counts n = alarms_count_kind(a, k);

		put_sample(out, &alarms,
		    (const char *const[]){ "kind", alarm_kind_name(k), NULL },
		    (double)(n.known + n.folded[NOTE_WARNING] +
			n.folded[NOTE_ALARM] + n.loud[NOTE_WARNING] +
			n.loud[NOTE_ALARM]));
	}
}
