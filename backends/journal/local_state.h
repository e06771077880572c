#ifndef BACKENDS_HASTATE_H
#define BACKENDS_HASTATE_H

#include <limits.h>

#include "backends/hasync/config_files.h"
#include "backends/journal/journal_copy.h"

/* What this host has of the cluster's state. */

struct hastate {
	struct hafolder folder;
	char path[PATH_MAX / 2]; /* of that */
	char file[PATH_MAX];     /* the configuration in it */
	char journal[PATH_MAX / 2];
	char history[PATH_MAX];
};

/* The journal is the default one. Tests set UPDATE_ROOT. */
int hastate_init(struct hastate *s, struct err *err);

/* The rank says which host has the newest journal. Each start of guard begins a
 * higher term. Within one, guard's host has the last rank, and a copy that of
 * its serial. */
#define HASTATE_TERM  (INT64_C(1) << 32)
#define HASTATE_GUARD INT64_MAX /* guard runs there now */

int64_t hastate_rank(const struct hastate *s);
/* The same without HASTATE_GUARD; 0 if there is none. */
int64_t hastate_stored_rank(const struct hastate *s);
int hastate_set_rank(const struct hastate *s, int64_t rank, struct err *err);

/* Guard runs here until this process ends. */
int hastate_claim(const struct hastate *s, struct err *err);

/* Before an operator's decision: -1 if guard would not see it. */
int hastate_admit(struct err *err);
/* With that decision, so that this journal outranks the last guard's. */
int hastate_begin_term(struct err *err);

#endif
