#ifndef BACKENDS_JOURNAL_ROUTINE_H
#define BACKENDS_JOURNAL_ROUTINE_H

/* SQL expressions that say whether a row of `job` is guard's routine. History,
 * pruning and the peer's copy all use these. The functions that they call are
 * in journal_steps.c. */

#define ROUTINE_ROUND  "round"
#define ROUTINE_HOURLY "round of backups"
/* A pattern for both: there are too many of them for any list. */
#define ROUTINE_FREQUENT "round*"

/* Of the job with the same title before this one, which is called b. */
#define ROUTINE_BEFORE(what)                                                   \
	"(SELECT " what " FROM job b WHERE b.title = job.title"                \
	" AND b.id < job.id ORDER BY b.id DESC LIMIT 1)"

/* One of those two, "other", or NULL for a job that guard has not scheduled.
 * The mark is on its first step: core/jobs/purpose.h. */
#define ROUTINE_PURPOSE                                                        \
	"(SELECT step_purpose(flags) FROM step WHERE step.job = job.key AND "  \
	"i = 0)"

/* A job's own outcome names only the first of its failures. */
#define ROUTINE_ANSWER(j)                                                      \
	"coalesce((SELECT group_concat(s.outcome, ' ') FROM step s"            \
	" WHERE s.job = " j ".key AND s.state NOT IN ('done', 'skipped')), " j \
	".outcome)"

#define ROUTINE_SAME_END                                                       \
	"b.state = job.state AND CASE job.state WHEN 'done' THEN 1 ELSE "      \
	"same_answer(" ROUTINE_ANSWER("b") ", " ROUTINE_ANSWER("job") ") END"

/* Whether it has ended as the job before it did. Deleting such a job does not
 * change that for any other, so a first failure always stays one. */
#define ROUTINE_REPEATS "coalesce(" ROUTINE_BEFORE(ROUTINE_SAME_END) ", 0)"

/* Its purpose if it is no news; else NULL. */
#define ROUTINE_KIND                                                           \
	"CASE WHEN job.ended_ms = 0 OR job.console = 'running elsewhere'"      \
	" THEN NULL WHEN job.state = 'done' THEN " ROUTINE_PURPOSE             \
	" WHEN " ROUTINE_PURPOSE " IS NULL THEN NULL"                          \
	" WHEN " ROUTINE_REPEATS " THEN " ROUTINE_PURPOSE " END"

#endif
