/* Runs a command from the shell. For a plan builder: poll the hosts, build the
 * plan, show or confirm it, and follow its job. */
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/model/backupname.h"
#include "core/model/backupstate.h"
#include "core/model/storestate.h"
#include "tui/call/call.h"
#include "tui/call/file_operands.h"
#include "tui/cli/verb.h"
#include "tui/cli/verb_order.h"
#include "tui/cmd/backup/sheet.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/session/known.h"
#include "tui/session/passphrase.h"
#include "tui/session/preflight.h"
#include "tui/term/password.h"
#include "tui/term/signals.h"

static int
apply(bool *needs_sheet, const struct verb_call *call, struct session *s,
    bool demo)
{
	struct order o = { .v = NULL };
	int rc;

	verb_call_order(&o, call);
	o.unattended = !isatty(STDIN_FILENO) &&
	    !verb_call_flag(call, "--yes") &&
	    !verb_call_flag(call, "--dry-run");
	rc = verb_order_plan(&o, call->verb, s);
	if (rc == 0)
		rc = verb_order_apply(&o, s, demo, NULL);
	if (rc == 0 && verb_call_flag(call, "--dry-run") &&
	    call->verb->forecast != NULL)
		call->verb->forecast(&o.plan, s);
	if (rc == 0 && call->verb->conclude != NULL && !o.built.incomplete &&
	    !verb_call_flag(call, "--dry-run") &&
	    !verb_call_flag(call, "--json"))
		call->verb->conclude(call, s);
	if (rc == 0 && o.built.installs[0] != '\0' &&
	    !verb_call_flag(call, "--dry-run")) {
		fflush(stdout);
		fprintf(stderr,
		    "To see its installer, run: xendeck vnc %s (or console, "
		    "for its serial port)\n",
		    o.built.installs);
	}
	for (size_t i = 0; rc == 0 && i < o.plan.n; i++)
		*needs_sheet |=
		    passphrase_outdates_sheet(&o.plan.steps[i].req, &s->conf);
	if (rc == 0 && o.built.incomplete)
		rc = ERR_FAILED;
	order_free(&o);
	return rc;
}

/* The step runs detached and may take hours, so a signal must cancel it first.
 */
static void
await_source(struct session *s, struct work *w, const char *source)
{
	struct signals signals;
	int end = 0;

	if (isatty(STDERR_FILENO))
		fprintf(stderr, "Reading %s ...\n", source);
	if (signals_open(&signals, NULL) != 0)
		return;
	wiring_add(&s->wiring, &signals.base);
	while (end == 0) {
		struct mono next = MONO_NEVER;

		work_turn(w, &next);
		if (work_probing(w) == 0)
			break;
		session_turn(s, next);
		end = signals_took_end(&signals);
	}
	wiring_drop(&s->wiring, &signals.base);
	signals_close(&signals);
	if (end != 0) {
		work_drop_source(w);
		work_tidy(w);
		raise(end);
	}
}

void
verb_read_inventory(struct session *s, struct inventory_want want)
{
	struct work *w =
	    want.parts != 0 ? work_open(s, false, NULL, NULL) : NULL;

	if (w == NULL)
		return;
	work_inventory(w, &want);
	if (inventory_want_is_slow(&want))
		await_source(s, w,
		    want.source != NULL ? want.source : "the backup");
	while (work_probing(w) > 0)
		preflight_wait(w, s);
	work_close(w);
	/* Guard's notices may have expired while slow hosts were awaited. */
	if (s->reads_journal)
		wiring_hear_guard(&s->conf, s->model);
}

static int
print_listing(const struct session *s, const struct verb_call *call)
{
	struct listing l;
	bool whole;

	verb_call_list(&l, call, s->model);
	whole = l.note[0] == '\0';
	if (l.columns != NULL)
		verb_call_print(call, &l);
	if (!whole)
		fprintf(stderr, "xendeck: %s\n", l.note);
	if (l.legend != NULL && l.n > 0 && call->format == FORMAT_TEXT &&
	    fflush(stdout) == 0 && !ferror(stdout))
		fprintf(stderr, "xendeck: %s\n", l.legend);
	if (l.hint[0] != '\0' && fflush(stdout) == 0 && !ferror(stdout))
		fprintf(stderr, "xendeck: %s\n", l.hint);
	listing_free(&l);
	return whole ? 0 : ERR_FAILED;
}

struct review {
	struct session *s;
	struct work *work; /* opened for the first finding */
};

static void
note_finding(void *arg, const struct notice *n)
{
	struct review *r = arg;

	if (r->work == NULL)
		r->work = work_open(r->s, true, NULL, NULL);
	if (r->work != NULL)
		work_notice(r->work, n);
}

void
verb_review_backups(struct session *s, bool knows_vms)
{
	struct review r = { s, NULL };
	const struct notice_sink to = { note_finding, &r };

	backupstate_review_damage(s->model, &to);
	storestate_review(s->model, &to);
	if (knows_vms)
		backupstate_review(s->model, &to);
	work_close(r.work);
}

static int
open_and_list(struct session *s, const struct verb_ctx *ctx,
    const struct verb_call *call, bool asks_hosts)
{
	int rc = call->verb->offline && call->verb->list != NULL ?
	    verb_session_offline(ctx, s) :
	    verb_session(ctx, s, call->verb->plan != NULL);

	if (rc != 0)
		return rc;
	s->brief = s->calm = true;
	if (asks_hosts && !ctx->demo &&
	    (verb_call_wants(call).parts & WANT_POOLS) != 0)
		session_expect_storage(s);
	if (asks_hosts)
		session_await(s, NEED_DEFS);
	else
		wiring_stay_local(&s->wiring);
	if (asks_hosts && call->verb->list != NULL)
		session_complain(s);
	session_report_unread(s);
	known_recall_hosts(s);
	verb_read_inventory(s, verb_call_wants(call));
	if (verb_keeps(ctx))
		verb_review_backups(s, asks_hosts);
	if (call->verb->prepare != NULL)
		call->verb->prepare(s, call);
	return 0;
}

/* A VM's definition says which backups are its own. But a command that only
 * reads those of a VM that has kept its name must not wait for dead hosts. */
static int
open_for(struct session *s, const struct verb_ctx *ctx,
    const struct verb_call *call)
{
	const struct inventory_want want = verb_call_wants(call);
	int rc;

	if (want.parts == 0 || (want.parts & WANT_POOLS) != 0)
		return open_and_list(s, ctx, call, !call->verb->offline);
	if ((want.parts & (WANT_BACKUPS | WANT_MANIFEST | WANT_FILES)) == 0)
		return open_and_list(s, ctx, call, false);
	if (want.vm != NULL && !call->verb->wants_defs) {
		rc = open_and_list(s, ctx, call, false);
		if (rc != 0 || backupname_is_plain(s->model, want.vm))
			return rc;
		session_close(s);
	}
	return open_and_list(s, ctx, call, true);
}

static int
plan_and_apply(const struct verb_ctx *ctx, const struct verb_call *call)
{
	bool needs_sheet = false;
	struct session s;
	int rc = open_for(&s, ctx, call);

	if (rc != 0)
		return rc;
	if (call->verb->list != NULL)
		rc = print_listing(&s, call);
	else
		rc = apply(&needs_sheet, call, &s, !verb_keeps(ctx));
	session_close(&s);
	if (needs_sheet && !ctx->demo && !verb_call_flag(call, "--dry-run"))
		verb_sheet_offer(ctx, call);
	return rc;
}

static int
report(struct session *s, const struct verb_call *call)
{
	s->brief = s->calm = true;
	return call->verb->report(s, call);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const struct verb *v = call->verb;

	if (v->run != NULL)
		return v->run(ctx, call);
	if (v->report != NULL)
		return session_verb(ctx, call, report);
	if (v->action != NULL)
		return verb_act_main(ctx, call);
	return plan_and_apply(ctx, call);
}

static bool
is_forgotten(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return !verb_keeps(ctx) && verb_has_option(call->verb, "--yes") &&
	    !verb_call_flag(call, "--dry-run") && isatty(STDERR_FILENO);
}

static void
say_forgotten(void)
{
	fflush(stdout);
	fputs("This demo keeps no change. To keep them, use --demo=sandbox.\n",
	    stderr);
}

int
verb_dispatch(const struct verb_ctx *ctx, struct verb_call *call)
{
	struct err err = { 0 };
	int rc;

	if (verb_call_flag(call, "--password") &&
	    password_read(call->password, sizeof call->password, &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	verb_files_place(call);
	rc = run(ctx, call);
	if (rc == 0 && is_forgotten(ctx, call))
		say_forgotten();
	return rc;
}
