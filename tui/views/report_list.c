/* Hosts and VMs with their figures as tables of text. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/natural.h"
#include "core/base/utf8.h"
#include "core/model/crash.h"
#include "core/model/hoststate.h"
#include "core/model/libvirt.h"
#include "core/model/lost.h"
#include "core/model/uptime.h"
#include "core/model/vmaddress.h"
#include "tui/call/call.h"
#include "tui/views/report.h"
#include "tui/term/text.h"

/* --- A table of texts ----------------------------------------------------- */

/* It is left empty, and shown as a dash, where the figure is not known. */
static void
add_figure(struct listing *t, void (*format)(char *, int64_t), int64_t n)
{
	char text[TEXT_MAX];

	format(text, n);
	listing_number(t, n >= 0 ? text : "", "", (double)n);
}

static void
add_percent(struct listing *t, int32_t permille)
{
	char text[TEXT_MAX];

	text_percent(text, permille);
	listing_number(t, permille >= 0 ? text : "", "", permille / 10.0);
}

/* As many columns as there are titles; the first `left` are aligned left. */
static void
put_table(struct buf *out, const struct listing *t, const char *const *titles,
    size_t left)
{
	for (size_t r = 0; r <= t->n; r++)
		for (size_t i = 0; titles[i] != NULL; i++) {
			const char *cell = r > 0 ? t->rows[r - 1].cells[i] : titles[i];
			const char *text = cell[0] != '\0' ? cell : "-";
			int title = utf8_columns(titles[i]);
			int pad = (t->widths[i] > title ? t->widths[i] : title) -
			    utf8_columns(text);

			buf_printf(out, "%*s%s%*s%s", i < left ? 0 : pad, "", text,
			    i < left ? pad : 0, "",
			    titles[i + 1] == NULL ? "\n" : "  ");
		}
}

/* --- VMs ------------------------------------------------------------------ */

static bool
vm_matches(const struct model *m, const struct query *q,
    const struct vm *vm)
{
	struct query_facts f;

	query_facts_vm(&f, m, vm, vm->host, vm_main(vm));
	return query_match(q, &f);
}

static int
by_place(const void *a, const void *b)
{
	const struct vm *x = *(const struct vm *const *)a;
	const struct vm *y = *(const struct vm *const *)b;
	int c;

	if (x->host != y->host)
		return x->host < y->host ? -1 : 1;
	c = natural_compare(x->name, y->name);
	return c != 0 ? c : uuid_cmp(&x->uuid, &y->uuid);
}

static void
vm_state_text(char *out, size_t size, const struct model *m,
    const struct vm *vm)
{
	static const char *const conflicts[] = {
		[CONFLICT_NONE] = "",
		[CONFLICT_UUID] = " TWICE!",
		[CONFLICT_MAYBE] = " twice?",
		[CONFLICT_NAME] = " same-name",
	};
	const struct host *h = model_host(m, vm->host);
	char age[TEXT_MAX];

	if (lost_is(m, vm)) {
		snprintf(out, size, "lost");
		return;
	}
	snprintf(out, size, "%s%s", vm_state_name(vm->state),
	    conflicts[vm->conflict]);
	if (vm->ncopies != 0 && model_vm_stale(m, vm) && h->seen) {
		size_t n = strlen(out);

		text_age(age, mono_diff_ms(model_now(m), h->last));
		snprintf(out + n, size - n, " (%s ago)", age);
	}
}

static void
add_vm(struct listing *t, const struct model *m, const struct vm *vm,
    enum listing_format format, bool for_person)
{
	const struct vm_copy *c = vm_main(vm);
	char state[96], uuid[UUID_STR] = "", address[64] = "";
	struct vmaddress ip = vmaddress_of(m, vm);
	struct crash crash;

	vm_state_text(state, sizeof state, m, vm);
	if (for_person && format == FORMAT_TEXT &&
	    strcmp(state, vm_state_name(VM_DORMANT)) == 0)
		snprintf(state, sizeof state, "stopped");
	if (format == FORMAT_TEXT && c != NULL && !lost_is(m, vm) &&
	    vm->conflict == CONFLICT_NONE && hostoff_is(m, model_host(m, vm->host)))
		snprintf(state, sizeof state, "down");
	if (vm->crashed && format == FORMAT_TEXT)
		snprintf(state, sizeof state, "crashed");
	if (!uuid_is_nil(&vm->uuid))
		uuid_format(uuid, &vm->uuid);
	listing_row(t);
	listing_text(t, vm->name);
	listing_text(t, model_conf(m)->hosts[vm->host].name);
	listing_text(t, state);
	add_percent(t, c != NULL ? c->cpu_pm : -1);
	add_figure(t, text_kib, c != NULL ? c->mem_kb : vm->def_mem_kb);
	listing_integer(t, c != NULL ? c->vcpus : vm->def_vcpus);
	add_figure(t, text_rate, c != NULL ? c->net_rx : -1);
	add_figure(t, text_rate, c != NULL ? c->net_tx : -1);
	add_figure(t, text_rate, c != NULL ? c->disk_rd : -1);
	add_figure(t, text_rate, c != NULL ? c->disk_wr : -1);
	add_figure(t, text_uptime, c != NULL && c->start_s > 0 ?
	    uptime_of_guest_s(m, vm, c, model_now(m)) : -1);
	if (ip.len > 0)
		snprintf(address, sizeof address, "%.*s", ip.len, ip.text);
	listing_text(t, address);
	listing_text(t, model_conf(m)->clusters[vm->cluster].name);
	listing_text(t, uuid);
	listing_text(t, libvirt_manages(m, vm) ? "libvirt" : "");
	if (crash_of(&crash, m, vm) && crash.at_ms > 0)
		listing_integer(t, crash.at_ms / 1000);
}

static void
list_vms(struct listing *t, const struct model *m, const struct query *q,
    enum listing_format format, bool for_person)
{
	static const char *const columns[] = { "name", "host", "state",
		"cpu_percent", "memory_kb", "vcpus", "net_received", "net_sent",
		"disk_read", "disk_written", "uptime_s", "address", "cluster",
		"uuid", "manager", "crashed_at", NULL };
	const struct vm **all = NULL, *lost;
	size_t n = 0, cap = 0;

	FOR_EACH_VM (vm, m)
		if (vm_matches(m, q, vm))
			*X_APPEND(all, n, cap) = vm;
	for (size_t i = 0; (lost = lost_stand_in(m, i)) != NULL; i++)
		if (vm_matches(m, q, lost))
			*X_APPEND(all, n, cap) = lost;
	if (n > 1)
		qsort(all, n, sizeof(const struct vm *), by_place);
	t->columns = columns;
	for (size_t i = 0; i < n; i++)
		add_vm(t, m, all[i], format, for_person);
	x_free(all);
}

/* --- Hosts ---------------------------------------------------------------- */

static void
host_state_text(char *out, size_t size, const struct model *m,
    const struct host *h, enum listing_format format)
{
	const char *kept = host_kept_empty(h) ? ", maintenance" : "";
	char age[TEXT_MAX];

	if (format == FORMAT_TEXT && hostoff_is(m, h)) {
		snprintf(out, size, "off%s", kept);
		return;
	}
	if (h->health == HOST_LIVE || !h->seen) {
		snprintf(out, size, "%s%s", host_health_name(h->health), kept);
		return;
	}
	text_age(age, mono_diff_ms(model_now(m), h->last));
	snprintf(out, size, "%s (%s ago)%s", host_health_name(h->health), age,
	    kept);
}

static void
add_host(struct listing *t, const struct model *m, const struct host *h,
    enum listing_format format)
{
	const struct obs_host *f = &h->facts;
	int64_t used = f->mem_kb >= 0 && f->free_kb >= 0 ?
	    f->mem_kb - f->free_kb : -1;
	char state[64], via[64], mem[TEXT_MAX];

	host_state_text(state, sizeof state, m, h, format);
	snprintf(via, sizeof via, "%s/%s",
	    h->observer != NULL ? h->observer : "-",
	    h->transport != NULL ? h->transport : "-");
	text_of(mem, used, f->mem_kb);
	listing_row(t);
	listing_text(t, h->name);
	listing_text(t, model_conf(m)->clusters[h->cluster].name);
	listing_text(t, state);
	listing_text(t, via);
	listing_text(t, f->xen_version != NULL ? f->xen_version : "");
	listing_integer(t, f->cpus);
	add_percent(t, h->cpu_pm >= 0 && f->cpus > 0 ? h->cpu_pm / f->cpus : -1);
	listing_number(t, used >= 0 ? mem : "", "", (double)used);
	listing_integer(t, h->seen ? (int64_t)h->ncopies : -1);
	add_figure(t, text_uptime, f->uptime_s);
	listing_integer(t, f->mem_kb);
	listing_json_bool(t, "is_off", hostoff_is(m, h));
}

static void
list_hosts(struct listing *t, const struct model *m, const struct query *q,
    enum listing_format format)
{
	static const char *const columns[] = { "name", "cluster", "state", "via",
		"xen", "cpus", "cpu_percent", "memory_used_kb", "vms", "uptime_s",
		"memory_kb", NULL };

	t->columns = columns;
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct query_facts f;

		query_facts_host(&f, m, model_host(m, i));
		if (query_match(q, &f))
			add_host(t, m, model_host(m, i), format);
	}
}

/* --- Either --------------------------------------------------------------- */

size_t
report_list(struct buf *out, enum listing_format format, enum report_rows rows,
    bool for_person, const struct model *m, const struct query *q)
{
	static const char *const host_titles[] = { "HOST", "CLUSTER", "STATE",
		"VIA", "XEN", "CPUS", "CPU%", "MEMORY", "VMS", "UPTIME", NULL };
	static const char *const vm_titles[] = { "VM", "HOST", "STATE", "CPU%",
		"MEM", "VCPU", "RX/s", "TX/s", "READ/s", "WRITE/s", "UPTIME",
		"ADDRESS", NULL };
	bool hosts = rows == REPORT_HOSTS;
	struct listing t = { .rows = NULL };
	size_t n;

	if (hosts)
		list_hosts(&t, m, q, format);
	else
		list_vms(&t, m, q, format, for_person);
	if (format != FORMAT_TEXT)
		listing_print(&t, format, true);
	else
		put_table(out, &t, hosts ? host_titles : vm_titles, hosts ? 5 : 3);
	n = t.n;
	listing_free(&t);
	return n;
}

size_t
report_list_kind(bool *hosts, const struct verb_call *call)
{
	const char *first = call->args.n > 0 ? call->args.v[0] : "";

	*hosts = globs_match("host hosts", first);
	return *hosts || globs_match("vm vms", first);
}
