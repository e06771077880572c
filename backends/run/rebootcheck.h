#ifndef BACKENDS_REBOOTCHECK_H
#define BACKENDS_REBOOTCHECK_H

#include "core/commands/request.h"
#include "core/commands/runner.h"

/* Answers PROBE_REBOOTS: whether xl would build a domain again. The probe only
 * prints `xl list -l`. This reads that, and asks the host in a second run for
 * the files that it names. The sink hears of both as the probe's one run. */

struct rebootchecks {
	const struct runners *runners; /* borrowed */
	struct run_sink sink;
	struct rebootcheck *v;
	size_t n, cap;
};

void rebootchecks_free(struct rebootchecks *all);

/* Once a request's run is started or attached. Any other request than that
 * probe is ignored. */
void rebootchecks_follow(struct rebootchecks *all, const struct request *r,
    const struct run *run, struct mono now);
/* Whether the news is of such a check, and so not for the sink. */
bool rebootchecks_news(struct rebootchecks *all, const struct run_news *n);
/* Starts the second runs that are due. Call it after runners_tick. */
void rebootchecks_turn(struct rebootchecks *all, struct mono now,
    struct mono *deadline);
/* The run that must be cancelled to end that one, which is mostly itself. */
struct run
rebootchecks_current(const struct rebootchecks *all, const struct run *run);

#endif
