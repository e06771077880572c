/* Jobs out of the database. What is in it may be damaged, or written by another
 * program: states that are none count as unknown, lists have limits. */
#include <stdlib.h>
#include <string.h>

#include "backends/journal/journal_db.h"
#include "backends/journal/journal_routine.h"
#include "core/base/mem.h"

enum { READ_MAX = 1000 };

static const struct selection {
	const char *kinds; /* a pattern for ROUTINE_KIND; NULL: every job */
	bool is_wanted;
} selections[] = {
	[LEDGER_BUT_ROUNDS] = { ROUTINE_FREQUENT, false },
	[LEDGER_BUT_ROUTINE] = { "*", false },
	[LEDGER_ALL] = { NULL, false },
	[LEDGER_ONLY_ROUNDS] = { ROUTINE_FREQUENT, true },
	[LEDGER_ONLY_ROUTINE] = { "*", true },
};

static enum step_state
step_state_of(const char *name)
{
	for (int s = 0; s < STEP_STATES && name != NULL; s++)
		if (strcmp(step_state_name((enum step_state)s), name) == 0)
			return (enum step_state)s;
	return STEP_UNKNOWN;
}

static enum job_state
job_state_of(const char *name)
{
	for (int s = 0; s < JOB_STATES && name != NULL; s++)
		if (strcmp(job_state_name((enum job_state)s), name) == 0)
			return (enum job_state)s;
	return JOB_UNKNOWN;
}

static uint32_t *
read_indexes(const char *text, size_t *n)
{
	uint32_t *v = NULL;
	size_t cap = 0;
	char *end;

	while (text != NULL && *text != '\0' && *n < LEDGER_STEPS_MAX) {
		unsigned long index = strtoul(text, &end, 10);

		if (end == text || index >= LEDGER_STEPS_MAX)
			break;
		v = x_grow(v, *n, &cap, sizeof *v);
		v[(*n)++] = (uint32_t)index;
		text = end;
	}
	return v;
}

/* See after_text in journal_jobs.c. */
static void
read_after(struct ledger_step *s, const char *text)
{
	const char *behind = text != NULL ? strchr(text, ';') : NULL;

	s->after = read_indexes(text, &s->nafter);
	if (behind != NULL)
		s->behind = read_indexes(behind + 1, &s->nbehind);
}

static void
read_step(struct ledger_step *s, sqlite3_stmt *st)
{
	const char *uuid = (const char *)sqlite3_column_text(st, 5);

	*s = (struct ledger_step){
		.op = journal_db_text(st, 0),
		.host = journal_db_text(st, 1),
		.to = journal_db_text(st, 2),
		.cluster = journal_db_text(st, 3),
		.vm = journal_db_text(st, 4),
		.domid = (uint32_t)sqlite3_column_int64(st, 6),
		.boot_id = journal_db_text(st, 7),
		.value = sqlite3_column_int64(st, 8),
		.cap = sqlite3_column_int64(st, 9),
		.flags = (uint32_t)sqlite3_column_int64(st, 10),
		.arg = journal_db_text(st, 11),
		.arg2 = journal_db_text(st, 12),
		.body = journal_db_text(st, 13),
		.why = journal_db_text(st, 14),
		.state = step_state_of(
		    (const char *)sqlite3_column_text(st, 16)),
		.run_id = journal_db_text(st, 17),
		.tries = (uint32_t)sqlite3_column_int64(st, 18),
		.command = journal_db_text(st, 19),
		.status = (int32_t)sqlite3_column_int64(st, 20),
		.words = journal_db_text(st, 21),
		.outcome = journal_db_text(st, 22),
		.began_ms = sqlite3_column_int64(st, 23),
		.ended_ms = sqlite3_column_int64(st, 24),
	};
	if (uuid != NULL)
		uuid_parse(&s->uuid, uuid);
	read_after(s, (const char *)sqlite3_column_text(st, 15));
}

static int
read_steps(struct journal_db *d, struct ledger_job *l, struct err *err)
{
	sqlite3_stmt *st = journal_db_prepare(d, err,
	    "SELECT op, host, host_to, cluster, vm, uuid, domid, boot_id,"
	    " value, cap, flags, arg, arg2, body, why, after, state, run_id,"
	    " tries, command, status, words, outcome, began_ms, ended_ms"
	    " FROM step WHERE job = ? ORDER BY i LIMIT ?", "si", l->key,
	    (int64_t)LEDGER_STEPS_MAX);
	size_t cap = 0;
	int rc = -1;

	while (st != NULL && (rc = journal_db_step(d, st, err)) == 1) {
		l->steps = x_grow(l->steps, l->nsteps, &cap, sizeof *l->steps);
		read_step(&l->steps[l->nsteps++], st);
	}
	sqlite3_finalize(st);
	return rc < 0 ? -1 : 0;
}

static int
read_job(struct journal_db *d, struct ledger_job *l, sqlite3_stmt *st,
    struct err *err)
{
	*l = (struct ledger_job){
		.key = journal_db_text(st, 0),
		.console = journal_db_text(st, 1),
		.title = journal_db_text(st, 2),
		.operator = journal_db_text(st, 3),
		.state = job_state_of((const char *)sqlite3_column_text(st,
		    4)),
		.outcome = journal_db_text(st, 5),
		.adopted = sqlite3_column_int(st, 6) != 0,
		.made_ms = sqlite3_column_int64(st, 7),
		.ended_ms = sqlite3_column_int64(st, 8),
		.goal = journal_db_text(st, 9),
		.partly = sqlite3_column_int(st, 10) != 0,
	};
	if (l->ended_ms == 0 && l->state != JOB_PAUSED)
		l->state = JOB_RUNNING;
	l->live = l->ended_ms == 0 && l->console != NULL &&
	    ((d->key != NULL && strcmp(d->key, l->console) == 0) ||
		journal_db_alive(d, l->console));
	return read_steps(d, l, err);
}

/* The VMs that are called ?3 now, under each of their earlier names: until the job
 * that renamed them, and since the VM that had the name before lost it. A step's UUID
 * alone will not do: task steps have none, and some VMs a new one at each start. */
#define WITH_FORMER_NAMES \
	"WITH RECURSIVE ending AS (SELECT job.id, cluster, vm, uuid," \
	"  CASE op WHEN 'task' THEN NULL ELSE arg END AS new" \
	"  FROM step JOIN job ON job.key = step.job WHERE step.state = 'done'" \
	"  AND vm IS NOT NULL AND (op IN ('rename', 'def-note') AND arg <> vm" \
	"  OR op = 'task' AND step_deletes(body)))," \
	" span AS (SELECT *, (SELECT coalesce(max(id), 0) FROM ending b" \
	"  WHERE b.cluster = e.cluster AND b.vm = e.vm AND b.id < e.id) AS since" \
	"  FROM ending e WHERE new IS NOT NULL)," \
	" former AS (SELECT * FROM span s WHERE new = ?3 AND NOT EXISTS" \
	"  (SELECT 1 FROM span l WHERE l.cluster = s.cluster AND l.vm = ?3" \
	"  AND l.id > s.id)" \
	"  UNION SELECT s.* FROM span s JOIN former f ON s.cluster = f.cluster" \
	"  AND s.new = f.vm AND s.id < f.id AND s.id > f.since) "

/* A task step has a VM in its row only if that must stay stopped. */
#define TASK_IS_FOR(test) \
	"(op = 'task' AND (step_about(body) " test \
	" OR step_subject(body) " test "))"

/* A host that has died does nothing itself: what was done for it has it in its goal,
 * "down alpha beta". */
#define SELECT_JOBS \
	WITH_FORMER_NAMES \
	"SELECT key, console, title, operator, state, outcome," \
	" adopted, made_ms, ended_ms, goal, partly FROM job" \
	" WHERE (?1 IS NULL OR key = ?1) AND made_ms >= ?2" \
	" AND (?6 = 0 OR made_ms < ?6)" \
	" AND (NOT ?8 OR ended_ms = 0)" \
	" AND (?7 IS NULL OR operator = ?7 OR instr(operator, ?7 || ' (') = 1)" \
	" AND (?3 IS NULL OR EXISTS (SELECT 1 FROM step" \
	"  WHERE step.job = job.key AND (vm = ?3 OR host = ?3" \
	"  OR host_to = ?3 OR vm GLOB ?3 OR host GLOB ?3" \
	"  OR op IN ('silence', 'unsilence') AND arg GLOB ?3" \
	"  OR op = 'configure' AND body GLOB '*[./]' || ?3 || '[.' || char(10) || ']*'" \
	"  OR " TASK_IS_FOR("GLOB ?3") "))" \
	"  OR EXISTS (SELECT 1 FROM former f JOIN step ON step.job = job.key" \
	"  AND step.cluster = f.cluster WHERE job.id <= f.id AND" \
	"  ((step.vm = f.vm OR " TASK_IS_FOR("= f.vm") ") AND job.id > f.since" \
	"  OR step.uuid = f.uuid AND f.uuid <> ''))" \
	"  OR goal || ' ' GLOB '* ' || ?3 || ' *')" \
	" AND (?5 IS NULL OR ?9 = coalesce(" ROUTINE_KIND " GLOB ?5, 0))" \
	" ORDER BY id DESC LIMIT ?4"

int
journal_db_read(struct journal_db *d, const struct ledger_filter *f,
    int (*fn)(void *arg, struct ledger_job *l), void *arg, struct err *err)
{
	const struct selection *s =
	    &selections[f->key != NULL ? LEDGER_ALL : f->routine];
	sqlite3_stmt *st = journal_db_prepare(d, err, SELECT_JOBS,
	    "sisisisii", f->key, f->since_ms, f->word,
	    (int64_t)(f->limit > 0 ? f->limit : READ_MAX), s->kinds,
	    f->until_ms, f->by, (int64_t)f->only_open, (int64_t)s->is_wanted);
	int rc = -1;

	while (st != NULL && (rc = journal_db_step(d, st, err)) == 1) {
		struct ledger_job l;

		rc = read_job(d, &l, st, err);
		if (rc == 0)
			rc = fn(arg, &l);
		ledger_job_free(&l);
		if (rc != 0)
			break;
	}
	sqlite3_finalize(st);
	return rc < 0 ? -1 : 0;
}
