#ifndef CORE_ADMISSION_H
#define CORE_ADMISSION_H

#include <stdbool.h>

#include "core/model/model.h"
#include "core/commands/plan.h"

/* Whether a plan brings a VM to a host that is kept empty for maintenance, or gives
 * away what the configuration wants to be kept: room for the VMs of as many hosts as
 * may die. What is lost already is nothing that a plan could be blamed for. */

enum admission_verdict {
	ADMISSION_FINE,
	ADMISSION_BREAKS,  /* why says what would be lost, one sentence */
	ADMISSION_UNKNOWN, /* or that nobody knows */
	ADMISSION_OPEN,    /* admission_look has to tell */
};

struct admission { /* plain data: it may come through a pipe */
	enum admission_verdict verdict;
	char why[400];
};

/* What can be said at once. */
void admission_begin(struct admission *a, const struct plan *p,
    const struct model *m);
/* The rest: of a large cluster that is nearly full it takes seconds. */
void admission_look(struct admission *a, const struct plan *p,
    const struct model *m);
/* Nobody could look, or it took too long. */
void admission_give_up(struct admission *a);

/* Says in the title of a plan that is carried out all the same what was said against
 * it, for the journal. */
void admission_mark(struct plan *p, const struct admission *a,
    const struct model *m);
/* Where in a title that begins; else its end. */
const char *admission_remark(const char *title);

/* Whether somebody wants that explicitly, by the configuration or by the maintenance:
 * then who does it all the same has to type the word. */
bool admission_is_strict(const struct plan *p, const struct model *m);
extern const char admission_word[];

#endif
