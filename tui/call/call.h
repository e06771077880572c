#ifndef TUI_CALL_CALL_H
#define TUI_CALL_CALL_H

#include "core/pools/pool.h"
#include "core/query/query.h"
#include "tui/call/entry.h"
#include "tui/session/target.h"
#include "tui/term/words.h"

/* One use of a command. It owns copies of all its words. */
struct verb_call {
	const struct verb *verb;
	struct words args;    /* what is not an option */
	struct words options; /* pairs: long name, value ("" for a flag) */
	enum listing_format format; /* of --format or --json */
	bool on_screen;             /* its list is for the console */
	bool on_axis;               /* which can draw it as a timeline */
	bool one_of_many;   /* several_vms.h made it for one of the VMs */
	char password[512]; /* that --password asks for; or "" */
	char *own_key;      /* the default of --ssh-key; or NULL */
	uint64_t seed; /* random, so that planning again gives the same plan */
	const struct alarms *alarms; /* for a list: the console's; or NULL */
};

/* Reads the words after the command's name. The call may lack operands, which
 * the console's row or a form can supply. Free it even after -1. */
int verb_call_read(struct verb_call *call, const struct verb *v, int argc,
    char *const *argv, struct err *err);
/* How many of those words are operands. */
size_t verb_count_operands(const struct verb *v, char *const *words, size_t n);
/* -1 if a required operand is missing or empty, or there are too many. No plan
 * or list gets such a call. */
int verb_call_operands(const struct verb_call *call, struct err *err);
/* How many of its args are the first operand's. */
size_t verb_call_leading(const struct verb_call *call);
void verb_call_free(struct verb_call *call);
/* Adds an option; a flag's value is "". */
void verb_call_add(struct verb_call *call, const char *name, const char *value);

/* The option's value, "" for a flag, or NULL if it was not given. A list has
 * all its values, with commas. */
const char *verb_call_option(const struct verb_call *call, const char *name);

bool verb_call_flag(const struct verb_call *call, const char *name);
/* The operand or option with one of those types; or NULL. */
const char *verb_call_typed(const struct verb_call *call, unsigned types);
/* For a list: whether an operand is a pattern for that name, or there is none.
 */
bool verb_call_matches(const struct verb_call *call, const char *name);
/* Value i of an option that can be repeated; NULL after the last. */
const char *
verb_call_value(const struct verb_call *call, const char *name, size_t i);

/* The bits of the risks that its command promises or its options accept. */
unsigned verb_call_allowed(const struct verb_call *call);

/* Runs the plan builder. A plan that touches a read-only cluster is refused.
 * After 0 the caller frees out->plan. */
int verb_call_plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err);

/* Makes that the order's builder. The order borrows the call. */
void verb_call_order(struct order *o, const struct verb_call *call);

/* The VM that the only argument names; or NULL and why. */
const struct vm *verb_call_vm(const struct verb_call *call,
    const struct model *m, struct err *err);
const struct vm *
verb_call_find_vm(const char *word, const struct model *m, struct err *err);
/* Adds the VMs that all arguments name, at least one, and titles the plan. */
int verb_call_targets(struct targets *t, struct plan *p,
    const struct verb_call *call, const struct model *m, struct err *err);
/* The host of that name; MODEL_NONE for NULL. */
int verb_call_host(uint32_t *host, const char *name, const struct model *m,
    struct err *err);

/* The cluster of --on (whose host is returned too) or --cluster, else *cluster
 * as given, else the only one, else the only one that is not in production. */
int verb_call_place(uint32_t *cluster, uint32_t *host,
    const struct verb_call *call, const struct model *m, struct err *err);
/* The same for the values of those options, which may be NULL. */
int verb_place(uint32_t *cluster, uint32_t *host, const char *name,
    const char *on, const struct model *m, struct err *err);
/* These leave *out alone if the option or the text is missing. Sizes are
 * rounded up to whole MiB. */
int verb_call_size(int64_t *out, const char *text, struct err *err);
int verb_call_number(int *out, const struct verb_call *call, const char *name,
    int most, struct err *err);
int verb_call_time(int64_t *ms, const struct verb_call *call, const char *name,
    struct err *err);
/* choices: "pv|pvh|hvm", in lower case; the value is lowered to match. */
int verb_call_choice(const char **out, const struct verb_call *call,
    const char *name, const char *choices, struct err *err);

/* Appends the operands from that one on to a filter's text. */
int verb_call_filter(char text[QUERY_TEXT_MAX + 1],
    const struct verb_call *call, size_t first, struct err *err);

/* For an entry's fits: the VM has a domain. */
bool verb_fits_domain(const struct vm *vm, const struct model *m);

/* That argument as the backup store names it: without the "CLUSTER/" of
 * --cluster, which a row adds to a VM that has a namesake. */
const char *verb_call_stored_vm(const struct verb_call *call, size_t i);
struct inventory_want verb_call_wants(const struct verb_call *call);
/* Prints a table as --format says. */
void verb_call_print(const struct verb_call *call, const struct listing *l);
/* Runs the command's list. Free the table afterwards. */
void verb_call_list(struct listing *out, const struct verb_call *call,
    const struct model *m);

#endif
