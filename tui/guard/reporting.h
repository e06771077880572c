#ifndef TUI_GUARD_REPORTING_H
#define TUI_GUARD_REPORTING_H

#include "core/doctor/status.h"
#include "core/monitor/outbox.h"
#include "tui/session/work.h"

/* The weekly report: its text for guard and the shell, and when guard sends it.
 */

/* Gives a message the report's title and body, as things are now. Of the
 * status, set m, alarms, has_journal and is_monitored. */
void reporting_compose(struct notification *n, struct arena *mem,
    struct status status);

/* Set the members up to cluster, and zero the rest. Its work may come later. */
struct reporting {
	struct session *s;
	const struct alarms *alarms;
	struct outbox *outbox;
	struct work *work; /* NULL with --monitor-only */
	uint32_t cluster;  /* the first that guard has */

	int64_t last_ms; /* of the last report, or of guard's first start */
	struct mono due_since; /* zero: no report is due */
	struct work *lister;   /* lists the pools if guard has no work */
};

/* Takes the time of the last report from the history; ignores other spans. */
void reporting_recall(struct reporting *r, const struct span *s);
void reporting_turn(struct reporting *r);
/* Rewords a report that has waited for its receiver. */
void reporting_renew(const struct reporting *r, struct notification *n,
    struct arena *mem);
void reporting_close(struct reporting *r);

#endif
