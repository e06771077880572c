#ifndef TUI_REPAYING_H
#define TUI_REPAYING_H

#include "core/jobs/debtor.h"

/* The jobs with which a session pays due debts by itself. Zero it at first. */

struct work;
struct payment;

struct repaying {
	struct payment *v;
	size_t n, cap;
};

void repaying_turn(struct repaying *r, struct work *w, struct debtor *k,
    const struct model *m);
void repaying_free(struct repaying *r);

#endif
