#ifndef TUI_PREFLIGHT_H
#define TUI_PREFLIGHT_H

#include "core/actions/action.h"
#include "core/planner/reorg.h"
#include "core/planner/replan.h"
#include "tui/session/session.h"
#include "tui/session/work.h"

/* Asks the hosts what has to be known before a VM goes to another one. */

struct order;

/* Whether it needs the hosts' storage listed, although it is no move: as a start
 * that moves disks, or a save. */
bool preflight_lists(const struct order *o, const struct model *m);

/* All questions that these actions want to be asked: of where each VM is, and
 * of its `to` or, MODEL_NONE, of every other host of its cluster. Each host is
 * asked everything once. Answers come to work_probes. */
void preflight_ask(struct work *w, const struct action *v, size_t n,
    const struct model *m);

/* The same for every move of a plan that takes a VM to another host. */
void preflight_ask_moves(struct work *w, const struct reorg *r,
    const struct fleet *f, const struct model *m);

/* Turns the session until all is answered, or so much time has passed that it
 * will not be. */
void preflight_wait(struct work *w, struct session *s);

/* The plan, and again without what hosts have against it. */
void preflight_solve(struct replan *r, struct session *s);

#endif
