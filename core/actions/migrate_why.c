/* Why a VM cannot go somewhere, or cannot go at all: each rule says its own
 * sentence, and all of them are asked, so that nobody mends one thing only to
 * be told of the next. What no host has said is not known, which is a reason of
 * its own and never taken for a yes. */
#include <stdio.h>
#include <string.h>

#include "core/actions/migrate_priv.h"
#include "core/actions/placement.h"
#include "core/actions/repair.h"
#include "core/base/nextcommand.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/hoststate.h"
#include "core/model/libvirt.h"
#include "core/safety/safety.h"
#include "core/xen/cpupolicy.h"
#include "core/xen/defs.h"

#define SAY(weight, code, ...) \
	migrate_say(t, MIGRATE_##weight, code, __VA_ARGS__)

/* --- Wherever it goes ------------------------------------------------------- */

static void
judge_state(struct migrate_target *t, const struct passage *p)
{
	const char *name = p->vm->name;
	unsigned flags = p->copy->flags;
	char left[512];

	if (p->vm->state == VM_MIGRATING) {
		if (repair_needed(left, sizeof left, p->vm, p->m))
			SAY(BLOCKS, "left", "%s Repair it first.", left);
		else
			SAY(BLOCKS, "moving", "%s is already being migrated.",
			    name);
	} else if (p->vm->conflict != CONFLICT_NONE) {
		SAY(BLOCKS, "conflict", "%s %s: stop one of the two first.",
		    name, p->vm->conflict == CONFLICT_NAME ?
		    "shares its name with another VM that runs" :
		    "runs, or may run, twice");
	}
	if ((flags & (DOM_SHUTDOWN | DOM_DYING)) != 0)
		SAY(BLOCKS, "ended", "%s %s: there is nothing left to move.",
		    name, (flags & DOM_DYING) != 0 ? "is being torn down" :
		    p->copy->reason == REASON_CRASH ? "has crashed" :
		    "is shutting down");
	else if ((flags & DOM_PAUSED) != 0) {
		struct err why;

		err_set(&why, ERR_REFUSED, "%s is paused, and a paused guest cannot "
		    "be asked to %s; unpause it first", name, p->live ?
		    "suspend" : "shut down");
		nextcommand_add(&why, "unpause", name);
		SAY(BLOCKS, "paused", "%s", why.msg);
	}
}

static void
judge_pv(struct migrate_target *t, const struct passage *p,
    const struct host *h)
{
	if (!p->live || p->copy->type != VM_TYPE_PV)
		return;
	if (!host_has_cap(h, "shadow") && !host_lacks_shadow(h))
		SAY(WARNS, "pv-live", "Cannot verify that Xen on %s has shadow "
		    "paging, which live migration of a PV guest needs.",
		    h->name);
	else if (!host_has_cap(h, "shadow"))
		SAY(BLOCKS, "pv-live", "%s is a PV guest and Xen on %s is "
		    "built without shadow paging: it can only be moved cold "
		    "(see xendeck set %s --type pvh).", p->vm->name,
		    h->name, p->vm->name);
}

/* What is shut down has to be started again. */
static void
judge_restart(struct migrate_target *t, const struct passage *p, uint32_t to)
{
	struct err err;

	if (!p->live && !p->a->sworn && safety_could_restart(p->m, p->vm,
	    p->from->id, to, &err) != 0)
		SAY(BLOCKS, "proof", "%s.", err.msg);
}

void
migrate_judge_here(struct migrate_target *t, const struct passage *p)
{
	const struct def *d = migrate_def_known(p);
	struct err err;

	if (safety_writable(model_conf(p->m), p->vm->cluster, &err) != 0)
		SAY(BLOCKS, "read-only", "%s.", err.msg);
	if (libvirt_check(p->m, p->vm->cluster, p->vm->name, &err) != 0)
		SAY(BLOCKS, "libvirt", "%s.", err.msg);
	if (p->copy == NULL) {
		migrate_judge_stopped_here(t, p);
		return;
	}
	if (p->from->health != HOST_LIVE)
		SAY(BLOCKS, "source", "%s is not reporting (%s): the state of "
		    "%s there is unknown.", p->from->name,
		    host_health_name(p->from->health), p->vm->name);
	if (current_check_superseded(p->m, p->vm, p->from->id, &err) != 0)
		SAY(BLOCKS, "copy", "Cannot move it: %s.", err.msg);
	judge_state(t, p);
	judge_restart(t, p, MODEL_NONE);
	judge_pv(t, p, p->from);
	if (d != NULL && d->pinned)
		SAY(BLOCKS, "pinned", "%s has a PCI or USB device of its host.",
		    p->vm->name);
}

/* --- That host -------------------------------------------------------------- */

static void
judge_taken(struct migrate_target *t, const struct passage *p)
{
	const struct vm *vm = NULL;

	while ((vm = model_vm_named(p->m, p->vm, vm)) != NULL) {
		for (size_t k = 0; k < vm->ncopies; k++)
			if (vm->copies[k].host == p->to->id)
				SAY(BLOCKS, vm == p->vm ? "uuid" : "name",
				    "%s already has a domain %u with that %s.",
				    p->to->name, vm->copies[k].domid,
				    vm == p->vm ? "VM" : "name");
	}
}

static void
judge_taken_path(struct migrate_target *t, const struct passage *p,
    const struct def *d)
{
	migrate_say(t, p->live ? MIGRATE_WARNS : MIGRATE_BLOCKS, "definition",
	    "%s on %s is the definition of %s: %s%s cannot be started there "
	    "until that file is renamed.", d->path, p->to->name, d->name,
	    p->live ? "once shut down, " : "", p->vm->name);
}

static void
judge_absent(struct migrate_target *t, const struct passage *p)
{
	const struct def *taken = migrate_def_taken(p);

	if (taken != NULL)
		judge_taken_path(t, p, taken);
	else if (migrate_def_known(p) != NULL)
		SAY(MENDED, "definition", "%s has no definition of %s: it is "
		    "written there.", p->to->name, p->vm->name);
	else if (p->live)
		SAY(WARNS, "definition", "No host has a definition of %s: once "
		    "shut down it cannot be started.", p->vm->name);
	else
		SAY(BLOCKS, "definition", "No host has a definition of %s to "
		    "start it from.", p->vm->name);
}

static void
judge_definition(struct migrate_target *t, const struct passage *p)
{
	const struct def *there = migrate_def_on(p, p->to->id);
	const struct def *known = migrate_def_known(p);
	struct err why;

	if (!p->live && there != NULL && known != there &&
	    def_is_another(there, p->vm)) {
		SAY(BLOCKS, "definition", "%s on %s has a different UUID from "
		    "%s: copy its definition there (def copy), or rename one "
		    "if they are two VMs.", there->path, p->to->name,
		    p->vm->name);
	} else if (there != NULL && p->moves_disks) {
		SAY(MENDED, "definition", "The definition on %s is replaced, and "
		    "kept as a backup.", p->to->name);
	} else if (!p->live &&
	    devreach_check_complete(p->m, p->vm, p->to->id, &why) != 0) {
		SAY(BLOCKS, "definition", "%s", why.msg);
	} else if (there != NULL) {
		if (known != there && (known == NULL ||
		    known->len != there->len ||
		    memcmp(known->text, there->text, known->len) != 0))
			SAY(WARNS, "definition", "The definition on %s is not "
			    "the same as %s's.", p->to->name, p->from->name);
	} else if (model_defs(p->m, p->to->id) == NULL) {
		SAY(WARNS, "definition", "The definitions on %s are unknown.",
		    p->to->name);
		if (!p->live)
			SAY(BLOCKS, "definition", "%s cannot be started from "
			    "an unverified definition.",
			    p->vm->name);
	} else {
		judge_absent(t, p);
	}
}

/* Of "4.17.7" and "4.9": by number, as far as both have one. */
static int
version_cmp(const char *a, const char *b)
{
	for (;;) {
		long x = 0, y = 0;

		for (; *a >= '0' && *a <= '9' && x < 100000; a++)
			x = x * 10 + (*a - '0');
		for (; *b >= '0' && *b <= '9' && y < 100000; b++)
			y = y * 10 + (*b - '0');
		if (x != y)
			return x < y ? -1 : 1;
		if (*a != '.' || *b != '.')
			return 0;
		a++;
		b++;
	}
}

/* A bit that is in `have` and not in `want`'s words of hexadecimal digits. */
static bool
lacks_bits(const char *want, const char *have)
{
	unsigned long w, h;

	for (;;) {
		int n = 0, k = 0;

		w = h = 0;
		if (sscanf(want, "%8lx%n", &w, &n) < 1)
			return false;
		if (sscanf(have, "%8lx%n", &h, &k) < 1)
			return w != 0;
		if ((w & ~h) != 0)
			return true;
		want += n;
		have += k;
		if (*want != ':')
			return false;
		want++;
		have += *have == ':';
	}
}

const char *
passage_policy(char out[PASSAGE_POLICY], const struct passage *p, bool there)
{
	if (there)
		return p->copy->type == VM_TYPE_PV ? "pv" : "hvm";
	snprintf(out, PASSAGE_POLICY, "%u", p->copy->domid);
	return out;
}

/* After an earlier move of the same plan, it is another domain. */
enum cpupolicy_fit
passage_policy_fit(const struct passage *p)
{
	char arg[PASSAGE_POLICY];
	const struct probe_answer *guest = probes_find(p->a->probes,
	    p->from->id, PROBE_POLICY, passage_policy(arg, p, false));
	const struct probe_answer *host = probes_find(p->a->probes, p->to->id,
	    PROBE_POLICY, passage_policy(arg, p, true));

	return p->copy->host == p->from->id && guest != NULL && host != NULL ?
	    cpupolicy_compare(guest->text, host->text) : CPUPOLICY_UNKNOWN;
}

/* The policy decides if it is known, as hw_caps lacks the words that microcode
 * changes. */
static void
judge_cpu(struct migrate_target *t, const struct passage *p)
{
	const struct probe_answer *a = probes_find(p->a->probes, p->from->id,
	    PROBE_CPU, "-");
	const struct probe_answer *b = probes_find(p->a->probes, p->to->id,
	    PROBE_CPU, "-");
	enum cpupolicy_fit fit = passage_policy_fit(p);
	bool has_caps = a != NULL && b != NULL && a->said == PROBE_YES &&
	    b->said == PROBE_YES;

	if (fit == CPUPOLICY_FITS)
		return;
	if (has_caps && lacks_bits(a->text, b->text))
		SAY(BLOCKS, "cpu", "The processors of %s lack features that %s "
		    "was started with on %s: move it cold.", p->to->name,
		    p->vm->name, p->from->name);
	else if (fit == CPUPOLICY_LACKS)
		SAY(BLOCKS, "cpu", "%s lacks CPU features that %s was started "
		    "with: give the hosts the same microcode and firmware "
		    "settings, or move it cold.", p->to->name, p->vm->name);
	else if (a == NULL || b == NULL)
		migrate_say_unasked(t, p, a == NULL ? p->from : p->to, "cpu",
		    "its CPU features");
	else if (!has_caps)
		SAY(WARNS, "cpu", "Cannot verify that %s has all CPU features "
		    "of %s.", p->to->name, p->from->name);
}

static void
judge_xen(struct migrate_target *t, const struct passage *p)
{
	const char *a = p->from->facts.xen_version;
	const char *b = p->to->facts.xen_version;
	enum vm_type type = p->copy->type;

	if ((type == VM_TYPE_PVH || type == VM_TYPE_HVM) &&
	    p->to->facts.virt_caps != NULL && !host_has_cap(p->to, "hvm"))
		SAY(BLOCKS, "hvm", "%s cannot run %s guests: its processors, "
		    "or its firmware's settings, have no virtualisation.",
		    p->to->name, vm_type_name(type));
	judge_pv(t, p, p->to);
	if (!p->live)
		return;
	if (a == NULL || b == NULL)
		SAY(WARNS, "version", "Cannot verify that Xen on %s is as new "
		    "as on %s.", p->to->name, p->from->name);
	else if (version_cmp(b, a) < 0 &&
	    host_xen_release(p->to) == host_xen_release(p->from))
		SAY(WARNS, "version", "%s has Xen %s, an older patch level than "
		    "%s's %s.", p->to->name, b, p->from->name, a);
	else if (version_cmp(b, a) < 0)
		SAY(BLOCKS, "version", "%s has Xen %s, older than %s's %s: "
		    "live migration needs the same or a newer version.",
		    p->to->name, b, p->from->name, a);
	judge_cpu(t, p);
}

static void
judge_ssh(struct migrate_target *t, const struct passage *p)
{
	static const char otherwise[] = "Or relay it through this console, "
	    "which is slower: --via-console, or c in the host list.";
	const struct probe_answer *a;
	char login[PASSAGE_LOGIN], fix[300];

	if (!p->live && !p->moves_disks)
		return;
	if (p->carried && p->moves_disks) {
		SAY(WARNS, "carried", "All its data goes through this machine.");
		return;
	}
	if (p->carried) {
		SAY(WARNS, "carried", "All its memory goes through this "
		    "console, which must keep running until the migration "
		    "ends.");
		return;
	}
	a = probes_find(p->a->probes, p->from->id, PROBE_SSH,
	    passage_login(login, p));
	if (a == NULL)
		migrate_say_unasked(t, p, p->from, "ssh",
		    "whether root may log in on %s", p->to->name);
	else if (a->said == PROBE_CANNOT)
		SAY(UNASKED, "ssh", "%s could not find out whether root may log "
		    "in on %s: %s.", p->from->name, p->to->name, a->text);
	else if (a->said != PROBE_YES && migrate_explain(fix, sizeof fix,
	    a->text, p->from->name, passage_address(p)))
		SAY(BLOCKS, "ssh", "%s %s", fix, otherwise);
	else if (a->said != PROBE_YES)
		SAY(BLOCKS, "ssh", "%s cannot log in on %s by ssh: %s. %s",
		    p->from->name, passage_address(p), a->text, otherwise);
}

/* An automatic choice obeys the rules; the operator may override them. */
static void
judge_rules(struct migrate_target *t, const struct passage *p)
{
	char why[400];

	if (!placement_objects(why, sizeof why, p->m, p->vm, p->to->id,
	    p->a->before))
		return;
	t->unruly = true;
	migrate_say(t, p->a->choosing || p->a->to == p->to->id ? MIGRATE_WARNS :
	    MIGRATE_BLOCKS, "rule", "%s", why);
}

void
migrate_judge_there(struct migrate_target *t, const struct passage *p)
{
	if (hostoff_is(p->m, p->to)) {
		SAY(BLOCKS, "target", "%s is off.", p->to->name);
		return;
	}
	if (p->to->health != HOST_LIVE) {
		SAY(BLOCKS, "target", "%s is not reporting (%s)%s%s.",
		    p->to->name, host_health_name(p->to->health),
		    p->to->reason != NULL ? ": " : "",
		    p->to->reason != NULL ? p->to->reason : "");
		return;
	}
	if (host_kept_empty(p->to))
		SAY(WARNS, "maintenance", "%s is in maintenance, by %s%s%s.",
		    p->to->name, p->to->kept_by,
		    p->to->kept_why != NULL ? ": " : "",
		    p->to->kept_why != NULL ? p->to->kept_why : "");
	judge_taken(t, p);
	if (p->copy == NULL) {
		migrate_judge_stopped_there(t, p);
		judge_rules(t, p);
		return;
	}
	judge_restart(t, p, p->to->id);
	migrate_judge_memory(t, p);
	judge_xen(t, p);
	judge_definition(t, p);
	migrate_judge_devices(t, p);
	judge_rules(t, p);
	judge_ssh(t, p);
}
