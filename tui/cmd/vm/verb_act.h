#ifndef TUI_VERB_ACT_H
#define TUI_VERB_ACT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "core/actions/action.h"
#include "core/commands/plan.h"
#include "core/jobs/jobs.h"
#include "tui/call/verb_act_parse.h"
#include "tui/cli/jobboard.h"
#include "tui/session/session.h"
#include "tui/session/target.h"

/* What the verbs that act share. */

/* What --dry-run shows. The scripts appear only with --verbose, and come first
 * so that the steps stay on the screen. */
void verb_act_print(const struct plan *p, const struct session *s);
void verb_act_print_scripts(const struct plan *p, const struct session *s);
void verb_act_print_steps(FILE *to, const struct plan *p,
    const struct session *s);
/* The steps above a question. People get only those that they must know of. */
void verb_act_print_question(const struct plan *p, const struct session *s);

/* Runs a command that has an action. */
int verb_act_main(const struct verb_ctx *ctx, const struct verb_call *call);

/* --- What is restored (verb_act_saved.c) ------------------------------------------ */

/* The file that is named, else what the VM was saved to last, into the target. Its
 * host, too, as far as the journal knows it. 0, or the exit code after having said why
 * the VM does not go on from there. */
int verb_act_saved(struct order_target *t, const struct verb_act_args *a,
    const struct session *s);

/* --- Telling (verb_act_tell.c) ---------------------------------------------------- */

/* A job as it goes on. Pipes and --verbose get a line for each step. People get
 * its progress, its results, and the steps that led to a failure. */
struct verb_act_tell {
	enum step_state *told; /* per step */
	size_t n;
	char *wait_told;       /* why the job stands still; or NULL */
	bool verbose;          /* also the steps that never began */
	bool brief;            /* it is for people */
	bool has_board;
	struct jobboard board;
	const struct conf *conf;
};

void verb_act_tell_start(struct verb_act_tell *t, const struct job *job,
    const struct session *s);
void verb_act_tell_end(struct verb_act_tell *t);
/* Lowers *next to when it has more to show. */
void verb_act_tell_turn(struct verb_act_tell *t, const struct job *job,
    struct mono *next);
/* The exit code of a job that is over; says what is left to say. told: the
 * model, if its steps were printed; else NULL. */
int verb_act_outcome(const struct job *job, const struct model *told);
/* The way on after a failure. kept: the journal has the job. */
void verb_act_tell_next(const struct job *job, const struct model *m, bool kept);

/* --- Seeing it through (verb_act_run.c) -------------------------------------------- */

/* What went wrong, for those who do more about it than tell. */
struct verb_act_end {
	enum request_op failed; /* REQ_NONE: nothing */
	size_t step;            /* its index */
	int status;             /* of its command */
	char words[2048];       /* of the host, about that */
	bool interrupted;       /* by Ctrl-C */
};

/* Carries the plan out and tells how it goes on; timeout_ms 0: as long as it
 * takes. keep: as work_open; end: initialised, or NULL. Returns the exit
 * code. */
int verb_act_carry_out(struct session *s, const struct plan *plan, bool keep,
    int64_t timeout_ms, struct verb_act_end *end);

/* As verb_act_carry_out, but it prints only the JSON member "jobs". With dry it
 * applies nothing. */
int verb_act_json(struct session *s, const struct plan *plan, bool keep, bool dry);

struct verb_act_how {
	bool keep, dry, json;
	struct verb_act_end *end; /* initialised, or NULL */
	int64_t timeout_ms;
};

/* Prints or applies a plan, as text or as one JSON object. Returns the exit code. */
int verb_act_apply(struct session *s, const struct plan *plan,
    const struct verb_act_how *how);

#endif
