#ifndef TUI_VERB_ORDER_H
#define TUI_VERB_ORDER_H

#include "tui/call/entry.h"
#include "tui/session/order.h"
#include "tui/session/session.h"

struct verb_act_end;

/* The shell's side of an order. Each returns 0, or the exit code after it has
 * printed the reason. */

/* Asks the hosts and plans it. One refusal refuses all of it. */
int verb_order_plan(struct order *o, const struct verb *v, struct session *s);
/* Prints its warnings. */
void verb_order_warn(const struct order *o, const struct session *s);
/* Prints its risks. It refuses one that no option has accepted, unless the
 * operator can still be asked, or it is a dry run without --yes. */
int verb_order_check_risks(const struct order *o, const struct verb *v,
    bool yes, bool dry);
/* Reports the spare capacity that it takes; a strict cluster asks about that.
 */
int verb_order_admit(struct order *o, const struct session *s, bool yes);
/* Shows it, and reads the word that confirms it. */
int
verb_order_confirm(struct order *o, const struct verb *v, struct session *s);
int verb_order_check_terminal(const struct verb *v);
/* Reads a line, and refuses unless it is that word. */
int verb_order_read_word(const char *word);
/* All of that for the planned order of a call, and then its job. end may be
 * NULL. */
int verb_order_apply(struct order *o, struct session *s, bool demo,
    struct verb_act_end *end);
/* Prints each line on standard error, after "xendeck: " and the lead. */
void verb_order_print_lines(const char *lead, const char *lines);

#endif
