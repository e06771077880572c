/* All that is known of one host or VM as text, a line for each fact, for people
 * and for grep. */
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/format.h"
#include "core/base/units.h"
#include "core/model/defdiff.h"
#include "core/model/hoststate.h"
#include "core/model/libvirt.h"
#include "core/model/uptime.h"
#include "core/protect/protection.h"
#include "core/model/room.h"
#include "core/create/vmsummary.h"
#include "tui/term/jsonout.h"
#include "tui/term/text.h"
#include "tui/views/report.h"
#include "core/alarms/incident.h"
#include "core/model/crash.h"

/* Prints the start of a member: "dom0-cpu" becomes "dom0_cpu". */
static void
json_key(const char *key, const char *suffix)
{
	printf(", \"");
	for (; *key != '\0'; key++)
		putchar(*key == '-' ? '_' : *key);
	printf("%s\": ", suffix);
}

/* Opens element i of a list; json_end closes it. */
static void
json_item(const char *list, size_t i, const char *key, const char *value)
{
	if (i == 0)
		json_key(list, "");
	printf(i == 0 ? "[" : ", ");
	jsonout_open(key, value != NULL ? value : "");
}

static void
json_end(size_t i, size_t n)
{
	printf(i + 1 == n ? " }]" : " }");
}

static void
line(struct buf *out, const char *key, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

static void
line(struct buf *out, const char *key, const char *fmt, ...)
{
	char text[4096];

	FORMAT_ARGS(text, fmt);
	if (out != NULL) {
		buf_printf(out, "%-14s %s\n", key, text);
	} else {
		json_key(key, "");
		jsonout_string(text);
	}
}

static void
first_line(struct buf *out, const char *key, const char *name)
{
	if (out != NULL)
		line(out, key, "%s", name);
	else
		jsonout_open(key, name);
}

/* JSON has them in an object, as some of their names are taken. */
static void
summary_lines(struct buf *out, const struct model *m, const struct vm *vm)
{
	if (!notice_is_followed(m))
		return;
	if (out == NULL)
		json_key("protection", "");
	first_line(out, "protected", protection_has_gap(m, vm) ? "no" : "yes");
	if (out == NULL)
		jsonout_bool("is_protected", !protection_has_gap(m, vm));
	for (enum vmsummary_line i = 0; i < VMSUMMARY_LINES; i++) {
		const char *label = vmsummary_labels[i];
		struct buf text = BUF_INIT(VMSUMMARY_MAX);
		char key[32];

		snprintf(key, sizeof key, "%c%s", tolower((unsigned char)label[0]),
		    label + 1);
		vmsummary_put(&text, i, "xendeck ", vm, m);
		if (text.len > 0)
			line(out, key, "%s", text.p);
		buf_free(&text);
	}
	if (out == NULL)
		printf(" }");
}

/* Returns whether the output is JSON. Negative numbers are unknown. */
static bool
json_number(const struct buf *out, const char *key, const char *suffix, int64_t v)
{
	if (out == NULL && v >= 0) {
		json_key(key, suffix);
		printf("%" PRId64, v);
	}
	return out == NULL;
}

static void
text_line(struct buf *out, const char *key, const char *s)
{
	if (s != NULL && s[0] != '\0')
		line(out, key, "%s", s);
}

/* Scripts read exact KiB and bytes, and people on a terminal rounded sizes. */
static void
number_line(struct buf *out, const char *key, int64_t v, const char *unit)
{
	bool memory = strcmp(unit, " KiB") == 0;
	char size[UNITS_TEXT];

	if (json_number(out, key, memory ? "_kb" : "", v) || v < 0)
		return;
	if (memory && isatty(STDOUT_FILENO))
		line(out, key, "%s", v > 0 ? units_memory(size, v) : "0");
	else if (strcmp(unit, " B/s") == 0 && v >= 1024 && isatty(STDOUT_FILENO))
		line(out, key, "%sB/s", units_text_kb(size, v / 1024));
	else
		line(out, key, "%" PRId64 "%s", v, unit);
}

static void
percent_line(struct buf *out, const char *key, int64_t pm)
{
	if (!json_number(out, key, "_permille", pm) && pm >= 0)
		line(out, key, "%" PRId64 ".%" PRId64 " %%", pm / 10, pm % 10);
}

static void
uptime_line(struct buf *out, const char *key, int64_t s)
{
	char text[TEXT_MAX];

	if (json_number(out, key, "_s", s) || s < 0)
		return;
	text_uptime(text, s);
	line(out, key, "%s", text);
}

/* How old the figures are, unless they are of now. */
static void
age_line(struct buf *out, const struct model *m, const struct host *h)
{
	char text[TEXT_MAX];

	if (!h->seen || h->health == HOST_LIVE)
		return;
	text_age(text, mono_diff_ms(model_now(m), h->last));
	line(out, "age", "%s", text);
}

static void
maintenance_line(struct buf *out, const struct host *h)
{
	char date[TEXT_MAX];

	if (!host_kept_empty(h))
		return;
	text_date(date, h->kept_ms);
	line(out, "maintenance", "since %s by %s%s%s", date, h->kept_by,
	    h->kept_why != NULL ? ": " : "", h->kept_why != NULL ?
	    h->kept_why : "");
}

static void
json_topology(const struct obs_host *f)
{
	for (size_t i = 0; i < f->nnuma; i++) {
		json_item("numa", i, "cpus", f->numa[i].cpus);
		jsonout_number("id", f->numa[i].id);
		number_line(NULL, "memory", f->numa[i].mem_kb, " KiB");
		number_line(NULL, "free", f->numa[i].free_kb, " KiB");
		json_end(i, f->nnuma);
	}
	for (size_t i = 0; i < f->npools; i++) {
		json_item("cpu-pools", i, "name", f->pools[i].name);
		jsonout_member("cpus", f->pools[i].cpus);
		jsonout_member("scheduler", f->pools[i].scheduler);
		jsonout_number("domains", f->pools[i].doms);
		json_end(i, f->npools);
	}
}

static void
show_topology(struct buf *out, const struct obs_host *f)
{
	number_line(out, "sockets", f->sockets, "");
	number_line(out, "cores", f->cores_per_socket, " per socket");
	number_line(out, "threads", f->threads_per_core, " per core");
	if (out == NULL) {
		json_topology(f);
		return;
	}
	for (size_t i = 0; i < f->nnuma; i++) {
		const struct obs_node *n = &f->numa[i];

		line(out, "numa-node", "%d cpus=%s memory=%lldMiB free=%lldMiB",
		    n->id, n->cpus != NULL ? n->cpus : "-",
		    (long long)(n->mem_kb >= 0 ? n->mem_kb / 1024 : -1),
		    (long long)(n->free_kb >= 0 ? n->free_kb / 1024 : -1));
	}
	for (size_t i = 0; i < f->npools; i++) {
		const struct obs_pool *p = &f->pools[i];

		line(out, "cpu-pool", "%s cpus=%s scheduler=%s domains=%d",
		    p->name != NULL ? p->name : "-",
		    p->cpus != NULL ? p->cpus : "-",
		    p->scheduler != NULL ? p->scheduler : "-", p->doms);
	}
}

/* The newest one of a host or VM that nobody has acknowledged. */
static void
incident_line(struct buf *out, const struct model *m, uint32_t cluster,
    const struct host *h, const struct vm *vm)
{
	char event[INCIDENT_TEXT], result[INCIDENT_TEXT];
	struct incidents all = { .n = 0 };
	const struct incident *last = NULL;

	incidents_read(&all, m);
	for (size_t k = 0; k < all.n; k++) {
		const struct incident *i = &all.v[k];

		if (i->cluster == cluster && i->acked_by == NULL &&
		    (last == NULL || i->failed_ms > last->failed_ms) &&
		    (vm != NULL ? incident_vm(i, vm->name) != NULL :
		    i->host == h->id || i->kind == INCIDENT_POWER_CUT))
			last = i;
	}
	if (last != NULL && vm != NULL)
		line(out, "incident", "%s; %s", incident_event(event, last, m),
		    incident_vm_line(result, last, incident_vm(last, vm->name), m));
	else if (last != NULL)
		line(out, "incident", "%s", incident_title(event, last, m));
	incidents_free(&all);
}

/* JSON keeps the state of its domain. */
static void
state_line(struct buf *out, const struct model *m, const struct vm *vm)
{
	char date[TEXT_MAX], cause[CRASH_CAUSE];
	struct crash c;
	bool crashed = crash_of(&c, m, vm) && c.at_ms != 0;

	if (crashed && out != NULL) {
		text_date(date, c.at_ms);
		line(out, "state", "crashed on %s at %s",
		    model_host(m, c.host)->name, date);
		if (c.in_reboot)
			line(out, "reboot", "failed: %s", crash_cause(cause, &c));
		return;
	}
	if (out != NULL && vm->ncopies > 0 &&
	    hostoff_is(m, model_host(m, vm->host))) {
		line(out, "state", "down (its host is off)");
		return;
	}
	line(out, "state", "%s%s", vm_state_name(vm->state),
	    out != NULL && model_vm_stale(m, vm) ? " (its host is "
	    "unreachable)" : "");
	if (crashed)
		json_number(out, "crashed_at", "", c.at_ms / 1000);
}

static void
show_host(struct buf *out, const struct model *m, const struct host *h)
{
	const struct obs_host *f = &h->facts;

	first_line(out, "host", h->name);
	line(out, "cluster", "%s", model_conf(m)->clusters[h->cluster].name);
	line(out, "state", "%s", out != NULL ? hoststate_name(m, h) :
	    host_health_name(h->health));
	if (out == NULL)
		printf(", \"is_off\": %s", hostoff_is(m, h) ? "true" : "false");
	age_line(out, m, h);
	maintenance_line(out, h);
	incident_line(out, m, h->cluster, h, NULL);
	text_line(out, "reason", hoststate_reason(m, h));
	text_line(out, "transport", h->transport);
	text_line(out, "observer", h->observer);
	text_line(out, "stats", f->stats);
	text_line(out, "note", h->note);
	if (model_defs(m, h->id) != NULL)
		text_line(out, "unreadable", model_defs(m, h->id)->note);
	text_line(out, "hostname", f->hostname);
	text_line(out, "xen", f->xen_version);
	text_line(out, "kernel", f->kernel);
	text_line(out, "capabilities", f->virt_caps);
	text_line(out, "scheduler", f->scheduler);
	text_line(out, "boot", f->boot_id);
	number_line(out, "cpus", f->cpus, "");
	number_line(out, "mhz", f->cpu_mhz, "");
	number_line(out, "numa-nodes", f->nodes, "");
	percent_line(out, "cpu", h->cpu_pm >= 0 && f->cpus > 0 ?
	    h->cpu_pm / f->cpus : -1);
	percent_line(out, "dom0-cpu", h->dom0_cpu_pm);
	number_line(out, "memory", f->mem_kb, " KiB");
	number_line(out, "free", f->free_kb, " KiB");
	number_line(out, "claimed", f->claimed_kb, " KiB");
	number_line(out, "dom0-memory", h->dom0.mem_kb, " KiB");
	if (room_reclaimable_kb(m, h) > 0)
		number_line(out, "reclaimable", room_reclaimable_kb(m, h), " KiB");
	if (!json_number(out, "load", "_permille", f->load_pm) && f->load_pm >= 0)
		line(out, "load", "%d.%02d", f->load_pm / 1000,
		    f->load_pm % 1000 / 10);
	uptime_line(out, "uptime", f->uptime_s);
	if (h->seen)
		number_line(out, "vms", h->ncopies, "");
	show_topology(out, f);
	if (out == NULL)
		jsonout_close();
}

static const char *
role_name(enum copy_role r)
{
	static const char *const names[] = {
		[COPY_PLAIN] = "",
		[COPY_INCOMING] = " incoming",
		[COPY_MIGRATEDAWAY] = " migrated away",
	};

	return names[r];
}

static void
show_figures(struct buf *out, const struct model *m, const struct vm *vm,
    const struct vm_copy *c)
{
	text_line(out, "type", vm_type_name(c->type));
	number_line(out, "vcpus", c->vcpus, "");
	number_line(out, "vcpus-max", c->vcpus_max, "");
	number_line(out, "memory", c->mem_kb, " KiB");
	if (c->maxmem_kb != INT64_MAX)
		number_line(out, "memory-max", c->maxmem_kb, " KiB");
	percent_line(out, "cpu", c->cpu_pm);
	number_line(out, "net-received", c->net_rx, " B/s");
	number_line(out, "net-sent", c->net_tx, " B/s");
	number_line(out, "disk-read", c->disk_rd, " B/s");
	number_line(out, "disk-written", c->disk_wr, " B/s");
	number_line(out, "vnc-port", c->vnc_port, "");
	uptime_line(out, "uptime", c->start_s > 0 ?
	    uptime_of_guest_s(m, vm, c, model_now(m)) : -1);
}

static void
show_domains(struct buf *out, const struct model *m, const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];
		const char *host = model_conf(m)->hosts[c->host].name;
		const char *role = role_name(c->role);

		if (out != NULL) {
			line(out, "domain", "%u on %s%s", c->domid, host, role);
			continue;
		}
		json_item("domains", i, "host", host);
		jsonout_number("domid", c->domid);
		text_line(NULL, "role", role + strspn(role, " "));
		json_end(i, vm->ncopies);
	}
}

static void
json_devices(const struct obs_dom *d)
{
	for (size_t i = 0; i < d->nnics; i++) {
		json_item("nics", i, "mac", d->nics[i].mac);
		jsonout_number("id", d->nics[i].devid);
		jsonout_member("bridge", d->nics[i].bridge);
		jsonout_member("ip", d->nics[i].ip);
		json_end(i, d->nnics);
	}
	for (size_t i = 0; i < d->ndisks; i++) {
		json_item("disks", i, "vdev", d->disks[i].vdev);
		jsonout_member("target", d->disks[i].target);
		jsonout_bool("readonly", d->disks[i].readonly);
		json_end(i, d->ndisks);
	}
}

static void
show_devices(struct buf *out, const struct obs_dom *d)
{
	text_line(out, "vcpu-seconds", d->vcpu_s);
	if (out == NULL) {
		json_devices(d);
		return;
	}
	for (size_t i = 0; i < d->nnics; i++) {
		const struct obs_nic *n = &d->nics[i];

		line(out, "nic", "%d mac=%s bridge=%s ip=%s", n->devid,
		    n->mac != NULL ? n->mac : "-",
		    n->bridge != NULL ? n->bridge : "-",
		    n->ip != NULL ? n->ip : "-");
	}
	for (size_t i = 0; i < d->ndisks; i++) {
		const struct obs_disk *k = &d->disks[i];

		line(out, "disk", "%s %s %s", k->vdev != NULL ? k->vdev : "-",
		    k->target != NULL ? k->target : "-",
		    k->readonly ? "read-only" : "writable");
	}
}

static void
show_vm(struct buf *out, const struct model *m, const struct vm *vm)
{
	static const char *const conflicts[] = {
		[CONFLICT_NONE] = NULL,
		[CONFLICT_UUID] = "there are two live domains of it",
		[CONFLICT_MAYBE] = "there are two domains of it, one on an "
		    "unreachable host",
		[CONFLICT_NAME] = "another running VM in the cluster has this "
		    "name",
	};
	const struct vm_copy *c = vm_main(vm);
	const struct def *d = def_of_vm(m, vm, MODEL_NONE);
	char uuid[UUID_STR];

	uuid_format(uuid, &vm->uuid);
	first_line(out, "vm", vm->name);
	summary_lines(out, m, vm);
	if (!uuid_is_nil(&vm->uuid))
		line(out, "uuid", "%s", uuid);
	line(out, "cluster", "%s", model_conf(m)->clusters[vm->cluster].name);
	state_line(out, m, vm);
	incident_line(out, m, vm->cluster, NULL, vm);
	if (vm->host != MODEL_NONE)
		age_line(out, m, model_host(m, vm->host));
	text_line(out, "conflict", conflicts[vm->conflict]);
	if (libvirt_manages(m, vm))
		line(out, "manager", "libvirt");
	show_domains(out, m, vm);
	if (vm_priority(vm) > 0)
		number_line(out, "priority", vm_priority(vm), "");
	if (vm->conf != NULL)
		text_line(out, "home", vm->conf->home);
	text_line(out, "description", vm_description(vm));
	if (c != NULL) {
		show_figures(out, m, vm, c);
		show_devices(out, &vm->detail);
	} else {
		number_line(out, "vcpus", vm->def_vcpus, "");
		number_line(out, "memory", vm->def_mem_kb, " KiB");
	}
	if (c == NULL && d != NULL)
		show_devices(out, &(struct obs_dom){ .nics = d->nics,
		    .nnics = d->nnics, .disks = d->disks, .ndisks = d->ndisks });
	if (out == NULL) {
		jsonout_bool("stale", model_vm_stale(m, vm));
		jsonout_close();
	}
}

size_t
report_info(struct buf *out, const struct model *m, const char *name)
{
	size_t n = 0;

	for (uint32_t i = 0; i < model_conf(m)->nhosts; i++) {
		if (strcmp(model_conf(m)->hosts[i].name, name) != 0)
			continue;
		show_host(out, m, model_host(m, i));
		n++;
	}
	FOR_EACH_VM (vm, m) {
		char uuid[UUID_STR];

		uuid_format(uuid, &vm->uuid);
		if (strcmp(vm->name, name) != 0 && strcmp(uuid, name) != 0)
			continue;
		if (n++ > 0 && out != NULL)
			buf_puts(out, "\n");
		show_vm(out, m, vm);
	}
	return n;
}
