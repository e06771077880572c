/* edit: the definition of a VM in the operator's own editor. What comes out of
 * it is only written after xl on that host has understood it, and only over
 * what was read there; a text that is not taken stays in a file that is named.
 * The cluster's other hosts get the change after that one. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/model/defedit.h"
#include "core/model/defpending.h"
#include "core/actions/defplan.h"
#include "core/base/mem.h"
#include "core/model/libvirt.h"
#include "core/safety/safety.h"
#include "tui/session/deftext.h"
#include "tui/session/known.h"
#include "tui/term/editor.h"
#include "tui/cli/verb_act.h"
#include "tui/cli/verb.h"

enum { TURN_MS = 100 };

struct args {
	const char *vm, *on;
	bool fresh, dry_run;
};

struct edit {
	const struct verb_ctx *ctx;
	struct session *s;
	uint32_t vm;           /* MODEL_NONE: a new one, */
	struct vm made;        /* which is this */
	uint32_t host;
	const struct defs *defs; /* of the host when it was read; ours */
	const struct def *was; /* among them; NULL: a new one */
	char *path;
	struct editor editor;
	struct buf first;      /* as it went into the editor, */
	struct buf text;       /* and came out of it */
	struct def def;        /* what it says */
	struct arena mem;
	bool dry_run;
	bool alone;            /* no other host is written */
	bool written;          /* on its own host */
};

static const struct vm *
vm_of(const struct edit *e)
{
	const struct vm *vm = e->vm != MODEL_NONE ?
	    model_vm(e->s->model, e->vm) : NULL;

	return vm != NULL ? vm : &e->made;
}

static const char *
host_of(const struct edit *e)
{
	return model_host(e->s->model, e->host)->name;
}

static bool
can_ask(void)
{
	return isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
}

static bool
says_yes(const char *question, bool otherwise)
{
	char line[80];

	fprintf(stderr, "%s [%s] ", question, otherwise ? "Y/n" : "y/N");
	if (fgets(line, sizeof line, stdin) == NULL) {
		fputc('\n', stderr);
		return false;
	}
	line[strcspn(line, "\n")] = '\0';
	if (line[0] == '\0')
		return otherwise;
	return strcmp(line, "y") == 0 || strcmp(line, "yes") == 0;
}

/* --- In the editor --------------------------------------------------------------- */

/* Links stay alive, and what changes on the hosts is heard. */
static void
turn(void *arg)
{
	session_turn(arg, mono_add_ms(loop_now(), TURN_MS));
}

enum edited { EDITED, EDITED_NOTHING, EDITED_FAILED };

/* What went wrong is told. keep: there is something in the file to be kept. */
static enum edited
edit_once(struct edit *e, bool *keep)
{
	struct err err = { 0 };
	int rc = editor_run(&e->editor, turn, e->s, &err);

	buf_clear(&e->text);
	if (editor_read(&e->editor, &e->text, rc == 0 ? &err : NULL) != 0) {
		*keep = true;
		rc = -1;
	} else if (e->text.len != e->first.len || e->text.len == 0 ||
	    memcmp(e->text.p, e->first.p, e->text.len) != 0) {
		*keep = true;
	} else {
		*keep = false;
	}
	if (rc != 0)
		verb_fail(&err);
	return rc != 0 ? EDITED_FAILED : *keep ? EDITED : EDITED_NOTHING;
}

/* --- Writing it ------------------------------------------------------------------- */

/* A host's own word that its file is not what was read is a refusal. */
static bool
is_stale(const struct verb_act_end *end)
{
	return end->failed == REQ_DEF_WRITE &&
	    (strstr(end->words, "has changed since it was read") != NULL ||
	    strstr(end->words, "is not there any more") != NULL);
}

/* All of what xl said: it names the line. */
static void
tell_words(const char *words)
{
	while (*words != '\0') {
		size_t n = strcspn(words, "\n");

		fprintf(stderr, "    %.*s\n", (int)n, words);
		words += n + (words[n] == '\n');
	}
}

static int
make_plan(struct plan *p, const struct edit *e, struct err *err)
{
	struct defplan_change c = { .host = e->host, .was = e->was,
		.text = e->text.p };
	const struct vm *vm = vm_of(e);
	struct buf told;
	int rc;

	if (e->alone) {
		p->title = x_asprintf("write the definition of %s on %s", vm->name,
		    host_of(e));
		return defplan_write(p, e->s->model, vm, e->host, e->path, e->was,
		    e->text.p, err);
	}
	p->title = x_asprintf("write the definition of %s", vm->name);
	buf_init(&told, DEFS_FILE_MAX);
	rc = defplan_edit(p, &told, &c, e->first.p, e->s->model, vm, err);
	if (rc == 0 && told.len > 0)
		fputs(told.p, stderr);
	buf_free(&told);
	return rc;
}

/* *again: another go in the editor could mend it. */
static int
write_text(struct edit *e, bool *again)
{
	struct verb_act_end end = { .failed = REQ_NONE };
	struct err err = { 0 };
	struct plan p;
	int rc;

	plan_init(&p);
	*again = false;
	if (make_plan(&p, e, &err) != 0) {
		rc = verb_fail(&err);
	} else if (e->dry_run) {
		verb_act_print(&p, e->s);
		rc = 0;
	} else {
		rc = verb_act_carry_out(e->s, &p, !e->ctx->demo, 0, &end);
		e->written = end.step > 1;
		*again = end.failed == REQ_DEF_CHECK && !e->written;
		if (end.failed == REQ_DEF_CHECK)
			tell_words(end.words);
		if (is_stale(&end))
			rc = ERR_REFUSED;
	}
	plan_free(&p);
	return rc;
}

static int
try_text(struct edit *e, bool *again)
{
	struct err err = { 0 };

	*again = true;
	if (defedit_take(&e->def, &e->mem, e->s->model, vm_of(e),
	    e->text.p != NULL ? e->text.p : "", e->text.len, &err) != 0)
		return verb_fail(&err);
	return write_text(e, again);
}

/* --- All of it ---------------------------------------------------------------------- */

static void
tell_end(const struct edit *e, enum edited how, bool keep, int rc)
{
	if (how == EDITED_NOTHING && e->was == NULL)
		fprintf(stderr, "xendeck: nothing was written: the text is "
		    "unchanged\n");
	else if (how == EDITED_NOTHING)
		fprintf(stderr, "xendeck: the definition of %s is unchanged\n",
		    vm_of(e)->name);
	else if (rc != 0 && e->written)
		fprintf(stderr, "xendeck: written on %s, but not on every host; "
		    "to try those again, run: xendeck set %s\n", host_of(e),
		    vm_of(e)->name);
	else if (rc != 0 && keep)
		fprintf(stderr, "xendeck: %syour text is in %s\n",
		    rc == ERR_UNKNOWN ? "" : "nothing was changed; ",
		    e->editor.path);
}

static int
work_on(struct edit *e)
{
	bool again = true, keep;
	enum edited how;
	int rc;

	do {
		how = edit_once(e, &keep);
		rc = how == EDITED_FAILED ? ERR_FAILED : 0;
		if (how == EDITED)
			rc = try_text(e, &again);
	} while (how == EDITED && rc != 0 && again && can_ask() &&
	    says_yes("Edit it again?", true));
	tell_end(e, how, keep, rc);
	editor_close(&e->editor, rc != 0 && keep && !e->written);
	return rc;
}

static int
begin_new(struct edit *e, const char *name, struct err *err)
{
	const struct model *m = e->s->model;
	struct buf path;
	const struct vm *other;

	e->made = (struct vm){ .id = MODEL_NONE, .name = x_strdup(name),
		.cluster = model_host(m, e->host)->cluster };
	other = model_find_vm(m, e->made.cluster, &e->made.uuid, name);
	if (other != NULL)
		return err_set(err, ERR_REFUSED, "a VM named %s already exists",
		    name);
	buf_init(&path, OBS_TEXT_MAX);
	if (defedit_path(&path, &e->s->conf, e->host, name, err) == 0)
		e->path = x_strdup(path.p);
	buf_free(&path);
	return e->path != NULL ? 0 : -1;
}

static int
begin_old(struct edit *e, const struct args *a, struct err *err)
{
	const struct model *m = e->s->model;
	const struct vm *vm;

	e->vm = deftext_vm(m, a->vm, err);
	if (e->vm == MODEL_NONE)
		return -1;
	vm = model_vm(m, e->vm);
	e->made = (struct vm){ .id = vm->id, .cluster = vm->cluster,
		.uuid = vm->uuid, .name = x_strdup(vm->name) };
	if (deftext_def(m, vm, e->host, err) == NULL)
		return -1;
	if (e->host == MODEL_NONE)
		e->host = vm->def_host;
	e->defs = defs_ref(model_defs(m, e->host));
	e->was = defs_find(e->defs, &vm->uuid, vm->name);
	e->path = x_strdup(e->was->path);
	return 0;
}

/* What would be refused anyway is so before anything is typed. */
static int
begin(struct edit *e, const struct args *a, struct err *err)
{
	const struct host *h;

	e->host = a->on != NULL ? deftext_host(e->s, a->on, err) : MODEL_NONE;
	if (a->on != NULL && e->host == MODEL_NONE)
		return -1;
	if ((a->fresh ? begin_new(e, a->vm, err) : begin_old(e, a, err)) != 0)
		return -1;
	if (safety_writable(&e->s->conf, e->made.cluster, err) != 0 ||
	    libvirt_check(e->s->model, e->made.cluster, e->made.name, err) != 0)
		return -1;
	h = model_host(e->s->model, e->host);
	if (h->health != HOST_LIVE)
		return err_set(err, ERR_UNREACHABLE, "%s is unreachable: "
		    "nothing can be written there", h->name);
	if (e->was == NULL) {
		defedit_template(&e->first, a->vm);
	} else if (defpending_text(&e->first, e->s->model, &e->made, e->host,
	    NULL) != 0) { /* the file needs correcting */
		buf_clear(&e->first);
		buf_puts(&e->first, e->was->text);
	}
	return editor_open(&e->editor, strrchr(e->path, '/') + 1, e->first.p,
	    e->first.len, err);
}

static int
edit(struct edit *e, const struct args *a)
{
	struct err err = { 0 };
	size_t missing;
	int rc;

	session_await(e->s, NEED_DEFS);
	missing = session_complain(e->s);
	known_recall_hosts(e->s);
	e->vm = MODEL_NONE;
	e->alone = a->on != NULL;
	e->dry_run = a->dry_run;
	buf_init(&e->first, 2 * DEFS_FILE_MAX);
	buf_init(&e->text, 2 * DEFS_FILE_MAX);
	if (begin(e, a, &err) == 0) {
		rc = work_on(e);
	} else {
		rc = verb_fail(&err);
		if (missing != 0 && rc == ERR_FAILED)
			rc = ERR_UNREACHABLE;
	}
	buf_free(&e->first);
	buf_free(&e->text);
	arena_free(&e->mem);
	defs_unref(e->defs);
	x_free(e->path);
	x_free(e->made.name);
	return rc;
}

/* --- The verb ------------------------------------------------------------------------ */

static int
parse_args(struct args *a, const struct verb_call *call)
{
	*a = (struct args){ .vm = call->args.v[0],
		.on = verb_call_option(call, "--on"),
		.fresh = verb_call_flag(call, "--new"),
		.dry_run = verb_call_flag(call, "--dry-run") };
	if (a->fresh && a->on == NULL)
		return verb_usage(&verb_edit, "a new VM needs a host: add --on "
		    "HOST");
	if (!editor_chosen() && !can_ask())
		return verb_usage(&verb_edit, "no terminal: set EDITOR to a "
		    "program that works without one");
	return 0;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct edit e = { .ctx = ctx };
	struct session s;
	struct args a;
	int rc = parse_args(&a, call);

	if (rc == 0)
		rc = verb_session(ctx, &s, true);
	if (rc != 0)
		return rc;
	e.s = &s;
	rc = edit(&e, &a);
	session_close(&s);
	return rc;
}

const struct verb verb_edit = {
	.name = "edit",
	.args = "VM",
	.options = OPTIONS({ "--new", NULL, NULL, "define a new VM; needs --on" },
	    { "--on", NULL, "HOST", "only this host's definition" },
	    OPTION_DRY_RUN),
	.help = "edit a VM's definition",
	.details = "xl checks the file before it is written. Every host that "
	    "has a definition gets the change, unless --on names one. --new "
	    "defines a new VM.",
	.examples = "edit web1\n"
	    "edit --new web9 --on adler",
	.group = GROUP_VM,
	.run = run,
	.subjects = FOR_VM,
	.key = "edit",
};
