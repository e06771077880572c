#ifndef TUI_SESSION_EARLIER_H
#define TUI_SESSION_EARLIER_H

#include "core/jobs/otherjobs.h"
#include "core/model/model.h"
#include "tui/session/wiring.h"
#include "tui/session/work.h"

/* What happened before the console was opened: the journal's jobs, and the
 * alarms that guard has recorded. The tab Jobs shows it. */

struct earlier {
	int64_t opened_ms; /* when the console was */
	struct otherjobs jobs;
	struct log_entry *alarms; /* the newest first */
	size_t nalarms;
	char jobs_error[256], alarms_error[256]; /* or "" */
	uint64_t changes;

	uint32_t query; /* of the journal, for the jobs */
	const struct conf *conf;
	struct beside *reader;
};

void earlier_init(struct earlier *e, const struct conf *conf, int64_t wall_ms);
void earlier_free(struct earlier *e);

/* Both return at once. */
void earlier_ask_jobs(struct earlier *e, struct work *w);
void earlier_ask_alarms(struct earlier *e, struct wiring *w);
/* The journal's answer to e->query. The console's own jobs are left out. */
void earlier_take_jobs(struct earlier *e, const struct ledger_job *v, size_t n,
    const struct jobs *own, const char *error);

#endif
