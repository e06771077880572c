#ifndef TUI_VERB_PLAN_H
#define TUI_VERB_PLAN_H

#include <stdbool.h>

#include "tui/cli/verb.h"
#include "tui/cli/verb_order.h"
#include "tui/call/verb_plan_parse.h"

/* What the verbs that reorganise share: a plan is told, then carried out. */

struct verb_plan {
	const struct verb *verb;
	bool acts; /* else it only shows the plan */
	struct session *s;
	bool demo;
	bool json;
	const char *out; /* a file that the plan is written to; or NULL */
	struct planning planning;
	struct order order;
};

void verb_plan_init(struct verb_plan *v, const struct verb_ctx *ctx,
    const struct verb_call *call, struct session *s);
void verb_plan_free(struct verb_plan *v);

/* All return the exit code after having said what is wrong. */
int verb_plan_tell(const struct verb_plan *v);
/* Plans the order. */
int verb_plan_steps(struct verb_plan *v);
/* Both of those. */
int verb_plan_present(struct verb_plan *v);
/* The question, if there are any steps, or VMs stay on a host that is to be marked. */
int verb_plan_ask(struct verb_plan *v);
/* Applies confirmed steps, or prints them. With --json it continues an open object. */
int verb_plan_apply(const struct verb_plan *v);
/* The last two in turn. */
int verb_plan_carry_out(struct verb_plan *v);

/* Begins or ends a host's maintenance in the journal, and moves nothing. */
int verb_maintenance_mark(struct session *s, uint32_t host, bool on,
    const char *reason, bool demo);

/* For the entry of a command that applies the plan for its aim. */
int verb_plan_run(const struct verb_ctx *ctx, const struct verb_call *call);

#endif
