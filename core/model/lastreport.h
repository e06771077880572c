#ifndef CORE_LASTREPORT_H
#define CORE_LASTREPORT_H

#include "core/model/model.h"

/* The judge of a lost host's last report: whether it shows all that ran there.
 * Plain xl may have started a VM since any report that nobody has kept true. */

/* As the journal has it. */
struct lastreport {
	struct last_word word;
	bool is_final; /* its writer watched the host until it was lost */
};

/* As model_recall. */
void
lastreport_recall(struct model *m, uint32_t host, const struct lastreport *r);

/* Whether somebody watched the host until it was lost. */
bool lastreport_is_complete(const struct model *m, const struct host *h);

/* Whether this model has done so itself. If the host is not proven off and no
 * other answers either, this machine's network may be what has failed. */
bool lastreport_is_final(const struct model *m, const struct host *h);

#endif
