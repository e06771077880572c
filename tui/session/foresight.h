#ifndef TUI_FORESIGHT_H
#define TUI_FORESIGHT_H

#include "core/planner/prospect.h"
#include "tui/session/wiring.h"

/* Keeps up with what would happen if a host died: worked out beside the loop, anew
 * when the model has changed, and never oftener than it is cheap. */

struct foresight {
	struct prospects prospects; /* the latest; at first nothing is known */
	uint64_t changes;           /* so many times there were others */
	struct beside *beside;      /* the wiring's */
	struct model *model;
	struct supposed supposed;   /* what is otherwise than in the model */
	bool anew;                  /* as soon as can be: a quick look, */
	bool quick;                 /* and a better one after it */
	uint64_t generation;        /* of the model that was looked at last */
	struct mono began, next;
	bool busy;
};

void foresight_open(struct foresight *f, struct wiring *w,
    struct model *m);
void foresight_close(struct foresight *f);
void foresight_suppose(struct foresight *f, const struct supposed *s);

/* Each turn; lowers *deadline. */
void foresight_turn(struct foresight *f, struct mono now,
    struct mono *deadline);

#endif
