/* See editing.h. What was typed is the operator's work: until it is written on
 * the host, the file stays, and the same key comes back to it. */
#include "tui/session/editing.h"

#include <stdio.h>
#include <string.h>

#include "core/model/backupstate.h"
#include "core/model/defdiff.h"
#include "core/model/defedit.h"
#include "core/network/vlan.h"
#include "core/model/defpending.h"
#include "core/actions/defplan.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/words.h"
#include "core/model/libvirt.h"
#include "core/pools/drbdlink.h"
#include "core/safety/safety.h"
#include "core/storage/backup.h"
#include "core/xen/xlwords.h"
#include "tui/session/deftext.h"
#include "tui/session/exemptions.h"
#include "tui/session/settings_rules.h"
#include "tui/session/settings_step.h"

static void
end(struct editing *e, bool keep)
{
	plan_free(&e->plan);
	if (e->open)
		editor_close(&e->editor, keep);
	defs_unref(e->defs);
	arena_free(&e->mem);
	*e = (struct editing){ .open = false };
}

char *
editing_close(struct editing *e)
{
	char *path = e->open ? x_strdup(e->editor.path) : NULL;

	end(e, true);
	return path;
}

void
editing_drop(struct editing *e)
{
	end(e, false);
}

static bool
is_wanted(const struct editing *e, const struct editing_want *w,
    const struct model *m)
{
	const struct vm *vm = model_vm(m, w->vm);

	if (e->want.host != w->host)
		return false;
	if (vm == NULL)
		return e->was == NULL && strcmp(e->vm.name, w->name) == 0;
	return e->vm.cluster == vm->cluster &&
	    uuid_cmp(&e->vm.uuid, &vm->uuid) == 0 &&
	    strcmp(e->vm.name, vm->name) == 0;
}

static int
find_new(struct editing *e, const struct model *m, struct err *say)
{
	struct def *d = arena_alloc(&e->mem, sizeof *d);
	const char *name = e->want.name;
	struct buf text = BUF_INIT(DEFS_FILE_MAX);
	int rc;

	e->vm = (struct vm){ .id = MODEL_NONE, .name = arena_strdup(&e->mem, name),
		.cluster = model_host(m, e->host)->cluster };
	if (model_find_vm(m, e->vm.cluster, &e->vm.uuid, name) != NULL)
		return err_set(say, ERR_REFUSED, "a VM named %s already exists",
		    name);
	rc = defedit_path(&text, model_conf(m), e->host, name, say);
	e->path = arena_strdup(&e->mem, text.p);
	buf_clear(&text);
	defedit_template(&text, name);
	d->text = arena_strdup(&e->mem, text.p);
	d->len = text.len;
	e->first = d;
	buf_free(&text);
	return rc;
}

static int
find_old(struct editing *e, const struct model *m, struct err *say)
{
	const struct vm *vm = model_vm(m, e->want.vm);

	if (vm == NULL)
		return err_set(say, ERR_FAILED, "the VM no longer exists");
	if (libvirt_check(m, vm->cluster, vm->name, say) != 0 ||
	    deftext_def(m, vm, e->host, say) == NULL)
		return -1;
	e->vm = (struct vm){ .id = vm->id, .cluster = vm->cluster,
		.uuid = vm->uuid, .name = arena_strdup(&e->mem, vm->name) };
	if (e->host == MODEL_NONE)
		e->host = vm->def_host;
	e->defs = defs_ref(model_defs(m, e->host));
	e->was = defs_find(e->defs, &vm->uuid, vm->name);
	e->path = e->was->path;
	e->first = defpending_def(&e->mem, m, vm, e->host);
	return 0;
}

/* What would be refused anyway is so before anything is typed. */
static int
start(struct editing *e, const struct model *m, struct err *say)
{
	e->host = e->want.host;
	if ((e->want.vm == MODEL_NONE ? find_new(e, m, say) :
	    find_old(e, m, say)) != 0 ||
	    safety_writable(model_conf(m), e->vm.cluster, say) != 0 ||
	    libvirt_check(m, e->vm.cluster, e->vm.name, say) != 0)
		return -1;
	if (model_host(m, e->host)->health != HOST_LIVE)
		return err_set(say, ERR_UNREACHABLE, "%s is unreachable: "
		    "nothing can be written there", model_host(m, e->host)->name);
	e->open = editor_open(&e->editor, strrchr(e->path, '/') + 1,
	    e->first->text, e->first->len, say) == 0;
	return e->open ? 0 : -1;
}

/* Whether only the next domain gets a changed setting. */
static bool
needs_start(const struct def_changes *c)
{
	for (size_t i = 0; i < c->n; i++)
		if (!str_same(c->v[i].key, "xendeck_priority") &&
		    !str_same(c->v[i].key, "xendeck_description"))
			return true;
	return false;
}

/* What a slip of a finger would do is seen here. */
static void
tell_changes(struct buf *told, const struct editing *e, const struct def *d,
    const struct vm *vm)
{
	struct def_changes c;

	def_diff(&c, e->first, d);
	for (size_t i = 0; i < c.n; i++)
		if (strcmp(c.v[i].key, "(text)") == 0 && c.v[i].b != NULL)
			buf_printf(told, "PARSE ERROR, %s; xl checks it before "
			    "it is written\n", c.v[i].b);
		else
			buf_printf(told, "%s: %s becomes %s\n", c.v[i].key,
			    c.v[i].a != NULL ? c.v[i].a : "not set",
			    c.v[i].b != NULL ? c.v[i].b : "not set");
	if (c.n == 0)
		buf_puts(told, "Only comments, whitespace or the order of "
		    "lines change.\n");
	else if (vm->ncopies > 0 && needs_start(&c))
		buf_printf(told, "\nThis takes effect at the next start of %s; "
		    "a reboot is not enough.\n", vm->name);
	def_changes_free(&c);
}

static void
warn_excluded(struct buf *told, const struct def *was, const struct def *d,
    const char *exclude)
{
	for (size_t i = 0; i < d->ndisks; i++) {
		const struct obs_disk *disk = &d->disks[i];
		bool is_news = !disk->readonly && backup_excludes(exclude, disk);

		for (size_t k = 0; is_news && k < was->ndisks; k++)
			is_news = !str_same(was->disks[k].target, disk->target) ||
			    !backup_excludes(exclude, &was->disks[k]);
		if (is_news)
			buf_printf(told, "Warning: %s will be in no backup, as "
			    "the rule excludes %s.\n", disk->target, exclude);
	}
}

/* "adler, bussard and falke". */
static void
put_hosts(struct buf *out, const struct plan *p, const struct model *m)
{
	size_t n = 0, k = 0;

	for (size_t i = 0; i < p->n; i++)
		n += p->steps[i].req.op == REQ_DEF_WRITE;
	for (size_t i = 0; i < p->n; i++)
		if (p->steps[i].req.op == REQ_DEF_WRITE)
			buf_printf(out, "%s%s", words_between(k++, n),
			    model_host(m, p->steps[i].req.host)->name);
}

static int
make_plan(struct editing *e, struct buf *missed, const char *text,
    const struct model *m, const struct vm *vm, struct err *err)
{
	struct defplan_change c = { .host = e->host, .was = e->was, .text = text };

	if (e->want.host == MODEL_NONE) {
		e->plan.title = x_asprintf("write the definition of %s", vm->name);
		return defplan_edit(&e->plan, missed, &c, e->first->text, m, vm, err);
	}
	e->plan.title = x_asprintf("write the definition of %s on %s", vm->name,
	    model_host(m, e->host)->name);
	return defplan_write(&e->plan, m, vm, e->host, e->path, e->was, text, err);
}

/* A new VM's text that xl rejects must end no exemption. */
static int
finish_plan(struct editing *e, struct buf *ended, const struct model *m,
    struct err *err)
{
	defplan_mark_edited(&e->plan);
	if (exemptions_end(&e->plan, ended, m, err) != 0)
		return -1;
	if (e->was == NULL && e->plan.steps[0].req.op == REQ_CONFIGURE) {
		const struct request save = e->plan.steps[0].req;

		e->plan.steps[0].req = e->plan.steps[1].req;
		e->plan.steps[1].req = save;
		x_replace(&e->plan.steps[0].why, e->plan.steps[1].why);
		x_replace(&e->plan.steps[1].why, NULL);
	}
	return 0;
}

/* Once the text is written, a rule that would outrank an edit gets it too. */
static int
plan_rule(struct editing *e, struct buf *remarks, const struct def *d,
    const struct model *m, const struct vm *vm, struct err *err)
{
	const size_t n = e->plan.n, write = defplan_first_write(&e->plan);
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	const bool follows = write < n && settings_rules_follow(&changes, vm,
	    d->priority != e->first->priority ? d->priority : 0,
	    str_same(d->description, e->first->description) ? NULL :
	    d->description, m);
	int rc = follows ?
	    settings_step_add(&e->plan, changes.p, e->host, m, err) : 0;

	buf_free(&changes);
	if (rc != 0)
		return err_prefix(err, "a rule outranks that priority or "
		    "description, and cannot be changed");
	if (e->plan.n > n)
		plan_after(&e->plan, (uint32_t)n, (uint32_t)write);
	if (follows)
		buf_printf(remarks, "The rule for %s gets the new priority or "
		    "description too.\n", vm->name);
	return 0;
}

/* As it came out of the editor, into a plan. */
static enum editing_result
take(struct editing *e, struct buf *told, const struct buf *text,
    const struct model *m, struct err *err)
{
	const struct vm *vm = e->was != NULL ? model_vm(m, e->want.vm) : &e->vm;
	struct arena mem = { NULL };
	struct buf missed = BUF_INIT(DEFS_FILE_MAX);
	struct buf ended = BUF_INIT(DEFS_FILE_MAX);
	struct def d;

	if (vm == NULL) {
		err_set(err, ERR_FAILED, "the VM no longer exists");
	} else if (defedit_take(&d, &mem, m, vm, text->p != NULL ? text->p : "",
	    text->len, err) != 0 ||
	    vlan_check_edit(&d, e->first, m, e->host, err) != 0 ||
	    drbdlink_check_edit(&d, vm->cluster, m, err) != 0 ||
	    make_plan(e, &missed, text->p, m, vm, err) != 0 ||
	    finish_plan(e, &ended, m, err) != 0 ||
	    plan_rule(e, &missed, &d, m, vm, err) != 0) {
		plan_free(&e->plan);
	} else {
		if (e->was != NULL)
			tell_changes(told, e, &d, vm);
		buf_puts(told, ended.len > 0 ? ended.p : "");
		if (ended.len == 0)
			warn_excluded(told, e->first, &d,
			    backupstate_rule(m, vm).exclude);
		buf_puts(told, "\nIt will be written on ");
		put_hosts(told, &e->plan, m);
		buf_printf(told, ".\n%s", missed.len > 0 ? missed.p : "");
	}
	buf_free(&missed);
	buf_free(&ended);
	arena_free(&mem);
	return e->plan.n > 0 ? EDITING_PLANNED : EDITING_INVALID;
}

static bool
is_as_it_was(const struct editing *e, const struct buf *text)
{
	return text->len == e->first->len &&
	    memcmp(text->p, e->first->text, text->len) == 0;
}

static enum editing_result
drop_unchanged(struct editing *e, bool failed, struct err *say)
{
	if (!failed && e->was == NULL)
		err_set(say, ERR_NONE, "nothing was written: the text is unchanged");
	else if (!failed)
		err_set(say, ERR_NONE, "the definition of %.100s is unchanged",
		    e->vm.name);
	editing_drop(e);
	return failed ? EDITING_REFUSED : EDITING_UNCHANGED;
}

enum editing_result
editing_run(struct editing *e, struct buf *told, const struct model *m,
    const struct editing_want *want, void (*turn)(void *arg), void *arg,
    struct err *say)
{
	enum editing_result result = EDITING_ABORTED;
	struct buf text = BUF_INIT(2 * DEFS_FILE_MAX);
	bool failed;

	if (e->open && e->job != 0) {
		err_set(say, ERR_FAILED, "the definition of %.100s is still being "
		    "written", e->vm.name);
		return EDITING_REFUSED;
	}
	if (e->open && !is_wanted(e, want, m))
		end(e, true);
	e->want = *want;
	if (!e->open && start(e, m, say) != 0) {
		end(e, false);
		return EDITING_REFUSED;
	}
	plan_free(&e->plan);
	plan_init(&e->plan);
	failed = editor_run(&e->editor, turn, arg, say) != 0; /* as by :cq */
	if (editor_read(&e->editor, &text, failed ? NULL : say) == 0) {
		if (is_as_it_was(e, &text))
			result = drop_unchanged(e, failed, say);
		else if (!failed)
			result = take(e, told, &text, m, say);
	}
	buf_free(&text);
	return result;
}

/* --- Afterwards ------------------------------------------------------------------ */

/* What xl said of the edited text, or NULL. */
static const char *
xl_words(const struct job *job)
{
	for (size_t i = 0; job != NULL && i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (defplan_is_edited(&s->plan.req) && s->words != NULL &&
		    s->words[0] != '\0')
			return s->words;
	}
	return NULL;
}

static const char *
why(const struct job *job)
{
	for (size_t i = 0; job != NULL && i < job->nsteps; i++)
		if (job->steps[i].state != STEP_DONE &&
		    job->steps[i].outcome != NULL)
			return job->steps[i].outcome;
	return "It was not written";
}

bool
editing_turn(struct editing *e, const struct jobs *jobs,
    const struct model *m, enum err_kind *kind, char *text, size_t size)
{
	const size_t write = defplan_first_write(&e->plan);
	const struct job *job;
	const char *words;
	struct buf hosts;
	char reason[200];

	if (e->job == 0)
		return false;
	job = jobs_find(jobs, e->job);
	if (job != NULL && !job_over(job))
		return false;
	e->job = 0;
	*kind = job != NULL && job->state == JOB_DONE ? ERR_NONE : ERR_FAILED;
	words = xl_words(job);
	if (*kind != ERR_NONE && (job == NULL || job->nsteps <= write ||
	    job->steps[write].state != STEP_DONE)) {
		/* The step's own sentence would push xl's reason off the line. */
		bool refused = words != NULL &&
		    job->steps[e->was != NULL ? write - 1 : 0].state == STEP_FAILED &&
		    xlwords_explain(reason, sizeof reason, words);

		snprintf(text, size, "%.80s: not written; E reopens your text. "
		    "%.200s", e->vm.name, refused ? reason : why(job));
		return true;
	}
	buf_init(&hosts, size);
	put_hosts(&hosts, &e->plan, m);
	if (*kind != ERR_NONE)
		snprintf(text, size, "Saved %.80s on %s, but not everywhere: "
		    "%.200s", e->vm.name, model_host(m, e->host)->name, why(job));
	else if (words != NULL)
		snprintf(text, size, "Saved %.80s; its job has xl's warnings. %.*s",
		    e->vm.name, (int)strcspn(words, "\n"), words);
	else
		snprintf(text, size, "Saved %.100s on %s; the old files are kept.",
		    e->vm.name, hosts.len > 0 ? hosts.p : "its host");
	buf_free(&hosts);
	editing_drop(e);
	return true;
}
