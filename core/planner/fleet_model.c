/* From the model and the rules to a fleet. Each pattern is matched once and each
 * VM looked at once: a plan for 20,000 of them is made while somebody waits. */
#include "core/planner/fleet_model.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/cutmove.h"
#include "core/model/defdiff.h"
#include "core/model/driverdom.h"
#include "core/model/libvirt.h"
#include "core/model/model_twin.h"
#include "core/model/move_window.h"
#include "core/config/reach.h"
#include "core/config/ready.h"
#include "core/model/vmrule.h"
#include "core/protect/mirrorfault.h"
#include "core/protect/verdict.h"
#include "core/protect/drbdside.h"
#include "core/model/room.h"
#include "core/model/startorder.h"
#include "core/planner/fleet_devices.h"
#include "core/model/wanted.h"

struct maker {
	struct fleet *f;
	const struct model *m;
	const struct conf *conf;
	uint32_t cluster;
	struct reach reach;
	struct globs names;   /* of its VMs; ids: their place in the model */
	uint32_t *place;      /* by the model's host: the fleet's */
	uint64_t *hvm;        /* hosts that run guests other than PV */
	bool all_hvm;         /* all do */
	bool shadow;          /* and can all take a live PV guest */
	bool drbd;            /* some host reports a resource */
	bool libvirt;         /* some host reports a VM of libvirt */
	bool told;            /* some host has said what it can start */
	struct move_window window;
	/* By a VM's place in names: the group that had it last; and those of
	 * the present one. */
	const struct conf_group **in;
	uint32_t *found;
	const struct fleet_plannedvm *plannedvms; /* they follow those of names */
	size_t nplannedvms;
	struct arena mem;     /* until the fleet is sealed */
};

/* --- Hosts ----------------------------------------------------------------------- */

/* Which hosts have the same word for their processors; there are few words. */
static uint32_t
kind_of(const struct maker *k, uint32_t host)
{
	const char *kind = k->conf->hosts[host].cpu_kind;

	for (uint32_t i = 0; kind != NULL && i < host; i++) {
		const struct conf_host *h = &k->conf->hosts[i];

		if (h->cluster == k->cluster && h->cpu_kind != NULL &&
		    strcmp(h->cpu_kind, kind) == 0)
			return i + 1;
	}
	return kind != NULL ? host + 1 : 0;
}

static int32_t
vcpus_max(int32_t cpus, int overcommit)
{
	int64_t n = (int64_t)cpus * overcommit;

	return overcommit == 0 || n > INT32_MAX ? INT32_MAX : (int32_t)n;
}

/* A link may break and be back in a second, and nobody has died. */
static bool
is_silent(const struct model *m, const struct host *h)
{
	enum { SILENT_MS = 10000 };

	return h->trouble_since.ns != MONO_NEVER.ns && (!h->seen ||
	    h->recalled || mono_diff_ms(model_now(m), h->trouble_since) >= SILENT_MS);
}

static enum fleet_use
use_of(const struct host *h, bool empty, bool known)
{
	return empty ? FLEET_EMPTY : known && h->health == HOST_LIVE ?
	    FLEET_OPEN : FLEET_CLOSED;
}

/* What a dead host said of its memory is as of then: so is what those had of it that
 * run elsewhere now. */
static int64_t
left_behind_kb(const struct host *h)
{
	int64_t kb = 0;

	for (size_t i = 0; i < h->nsworn; i++)
		kb += h->sworn[i].mem_kb;
	return kb;
}

static void
add_host(struct maker *k, const struct host *h)
{
	const struct conf_host *c = &k->conf->hosts[h->id];
	struct fleet_host *x = fleet_add_host(k->f, h->name);
	uint32_t at = (uint32_t)k->f->nhosts - 1;
	int64_t left = 0;
	bool known = room_left_kb(&left, k->m, h) && h->facts.cpus > 0;

	k->place[h->id] = at;
	x->id = h->id;
	x->use = use_of(h, host_kept_empty(h), known);
	x->silent = is_silent(k->m, h);
	/* What its VMs have is added with them. */
	x->mem_kb = left + left_behind_kb(h);
	x->cpus = h->facts.cpus > c->cpu_reserve ?
	    h->facts.cpus - c->cpu_reserve : 0;
	x->vcpus_max = vcpus_max(x->cpus,
	    k->conf->clusters[k->cluster].cpu_overcommit);
	x->kind = kind_of(k, h->id);
	k->drbd |= drbdside_any(k->m, h->id);
	k->libvirt |= libvirt_has_vms(k->m, h->id);
	k->told = k->told || model_defs(k->m, h->id) != NULL;
	/* What a host has not said yet is no reason against it. */
	if (h->facts.virt_caps == NULL || host_has_cap(h, "hvm"))
		k->hvm[at / 64] |= UINT64_C(1) << (at % 64);
	else
		k->all_hvm = false;
	if (host_lacks_shadow(h))
		k->shadow = false;
}

/* --- Where a VM may be -------------------------------------------------------------- */

static uint64_t *
new_bits(struct maker *k)
{
	return arena_array(&k->mem, k->f->nhosts / 64 + 1, sizeof(uint64_t));
}

/* Its devices, or the only file that it is made from, are there. */
static const uint64_t *
only_host(struct maker *k, uint32_t at)
{
	uint64_t *bits = new_bits(k);

	if (at != FLEET_NONE)
		bits[at / 64] |= UINT64_C(1) << (at % 64);
	return bits;
}

static const uint64_t *
allow(struct maker *k, const struct reach_rule *r, enum vm_type type)
{
	uint64_t *bits;

	if (k->all_hvm || type == VM_TYPE_PV || type == VM_TYPE_UNKNOWN)
		return r->allowed;
	bits = new_bits(k);
	for (size_t i = 0; i <= k->f->nhosts / 64; i++)
		bits[i] = k->hvm[i] &
		    (r->allowed != NULL ? r->allowed[i] : UINT64_MAX);
	return bits;
}

/* Once its host is gone, the other sides decide. One that has outdated its peer
 * may have been forced by an operator. */
static bool
is_lossless(const struct model *m, const struct vm *vm)
{
	char path[DISK_PATH_MAX];
	struct mirror_side s;
	struct mirror mirror;
	struct verdict_refuge refuge;
	struct gap gap;

	if (mirror_of(&mirror, m, vm) == MIRROR_NONE || !mirror.fenced ||
	    mirrorfault_of_verify(m, vm) != NULL)
		return false;
	if (vm->ncopies > 0 && !model_vm_stale(m, vm)) {
		verdict_failover(&gap, &refuge, m, vm);
		return refuge.lossless;
	}
	for (size_t at = 0; mirror_next_disk(path, mirror_def(m, vm), &at);)
		if (!mirror_peer_side(&s, m, mirror.host, path) ||
		    mirror_side_is_ahead(&s))
			return false;
	return true;
}

/* Of the allowed hosts, its own and those with current DRBD data. */
static void
require_data(struct maker *k, struct fleet_vm *x, const struct vm *vm)
{
	const struct def *d = def_of_vm(k->m, vm, MODEL_NONE);
	uint64_t *bits = new_bits(k);
	struct err why = { 0 };
	bool elsewhere = false;

	for (uint32_t i = 0; i < k->f->nhosts; i++)
		if (reach_has(x->allowed, i) && (i == x->at ||
		    drbdside_check(k->m, k->f->hosts[i].id, d, NULL, &why) == 0)) {
			bits[i / 64] |= UINT64_C(1) << (i % 64);
			elsewhere |= i != x->at;
		}
	x->allowed = bits;
	x->lossless = elsewhere && is_lossless(k->m, vm);
	if (!elsewhere && why.kind != ERR_NONE)
		x->claimed = arena_strdup(&k->mem, why.msg);
}

/* --- VMs -------------------------------------------------------------------------- */

/* A reboot takes the domain away for some seconds: it counts as there. */
static bool
is_returning(const struct vm *vm)
{
	return vm->state == VM_GONE && !vm->cut_off;
}

static bool
is_wanted(const struct model *m, const struct vm *vm)
{
	enum tristate start = vm->conf != NULL ? vm->conf->autostart : TRI_AUTO;
	const struct vm_copy *c = vm_main(vm);

	if (vmrule_is_disposable(model_conf(m), vm) &&
	    (c == NULL || model_vm_stale(m, vm)))
		return false;
	if (start == TRI_YES || is_returning(vm))
		return true;
	if (c == NULL)
		return start == TRI_AUTO && (vm->cut_off || wanted_is_lost(m, vm));
	return vm->state != VM_SHUTDOWN || c->reason != REASON_POWEROFF;
}

/* What xl takes for a definition that does not say (libxl_create.c). */
enum { DEFAULT_KB = 32 * 1024 };

static void
measure_memory(struct fleet_vm *x, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	enum vm_type type = c != NULL ? c->type : vm->def_type;
	int32_t vcpus = c != NULL && c->vcpus_max > 0 ? c->vcpus_max : x->vcpus;

	x->start_kb = room_needed_kb(type, vm->def_mem_kb >= 0 ?
	    vm->def_mem_kb : DEFAULT_KB, vm->def_maxmem_kb, vcpus);
	x->mem_kb = c != NULL && c->mem_kb >= 0 ?
	    room_needed_kb(type, c->mem_kb, c->maxmem_kb, vcpus) : x->start_kb;
}

static void
measure(struct fleet_vm *x, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	int32_t vcpus = c != NULL ? c->vcpus : vm->def_vcpus;
	int64_t sum = 0, n = 0;

	x->vcpus = vcpus > 0 ? vcpus : 1;
	measure_memory(x, vm);
	/* One moment says little. */
	for (size_t i = 0; c != NULL && i < 30 && i < vm->cpu.n; i++) {
		int64_t v = history_get(&vm->cpu, i);

		if (v != HISTORY_GAP) {
			sum += v;
			n++;
		}
	}
	x->load = n > 0 ? (int32_t)(sum / n) : -1;
}

/* Or could, if it ran. */
static bool
can_move(const struct maker *k, const struct vm *vm)
{
	if (vm_main(vm) == NULL)
		return !is_returning(vm);
	return vm->state == VM_RUNNING && vm->conflict == CONFLICT_NONE &&
	    model_host(k->m, vm->host)->health == HOST_LIVE;
}

static const char on_its_way[] = "it is already migrating";

static const char *
why_stuck(const struct maker *k, const struct vm *vm)
{
	static const char *const states[] = {
		[VM_PAUSED] = "it is paused",
		[VM_SHUTDOWN] = "it has stopped, and its domain still exists",
		[VM_CRASHED] = "it has crashed",
		[VM_DYING] = "it is shutting down",
		[VM_MIGRATING] = on_its_way,
		[VM_GONE] = "it has just left its host, or is rebooting",
		[VM_DORMANT] = NULL,
	};

	if (vm->ncopies > 0 && model_host(k->m, vm->host)->health != HOST_LIVE)
		return "its host is unreachable";
	if (vm->conflict != CONFLICT_NONE)
		return "it may run twice";
	if (states[vm->state] != NULL)
		return states[vm->state];
	if (vm->pinned)
		return "it uses a device of its host";
	if (vm->conf != NULL && vm->conf->move == MOVES_NEVER)
		return "its rule has move = never";
	return !vm->defined && k->told ? "no reachable host has its "
	    "definition" : NULL;
}

static const struct conf_vm *
entry_of(const struct maker *k, const struct vm *vm)
{
	return k->conf == model_conf(k->m) ? vm->conf :
	    conf_find_vm(k->conf, k->cluster, vm->name);
}

static void
set_rules(struct fleet_vm *x, const struct conf_vm *c, int def_priority)
{
	if (c != NULL || def_priority > 0)
		x->priority = (uint8_t)vm_priority(&(struct vm){ .conf = c,
		    .def_priority = def_priority });
	x->by_priority = c == NULL || c->expendable == TRI_AUTO;
	x->expendable = x->by_priority ? x->priority >= FLEET_EXPENDABLE :
	    c->expendable == TRI_YES;
	x->order = (uint8_t)startorder_of_rule(c);
	if (c == NULL)
		return;
	x->ready = ready_waits(c->ready) ? c->ready : NULL;
	x->ready_s = c->ready_timeout_ms / 1000;
	x->ready_must = c->ready_else == READY_ELSE_STOP;
}

static void
set_moves(struct maker *k, struct fleet_vm *x, const struct vm *vm)
{
	const struct reach_rule *r = reach_of(&k->reach, entry_of(k, vm));
	const struct vm_copy *c = vm_main(vm);
	enum vm_type type = c != NULL ? c->type : vm->def_type;
	int move = vm->conf != NULL ? vm->conf->move : MOVES_AUTO;
	bool free = can_move(k, vm);

	x->prefer = r->prefer;
	x->rank = r->rank;
	x->nprefer = r->nprefer;
	x->live = free && (move == MOVES_AUTO || move == MOVES_LIVE) &&
	    (type != VM_TYPE_PV || k->shadow);
	x->cold = free && (move == MOVES_AUTO || move == MOVES_COLD);
	if (x->cold && !x->live)
		x->only_cold = move == MOVES_COLD ? "its rule requires it" :
		    "it is a PV guest, and some host's Xen has no shadow "
		    "paging";
	x->not_before = arena_strdup(&k->mem,
	    move_window_shut(&k->window, vm));
	x->stuck = why_stuck(k, vm);
	x->leaving = x->stuck == on_its_way;
	if (!vm->pinned && (vm->defined || !k->told)) {
		x->allowed = allow(k, r, type);
		return;
	}
	x->live = x->cold = false;
	x->allowed = only_host(k, vm->pinned && x->at == FLEET_NONE ?
	    k->place[vm->def_host] : x->at);
}

/* No start can be proven safe while a live host has a domain of the VM, and
 * that must not keep the other VMs from being started. */
static const char *
find_claim(struct maker *k, const struct vm *vm)
{
	char text[300];

	if (model_outdated_twin(k->m, vm) != MODEL_NONE)
		return "it runs twice, once on outdated disks";
	if (vm->ncopies < 2 || model_host(k->m, vm->host)->health == HOST_LIVE)
		return NULL;
	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct host *h = model_host(k->m, vm->copies[i].host);

		if (h->health != HOST_LIVE)
			continue;
		snprintf(text, sizeof text, "%.100s has a domain of it", h->name);
		return arena_strdup(&k->mem, text);
	}
	return NULL;
}

/* A VM whose migration has lost a host counts as one of that host's VMs. Its start
 * is then the unpause of a whole domain, or follows the removal of a useless one.
 * Returns whether the VM is of that kind. */
static bool
place_cut(struct maker *k, struct fleet_vm *x, const struct vm *vm)
{
	struct cutmove c;
	uint32_t at;

	if (!cutmove_of(&c, k->m, vm) || c.lost == MODEL_NONE ||
	    (c.cure == CUTMOVE_KEEP && cutmove_goes_on(&c)))
		return false;
	x->cut = cutmove_text(&c);
	x->claimed = NULL;
	x->leaving = false;
	x->stuck = "its migration has lost a host";
	x->wanted |= cutmove_was_running(&c, k->m);
	x->at = k->place[c.lost];
	x->mem_kb = x->start_kb;
	at = c.domain != NULL ? k->place[c.domain->host] : FLEET_NONE;
	if (cutmove_goes_on(&c)) {
		x->mem_kb = x->start_kb = 0;
		x->allowed = only_host(k, at);
	} else if (c.cure == CUTMOVE_REMOVE && c.domain->mem_kb > 0) {
		k->f->hosts[at].mem_kb += c.domain->mem_kb;
	}
	if (cutmove_defers_start(&c))
		x->claimed = "its unfinished move is settled first, which shows "
		    "where its disks are";
	return true;
}

/* What is on its way fills its target's memory bit by bit. */
static void
keep_room(struct maker *k, const struct fleet_vm *x, const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];

		if (c->role == COPY_INCOMING && k->place[c->host] != x->at &&
		    c->mem_kb >= 0 && c->mem_kb < x->mem_kb)
			k->f->hosts[k->place[c->host]].mem_kb -=
			    x->mem_kb - c->mem_kb;
	}
}

/* It keeps its memory where it runs, and no plan moves, stops or starts it. */
static void
leave_to_libvirt(struct maker *k, struct fleet_vm *x)
{
	x->live = x->cold = x->expendable = x->by_priority = false;
	x->wanted = x->wanted && x->at != FLEET_NONE;
	x->not_before = NULL;
	x->stuck = x->claimed = "libvirt manages it";
	x->allowed = only_host(k, x->at);
}

static void
add_vm(struct maker *k, const struct vm *vm, const char *name)
{
	struct fleet_vm *x = fleet_add_vm(k->f, name);
	bool there = vm_main(vm) != NULL, is_cut;

	x->id = vm->id;
	if (there || is_returning(vm))
		x->at = k->place[vm->host];
	x->wanted = is_wanted(k->m, vm);
	measure(x, vm);
	set_rules(x, entry_of(k, vm), vm->def_priority);
	x->order = (uint8_t)startorder_of(k->m, vm);
	if (driverdom_clients(NULL, k->m, vm) > 0)
		x->expendable = x->by_priority = false;
	set_moves(k, x, vm);
	x->claimed = find_claim(k, vm);
	is_cut = place_cut(k, x, vm);
	if (k->libvirt && libvirt_manages(k->m, vm))
		leave_to_libvirt(k, x);
	else if (x->claimed != NULL)
		x->allowed = new_bits(k);
	else if (k->drbd)
		require_data(k, x, vm);
	if (there)
		k->f->hosts[x->at].mem_kb += x->mem_kb;
	if (vm->state == VM_MIGRATING && !is_cut)
		keep_room(k, x, vm);
}

/* Namesakes are told apart by their UUIDs. */
static const char *
unique_name(struct maker *k, size_t i)
{
	const struct globs_name *v = k->names.v;
	const char *name = v[i].name;
	char uuid[UUID_STR], *s;
	size_t n = strlen(name);

	if ((i == 0 || strcmp(v[i - 1].name, name) != 0) &&
	    (i + 1 == k->names.n || strcmp(v[i + 1].name, name) != 0))
		return name;
	uuid_format(uuid, &model_vm_at(k->m, v[i].id)->uuid);
	s = arena_alloc(&k->mem, n + sizeof uuid + 1);
	memcpy(s, name, n);
	s[n] = ' ';
	memcpy(s + n + 1, uuid, sizeof uuid);
	return s;
}

static void
add_vms(struct maker *k)
{
	size_t n = model_nvms(k->m);

	k->names.v = arena_array(&k->mem, n + 1, sizeof *k->names.v);
	for (size_t i = 0; i < n; i++) {
		const struct vm *vm = model_vm_at(k->m, i);

		if (vm->cluster == k->cluster)
			k->names.v[k->names.n++] = (struct globs_name){
				vm->name, (uint32_t)i };
	}
	globs_sort(&k->names);
	k->in = arena_array(&k->mem, n + 1, sizeof(void *));
	k->found = arena_array(&k->mem, n + k->nplannedvms + 1,
	    sizeof *k->found);
	for (size_t i = 0; i < k->names.n; i++)
		add_vm(k, model_vm_at(k->m, k->names.v[i].id),
		    unique_name(k, i));
}

/* The model may still have a deleted VM of its name. */
static void
add_plannedvm(struct maker *k, const struct fleet_plannedvm *new)
{
	const struct conf_vm *entry = conf_find_vm(k->conf, k->cluster, new->name);
	const struct reach_rule *r = reach_of(&k->reach, entry);
	char name[OBS_NAME_MAX + sizeof " (new)"];
	struct fleet_vm *x;

	snprintf(name, sizeof name, "%s (new)", new->name);
	x = fleet_add_vm(k->f, arena_strdup(&k->mem, name));
	x->id = MODEL_NONE;
	x->at = new->host != MODEL_NONE ? k->place[new->host] : FLEET_NONE;
	x->mem_kb = x->start_kb = new->kb;
	x->vcpus = new->vcpus;
	x->prefer = r->prefer;
	x->rank = r->rank;
	x->nprefer = r->nprefer;
	x->allowed = allow(k, r, new->type);
	set_rules(x, entry, new->priority);
}

/* What VMs cannot have of a host's memory. */
static void
measure_own(struct maker *k)
{
	for (size_t i = 0; i < k->f->nhosts; i++) {
		struct fleet_host *h = &k->f->hosts[i];
		int64_t all = model_host(k->m, h->id)->facts.mem_kb;

		h->own_kb = all > h->mem_kb ? all - h->mem_kb : 0;
		h->idle_kb = model_conf(k->m)->hosts[h->id].reserve_kb -
		    room_reclaimable_kb(k->m, model_host(k->m, h->id));
		if (h->idle_kb > h->own_kb)
			h->idle_kb = h->own_kb;
	}
}

/* --- Those that left for a maintenance ---------------------------------------------- */

/* VMs are in the fleet in the order of their names. */
static struct fleet_vm *
find_away(const struct maker *k, const struct away *a)
{
	struct globs_scan s;
	const struct globs_name *x;
	const struct vm *vm = model_vm_alike(k->m, a->cluster, &a->uuid,
	    a->name);

	if (vm == NULL)
		return NULL;
	globs_begin_name(&s, &k->names, vm->name);
	while ((x = globs_next(&s)) != NULL)
		if (model_vm_at(k->m, x->id) == vm)
			return &k->f->vms[x - k->names.v];
	return NULL;
}

/* It was stopped on another host than the one that was emptied, and never left it. */
static bool
made_room(const struct maker *k, const struct away *a)
{
	return a->now == MODEL_NONE && a->was != a->host &&
	    a->was < model_nhosts(k->m) &&
	    model_host(k->m, a->was)->cluster == k->cluster;
}

static void
add_away(struct maker *k)
{
	for (size_t i = 0; i < model_naway(k->m); i++) {
		const struct away *a = model_away(k->m, i);
		enum away_state s = away_state(a, k->m);
		struct fleet_vm *x = a->cluster == k->cluster &&
		    (s == AWAY_WAITS || s == AWAY_STOPPED) ?
		    find_away(k, a) : NULL;

		if (x == NULL)
			continue;
		x->away = !made_room(k, a);
		if (!x->away)
			x->gave_way = k->place[a->host];
		fleet_set_home(&k->mem, x, k->place[x->away ? a->host : a->was]);
		x->wanted = true;
	}
}

/* --- Groups ------------------------------------------------------------------------ */

/* VMs are in the fleet in the order of their names. */
static void
add_group(struct maker *k, const struct conf_group *g)
{
	const struct globs_name *x;
	const char *list = g->vms;
	struct fleet_group *to;
	struct globs_scan s;
	uint32_t *v;
	size_t n = 0;

	while (globs_begin_next(&s, &k->names, &list))
		while ((x = globs_next(&s)) != NULL) {
			uint32_t i = (uint32_t)(x - k->names.v);

			if (k->in[i] != g)
				k->found[n++] = i;
			k->in[i] = g;
		}
	for (size_t i = 0; i < k->nplannedvms; i++)
		if (globs_match(g->vms, k->plannedvms[i].name))
			k->found[n++] = (uint32_t)(k->names.n + i);
	if (n < 2)
		return;
	v = arena_array(&k->mem, n, sizeof *v);
	memcpy(v, k->found, n * sizeof *v);
	to = fleet_add_group(k->f, g->name);
	to->apart = g->keep == KEEP_APART;
	to->hard = g->hard;
	to->vms = v;
	to->n = n;
}

/* --- All of it ----------------------------------------------------------------------- */

static void
set_limits(struct fleet *f, const struct conf_cluster *c)
{
	f->migrations = (uint32_t)c->max_migrations;
	f->migrations_host = (uint32_t)c->max_migrations_per_host;
	f->starts = (uint32_t)c->max_starts;
	f->starts_host = (uint32_t)c->max_starts_per_host;
	f->failures = c->tolerate_failures >= 0 ?
	    (uint32_t)c->tolerate_failures : f->nhosts > 1;
}

static void
make(struct fleet *f, const struct model *m, const struct conf *rules,
    uint32_t cluster, const struct fleet_plannedvm *v, size_t n)
{
	struct maker k = { .f = f, .m = m, .conf = rules,
		.cluster = cluster, .all_hvm = true, .shadow = true,
		.plannedvms = v, .nplannedvms = n };
	size_t nhosts = model_nhosts(m);

	fleet_init(f);
	reach_init(&k.reach, k.conf, cluster);
	move_window_init(&k.window, m);
	k.place = arena_array(&k.mem, nhosts + 1, sizeof *k.place);
	k.hvm = arena_array(&k.mem, nhosts / 64 + 1, sizeof *k.hvm);
	for (uint32_t i = 0; i < nhosts; i++)
		if (model_host(m, i)->cluster == cluster)
			add_host(&k, model_host(m, i));
	add_vms(&k);
	for (size_t i = 0; i < n; i++)
		add_plannedvm(&k, &v[i]);
	measure_own(&k);
	add_away(&k);
	for (size_t i = 0; f->nvms > 1 && i < k.conf->ngroups; i++)
		if (conf_about(k.conf, k.conf->groups[i].cluster, cluster))
			add_group(&k, &k.conf->groups[i]);
	set_limits(f, &k.conf->clusters[cluster]);
	fleet_seal(f);
	reach_free(&k.reach);
	arena_free(&k.mem);
}

void
fleet_of_model(struct fleet *f, const struct model *m, uint32_t cluster)
{
	fleet_with_plannedvms(f, m, cluster, NULL, 0);
	fleet_devices_require(f, m, DEVREACH_UNKNOWN);
}

void
fleet_for_failover(struct fleet *f, const struct model *m, uint32_t cluster)
{
	fleet_with_plannedvms(f, m, cluster, NULL, 0);
	fleet_devices_for_failover(f, m);
}

void
fleet_with_plannedvms(struct fleet *f, const struct model *m, uint32_t cluster,
    const struct fleet_plannedvm *v, size_t n)
{
	make(f, m, model_conf(m), cluster, v, n);
}

void
fleet_with_rules(struct fleet *f, const struct model *m, uint32_t cluster,
    const struct conf *rules)
{
	make(f, m, rules, cluster, NULL, 0);
}

void
fleet_mark(struct fleet *f, const struct plan_mark *mark, const struct model *m)
{
	for (size_t i = 0; mark->set && i < f->nhosts; i++) {
		const struct host *h = model_host(m, mark->host);
		int64_t left;

		if (f->hosts[i].id == mark->host)
			f->hosts[i].use = use_of(h, mark->empty,
			    room_left_kb(&left, m, h) && h->facts.cpus > 0);
	}
}
