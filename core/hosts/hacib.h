#ifndef CORE_HACIB_H
#define CORE_HACIB_H

#include "core/hosts/hastack.h"

/* A <configuration> to merge: one that runs guard, and one that ends it. */
void hacib_write(struct buf *out, const struct hastack *h);
void hacib_write_idle(struct buf *out);

/* An XPath of all that others may have added to the CIB, and that keeps
 * Pacemaker from fencing or from running guard. A merge removes none of it. */
extern const char hacib_drift[];

/* The turns in which the hosts of a split cluster may cut the power. */
enum hacib_turns {
	HACIB_NO_TURNS,   /* more than two hosts */
	HACIB_TURNS,      /* a pair */
	HACIB_WIDE_TURNS, /* a pair whose consensus timeouts may differ */
};

/* The fence agent's parameter that gives those turns. */
int hacib_token_ms(const struct hastack *h, enum hacib_turns turns);
/* The turns that the number of hosts gives. */
enum hacib_turns hacib_usual_turns(const struct hastack *h);

/* As hacib_write(), with other turns than the usual ones. */
void hacib_write_with(struct buf *out, const struct hastack *h,
    enum hacib_turns turns);
/* A <configuration> to merge that changes nothing but the turns. */
void hacib_write_turns(struct buf *out, const struct hastack *h,
    enum hacib_turns turns);

#endif
