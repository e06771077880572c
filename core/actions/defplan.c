/* See defplan.h. That the file is still what the operator saw is checked twice:
 * here by what the host said last, and there, right before it is replaced, by
 * its sum. */
#include "core/actions/defplan.h"

#include <string.h>

#include "core/actions/autostart.h"
#include "core/base/cksum.h"
#include "core/model/bootentry.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/pacemaker.h"
#include "core/base/mem.h"
#include "core/pools/copies.h"
#include "core/safety/safety.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

static void
fill(struct request *r, enum request_op op, const struct vm *vm,
    uint32_t host, const char *path, const char *text)
{
	request_init(r, op);
	r->host = host;
	r->cluster = vm->cluster;
	r->uuid = vm->uuid;
	r->name = x_strdup(vm->name);
	r->arg = x_strdup(path);
	r->body = x_strdup(text);
}

static int
check_host(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *err)
{
	const struct host *h = model_host(m, host);

	if (safety_writable(model_conf(m), vm->cluster, err) != 0)
		return -1;
	if (h->cluster != vm->cluster)
		return err_set(err, ERR_USAGE, "%s is not in %.200s's cluster",
		    h->name, vm->name);
	if (h->health != HOST_LIVE)
		return err_set(err, ERR_UNREACHABLE, "%s is unreachable: "
		    "nothing can be written there", h->name);
	if (model_defs(m, host) == NULL)
		return err_set(err, ERR_UNREACHABLE, "%s has not reported what "
		    "it defines", h->name);
	return 0;
}

/* What the host has now is what the operator saw. */
static int
check_seen(const struct model *m, uint32_t host, const char *path,
    const struct def *was, struct err *err)
{
	const struct def *now = defs_at_path(model_defs(m, host), path);

	if (was == NULL && now == NULL)
		return 0;
	if (was != NULL && now != NULL && was->len == now->len &&
	    memcmp(was->text, now->text, was->len) == 0)
		return 0;
	return err_set(err, ERR_REFUSED, "%.200s on %s %s: nothing is written",
	    path, model_host(m, host)->name, was == NULL ?
	    "is there already" : now == NULL ? "is not there any more" :
	    "has changed since it was read");
}

static unsigned
flags_over(const struct model *m, uint32_t host, const char *path)
{
	bool is_entry = hostsetup_get(model_setup(m, host), "boot-copy", path) != NULL;

	return (conf_has_definition(model_conf(m), host, path) ? 0 :
	    REQUEST_OBSERVED) | (is_entry ? REQUEST_HIDDEN : 0);
}

/* An earlier step that moves the VM's entries also deals with their copies. */
static bool
moves_entries(const struct plan *p, const struct vm *vm, uint32_t host)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_AUTOSTART_OFF && r->host == host &&
		    strcmp(r->name, vm->name) == 0)
			return true;
	}
	return false;
}

int
defplan_write(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const char *path, const struct def *was, const char *text,
    struct err *err)
{
	char sum[CKSUM_TEXT] = "-";
	struct request r;
	uint32_t first = (uint32_t)p->n, checked, written;

	if (text[0] == '\0' || strlen(text) > DEFS_FILE_MAX)
		return err_set(err, ERR_USAGE, "a definition must have 1 to %d "
		    "bytes", DEFS_FILE_MAX);
	if (def_check_unredacted(text, err) != 0 ||
	    check_host(m, vm, host, err) != 0 ||
	    check_seen(m, host, path, was, err) != 0)
		return -1;
	if (was != NULL)
		cksum_text(sum, was->text, was->len);
	if (was != NULL && bootentry_stale(m, host, was) == NULL &&
	    !moves_entries(p, vm, host))
		autostart_replace_copies(p, m, vm, host, path);
	fill(&r, REQ_DEF_CHECK, vm, host, path, text);
	checked = plan_add(p, &r, "xl must accept it");
	plan_chain(p, first);
	fill(&r, REQ_DEF_WRITE, vm, host, path, text);
	r.arg2 = x_strdup(sum);
	r.flags = was != NULL ? flags_over(m, host, path) : 0;
	written = plan_add(p, &r, was != NULL ? "the old file is kept as a "
	    "backup" : NULL);
	plan_after(p, written, checked);
	return 0;
}

int
defplan_copy(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t to, struct err *err)
{
	const struct def *d = def_of_vm(m, vm, from);
	const struct def *was = def_of_vm(m, vm, to);
	struct def_changes c;
	char *path;
	size_t n;
	int rc;

	if (d == NULL)
		return err_set(err, model_defs(m, from) != NULL ? ERR_FAILED :
		    ERR_UNREACHABLE, "%s %s %.200s", model_host(m, from)->name,
		    model_defs(m, from) != NULL ? "does not define" :
		    "has not reported whether it defines", vm->name);
	if (from == to)
		return err_set(err, ERR_USAGE, "from %s to itself",
		    model_host(m, from)->name);
	if (was != NULL) {
		def_diff(&c, d, was);
		n = c.n;
		def_changes_free(&c);
		if (n == 0)
			return err_set(err, ERR_REFUSED, "%s has the same "
			    "definition of %.200s already",
			    model_host(m, to)->name, vm->name);
	}
	path = was != NULL ? x_strdup(was->path) :
	    conf_definition_path(model_conf(m), to, d->path);
	rc = defplan_write(p, m, vm, to, path, was, d->text, err);
	x_free(path);
	return rc;
}

int
defplan_catch_up(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err)
{
	const struct def *d = def_of_vm(m, vm, host);
	struct buf text = BUF_INIT(DEFS_FILE_MAX);
	int rc;

	if (!defpending_lacks(m, vm, host))
		return 0;
	rc = defpending_text(&text, m, vm, host, err);
	if (rc == 0)
		rc = defplan_write(p, m, vm, host, d->path, d, text.p, err);
	if (rc == 0)
		x_replace(&p->steps[p->n - 1].why, "this host missed a change");
	buf_free(&text);
	return rc;
}

size_t
defplan_first_write(const struct plan *p)
{
	size_t i = 0;

	while (i < p->n && p->steps[i].req.op != REQ_DEF_WRITE)
		i++;
	return i;
}

void
defplan_mark_edited(struct plan *p)
{
	size_t write = defplan_first_write(p);

	if (write < p->n) /* its check comes right before it */
		x_replace(&p->steps[write - 1].req.arg2, "edited");
}

bool
defplan_is_edited(const struct request *r)
{
	return r->op == REQ_DEF_CHECK && r->arg2 != NULL;
}

/* --- All hosts ------------------------------------------------------------ */

static bool
may_define(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct def *d = def_of_vm(m, vm, host);

	return model_host(m, host)->cluster == vm->cluster &&
	    current_successor(m, vm, host) == MODEL_NONE &&
	    (model_defs(m, host) == NULL || (d != NULL && !def_is_another(d, vm)));
}

static void
add_note(struct plan *p, struct defplan_change *c, const struct vm *vm)
{
	char uuid[UUID_STR];
	struct request r;
	uint32_t step;

	fill(&r, REQ_DEF_NOTE, vm, c->host, NULL, c->patch);
	uuid_format(uuid, &c->was->uuid);
	r.arg2 = uuid_is_nil(&c->was->uuid) ? NULL : x_strdup(uuid);
	step = plan_add(p, &r, NULL);
	if (c->recorded != UINT32_MAX)
		plan_after(p, step, c->recorded);
	c->recorded = step;
}

/* A file that is the same as the first host's gets the text with its comments. */
static int
write_other(struct plan *p, const struct defplan_change *c,
    const struct model *m, const struct vm *vm, uint32_t host, struct err *err)
{
	const struct def *d = def_of_vm(m, vm, host);
	struct buf text = BUF_INIT(DEFS_FILE_MAX);
	int rc;

	if (strcmp(d->text, c->was->text) == 0 &&
	    !defpending_is(m, vm, host) && !defpending_is(m, vm, c->host))
		rc = buf_puts(&text, c->text);
	else if ((rc = defpending_text(&text, m, vm, host, err)) == 0)
		rc = xlpatch_apply(&text, c->patch, err);
	if (rc == 0 && strcmp(text.p, d->text) != 0) {
		rc = defplan_write(p, m, vm, host, d->path, d, text.p, err);
		if (rc == 0 && c->recorded != UINT32_MAX)
			plan_after(p, (uint32_t)p->n - 2, c->recorded);
	}
	buf_free(&text);
	return rc;
}

static void
tell_missed(struct buf *told, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	buf_printf(told, "%s is unreachable. It gets the change before xendeck "
	    "starts %s there.\n", model_host(m, host)->name, vm->name);
	if (pacemaker_is_declared(m, vm->cluster))
		buf_printf(told, "Pacemaker does not wait for that: when the host "
		    "is back, run: xendeck set %s\n", vm->name);
}

static bool
can_write(const struct model *m, uint32_t host)
{
	return model_host(m, host)->health == HOST_LIVE &&
	    model_defs(m, host) != NULL;
}

static bool
needs_note(const struct defplan_change *c, const struct model *m,
    const struct vm *vm)
{
	for (uint32_t i = 0; c->patch[0] != '\0' && i < model_nhosts(m); i++)
		if (i != c->host && may_define(m, vm, i) && (!can_write(m, i) ||
		    defpending_is(m, vm, i) ||
		    xlpatch_changes(def_of_vm(m, vm, i)->text, c->patch)))
			return true;
	return false;
}

int
defplan_spread(struct plan *p, struct buf *told, struct defplan_change *c,
    const struct model *m, const struct vm *vm, struct err *err)
{
	c->recorded = UINT32_MAX;
	if (current_check_superseded(m, vm, c->host, err) != 0 ||
	    autostart_check_copies(m, vm, err) != 0)
		return -1;
	/* Writing the same text ends a pending change that this one undoes. */
	if (strcmp(c->text, c->was->text) != 0 || defpending_is(m, vm, c->host)) {
		if (defplan_write(p, m, vm, c->host, c->was->path, c->was, c->text,
		    err) != 0)
			return -1;
		c->recorded = (uint32_t)p->n - 1;
	}
	if (needs_note(c, m, vm))
		add_note(p, c, vm);
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct err why = { 0 };

		if (i == c->host || !may_define(m, vm, i))
			continue;
		if (can_write(m, i)) {
			if (write_other(p, c, m, vm, i, &why) != 0)
				buf_printf(told, "Not written on %s, where %s cannot "
				    "start until that file is corrected: %s.\n",
				    model_host(m, i)->name, vm->name, why.msg);
		} else if (c->patch[0] != '\0' || defpending_is(m, vm, i)) {
			tell_missed(told, m, vm, i);
		}
	}
	if (c->recorded != UINT32_MAX)
		copies_plan_update(p, told, m, vm, c->text, c->recorded);
	return 0;
}

int
defplan_edit(struct plan *p, struct buf *told, struct defplan_change *c,
    const char *first, const struct model *m, const struct vm *vm,
    struct err *err)
{
	struct arena a = { NULL };
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	struct xlcfg cfg;
	int rc;

	xlcfg_locate(&cfg, &a, c->text, strlen(c->text));
	if (cfg.error == NULL)
		xlpatch_diff(&patch, first, c->text);
	else /* what was not understood would count as removed */
		buf_printf(told, "Only hosts with the same file get this text, "
		    "because of %s.\n", cfg.error);
	c->patch = patch.len > 0 ? patch.p : "";
	rc = defplan_spread(p, told, c, m, vm, err);
	c->patch = NULL;
	buf_free(&patch);
	arena_free(&a);
	return rc;
}
