/* Everything that is known of one VM: where it is and was, its domains, its
 * devices, its history; and the view of details itself. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/alarms/silence.h"
#include "core/base/buf.h"
#include "core/base/globs.h"
#include "core/base/words.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/hoststate.h"
#include "core/model/libvirt.h"
#include "core/model/lost.h"
#include "core/model/uptime.h"
#include "core/protect/protection.h"
#include "core/model/vmaddress.h"
#include "core/create/vmsummary.h"
#include "tui/table/graph_recorded.h"
#include "tui/table/rows.h"
#include "tui/table/fates.h"
#include "tui/term/text.h"
#include "tui/views/detail_list.h"
#include "tui/views/detail_slow.h"
#include "tui/views/view.h"
#include "tui/widgets/cards.h"
#include "tui/session/vncview.h"

static const char *
host_name(const struct frame *f, uint32_t id)
{
	return id < model_nhosts(f->model) ? model_host(f->model, id)->name :
	    "nowhere";
}

static void
address(struct doc *d, struct vmaddress ip)
{
	if (ip.len > 0)
		doc_factf(d, "Address", "%.*s, %s", ip.len, ip.text,
		    vmaddress_origin_text(ip.origin));
}

static void
addresses(struct doc *d, const struct frame *f, const struct vm *vm)
{
	bool any = false;

	for (size_t i = 0; vm->ncopies > 0 && i < vm->detail.nnics; i++) {
		struct vmaddress ip = vmaddress_of_nic(f->model, vm,
		    &vm->detail.nics[i]);

		address(d, ip);
		any |= ip.len > 0;
	}
	if (!any)
		address(d, vmaddress_of(f->model, vm));
}

static void
placement_rules(struct doc *d, const struct vm *vm, const struct conf *conf)
{
	if (vm->conf != NULL) {
		doc_factf(d, "Start order", "%d", vm->conf->start_order);
		doc_fact(d, "Allowed on", STYLE_NORMAL, vm->conf->allowed_hosts);
		doc_fact(d, "Never on", STYLE_NORMAL, vm->conf->forbidden_hosts);
	}
	if (vm->conf != NULL && vm->conf->autostart != TRI_AUTO)
		doc_fact(d, "Autostart", STYLE_NORMAL,
		    vm->conf->autostart == TRI_YES ?
		    "by guard, at boot and after a crash" :
		    "no, only a failover restarts it");
	for (size_t i = 0; i < conf->ngroups; i++) {
		const struct conf_group *g = &conf->groups[i];

		if (conf_about(conf, g->cluster, vm->cluster) &&
		    globs_match(g->vms, vm->name))
			doc_fact(d, g->keep == KEEP_APART ? "Kept apart" :
			    "Together", STYLE_NORMAL, g->vms);
	}
}

static void
who(struct doc *d, const struct frame *f, const struct vm *vm)
{
	char uuid[UUID_STR];

	uuid_format(uuid, &vm->uuid);
	doc_fact(d, "UUID", STYLE_NORMAL,
	    uuid_is_nil(&vm->uuid) ? "none in its definition" : uuid);
	if (libvirt_manages(f->model, vm))
		doc_factf(d, "Manager", "libvirt on %s; change it with virsh",
		    host_name(f, libvirt_host(f->model, vm->cluster, vm->name)));
	if (vm->conf != NULL)
		doc_fact(d, "Template", STYLE_NORMAL, vm->conf->template);
	if (vm_priority(vm) > 0)
		doc_factf(d, "Priority", "%d", vm_priority(vm));
	if (vm->home != MODEL_NONE)
		doc_factf(d, "Home", "%s%s", host_name(f, vm->home),
		    vm->ncopies > 0 && vm->home != vm->host ?
		    " (it is away from home)" : "");
	placement_rules(d, vm, model_conf(f->model));
	if (!vm->defined)
		doc_fact(d, "File", STYLE_NORMAL,
		    model_defs(f->model, vm->host) == NULL ? "not read yet" :
		    "none was found on any host");
}

static void
state(struct doc *d, const struct frame *f, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	int vcpus = c != NULL ? c->vcpus : vm->def_vcpus;
	int64_t kb = c != NULL ? c->mem_kb : vm->def_mem_kb;
	char text[400], mem[TEXT_MAX], size[80] = "";

	text_kib(mem, kb);
	if (vcpus > 0 && kb > 0)
		snprintf(size, sizeof size, ", with %d vCPU%s and %s", vcpus,
		    words_plural((size_t)vcpus), mem + strspn(mem, " "));
	snprintf(text, sizeof text, "%s on %s%s", vm_has_crashed(vm) ? "crashed" :
	    fates_is_stopped(f->model, vm) ? "stopped" :
	    vm_state_word(vm->state), host_name(f, vm->host), size);
	doc_fact(d, "State", vm_troubled(vm) ? STYLE_HIGH : vm_is_up(vm) &&
	    !model_vm_stale(f->model, vm) ? STYLE_GOOD : STYLE_NORMAL, text);
}

static void
where(struct doc *d, const struct frame *f, const struct vm *vm)
{
	char age[TEXT_MAX], ways[LOST_TEXT];
	uint32_t from, to;

	if (lost_is(f->model, vm)) {
		doc_fact(d, "State", STYLE_ALARM, "lost");
		doc_fact(d, "Ways back", STYLE_NORMAL, lost_ways(ways, f->model, vm));
		return;
	}
	if (fates_is_cut_off(f->model, vm)) {
		doc_fact(d, "State", STYLE_ALARM, "down");
		doc_factf(d, "", "Its host %s is off, so the data below is old.",
		    host_name(f, vm->host));
		return;
	}
	state(d, f, vm);
	if (vm->state == VM_MIGRATING) {
		vm_route(vm, &from, &to);
		doc_factf(d, "Migrates", "from %s to %s", host_name(f, from),
		    host_name(f, to));
	}
	if (vm->state == VM_GONE && !vm_has_crashed(vm) &&
	    !fates_is_stopped(f->model, vm)) {
		text_age(age, mono_diff_ms(f->now, vm->gone_since));
		doc_factf(d, "Gone", "%s ago: it reboots, moves, or was "
		    "stopped", age);
	}
	if (vm->host >= model_nhosts(f->model) ||
	    !model_vm_stale(f->model, vm))
		return;
	text_age(age, mono_diff_ms(f->now,
	    model_host(f->model, vm->host)->last));
	doc_fact(d, "", STYLE_WARN,
	    hostoff_is(f->model, model_host(f->model, vm->host)) ?
	    "The data below is stale: its host is off." :
	    "The data below is stale: its host is "
	    "unreachable, and the VM may or may not be running.");
	if (model_host(f->model, vm->host)->seen)
		doc_factf(d, "Last answer", "%s ago", age);
}

static const char *
role_text(enum copy_role role)
{
	switch (role) {
	case COPY_INCOMING:
		return ", being received";
	case COPY_MIGRATEDAWAY:
		return ", was sent away";
	case COPY_PLAIN:
		break;
	}
	return "";
}

static const char *
flags_text(const struct vm_copy *c)
{
	static const char *const reasons[] = {
		[REASON_POWEROFF] = "shut down: power off",
		[REASON_REBOOT] = "shut down: reboot",
		[REASON_SUSPEND] = "suspended",
		[REASON_CRASH] = "crashed",
		[REASON_WATCHDOG] = "stopped by its watchdog",
		[REASON_SOFT_RESET] = "soft reset",
	};

	if (c->flags & DOM_DYING)
		return "being destroyed";
	if (c->flags & DOM_SHUTDOWN)
		return c->reason >= REASON_POWEROFF &&
		    c->reason <= REASON_SOFT_RESET ? reasons[c->reason] :
		    "shut down";
	if (c->flags & DOM_PAUSED)
		return "paused";
	return c->flags & DOM_RUNNING ? "running" : "running (idle)";
}

static void
copy_figures(struct doc *d, const struct vm_copy *c)
{
	char a[TEXT_MAX], b[TEXT_MAX], e[TEXT_MAX], g[TEXT_MAX];

	a[0] = '\0';
	if (c->cpu_pm >= 0)
		snprintf(a, sizeof a, ", %d.%02d busy", (int)(c->cpu_pm / 1000),
		    (int)(c->cpu_pm % 1000 / 10));
	doc_factf(d, "vCPUs", "%d of %d%s", c->vcpus,
	    c->vcpus_max > 0 ? c->vcpus_max : c->vcpus, a);
	text_kib(a, c->mem_kb);
	text_kib(b, c->maxmem_kb);
	doc_factf(d, "Memory", "%s, at most %s", a,
	    c->maxmem_kb == INT64_MAX ? "without limit" : b);
	text_rate(a, c->net_rx);
	text_rate(b, c->net_tx);
	text_rate(e, c->disk_rd);
	text_rate(g, c->disk_wr);
	doc_factf(d, "Network", "receives %s/s, sends %s/s", a, b);
	doc_factf(d, "Disk", "reads %s/s, writes %s/s", e, g);
}

/* Where it is open on this machine. */
static void
screen(struct doc *d, const struct vncview *v)
{
	if (v != NULL)
		doc_factf(d, "Screen", "open at 127.0.0.1:%d, %zu "
		    "viewer%s", v->vnc->port, v->vnc->viewers,
		    words_plural(v->vnc->viewers));
}

static void
copies(struct doc *d, const struct frame *f, const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];
		char title[400], date[TEXT_MAX], up[TEXT_MAX];

		snprintf(title, sizeof title, "Domain %u on %s%s", c->domid,
		    host_name(f, c->host), role_text(c->role));
		doc_title(d, title);
		doc_factf(d, "State", "%s, %s", flags_text(c),
		    vm_type_name(c->type));
		copy_figures(d, c);
		if (c == vm_main(vm)) {
			detail_slow_put_figures(d, f, vm);
			doc_fact(d, "vCPU seconds", STYLE_NORMAL, vm->detail.vcpu_s);
		}
		if (c->start_s >= 0) {
			int64_t s = uptime_of_guest_s(f->model, vm, c, f->now);

			/* By the console's clock; its host's may be wrong. */
			text_date(date, model_host(f->model,
			    c->host)->last_wall_ms - 1000 *
			    uptime_of_guest_s(f->model, vm, c, MONO_ZERO));
			text_uptime(up, s);
			doc_factf(d, "Started", "%s, %s ago", date, up);
		}
		if (c->vnc_port > 0)
			doc_factf(d, "VNC", "port %d", c->vnc_port);
		if (i == vm->main && f->vncs != NULL)
			screen(d, vncviews_of(f->vncs, vm->id));
	}
}

/* What somebody should bring in step before the VM has to start elsewhere: a
 * cluster whose hosts all have the same says nothing here. */
static void
differences(struct doc *d, const struct frame *f, const struct vm *vm)
{
	enum { SHOWN = 64 };
	struct def_place v[SHOWN];
	size_t n = def_spread(v, SHOWN, f->model, vm);

	for (size_t i = 0; i < n && i < SHOWN; i++) {
		struct def_changes c;
		struct buf keys = BUF_INIT(TEXT_MAX);

		if (defpending_lacks(f->model, vm, v[i].host))
			doc_factf(d, "Outdated", "on %s; it gets the change before the "
			    "VM starts there", host_name(f, v[i].host));
		if (v[i].how != DEF_DIFFERS)
			continue;
		def_diff(&c, def_of_vm(f->model, vm, MODEL_NONE), v[i].def);
		for (size_t k = 0; k < c.n; k++)
			buf_printf(&keys, "%s%s", k > 0 ? ", " : "",
			    c.v[k].key);
		doc_factf(d, "Differs", "on %s: %s", host_name(f, v[i].host),
		    keys.len != 0 ? keys.p : "in many settings");
		def_changes_free(&c);
		buf_free(&keys);
	}
}

static void
definition(struct doc *d, const struct frame *f, const struct vm *vm)
{
	char mem[TEXT_MAX];

	doc_title(d, "Definition");
	who(d, f, vm);
	if (!vm->defined)
		return;
	if (vm->def_path != NULL)
		doc_factf(d, "File", "%s on %s", vm->def_path,
		    host_name(f, vm->def_host));
	text_kib(mem, vm->def_mem_kb);
	doc_fact(d, "Memory", STYLE_NORMAL, mem);
	if (vm->def_vcpus >= 0)
		doc_factf(d, "vCPUs", "%d", vm->def_vcpus);
	doc_fact(d, "Type", STYLE_NORMAL, vm_type_name(vm->def_type));
	differences(d, f, vm);
}

/* They grow into the lines that the screen has to spare. */
static void
graphs(struct doc *d, const struct frame *f, const struct vm *vm, int spare)
{
	enum { USUAL_H = 10 };
	const struct vm_copy *c = vm_main(vm);
	struct graph g[GRAPHS];
	struct recorded_loads room;
	size_t n = graph_of_vm(g, vm);

	graph_recorded_vm(g, n, &room, f->model, vm->id);
	for (size_t i = 0; i < n && model_vm_stale(f->model, vm); i++)
		g[i].style = STYLE_STALE;
	if (c == NULL)
		return;
	if (spare <= USUAL_H) {
		graph_put(d, g, n, &model_host(f->model, c->host)->when, f->now);
		return;
	}
	doc_need(d, spare);
	graph_grid(&d->c, (struct rect){ 0, d->y, d->c.w, spare }, g, n,
	    &model_host(f->model, c->host)->when, f->now);
	d->y += spare;
}

/* What happened to it, or to its host. */
static void
events(struct doc *d, const struct frame *f, uint32_t host, uint32_t vm)
{
	const struct log_entry *e;
	int shown = 0;

	for (size_t i = 0; shown < 20 && (e = model_log(f->model, i)) != NULL;
	     i++) {
		char when[TEXT_MAX];

		if (vm != MODEL_NONE ? e->vm != vm : e->host != host)
			continue;
		if (shown++ == 0)
			doc_title(d, "Events, newest first");
		text_when(when, e->wall_ms, f->wall_ms);
		doc_fact(d, when, e->level == NOTE_ALARM ? STYLE_ALARM :
		    e->level == NOTE_WARNING ? STYLE_WARN : STYLE_NORMAL,
		    e->text);
	}
	if (shown > 0)
		doc_text(d, 1, STYLE_FAINT, "Tab 4 shows everything.");
}

static void
summary(struct doc *d, const struct frame *f, const struct vm *vm)
{
	struct buf text;

	if (!notice_is_followed(f->model) || lost_is(f->model, vm))
		return;
	doc_title(d, protection_has_gap(f->model, vm) ? "Not protected" :
	    "Protected");
	for (enum vmsummary_line i = 0; i < VMSUMMARY_LINES; i++) {
		bool warns;

		buf_init(&text, VMSUMMARY_MAX);
		warns = vmsummary_put(&text, i, ":", vm, f->model);
		if (text.len > 0)
			doc_fact(d, vmsummary_labels[i],
			    warns ? STYLE_WARN : STYLE_NORMAL, text.p);
		buf_free(&text);
	}
}

static void
silence(struct doc *d, const struct frame *f, const struct vm *vm)
{
	const struct notice *n = notice_find(f->model, NOTICE_SILENCE,
	    vm->cluster, vm->name);
	char text[SILENCE_TEXT];

	if (n != NULL)
		doc_fact(d, "Silenced", STYLE_WARN,
		    silence_text(text, n, f->model));
}

static void
detail_vm(struct doc *d, const struct frame *f, const struct layer *l)
{
	const struct vm *vm = model_vm(f->model, l->about.id);
	struct cards cards;
	struct doc rest;

	if (vm == NULL) {
		doc_text(d, 1, STYLE_NORMAL, "This VM is no longer known: it "
		    "has no domain and no definition on any reachable host.");
		events(d, f, MODEL_NONE, l->about.id);
		return;
	}
	detail_slow_put(d, f, vm);
	where(d, f, vm);
	addresses(d, f, vm);
	doc_fact(d, "Description", STYLE_NORMAL, vm_description(vm));
	silence(d, f, vm);
	detail_jobs(d, f, vm);
	doc_init(&rest, d->c.w, d->c.ascii);
	cards_begin(&cards, &rest, f->ui->reader);
	summary(cards_next(&cards), f, vm);
	copies(cards_next(&cards), f, vm);
	definition(cards_next(&cards), f, vm);
	detail_devices(cards_next(&cards), &vm->detail);
	events(cards_next(&cards), f, MODEL_NONE, vm->id);
	cards_end(&cards);
	if (!l->no_graphs && vm->ncopies > 0)
		graphs(d, f, vm, d->page - d->y - rest.y);
	else
		doc_blank(d);
	doc_need(d, rest.y);
	canvas_blit(&d->c, (struct rect){ 0, d->y, d->c.w, rest.y }, &rest.c, 0);
	for (int i = 0; i < rest.y; i++)
		doc_blank(d);
	doc_free(&rest);
}

/* --- The view --------------------------------------------------------------------- */

static void
detail_build(struct doc *d, const struct frame *f, const struct layer *l)
{
	char wrong[1600];

	if (trouble_sentence(f, l->about, wrong, sizeof wrong)) {
		doc_text(d, 1, l->about.kind == ROW_VM ? STYLE_ALARM :
		    STYLE_WARN, wrong);
	}
	switch (l->about.kind) {
	case ROW_CLUSTER:
		detail_cluster(d, f, l->about.id);
		break;
	case ROW_HOST:
	case ROW_DOM0:
		detail_host_put(d, f, l);
		events(d, f, l->about.id, MODEL_NONE);
		break;
	case ROW_VM:
		detail_vm(d, f, l);
		break;
	case ROW_SERVICE:
		detail_service(d, f, l->about.id);
		break;
	case ROW_DORMANT:
		detail_dormant(d, f, l->about);
		break;
	}
}

static void
detail_title(char *out, size_t size, const struct frame *f,
    const struct layer *l)
{
	const struct vm *vm;

	switch (l->about.kind) {
	case ROW_CLUSTER:
		snprintf(out, size, "Cluster %s",
		    model_conf(f->model)->clusters[l->about.id].name);
		break;
	case ROW_HOST:
	case ROW_DOM0:
		snprintf(out, size, "Host %s", host_name(f, l->about.id));
		break;
	case ROW_VM:
		vm = model_vm(f->model, l->about.id);
		snprintf(out, size, "VM %s", vm != NULL ? vm->name : "");
		break;
	case ROW_SERVICE:
		snprintf(out, size, "Check");
		break;
	case ROW_DORMANT:
		snprintf(out, size, "Stopped VMs%s%s",
		    l->about.host < model_nhosts(f->model) ? " of " : "",
		    l->about.host < model_nhosts(f->model) ?
		    host_name(f, l->about.host) : "");
		break;
	}
}

const struct view view_detail = {
	.name = "details",
	.ctx = CTX_DETAIL,
	.build = detail_build,
	.title = detail_title,
};
