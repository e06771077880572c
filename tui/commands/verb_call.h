#ifndef TUI_VERB_CALL_H
#define TUI_VERB_CALL_H

#include "tui/commands/verb_entry.h"
#include "tui/term/words.h"

/* One use of a command. It owns copies of all its words. */
struct verb_call {
	const struct verb *verb;
	struct words args;    /* what is not an option */
	struct words options; /* pairs: long name, value ("" for a flag) */
};

/* Parses the words after the command's name. Free the call even after -1. */
int verb_call_read(struct verb_call *call, const struct verb *v, int argc,
    char *const *argv, struct err *err);
void verb_call_free(struct verb_call *call);

/* The option's last value, "" for a flag, or NULL if it was not given. */
const char *verb_call_option(const struct verb_call *call, const char *name);

/* Runs the plan builder. A plan that touches a read-only cluster is refused.
 * After 0 the caller frees out->plan. */
int verb_call_plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err);

/* The VM that the only argument names; or NULL and why. */
const struct vm *verb_call_vm(const struct verb_call *call,
    const struct model *m, struct err *err);
/* The host of that name; MODEL_NONE for NULL. */
int verb_call_host(uint32_t *host, const char *name, const struct model *m,
    struct err *err);

#endif
