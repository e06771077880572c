#ifndef CORE_DEBTFILE_H
#define CORE_DEBTFILE_H

#include "core/commands/runner.h"
#include "core/model/debt.h"

/* The file of one debt on one host, and the run that is changing it. */

enum debtfile_how {
	DEBTFILE_WRITE,
	DEBTFILE_TAKE, /* only if the host still has the version `has` */
	DEBTFILE_REMOVE,
};

struct debtfile {
	uint32_t host;     /* MODEL_NONE: there is none */
	int64_t has;       /* the version that it is known to have; -1: none */
	bool is_refused;   /* another process has changed the debt */
	bool is_forbidden; /* this login may keep no records there */
	bool is_removed;   /* by us */
	bool has_failed;   /* its last run */
	char why[160];     /* of that */
	char run[RUN_ID_MAX + 1]; /* "": none is under way */
	enum debtfile_how how;    /* of that */
	int64_t sent;             /* by that */
	struct mono until;        /* of that run, or of the pause after it */
};

/* Whether it can take another run now. Gives up one that takes too long, and
 * lowers *deadline. */
bool debtfile_turn(struct debtfile *f, const struct runners *runners,
    struct mono now, struct mono *deadline);
void debtfile_send(struct debtfile *f, const struct runners *runners,
    const char *run, enum debtfile_how how, const struct debt *d,
    struct mono now);
/* Whether that was about its run. */
bool debtfile_news(struct debtfile *f, const struct runners *runners,
    const struct run_news *n, struct mono now);

#endif
