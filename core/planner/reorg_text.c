/* Plans in words: what is done in which order, why, and what could not be. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/config/ready.h"
#include "core/planner/reorg.h"
#include "core/base/words.h"

static const char *
size(char out[UNITS_TEXT], int64_t kb)
{
	return units_memory(out, kb > 0 ? kb : 0);
}

static const char *
host_name(const struct fleet *f, uint32_t host)
{
	return host != FLEET_NONE ? f->hosts[host].name : "no host";
}

static const char *
vm_name(const struct fleet *f, uint32_t vm)
{
	return vm != FLEET_NONE ? f->vms[vm].name : "others";
}

/* --- Moves ------------------------------------------------------------------- */

void
reorg_cold_why(char *out, size_t size, const struct move *v,
    const struct fleet *f)
{
	const struct fleet_vm *vm = &f->vms[v->vm];

	out[0] = '\0';
	if (v->kind != MOVE_COLD)
		return;
	if (!vm->live)
		snprintf(out, size, "%s", vm->only_cold != NULL ?
		    vm->only_cold : "");
	else if (f->hosts[v->from].kind != f->hosts[v->to].kind)
		snprintf(out, size, "%.64s has different CPUs",
		    host_name(f, v->to));
}

void
reorg_move_why(char *out, size_t n, const struct move *v,
    const struct fleet *f)
{
	const struct fleet_vm *vm = &f->vms[v->vm];
	char why[300] = "", room[UNITS_TEXT], cold[160], copy[240] = "";
	char caveat[200] = "";

	switch (v->why) {
	case WHY_DEAD:
		snprintf(why, sizeof why, "%.64s is down",
		    host_name(f, vm->at));
		break;
	case WHY_LEAVE:
		snprintf(why, sizeof why, "%.64s is being evacuated",
		    host_name(f, v->from));
		break;
	case WHY_HOME:
		if (v->from == FLEET_NONE)
			snprintf(why, sizeof why, "it was stopped for maintenance");
		else
			snprintf(why, sizeof why, vm->away ? "it returns to %.64s" :
			    "%.64s is its home", host_name(f, v->to));
		break;
	case WHY_WANTED:
		snprintf(why, sizeof why, "it should run");
		break;
	case WHY_ROOM:
		snprintf(why, sizeof why, "frees capacity for %.64s",
		    vm_name(f, v->whom));
		break;
	case WHY_ASIDE:
		snprintf(why, sizeof why, "moves temporarily");
		break;
	case WHY_EVEN:
		snprintf(why, sizeof why, "balances hosts");
		break;
	case WHY_RULE:
		snprintf(why, sizeof why, "its placement breaks a rule");
		break;
	case WHY_AGAIN:
		snprintf(why, sizeof why, "comes back");
		break;
	}
	reorg_cold_why(cold, sizeof cold, v, f);
	if (vm->copy_kb > 0 && v->kind != MOVE_START)
		snprintf(copy, sizeof copy, "copies %s of disks; ",
		    size(room, vm->copy_kb));
	if (v->kind == MOVE_START && vm->replicas != NULL &&
	    vm->replicas[v->to] != NULL)
		snprintf(copy, sizeof copy, "starts from %s; ", vm->replicas[v->to]);
	else if (v->kind == MOVE_START && v->why == WHY_DEAD && vm->lossless)
		snprintf(copy, sizeof copy, "mirrored, loses nothing; ");
	if (v->kind == MOVE_START && vm->caveats != NULL &&
	    vm->caveats[v->to] != NULL)
		snprintf(caveat, sizeof caveat, "%.190s; ", vm->caveats[v->to]);
	if (v->kind == MOVE_START && vm->cut != NULL)
		snprintf(cold, sizeof cold, "%s", vm->cut);
	if (v->to == FLEET_NONE)
		snprintf(out, n, "%s", why);
	else
		snprintf(out, n, "%s%s%s%s%sleaves %s free; %s",
		    cold[0] != '\0' && v->kind != MOVE_START ? "not live: " : "", cold,
		    cold[0] != '\0' ? "; " : "", copy, caveat, size(room, v->room_kb),
		    why);
}

static int
put_move(struct buf *out, const struct move *m, const struct fleet *f)
{
	const char *vm = f->vms[m->vm].name;

	switch (m->kind) {
	case MOVE_START:
		return buf_printf(out, "start %s on %s", vm,
		    host_name(f, m->to));
	case MOVE_STOP:
		return buf_printf(out, "shut %s down on %s", vm,
		    host_name(f, m->from));
	case MOVE_LIVE:
		return buf_printf(out, "migrate %s from %s to %s", vm,
		    host_name(f, m->from), host_name(f, m->to));
	case MOVE_COLD:
		break;
	}
	return buf_printf(out, "move %s cold from %s to %s", vm,
	    host_name(f, m->from), host_name(f, m->to));
}

void
reorg_gate_text(char *out, size_t size, const struct move *v,
    const struct fleet *f)
{
	const struct fleet_vm *vm = &f->vms[v->vm];

	out[0] = '\0';
	if (v->gate)
		ready_text(out, size, vm->ready, vm->ready_s);
}

static int
put_gate(struct buf *out, const struct move *m, const struct fleet *f)
{
	char gate[READY_TEXT];

	reorg_gate_text(gate, sizeof gate, m, f);
	return gate[0] == '\0' ? 0 : buf_printf(out, ", then %s%s", gate,
	    f->vms[m->vm].ready_must ? ", or no later starts" : "");
}

static void
put_after(struct buf *out, const struct move *m)
{
	for (size_t i = 0; i < m->nafter; i++)
		buf_printf(out, "%s%u", i == 0 ? ", after " :
		    words_between(i, m->nafter), m->after[i] + 1);
}

/* --- What is left --------------------------------------------------------------- */

/* A host that is silent is no better than none, but there is something to be done about
 * it. */
static void
no_host_text(char *out, size_t size, const struct left *l, const struct fleet *f)
{
	uint32_t silent = FLEET_NONE;
	size_t n = 0;

	for (uint32_t i = 0; i < f->nhosts; i++)
		if (f->hosts[i].silent && f->hosts[i].use == FLEET_CLOSED &&
		    (l->home ? i == l->host : fleet_allows(&f->vms[l->vm], i)))
			silent = n++ == 0 ? i : silent;
	if (l->home && f->hosts[l->host].use == FLEET_EMPTY)
		snprintf(out, size, "its home, %s, is in maintenance",
		    host_name(f, l->host));
	else if (l->home)
		snprintf(out, size, n > 0 ? "its home, %s, is unreachable" :
		    "its home accepts no VMs", host_name(f, l->host));
	else if (n == 0)
		snprintf(out, size, "no allowed host accepts VMs");
	else if (n == 1)
		snprintf(out, size, "%s is unreachable, and no other allowed "
		    "host accepts VMs", host_name(f, silent));
	else
		snprintf(out, size, "%s and %zu more are unreachable, and no "
		    "other allowed host accepts VMs", host_name(f, silent),
		    n - 1);
}

/* Whether an open host is out of the question, however much memory it has. */
static bool
skips_a_host(const struct left *l, const struct fleet *f)
{
	const struct fleet_vm *vm = &f->vms[l->vm];

	for (uint32_t i = 0; i < f->nhosts; i++)
		if (i != vm->at && f->hosts[i].use == FLEET_OPEN &&
		    !fleet_allows(vm, i))
			return true;
	return false;
}

void
reorg_left_why(char *out, size_t n, const struct left *l,
    const struct fleet *f)
{
	const struct fleet_vm *vm = &f->vms[l->vm];
	const struct fleet_refusal *no = fleet_refusal(vm, l->host);
	char need[UNITS_TEXT], have[UNITS_TEXT];

	switch (l->why) {
	case LEFT_MEMORY:
		units_memory_pair(need, l->need_kb, have,
		    l->number > 0 ? l->number : 0);
		snprintf(out, n, "needs %s, and %s, %s, has %s", need,
		    host_name(f, l->host), l->home ? "its home" :
		    skips_a_host(l, f) ? "its best possible host" :
		    "the host with most free", have);
		return;
	case LEFT_VCPUS:
		snprintf(out, n, "needs %d vCPUs, and %s, which has the "
		    "memory, may have %lld more", vm->vcpus,
		    host_name(f, l->host), (long long)l->number);
		return;
	case LEFT_HOSTS:
		if (vm->claimed != NULL)
			snprintf(out, n, "%s", vm->claimed);
		else
			no_host_text(out, n, l, f);
		return;
	case LEFT_GROUP:
		snprintf(out, n, "it fits on %s, but the rule %.64s forbids "
		    "that", host_name(f, l->host), l->group !=
		    FLEET_NONE ? f->groups[l->group].name : "of its group");
		return;
	case LEFT_NEVER:
		snprintf(out, n, "%s", vm->stuck != NULL ? vm->stuck :
		    "it may not be moved");
		return;
	case LEFT_KIND:
		snprintf(out, n, "it may only be migrated live, and %s has "
		    "different CPUs", host_name(f, l->host));
		return;
	case LEFT_REFUSED:
		snprintf(out, n, "%s", no != NULL ? no->why : "");
		return;
	case LEFT_SACRIFICED:
		snprintf(out, n, "preempted by %s, which is more important",
		    vm_name(f, l->whom));
		return;
	case LEFT_ORDER:
		snprintf(out, n, "it fits on %s, but cannot be moved there",
		    host_name(f, l->host));
		return;
	case LEFT_OMITTED:
		snprintf(out, n, "it fits on %s, but the plan has no step for "
		    "it", host_name(f, l->host));
		return;
	case LEFT_LATER:
		snprintf(out, n, "may be moved from %s on", vm->not_before);
		return;
	}
}

/* --- All of it ------------------------------------------------------------------- */

const char *
reorg_time_text(char out[REORG_TIME], int64_t ms)
{
	int64_t s = (ms + 999) / 1000;

	if (s < 120)
		snprintf(out, REORG_TIME, "%lld s", (long long)s);
	else if (s < 120 * 60)
		snprintf(out, REORG_TIME, "%lld min",
		    (long long)((s + 30) / 60));
	else
		snprintf(out, REORG_TIME, "%lld h",
		    (long long)((s + 1800) / 3600));
	return out;
}

const char *
reorg_after_text(char out[REORG_AFTER], const struct move *m)
{
	size_t named = words_named(m->nafter), n = 0;

	out[0] = '\0';
	for (size_t i = 0; i < named; i++)
		n += (size_t)snprintf(out + n, REORG_AFTER - n, "%s%u", i == 0 ?
		    "after " : words_between(i, m->nafter),
		    m->after[i] + 1);
	if (named < m->nafter)
		snprintf(out + n, REORG_AFTER - n, " and %zu more",
		    m->nafter - named);
	return out;
}

void
reorg_summary(char *out, size_t size, const struct reorg *r)
{
	static const struct {
		const char *one, *many;
	} words[] = {
		[MOVE_START] = { "starts", "start" },
		[MOVE_STOP] = { "is shut down", "are shut down" },
		[MOVE_LIVE] = { "migrates", "migrate" },
		[MOVE_COLD] = { "is shut down and started elsewhere",
		    "are shut down and started elsewhere" },
	};
	size_t n = 0, count[4] = { 0 };
	char time[REORG_TIME];

	for (size_t i = 0; i < r->n; i++)
		count[r->v[i].kind]++;
	out[0] = '\0';
	for (size_t i = 0; i < 4 && n < size; i++)
		if (count[i] > 0)
			n += (size_t)snprintf(out + n, size - n, "%s%zu %s%s",
			    n > 0 ? ", " : "", count[i], n > 0 ? "" :
			    count[i] == 1 ? "VM " : "VMs ", count[i] == 1 ?
			    words[i].one : words[i].many);
	if (n == 0)
		snprintf(out, size, r->nleft > 0 ? "nothing can be done now" :
		    "nothing to do");
	else if (n < size && r->ms > 0)
		snprintf(out + n, size - n, "; about %s",
		    reorg_time_text(time, r->ms));
}

void
reorg_brief(char *out, size_t size, const struct reorg *r)
{
	char time[REORG_TIME], cut[40] = "";

	if (r->cost.interrupted > 0)
		snprintf(cut, sizeof cut, ", %u interrupted",
		    r->cost.interrupted);
	if (r->n == 0)
		snprintf(out, size, r->nleft > 0 ? "nothing can be done now" :
		    "nothing to do");
	else
		snprintf(out, size, "%zu step%s%s, %s", r->n,
		    words_plural(r->n), cut, reorg_time_text(time, r->ms));
}

struct reorg_level *
reorg_levels(const struct reorg *r, const struct fleet *f)
{
	struct reorg_level *v = x_calloc(f->nhosts + 1, sizeof *v);

	for (size_t i = 0; i < f->nvms; i++)
		if (f->vms[i].at != FLEET_NONE) {
			v[f->vms[i].at].before_kb += f->vms[i].mem_kb;
			v[f->vms[i].at].vms++;
		}
	for (size_t i = 0; i < f->nhosts; i++)
		v[i].after_kb = v[i].before_kb;
	for (size_t i = 0; i < r->n; i++) {
		const struct move *m = &r->v[i];
		uint32_t from = m->from == FLEET_NONE && m->why == WHY_DEAD ?
		    f->vms[m->vm].at : m->from;

		if (from != FLEET_NONE) {
			v[from].after_kb -= m->from != FLEET_NONE ? m->from_kb :
			    f->vms[m->vm].mem_kb;
			v[from].vms--;
		}
		if (m->to != FLEET_NONE) {
			v[m->to].after_kb += m->to_kb;
			v[m->to].vms++;
		}
	}
	return v;
}

void
reorg_stay_text(char out[REORG_STAY], const struct reorg_level *l)
{
	snprintf(out, REORG_STAY, "maintenance, not empty: %u VM%s there", l->vms,
	    l->vms == 1 ? " stays" : "s stay");
}

int
reorg_hosts_text(struct buf *out, const struct reorg *r,
    const struct fleet *f)
{
	struct reorg_level *v = reorg_levels(r, f);
	char a[UNITS_TEXT], b[UNITS_TEXT], all[UNITS_TEXT], stay[REORG_STAY];
	int rc = 0;

	for (size_t i = 0; i < f->nhosts && rc == 0; i++)
		if (f->hosts[i].use == FLEET_EMPTY &&
		    v[i].before_kb == v[i].after_kb) {
			reorg_stay_text(stay, &v[i]);
			rc = buf_printf(out, "  %s: %s\n", f->hosts[i].name,
			    v[i].vms > 0 ? stay : "kept empty for maintenance");
		}
		else if (f->hosts[i].silent && f->hosts[i].cpus == 0)
			continue; /* it has never reported its size */
		else if (v[i].before_kb != v[i].after_kb)
			rc = buf_printf(out, "  %s: %s of %s in use, then "
			    "%s\n", f->hosts[i].name, size(a, v[i].before_kb),
			    size(all, f->hosts[i].mem_kb),
			    size(b, v[i].after_kb));
	x_free(v);
	return rc;
}

/* The same word about other VMs: how many, from that move on. -1: an earlier
 * one has told it. */
static long
count_refused(const struct reorg *r, const struct fleet *f, size_t move,
    const struct fleet_refusal *no)
{
	long n = 0;

	for (size_t i = 0; i < r->n; i++) {
		const struct fleet_refusal *x = r->v[i].vm == r->v[move].vm &&
		    i > move ? NULL : fleet_refusal(&f->vms[r->v[i].vm],
		    no->host);

		if (x == NULL || x->cold != no->cold ||
		    strcmp(x->why, no->why) != 0)
			continue;
		if (i < move)
			return -1;
		n++;
	}
	return n;
}

/* Why VMs do not go where they would else, or not live. */
static void
put_refused(struct buf *out, const struct reorg *r, const struct fleet *f,
    size_t move)
{
	const struct fleet_vm *vm = &f->vms[r->v[move].vm];
	char more[40];

	for (size_t i = 0; i < vm->nrefused; i++) {
		const struct fleet_refusal *no = &vm->refused[i];
		long n = count_refused(r, f, move, no);

		more[0] = '\0';
		if (n > 1)
			snprintf(more, sizeof more, " and %ld more", n - 1);
		if (n > 0)
			buf_printf(out, "  - %s does not take %s%s%s: %s\n",
			    f->hosts[no->host].name, vm->name, more,
			    no->cold ? "" : " live", no->why);
	}
}

int
reorg_text(struct buf *out, const struct reorg *r, const struct fleet *f)
{
	char why[400];

	if (r->n == 0 && r->nleft == 0)
		return buf_puts(out, "Nothing to do.\n");
	for (size_t i = 0; i < r->n; i++) {
		const struct move *m = &r->v[i];

		reorg_move_why(why, sizeof why, m, f);
		buf_printf(out, "%3zu ", i + 1);
		put_move(out, m, f);
		put_after(out, m);
		put_gate(out, m, f);
		buf_printf(out, ": %s\n", why);
	}
	for (size_t i = 0; i < r->nleft; i++) {
		const struct left *l = &r->left[i];

		reorg_left_why(why, sizeof why, l, f);
		buf_printf(out, "  - %s (priority %d) %s: %s\n",
		    f->vms[l->vm].name, f->vms[l->vm].priority,
		    l->why == LEFT_LATER ? "stays for now" :
		    l->home ? "is not at home" : f->vms[l->vm].at == FLEET_NONE ||
		    l->why == LEFT_SACRIFICED ? "does not run" : "is left",
		    why);
	}
	for (size_t i = 0; i < r->n; i++)
		put_refused(out, r, f, i);
	return out->overflowed ? -1 : 0;
}
