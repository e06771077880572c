/* edit: the definition of a VM in the operator's own editor. What comes out of
 * it is only written after xl on that host has understood it, and only over
 * what was read there; a text that is not taken stays in a file that is named.
 * The cluster's other hosts get the change after that one. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/actions/defplan.h"
#include "core/base/mem.h"
#include "tui/cli/verb.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/call/edit_parse.h"
#include "tui/console/app_cmd.h"
#include "tui/session/known.h"

enum { TURN_MS = 100 };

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

/* --- Writing it ------------------------------------------------------------------- */

/* A host's own word that its file is not what was read is a refusal. */
static bool
is_stale(const struct verb_act_end *end)
{
	return end->failed == REQ_DEF_WRITE && end->status == DEFPLAN_EXIT_STALE;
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

/* *again: another go in the editor could mend it. */
static int
write_text(struct editing *e, struct session *s, bool keep, bool *again)
{
	struct verb_act_end end = { .failed = REQ_NONE };
	const size_t write = defplan_first_write(&e->plan);
	int rc = 0;

	if (e->want.dry)
		verb_act_print(&e->plan, s);
	else
		rc = verb_act_carry_out(s, &e->plan, keep, 0, &end);
	if (end.failed == REQ_DEF_CHECK)
		tell_words(end.words);
	if (end.step > write && end.failed != REQ_CONFIGURE)
		fprintf(stderr, "xendeck: written on %s, but not on every host; "
		    "to try those again, run: xendeck set %s\n",
		    s->conf.hosts[e->host].name, e->vm.name);
	if (rc == 0 || end.step > write)
		editing_drop(e);
	*again = end.failed == REQ_DEF_CHECK && e->open;
	return is_stale(&end) ? ERR_REFUSED : rc;
}

/* --- All of it ---------------------------------------------------------------------- */

static int
edit(const struct editing_want *want, struct session *s, bool keep, bool missing)
{
	struct editing e = { .open = false };
	enum editing_result result;
	struct err err;
	struct buf told;
	bool again;
	char *kept;
	int rc;

	do {
		buf_init(&told, 2 * DEFS_FILE_MAX);
		result = editing_run(&e, &told, s->model, want, turn, s, &err);
		fputs(told.len > 0 ? told.p : "", stderr);
		buf_free(&told);
		again = result == EDITING_INVALID;
		rc = result == EDITING_PLANNED ? write_text(&e, s, keep, &again) :
		    verb_fail(&err);
	} while (again && can_ask() && says_yes("Edit it again?", true));
	if ((kept = editing_close(&e)) != NULL)
		fprintf(stderr, "xendeck: %syour text is in %s\n",
		    rc == ERR_UNKNOWN ? "" : "nothing was changed; ", kept);
	x_free(kept);
	if (result == EDITING_ABORTED)
		return ERR_FAILED;
	return result == EDITING_REFUSED && missing && rc == ERR_FAILED ?
	    ERR_UNREACHABLE : rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct editing_want want;
	struct session s;
	struct err err;
	bool missing;
	int rc;

	if (!editor_chosen() && !can_ask())
		return verb_usage(call->verb, "no terminal: set EDITOR to a "
		    "program that works without one");
	if ((rc = verb_session(ctx, &s, true)) != 0)
		return rc;
	session_await(&s, NEED_DEFS);
	missing = session_complain(&s) > 0;
	known_recall_hosts(&s);
	if (verb_edit_read(&want, call, s.model, &err) == 0)
		rc = edit(&want, &s, verb_keeps(ctx), missing);
	else if ((rc = verb_fail(&err)) == ERR_FAILED && missing)
		rc = ERR_UNREACHABLE;
	session_close(&s);
	return rc;
}

const struct verb verb_edit = {
	.name = "edit",
	.also = ALSO("vm edit"),
	.title = "Edit a VM's definition",
	.operands = { OPERAND_VM },
	.options = OPTIONS({ "--new", .help = "define a new VM; needs --on" },
	    { "--on", "HOST", IS_HOST, .help = "only this host's definition" },
	    OPTION_DRY_RUN),
	.help = "edit a VM's definition",
	.details = "xl checks the file before it is written. Every host that "
	    "has a definition gets the change, unless --on names one. --new "
	    "defines a new VM.",
	.callings = "edit config, editor",
	.examples = "edit web1\n"
	    "edit --new web9 --on adler",
	.run = run,
	.subjects = FOR_VM,
	.key = "edit",
	.open = app_edit_def,
};
