/* Everything that is known of one cluster or host, in full sentences where
 * something is wrong; VMs are in view_detail_vm.c. */
#include "core/model/hoststate.h"
#include "core/protect/health.h"
#include "tui/views/view.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm.h"
#include "core/base/words.h"
#include "core/jobs/maintenance.h"
#include "core/model/crash.h"
#include "core/model/room.h"
#include "core/planner/prospect.h"
#include "tui/table/graph_recorded.h"
#include "tui/table/rows.h"
#include "tui/term/text.h"
#include "tui/views/detail_list.h"
#include "tui/widgets/cards.h"

enum { MAINTENANCE_BYTES = 1 << 16 };

/* --- What is wrong ------------------------------------------------------------- */

static bool
host_trouble(const struct frame *f, const struct host *h, char *out,
    size_t size)
{
	const char *why = h->reason != NULL ? h->reason : "no reason given";
	char age[TEXT_MAX];

	if (hostoff_is(f->model, h)) {
		snprintf(out, size, "%s is off: %s", h->name,
		    hoststate_reason(f->model, h));
		return true;
	}
	text_age(age, mono_diff_ms(f->now, host_fine_until(h)));
	switch (h->health) {
	case HOST_LIVE:
		if (h->note == NULL)
			return false;
		snprintf(out, size, "%s: %s", h->name, h->note);
		return true;
	case HOST_WAITING:
		return false;
	case HOST_STALE:
		snprintf(out, size, "%s: no metrics for %s, though its link is "
		    "%s", h->name, age, link_state_name(h->link));
		return true;
	case HOST_DOWN:
	case HOST_REFUSED:
		snprintf(out, size, "%s: %s", h->name, why);
		return true;
	}
	return false;
}

/* Of a VM whose domain is gone, or stuck in a reboot. */
static bool
crash_trouble(const struct frame *f, const struct vm *vm, char *out, size_t size)
{
	char when[TEXT_MAX] = "", cause[CRASH_CAUSE];
	struct crash c;

	if (!crash_of(&c, f->model, vm))
		return false;
	if (c.in_reboot) {
		snprintf(out, size, "%s failed to reboot: %s.", vm->name,
		    crash_cause(cause, &c));
		return true;
	}
	if (c.at_ms != 0)
		text_when(when, c.at_ms, f->wall_ms);
	snprintf(out, size, "%s crashed%s%s. :console %s --log shows its last "
	    "output.", vm->name, c.at_ms != 0 ? " at " : "", when, vm->name);
	return true;
}

static bool
vm_trouble(const struct frame *f, const struct vm *vm, char *out, size_t size)
{
	char where[600];

	model_places(where, sizeof where, f->model, vm);
	switch (vm->conflict) {
	case CONFLICT_UUID:
		snprintf(out, size, "%s RUNS TWICE: on %s. If both "
		    "write to one disk it is being destroyed: find out which "
		    "is right and destroy or pause the other, at once.",
		    vm->name, where);
		return true;
	case CONFLICT_MAYBE:
		snprintf(out, size, "%s MAY RUN TWICE: on %s, but the metrics "
		    "of one host are old. Make sure on that host before "
		    "anything is started.", vm->name, where);
		return true;
	case CONFLICT_NAME:
		snprintf(out, size, "Another VM of this cluster runs with the "
		    "name %s: one of them was copied or renamed, and xl "
		    "commands by name may hit either.", vm->name);
		return true;
	case CONFLICT_NONE:
		break;
	}
	if (vm->state != VM_CRASHED || vm_main(vm)->stuck)
		return crash_trouble(f, vm, out, size);
	snprintf(out, size, "%s crashed; its domain is still on %s.",
	    vm->name, where);
	return true;
}

/* What the row's state does not say: a figure over its limit, a VM that is
 * missing. */
static bool
alarm_trouble(const struct frame *f, struct row_id id, char *out, size_t size)
{
	bool is_vm = id.kind == ROW_VM;
	const struct alarm *x = NULL;

	if (f->alarms != NULL && (is_vm || id.kind == ROW_HOST))
		x = alarms_about(f->alarms, id.host,
		    is_vm ? id.id : MODEL_NONE);
	if (x != NULL)
		alarm_sentence(x, out, size);
	return x != NULL;
}

static bool
own_trouble(const struct frame *f, struct row_id id, char *out, size_t size)
{
	const struct vm *vm;

	switch (id.kind) {
	case ROW_HOST:
	case ROW_DOM0:
		return id.id < model_nhosts(f->model) && host_trouble(f,
		    model_host(f->model, id.id), out, size);
	case ROW_VM:
		vm = model_vm(f->model, id.id);
		return vm != NULL && vm_trouble(f, vm, out, size);
	case ROW_CLUSTER:
	case ROW_SERVICE:
	case ROW_DORMANT:
		break;
	}
	return false;
}

/* A live host's note is the least of its troubles. */
bool
trouble_sentence(const struct frame *f, struct row_id id, char *out,
    size_t size)
{
	bool live = id.kind == ROW_HOST && id.id < model_nhosts(f->model) &&
	    model_host(f->model, id.id)->health == HOST_LIVE;

	return (live && alarm_trouble(f, id, out, size)) ||
	    own_trouble(f, id, out, size) || alarm_trouble(f, id, out, size);
}

/* --- Host ---------------------------------------------------------------------- */

static void
host_link(struct doc *d, const struct frame *f, const struct host *h)
{
	const struct conf_host *conf = &model_conf(f->model)->hosts[h->id];
	char age[TEXT_MAX];

	doc_title(d, "Link");
	if (h->health == HOST_LIVE || h->trouble_since.ns == MONO_NEVER.ns) {
		text_age(age, mono_diff_ms(f->now, h->since));
		doc_factf(d, "State", "%s, link %s for %s", host_health_name(
		    h->health), link_state_name(h->link), age);
	} else { /* each attempt gives the link another state */
		text_age(age, mono_diff_ms(f->now, host_fine_until(h)));
		doc_factf(d, "State", "%s for %s, link %s", hoststate_name(
		    f->model, h), age, link_state_name(h->link));
	}
	doc_fact(d, "Reason", STYLE_WARN, hoststate_reason(f->model, h));
	doc_fact(d, "Note", STYLE_WARN, h->note);
	doc_factf(d, "Address", "%s%s%s", conf->user != NULL ? conf->user : "",
	    conf->user != NULL ? "@" : "",
	    conf->address != NULL ? conf->address : h->name);
	doc_fact(d, "Transport", STYLE_NORMAL, h->transport);
	doc_fact(d, "Observer", STYLE_NORMAL, h->observer);
	if (h->link == LINK_DOWN && h->retry.ns != INT64_MAX) {
		text_age(age, mono_diff_ms(h->retry, f->now));
		doc_factf(d, "Next try", "in %s (r tries now)", age);
	}
	if (h->seen) {
		char date[TEXT_MAX];

		text_date(date, h->last_wall_ms);
		text_age(age, mono_diff_ms(f->now, h->last));
		doc_factf(d, "Last answer", "%s, %s ago", date, age);
	} else {
		doc_fact(d, "Last answer", STYLE_NORMAL, "none yet");
	}
}

static void
host_health(struct doc *d, const struct frame *f, uint32_t host, const char *title,
    const char *kind)
{
	char text[2 * OBS_TEXT_MAX];
	size_t n = 0;

	for (struct health_row r = { NULL }; health_next(&r, f->model, host, kind);) {
		if (n++ == 0)
			doc_title(d, title);
		snprintf(text, sizeof text, "%s: %s", r.fact->key, r.text);
		doc_fact(d, r.word, r.level == NOTE_INFO ? STYLE_NORMAL : STYLE_WARN, text);
	}
}

static void
host_machine(struct doc *d, const struct host *h)
{
	const struct obs_host *o = &h->facts;
	char up[TEXT_MAX];

	doc_title(d, "Machine");
	doc_fact(d, "Hostname", STYLE_NORMAL, o->hostname);
	if (o->xen_version != NULL)
		doc_factf(d, "Xen", "%s%s%s", o->xen_version,
		    o->scheduler != NULL ? ", scheduler " : "",
		    o->scheduler != NULL ? o->scheduler : "");
	doc_fact(d, "Statistics", STYLE_NORMAL, o->stats);
	doc_fact(d, "Can run", STYLE_NORMAL, o->virt_caps);
	doc_fact(d, "dom0's kernel", STYLE_NORMAL, o->kernel);
	if (o->cpus > 0 && o->cpu_mhz > 0)
		doc_factf(d, "Processors", "%d at %d MHz", o->cpus,
		    o->cpu_mhz);
	else if (o->cpus > 0)
		doc_factf(d, "Processors", "%d", o->cpus);
	if (o->nodes > 0)
		doc_factf(d, "NUMA nodes", "%d", o->nodes);
	if (o->load_pm >= 0)
		doc_factf(d, "Load", "%d.%02d (dom0, 1 min)",
		    o->load_pm / 1000, o->load_pm % 1000 / 10);
	if (o->uptime_s >= 0) {
		text_uptime(up, o->uptime_s);
		doc_fact(d, "Uptime", STYLE_NORMAL, up);
	}
	doc_fact(d, "Boot id", STYLE_FAINT, o->boot_id);
}

static void
host_use(struct doc *d, const struct frame *f, const struct host *h)
{
	const struct obs_host *o = &h->facts;
	const struct sum *s = &f->rows->host[h->id];
	char all[TEXT_MAX], left[TEXT_MAX], claimed[TEXT_MAX];

	doc_title(d, "Use");
	text_kib(left, o->free_kb);
	if (o->mem_kb > 0 && o->free_kb >= 0) {
		text_part(all, host_used_kb(h), o->mem_kb);
		doc_factf(d, "Memory", "%s used, free %s", all, left);
	} else {
		text_kib(all, o->mem_kb);
		doc_factf(d, "Memory", "%s, free %s", all, left);
	}
	if (room_reclaimable_kb(f->model, h) > 0) {
		text_kib(left, room_reclaimable_kb(f->model, h));
		doc_factf(d, "Autoballoon", "%s more can come from dom0", left);
	}
	if (model_defs(f->model, h->id) != NULL)
		doc_fact(d, "Unreadable", STYLE_WARN,
		    model_defs(f->model, h->id)->note);
	if (o->claimed_kb > 0) {
		text_kib(claimed, o->claimed_kb);
		doc_factf(d, "Claimed", "%s by VMs being built", claimed);
	}
	text_kib(all, h->doms_kb);
	if (h->nsworn == 0) /* else they are gone from these figures */
		doc_factf(d, "VMs", "%u domains with %s and %u vCPUs; %u in "
		    "the tree", h->ncopies, all, s->vcpus, s->vms);
	text_kib(all, h->dom0.mem_kb);
	text_percent(left, h->dom0_cpu_pm > 0 && h->dom0.vcpus > 0 ?
	    h->dom0_cpu_pm / h->dom0.vcpus : h->dom0_cpu_pm);
	doc_factf(d, "dom0", "%s, %d vCPUs, CPU %s%%", all, h->dom0.vcpus,
	    left);
}

static void
host_graphs(struct doc *d, const struct frame *f, const struct host *h)
{
	struct recorded_loads room;
	struct graph g[GRAPHS];
	size_t n = graph_of_host(g, h);

	graph_recorded_host(g, n, &room, f->model, h->id);
	graph_put(d, g, n, &h->when, f->now);
}

static void
host_state(struct doc *d, const struct frame *f, const struct host *h)
{
	unsigned n = f->rows->host[h->id].running;
	char up[TEXT_MAX], text[100];

	text_uptime(up, h->facts.uptime_s);
	snprintf(text, sizeof text, "live, up %s, runs %u VM%s", up, n,
	    words_plural(n));
	doc_fact(d, "State", STYLE_GOOD, text);
}

static void
if_hosts_die(struct doc *d, const struct frame *f, uint32_t id)
{
	const struct prospect_cluster *p = &f->prospects->clusters[id];
	char text[500];

	prospect_cluster_text(text, sizeof text, p, f->model);
	if (text[0] != '\0')
		doc_fact(d, "If hosts fail", p->can.verdict == SURVIVE_YES ?
		    STYLE_NORMAL : STYLE_WARN, text);
	if (!p->known || p->worst == MODEL_NONE)
		return;
	prospect_text(text, sizeof text, &f->prospects->hosts[p->worst],
	    f->model);
	doc_factf(d, "Worst case", "%s: %s",
	    model_host(f->model, p->worst)->name, text);
}

static void
if_host_dies(struct doc *d, const struct frame *f, const struct host *h)
{
	bool live = h->health == HOST_LIVE;
	const struct prospect *p;
	char text[500];

	if (f->prospects == NULL || (!live && h->ncopies == 0))
		return;
	p = &f->prospects->hosts[h->id];
	prospect_text(text, sizeof text, p, f->model);
	if (text[0] != '\0')
		doc_fact(d, live ? "If it fails" : "If it is down",
		    p->out.lost > 0 ? STYLE_WARN : STYLE_NORMAL, text);
}

/* Since when and why, and who is waited for, a line each. */
static void
host_maintenance(struct doc *d, const struct frame *f, const struct host *h)
{
	char date[TEXT_MAX];
	struct buf out = BUF_INIT(MAINTENANCE_BYTES);

	if (!host_kept_empty(h))
		return;
	text_date(date, h->kept_ms);
	maintenance_text(&out, f->model, h->id, date);
	doc_title(d, "Maintenance");
	for (char *s = out.p, *end; s != NULL && *s != '\0'; s = end) {
		end = s + strcspn(s, "\n");
		if (*end != '\0')
			*end++ = '\0';
		doc_text(d, 1, STYLE_NORMAL, s);
	}
	buf_free(&out);
}

void
detail_host_put(struct doc *d, const struct frame *f, const struct layer *l)
{
	uint32_t id = l->about.id;
	const struct host *h = model_host(f->model, id);
	bool server = conf_is_server(model_conf(f->model), id);
	bool link_first = h->health != HOST_LIVE || server;
	struct cards cards;
	char text[400];

	if (!link_first)
		host_state(d, f, h);
	host_maintenance(d, f, h);
	if (link_first)
		host_link(d, f, h);
	if (!h->seen)
		return;
	if (advise_sentence(f, id, text, sizeof text))
		doc_fact(d, "Next step", STYLE_WARN, text);
	if (!server)
		if_host_dies(d, f, h);
	if (!link_first && !l->no_graphs)
		host_graphs(d, f, h);
	if (!link_first)
		detail_list_vms(d, f, id);
	if (h->health != HOST_LIVE) {
		doc_blank(d);
		doc_text(d, 1, STYLE_WARN, "The data below is stale: it is "
		    "from the host's last report.");
		detail_list_vms(d, f, id);
	}
	cards_begin(&cards, d, f->ui->reader || server);
	host_health(cards_next(&cards), f, id, "Storage and network", HEALTH_OF_HOST);
	host_health(cards_next(&cards), f, id, "Shares", HEALTH_OF_SHARES);
	host_health(cards_next(&cards), f, id, "Pacemaker", HEALTH_OF_PACEMAKER);
	if (server)
		return;
	host_use(cards_next(&cards), f, h);
	if (!link_first)
		host_link(cards_next(&cards), f, h);
	host_machine(cards_next(&cards), h);
	cards_end(&cards);
	if (link_first && !l->no_graphs)
		host_graphs(d, f, h);
	detail_topology(d, &h->facts);
}

void
detail_cluster(struct doc *d, const struct frame *f, uint32_t id)
{
	const struct conf_cluster *conf = &model_conf(f->model)->clusters[id];
	const struct sum *s = &f->rows->cluster[id];
	const char *of = s->live < s->hosts ? ", on live hosts" : "";
	char text[TEXT_MAX];

	doc_title(d, "Cluster");
	doc_factf(d, "VMs", "%u running, %u known", s->running, s->vms);
	if (s->unsure > 0)
		doc_factf(d, "", "%u more may run on unreachable hosts",
		    s->unsure);
	if (s->crashed > 0) {
		char crashed[40];

		snprintf(crashed, sizeof crashed, "%u CRASHED", s->crashed);
		doc_fact(d, "", STYLE_ALARM, crashed);
	}
	text_part(text, s->used_kb, s->mem_kb);
	doc_factf(d, "Memory", "%s used%s", text, of);
	text_percent(text, s->cpus > 0 ? s->cpu_pm / s->cpus : -1);
	doc_factf(d, "Processors", "%lld, in use %s%%%s; %u vCPUs",
	    (long long)s->cpus, text, of, s->vcpus);
	if (f->prospects != NULL)
		if_hosts_die(d, f, id);
	if (conf->production)
		doc_fact(d, "Production", STYLE_WARN, "yes");
	if (conf->read_only)
		doc_fact(d, "Read-only", STYLE_NORMAL, "yes");
	if (conf->file != NULL)
		doc_factf(d, "Defined in", "%s:%d", conf->file, conf->line);
	detail_list_hosts(d, f, id);
}
