#ifndef TUI_ORDER_H
#define TUI_ORDER_H

#include "core/actions/action.h"
#include "core/planner/admission.h"
#include "tui/session/planning.h"

/* What the operator has asked for, on its way to a job. The shell and the
 * console both call order_ask, wait for the hosts, and call order_plan. Then
 * they only show the result, and ask for the word of order_consent.h. */

struct verb_call;
struct work;

enum { ORDER_ARGUMENT = 1200 };

/* What a plan takes of a host's memory, or of a pool. */
struct verb_usage {
	char label[80];
	int64_t used_kb, more_kb, size_kb; /* more_kb 0: nothing, or unknown */
};

/* What a plan builder returns. */
struct verb_result {
	struct plan plan;   /* without steps: nothing to do */
	char warning[8192]; /* shown before the confirmation */
	char
	    word[OBS_NAME_MAX + 1]; /* names the data that it destroys; or "" */
	char preview[8192];         /* in plain words, before the steps */
	bool incomplete;            /* the warning says what it leaves out */
	char summary[512]; /* one sentence before the question; or "" */
	bool explains;     /* the preview is always shown, not only in a form */
	bool is_answer;    /* the preview is all that was asked for */
	bool harmless;     /* it needs no confirmation */
	bool reads_source; /* that of the inventory; also set after a refusal */
	char installs[OBS_NAME_MAX + 1]; /* its screen is offered then; or "" */
	char remark[400]; /* a line of the warning that is good news; or "" */
	size_t diff_from, diff_to; /* the preview's lines of configuration */
	struct verb_usage memory, pool; /* for the bars of a form */
};

/* The preview without its lines of configuration, if a sentence precedes them.
 * out has the size of the preview. */
void order_brief_preview(char *out, const struct verb_result *r);

struct order_target {
	uint32_t vm, host; /* host: the one that is meant, or MODEL_NONE */
	char *path;        /* of a restore, in place of the argument; or NULL */
	bool planned;
	bool may_confirm_down; /* only --confirm-down is missing */
	enum err_kind refused;
};

struct order {
	/* An action on the targets. Its vm and host are each target's. */
	struct action action;
	char arg[ORDER_ARGUMENT];
	struct order_target *v;
	size_t n;
	/* Or a solved reorganisation, whose moves are the targets. */
	const struct planning *planning;
	/* The operator may confirm that a host without a fence device is down.
	 */
	bool manual_fence;
	/* Or a command with a plan builder. */
	const struct verb_call *call;
	int (*build)(struct verb_result *out, const struct verb_call *call,
	    const struct model *m, struct err *err);
	bool unattended; /* nobody can confirm it, so it offers no extras */
	/* The bits of the risks that its command promises or its options
	 * accept. */
	unsigned allowed;

	/* --- The answer of order_plan --- */
	struct plan plan; /* for all targets that are not refused */
	size_t nplanned;
	struct verb_result built; /* its steps have moved to plan */
	char *refusals;           /* a sentence per line; or NULL */
	enum err_kind refused;    /* the kind of the first */
	bool may_confirm_down;    /* only --confirm-down is missing */
	uint32_t stuck; /* the VM that blocks a reorganisation; or MODEL_NONE */
	struct admission admission; /* for the caller to fill in */
};

/* Leaves it empty. */
void order_free(struct order *o);
void order_add(struct order *o, uint32_t vm, uint32_t host);
/* Fills an empty order. It borrows the planning. */
void order_reorganise(struct order *o, const struct planning *p);

struct action
order_action(const struct order *o, size_t i, const struct probes *probes);
/* The same, with the destination that the plan has chosen. */
struct action
order_planned_action(const struct order *o, size_t i, const struct model *m);

/* Whether its plan depends on probes of the hosts. */
bool order_has_questions(const struct order *o);
void order_ask(const struct order *o, struct work *w, const struct model *m);

/* Plans it from the model as it is now. Returns order_can. */
bool
order_plan(struct order *o, const struct model *m, const struct probes *probes);
/* Whether the plan does anything. */
bool order_can(const struct order *o);
void order_unplan(struct order *o);

/* The fleet's hosts that a confirmation would be about; to be freed. */
uint32_t *
order_dead_hosts(const struct replan *r, const struct model *m, size_t *n);

#endif
