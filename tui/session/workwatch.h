#ifndef TUI_WORKWATCH_H
#define TUI_WORKWATCH_H

#include "core/jobs/otherjobs.h"
#include "tui/session/work.h"

/* What a session that acts does beside its own jobs: it follows those of other
 * processes, and keeps the incidents where no guard does. For work.c. */
struct workwatch {
	struct otherjobs others;
	bool shown;     /* they are on a screen */
	bool followed;  /* this session has a screen for them */
	uint32_t query; /* that is not answered yet; or 0 */
	struct mono asked, reviewed, logged;
	uint64_t *lines; /* hashes of what the log has about the incidents */
	size_t nlines;
};

/* Whether the journal is to be asked for jobs now, and for which. */
bool workwatch_asks(struct workwatch *x, struct ledger_filter *f,
    const struct model *m, struct mono *deadline);
/* Once a second at most, unless it is urgent, as at the end of a job. A
 * failover is then recorded even beside a guard, whose notice may have outlived
 * it. */
void workwatch_review(struct workwatch *x, const struct model *m,
    const struct notice_sink *to, bool urgent);
/* Puts what has changed about incidents into the event log. */
void workwatch_log(struct workwatch *x, struct session *s);
void workwatch_free(struct workwatch *x);

#endif
