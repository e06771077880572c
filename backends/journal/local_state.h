#ifndef BACKENDS_JOURNAL_LOCAL_STATE_H
#define BACKENDS_JOURNAL_LOCAL_STATE_H

#include <limits.h>

#include "backends/hasync/config_files.h"
#include "backends/journal/journal_copy.h"

/* What this host has of the cluster's state. */

struct local_state {
	struct config_folder folder;
	char path[PATH_MAX / 2]; /* of that */
	char file[PATH_MAX];     /* the configuration in it */
	char journal[PATH_MAX / 2];
	char history[PATH_MAX];
};

/* The journal is the default one. Tests set UPDATE_ROOT. */
int local_state_init(struct local_state *s, struct err *err);

/* The rank says which host has the newest journal. Each start of guard begins a
 * higher term. Within one, guard's host has the last rank, and a copy that of
 * its serial. */
#define LOCAL_STATE_TERM  (INT64_C(1) << 32)
#define LOCAL_STATE_GUARD INT64_MAX /* guard runs there now */

int64_t local_state_copy_rank(int64_t term, int64_t serial);
/* Whether a host of that rank has the copy `least`, or a later one of its term.
 */
bool local_state_is_copy_since(int64_t rank, int64_t least);
int64_t local_state_rank(const struct local_state *s);
/* The same without LOCAL_STATE_GUARD; 0 if there is none. */
int64_t local_state_stored_rank(const struct local_state *s);
int local_state_set_rank(const struct local_state *s, int64_t rank,
    struct err *err);

/* Guard runs here until this process ends. */
int local_state_claim(const struct local_state *s, struct err *err);

/* Before an operator's decision: -1 if guard would not see it. */
int local_state_admit(struct err *err);
/* With that decision, so that this journal outranks the last guard's. */
int local_state_begin_term(struct err *err);

#endif
