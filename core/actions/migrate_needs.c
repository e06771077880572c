/* Preflight for the needs of core/model/hostneeds.h: those of the running
 * domain's NICs, and those of the definition. A fresh answer counts before the
 * target's last report. */
#include <stdio.h>
#include <string.h>

#include "core/actions/migrate_priv.h"
#include "core/actions/needprobe.h"
#include "core/base/str.h"
#include "core/model/bridge.h"
#include "core/xen/vifspec.h"

#define SAY(weight, code, ...)                                                 \
	migrate_say(t, MIGRATE_##weight, code, __VA_ARGS__)

/* --- Which needs count --- */

/* A live guest keeps its configuration, and one with disks brings its own. Any
 * other takes the target's. */
static const struct def *
definition_there(const struct passage *p)
{
	const struct def *d = NULL;

	if (p->audit)
		d = hostneeds_def(p->m, p->vm, p->to->id);
	else if (!p->live && !p->moves_disks)
		d = migrate_def_on(p, p->to->id);
	return d != NULL ? d : migrate_def_known(p);
}

static bool
is_carried(const struct passage *p, const struct need *file)
{
	return p->moves_disks && !p->live && needs_is_carried(file);
}

/* Whether the definition has a NIC in a named network of that NIC's type. The
 * domain's own address cannot show that, as a guest can report any. */
static bool
is_in_named_network(const struct passage *p, const struct obs_nic *nic)
{
	const struct def *d = migrate_def_known(p);

	for (size_t i = 0; d != NULL && i < d->nnics; i++) {
		const struct conf_network *n =
		    bridge_forwarded(p->m, p->from->id, &d->nics[i]);

		if (n != NULL && n->type == bridge_type(p->m, p->from->id, nic))
			return true;
	}
	return false;
}

/* migrate_devices.c judges disks, and migrate_why.c the guest's type. A live
 * migration that lacks a setting's need leaves the guest running. Doctor asks
 * xl only where the VM is. */
static bool
counts(const struct passage *p, const struct hostneed *n, bool of_domain)
{
	const enum need_kind kind = n->need.kind;

	if (kind == NEED_FORWARDING && !is_in_named_network(p, n->nic))
		return false;
	if (of_domain)
		return kind != NEED_SCRIPT || p->live;
	if (needs_is_disk(&n->need) || kind == NEED_HVM)
		return false;
	if (kind == NEED_PRIMARY)
		return p->from != p->to && p->copy != NULL;
	if (kind == NEED_ACCEPTANCE && p->audit)
		return p->from == p->to;
	return needs_is_boot_file(&n->need) || p->starts;
}

/* Walks the needs that count, each once. */
struct walk {
	const struct passage *p;
	struct def domain; /* only its NICs */
	struct hostneed n;
	struct buf seen;
};

static void
walk_begin(struct walk *w, const struct passage *p)
{
	const struct obs_dom *dom = passage_devices(p);
	const struct def *known = migrate_def_known(p);

	w->p = p;
	w->domain = (struct def){ .nics = dom != NULL ? dom->nics : NULL,
		.nnics = dom != NULL ? dom->nnics : 0,
		.needs = known != NULL ? known->needs : NULL,
		.nneeds = known != NULL ? known->nneeds : 0 };
	buf_init(&w->seen, BUF_UNLIMITED);
	hostneeds_begin(&w->n, p->m, &w->domain, p->from->id);
}

static bool
is_new(struct walk *w)
{
	char line[NEEDS_LINE];

	snprintf(line, sizeof line, "\n%d %s\n", (int)w->n.need.kind,
	    w->n.need.path);
	if (w->seen.len > 0 && strstr(w->seen.p, line) != NULL)
		return false;
	buf_puts(&w->seen, line);
	return true;
}

/* The walk must reach its end, which frees it. */
static bool
walk_next(struct walk *w)
{
	const struct passage *p = w->p;

	if (w->n.d == &w->domain) {
		while (hostneeds_next(&w->n) && w->n.nic != NULL)
			if (counts(p, &w->n, true) && is_new(w))
				return true;
		hostneeds_begin(&w->n, p->m, definition_there(p), p->to->id);
	}
	while (hostneeds_next(&w->n))
		if (counts(p, &w->n, false) && is_new(w))
			return true;
	buf_free(&w->seen);
	return false;
}

/* --- Questions --- */

void
migrate_ask_needs(struct buf *out, const struct passage *p)
{
	struct walk w;

	for (walk_begin(&w, p); walk_next(&w);)
		needprobe_ask(out, &w.n, p->to->id);
}

void
migrate_want_needs(struct buf *out, const struct passage *p)
{
	struct hostneed n;
	struct walk w;

	for (walk_begin(&w, p); walk_next(&w);)
		if (w.n.need.kind != NEED_ACCEPTANCE &&
		    !is_carried(p, &w.n.need) &&
		    (!p->live || w.n.need.kind == NEED_BRIDGE ||
			w.n.need.kind == NEED_VLAN) &&
		    (p->live || p->starts))
			needprobe_ask(out, &w.n, p->to->id);
	if (!p->starts)
		return;
	FOR_EACH_NEED (&n, p->m, definition_there(p), p->to->id)
		if (n.need.kind == NEED_FORWARDING)
			needprobe_ask(out, &n, p->to->id);
}

/* --- Answers --- */

void
migrate_judge_file(struct migrate_target *t, const struct passage *p,
    const char *path, bool needed_now)
{
	const struct probe_answer *a =
	    probes_find(p->a->probes, p->to->id, PROBE_FILE, path);

	if (path[0] != '/')
		SAY(WARNS, "unchecked", "Not checked: whether %s has %s.",
		    p->to->name, path);
	else if (a == NULL)
		migrate_say_unasked(t, p, p->to, "file", "whether it has %s",
		    path);
	else if (a->said != PROBE_YES && needed_now)
		SAY(BLOCKS, "file", "%s is missing on %s.", path, p->to->name);
	else if (a->said != PROBE_YES)
		SAY(WARNS, "file",
		    "%s is missing on %s, so %s cannot reboot there.", path,
		    p->to->name, p->vm->name);
}

/* QEMU opens an HVM guest's kernel even when it receives the guest. */
static void
judge_file(struct migrate_target *t, const struct passage *p,
    const struct need *file, const struct probe_answer *a)
{
	bool lacks = a != NULL && a->said != PROBE_YES;

	if (lacks && !p->live && needs_is_pygrub_path(file))
		SAY(BLOCKS, "file",
		    "%s is missing on %s. Set bootloader = 'pygrub' with "
		    "xendeck edit %s.",
		    file->path, p->to->name, p->vm->name);
	else if (!is_carried(p, file) ||
	    (lacks && hostneeds_lacks(p->m, p->from->id, file->path)))
		migrate_judge_file(t, p, file->path,
		    !p->live || !needs_is_boot_file(file) ||
			p->copy->type == VM_TYPE_HVM);
	else if (lacks)
		SAY(MENDED, "file", "%s lacks the %s %s, and gets a copy.",
		    p->to->name, needs_noun(file), file->path);
}

/* Scripts know these codes. */
static const char *
code_of(const struct need *n)
{
	static const char *const codes[NEED_KINDS] = {
		[NEED_BRIDGE] = "bridge",
		[NEED_VLAN] = "vlan",
		[NEED_FORWARDING] = "forwarding",
		[NEED_ACCEPTANCE] = "definition",
		[NEED_PRIMARY] = "disk",
	};

	if (n->kind == NEED_SCRIPT && vifspec_is_wrapper(n->path))
		return "filter";
	return codes[n->kind] != NULL ? codes[n->kind] : "setting";
}

static void
say_missing(struct migrate_target *t, const struct passage *p,
    const struct hostneed *n, const struct err *why)
{
	const char *code = code_of(&n->need);

	if (n->need.kind == NEED_ACCEPTANCE)
		SAY(BLOCKS, code, "%s cannot start: %s.", p->vm->name,
		    why->msg);
	else if (str_same(code, "setting"))
		SAY(BLOCKS, code,
		    "%s. Change the setting %s with xendeck edit %s.", why->msg,
		    n->need.key, p->vm->name);
	else
		SAY(BLOCKS, code, "%s.", why->msg);
}

static void
judge_answer(struct migrate_target *t, const struct passage *p,
    const struct hostneed *n, const struct probe_answer *a)
{
	const struct need *need = &n->need;
	struct err why;

	if (a == NULL) {
		migrate_say_unasked(t, p, p->to, code_of(need),
		    "whether it has the %s %s", needs_noun(need), need->path);
	} else if (a->said == PROBE_YES) {
		return;
	} else if (need->kind == NEED_VLAN) {
		SAY(BLOCKS, "vlan", "%s cannot join %s on %s: %s.", p->vm->name,
		    need->path, p->to->name, a->text);
	} else if (need->kind == NEED_FORWARDING) {
		SAY(BLOCKS, "forwarding", "%s: %s.", p->to->name, a->text);
	} else if (a->said == PROBE_NO) {
		hostneeds_explain(&why, n, p->to->id, a->text);
		say_missing(t, p, n, &why);
	} else {
		SAY(BLOCKS, code_of(need),
		    "Cannot verify that %s has the %s %s: %s.", p->to->name,
		    needs_noun(need), need->path, a->text);
	}
}

/* A file that xl could not be asked about goes by the last report. */
static void
judge_need(struct migrate_target *t, const struct passage *p,
    const struct hostneed *n)
{
	const struct probe_answer *a;
	bool is_asked = needprobe_find(&a, p->a->probes, n, p->to->id);
	struct err why;

	if (n->need.kind == NEED_ACCEPTANCE)
		is_asked = a != NULL && a->said != PROBE_CANNOT;
	if (needs_is_file(&n->need) && !vifspec_is_wrapper(n->need.path))
		judge_file(t, p, &n->need, a);
	else if (is_asked)
		judge_answer(t, p, n, a);
	else if (hostneeds_judge(n, p->to->id, &why) == NEED_MISSING)
		say_missing(t, p, n, &why);
}

static void
warn_of_unchecked_nics(struct migrate_target *t, const struct passage *p)
{
	const struct obs_dom *d = passage_devices(p);
	char bridge[DISK_PATH_MAX];

	for (size_t i = 0; d != NULL && i < d->nnics; i++)
		if (!bridge_name(bridge, p->m, p->from->id, &d->nics[i]) &&
		    !is_in_named_network(p, &d->nics[i]))
			SAY(WARNS, "unchecked",
			    "Not checked: whether the network reaches %s "
			    "through %s on %s.",
			    p->vm->name,
			    bridge_script(p->m, p->from->id, &d->nics[i]),
			    p->to->name);
}

void
migrate_judge_needs(struct migrate_target *t, const struct passage *p)
{
	const struct def *d = definition_there(p);
	struct err why;
	struct walk w;

	warn_of_unchecked_nics(t, p);
	if (d != NULL && !p->audit &&
	    hostneeds_check_defaults(p->m, d, p->from->id, p->to->id, &why) !=
		0)
		migrate_say(t, p->live ? MIGRATE_WARNS : MIGRATE_BLOCKS,
		    "script", "%s.", why.msg);
	for (walk_begin(&w, p); walk_next(&w);)
		judge_need(t, p, &w.n);
}
