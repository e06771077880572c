/* Reads the jobs and alarms from before the console was opened. */
#include "tui/session/earlier.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "tui/session/historyout.h"
#include "tui/term/output.h"

enum { MOST_JOBS = 500 };

/* Their ids must differ from those of the jobs that the console follows. */
void
earlier_init(struct earlier *e, const struct conf *conf, int64_t wall_ms)
{
	*e = (struct earlier){ .opened_ms = wall_ms,
		.jobs.nknown = OTHERJOBS_ID / 2,
		.conf = conf };
}

void
earlier_free(struct earlier *e)
{
	if (e->reader != NULL)
		wiring_beside_stop(e->reader);
	otherjobs_free(&e->jobs);
	x_free(e->alarms);
}

void
earlier_ask_jobs(struct earlier *e, struct work *w)
{
	e->query = work_query(w,
	    &(struct ledger_filter){
		.limit = MOST_JOBS, .routine = LEDGER_BUT_ROUTINE });
}

void
earlier_take_jobs(struct earlier *e, const struct ledger_job *v, size_t n,
    const struct jobs *own, const char *error)
{
	e->changes++;
	e->jobs_error[0] = '\0';
	if (error != NULL)
		snprintf(e->jobs_error, sizeof e->jobs_error,
		    "Cannot read the earlier jobs: %s", error);
	else
		otherjobs_take(&e->jobs, v, n, own, e->conf);
}

/* --- Alarms, read by a child --- */

/* The child sends one entry for each alarm. An entry without a time has the
 * error that ended the reading. */
static void
send_entry(int fd, int64_t wall_ms, enum note_level level, const char *text)
{
	struct log_entry entry;

	memset(&entry, 0, sizeof entry);
	entry.wall_ms = wall_ms;
	entry.level = level;
	entry.host = entry.vm = MODEL_NONE;
	utf8_clean(entry.text, sizeof entry.text, text, strlen(text));
	output_write_all(fd, &entry, sizeof entry);
}

static void
send_alarm(void *fd, const char *const *fields)
{
	send_entry(*(int *)fd, span_number(fields[0]),
	    strcmp(fields[1], "alarm") == 0 ? NOTE_ALARM : NOTE_WARNING,
	    fields[2]);
}

static void
read_alarms(void *arg, int fd)
{
	static const char sql[] =
	    "SELECT since_ms, state, text FROM xendeck_history WHERE kind = "
	    "'alarm' AND since_ms > 0 AND since_ms < $1 ORDER BY since_ms DESC "
	    "LIMIT 500";
	const struct earlier *e = arg;
	struct err err = { 0 };
	char until[24];

	snprintf(until, sizeof until, "%" PRId64, e->opened_ms);
	if (historyout_query(e->conf, sql, (const char *const[]){ until, NULL },
		send_alarm, &fd, &err) != 0)
		send_entry(fd, 0, NOTE_WARNING, err.msg);
}

static void
fail_alarms(struct earlier *e, const char *why)
{
	e->changes++;
	snprintf(e->alarms_error, sizeof e->alarms_error,
	    "Cannot read the earlier alarms: %.200s", why);
}

static void
take_alarms(void *arg, const void *data, size_t size, bool ok)
{
	struct earlier *e = arg;
	size_t n = size / sizeof *e->alarms;

	if (!ok) {
		fail_alarms(e, "the process that reads the history has failed");
		return;
	}
	x_free(e->alarms);
	e->alarms = x_calloc(n + 1, sizeof *e->alarms);
	e->nalarms = n;
	e->alarms_error[0] = '\0';
	e->changes++;
	if (n == 0)
		return;
	memcpy(e->alarms, data, n * sizeof *e->alarms);
	if (e->alarms[n - 1].wall_ms == 0)
		fail_alarms(e, e->alarms[--e->nalarms].text);
}

void
earlier_ask_alarms(struct earlier *e, struct wiring *w)
{
	struct err err;

	if (e->reader == NULL)
		e->reader = wiring_beside(w);
	if (wiring_beside_start(e->reader, read_alarms, e, take_alarms, e,
		&err) != 0)
		fail_alarms(e, err.msg);
}
