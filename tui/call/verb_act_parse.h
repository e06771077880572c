#ifndef TUI_CALL_VERB_ACT_PARSE_H
#define TUI_CALL_VERB_ACT_PARSE_H

#include "core/actions/action.h"
#include "tui/call/call.h"
#include "tui/session/target.h"

struct verb_act_args {
	enum action_kind kind;
	char **names; /* as typed, borrowed */
	size_t nnames;
	char text[ORDER_ARGUMENT]; /* the action's argument; "": none */
	const char *on, *to;       /* hosts, or NULL */
	const char *sworn;         /* or NULL */
	int64_t timeout_ms;        /* 0: as long as it takes */
	bool yes, dry_run, hard, paused, other_disk, carried, json, verbose;
	bool with_disks, cold, if_needed;
	bool insist;      /* the console asks, even if it is harmless */
	unsigned allowed; /* as struct order has it */
	const char *pool;
	int64_t kb_s, pause_ms;
};

/* Borrows the call's words; VMs may be selected instead of named. */
int verb_act_read(struct verb_act_args *a, const struct verb_call *call,
    struct err *err);

enum action_kind verb_act_kind(const struct verb *v);
/* Whether its first word alone is a VM, and the rest an argument. */
bool verb_act_takes_one(enum action_kind kind);
/* From the options that are no VM, host or argument to the action. */
void verb_act_options(struct action *action, const struct verb_act_args *a);

/* --- Whom it is about (verb_act_whom.c) -------------------------*/

/* Fills an empty order, all but its argument. A pattern skips the VMs to which
 * it cannot be done, with a line in notes for each. Free the order in any case.
 */
int verb_act_order(struct order *o, struct verb_act_args *a,
    const struct model *m, struct buf *notes, struct err *err);

#endif
