/* See editing.h. What was typed is the operator's work: until it is written on
 * the host, the file stays, and the same key comes back to it. */
#include "tui/session/editing.h"

#include <stdio.h>
#include <string.h>

#include "core/model/defdiff.h"
#include "core/model/defedit.h"
#include "core/model/defpending.h"
#include "core/actions/defplan.h"
#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/model/libvirt.h"
#include "core/safety/safety.h"

char *
editing_close(struct editing *e)
{
	char *path = NULL;

	if (!e->open)
		return NULL;
	path = x_strdup(e->editor.path);
	plan_free(&e->plan);
	editor_close(&e->editor, true);
	defs_unref(e->defs);
	arena_free(&e->mem);
	*e = (struct editing){ .open = false };
	return path;
}

void
editing_drop(struct editing *e)
{
	if (!e->open)
		return;
	plan_free(&e->plan);
	editor_close(&e->editor, false);
	defs_unref(e->defs);
	arena_free(&e->mem);
	*e = (struct editing){ .open = false };
}

static bool
is_of(const struct editing *e, const struct vm *vm)
{
	return e->open && e->cluster == vm->cluster &&
	    uuid_cmp(&e->uuid, &vm->uuid) == 0 &&
	    strcmp(e->name, vm->name) == 0;
}

static int
start(struct editing *e, const struct model *m, const struct vm *vm,
    struct err *say)
{
	const struct def *d = def_of_vm(m, vm, MODEL_NONE);
	const struct host *h;

	if (safety_writable(model_conf(m), vm->cluster, say) != 0 ||
	    libvirt_check(m, vm->cluster, vm->name, say) != 0)
		return -1;
	if (d == NULL)
		return err_set(say, ERR_FAILED, "No host that has answered "
		    "defines %.100s.", vm->name);
	h = model_host(m, vm->def_host);
	if (h->health != HOST_LIVE)
		return err_set(say, ERR_UNREACHABLE, "%s is unreachable: "
		    "nothing can be written there.", h->name);
	*e = (struct editing){ .cluster = vm->cluster, .host = vm->def_host,
		.uuid = vm->uuid, .defs = defs_ref(model_defs(m,
		vm->def_host)) };
	snprintf(e->name, sizeof e->name, "%s", vm->name);
	e->was = defs_find(e->defs, &vm->uuid, vm->name);
	e->first = defpending_def(&e->mem, m, vm, e->host);
	e->open = editor_open(&e->editor, strrchr(e->was->path, '/') + 1,
	    e->first->text, e->first->len, say) == 0;
	if (!e->open) {
		arena_free(&e->mem);
		defs_unref(e->defs);
		e->defs = NULL;
	}
	return e->open ? 0 : -1;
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
	else if (vm->ncopies > 0)
		buf_printf(told, "\nThis takes effect at the next start of %s; "
		    "a reboot is not enough.\n", vm->name);
	def_changes_free(&c);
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

/* As it came out of the editor, into a plan. */
static void
take(struct editing *e, struct buf *told, const struct buf *text,
    const struct model *m, const struct vm *vm)
{
	struct arena mem = { NULL };
	struct err err = { 0 };
	struct defplan_change c = { .host = e->host, .was = e->was,
		.text = text->p };
	struct buf missed;
	struct def d;
	int rc = defedit_take(&d, &mem, m, vm, text->p != NULL ? text->p : "",
	    text->len, &err);

	buf_init(&missed, DEFS_FILE_MAX);
	if (rc == 0)
		rc = defplan_edit(&e->plan, &missed, &c, e->first->text, m, vm, &err);
	if (rc == 0) {
		x_free(e->plan.title);
		e->plan.title = x_asprintf("write the definition of %s", vm->name);
		tell_changes(told, e, &d, vm);
		buf_puts(told, "\nIt will be written on ");
		put_hosts(told, &e->plan, m);
		buf_printf(told, ".\n%s", missed.len > 0 ? missed.p : "");
	} else {
		plan_free(&e->plan);
		buf_printf(told, "It cannot be written: %s.\n", err.msg);
	}
	buf_free(&missed);
	arena_free(&mem);
}

static bool
is_as_it_was(const struct editing *e, const struct buf *text)
{
	return text->len == e->first->len &&
	    memcmp(text->p, e->first->text, text->len) == 0;
}

/* The sentence, and where the text is. */
static void
add_place(const struct editing *e, struct err *say)
{
	struct err was = *say;

	err_set(say, was.kind, "%.300s; your text is in %.150s", was.msg,
	    e->editor.path);
}

int
editing_run(struct editing *e, struct buf *told, const struct model *m,
    uint32_t id, void (*turn)(void *arg), void *arg, struct err *say)
{
	const struct vm *vm = model_vm(m, id);
	struct buf text;
	int rc, ran;

	if (vm == NULL)
		return err_set(say, ERR_FAILED, "The VM no longer exists.");
	if (e->open && e->job != 0)
		return err_set(say, ERR_FAILED, "The definition of %.100s is "
		    "still being written.", e->name);
	if (e->open && !is_of(e, vm))
		x_free(editing_close(e));
	if (!e->open && start(e, m, vm, say) != 0)
		return -1;
	plan_free(&e->plan);
	plan_init(&e->plan);
	buf_init(&text, 2 * DEFS_FILE_MAX);
	ran = editor_run(&e->editor, turn, arg, say);
	vm = model_vm(m, id); /* time has passed */
	rc = vm == NULL ? err_set(say, ERR_FAILED, "The VM no longer "
	    "exists") : editor_read(&e->editor, &text, ran == 0 ? say : NULL);
	if (rc < 0) {
		add_place(e, say);
	} else if (is_as_it_was(e, &text)) {
		if (ran == 0)
			err_set(say, ERR_NONE, "The definition of %.100s is "
			    "unchanged.", vm->name);
		editing_drop(e);
		rc = ran == 0 ? 1 : -1;
	} else if (ran != 0) { /* as with :cq, which means no */
		buf_printf(told, "It is not written: %s.\n", say->msg);
	} else {
		take(e, told, &text, m, vm);
	}
	buf_free(&text);
	return rc;
}

/* --- Afterwards ------------------------------------------------------------------ */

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
	const struct job *job;
	struct buf hosts;

	if (e->job == 0)
		return false;
	job = jobs_find(jobs, e->job);
	if (job != NULL && !job_over(job))
		return false;
	e->job = 0;
	*kind = job != NULL && job->state == JOB_DONE ? ERR_NONE : ERR_FAILED;
	/* The second step writes the file that was edited. */
	if (*kind != ERR_NONE && (job == NULL || job->nsteps < 2 ||
	    job->steps[1].state != STEP_DONE)) {
		snprintf(text, size, "%.80s: not written; E reopens your text. "
		    "%.200s", e->name, why(job));
		return true;
	}
	buf_init(&hosts, size);
	put_hosts(&hosts, &e->plan, m);
	if (*kind == ERR_NONE)
		snprintf(text, size, "Saved %.100s on %s; the old files are kept.",
		    e->name, hosts.len > 0 ? hosts.p : "its host");
	else
		snprintf(text, size, "Saved %.80s on %s, but not on every host: "
		    "%.200s", e->name, model_host(m, e->host)->name, why(job));
	buf_free(&hosts);
	editing_drop(e);
	return true;
}
