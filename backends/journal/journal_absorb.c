/* What the leading journal takes from another: the decisions with a higher
 * stamp (core/model/decision.h), and the jobs that it lacks. */
#include "backends/journal/journal_absorb.h"

/* clang-format off */
const char journal_absorb_begin[] =
	"DROP TABLE IF EXISTS temp.later;"
	"CREATE TEMP TABLE later (stamp, until_ms, cluster, kind, name, notice)";

const char journal_absorb_notices[] =
	"WITH stamps AS ("
	"  SELECT alarm, copied.until_ms,"
	"    substr(alarm, length('notice\tdecided\t') + 1) AS rest"
	"  FROM copied LEFT JOIN ready USING (alarm)"
	"  WHERE alarm GLOB 'notice\tdecided\t*'"
	"    AND copied.until_ms > unixepoch() * 1000"
	"    AND copied.until_ms > coalesce(ready.until_ms, 0)"
	"), clusters AS ("
	"  SELECT alarm, until_ms,"
	"    substr(rest, 1, instr(rest, '\t') - 1) AS cluster,"
	"    substr(rest, instr(rest, '\t') + 1) AS rest FROM stamps"
	"), subjects AS ("
	"  SELECT alarm, until_ms, cluster,"
	"    substr(rest, 1, instr(rest, '\t') - 1) AS kind,"
	"    substr(rest, instr(rest, '\t') + 1) AS name FROM clusters"
	") INSERT INTO later"
	"  SELECT *, printf('notice\t%s\t%s\t%s', kind, cluster, name)"
	"  FROM subjects;"

	/* Guard may have started such a VM. It must read this first. */
	"REPLACE INTO ready"
	"  SELECT printf('notice\tstop-due\t%s\t%s', cluster, name),"
	"    later.until_ms, '', (SELECT coalesce(max(change), 0) + 1 FROM ready)"
	"  FROM later LEFT JOIN copied ON alarm = notice"
	"  WHERE (kind = 'stopped' AND who = 'operator')"
	"    OR (kind = 'wanted' AND alarm IS NULL);"

	"REPLACE INTO ready"
	"  SELECT notice, coalesce(copied.until_ms, 0), coalesce(who, ''),"
	"    (SELECT coalesce(max(change), 0) + 1 FROM ready)"
	"  FROM later LEFT JOIN copied ON alarm = notice"
	"  WHERE kind <> 'maintenance';"

	"REPLACE INTO ready SELECT stamp, until_ms, '',"
	"  (SELECT coalesce(max(change), 0) + 1 FROM ready) FROM later";

#define DECIDED_HOST \
	"(cluster, host) IN" \
	" (SELECT cluster, name FROM later WHERE kind = 'maintenance')"

const char journal_absorb_maintenance[] =
	"UPDATE maintenance"
	"  SET since_ms = 0, change = (SELECT max(change) + 1 FROM maintenance)"
	"  WHERE " DECIDED_HOST ";"

	"REPLACE INTO maintenance"
	"  SELECT *, (SELECT coalesce(max(change), 0) + 1 FROM maintenance)"
	"  FROM copied WHERE " DECIDED_HOST;

#define IS_COPY "console IN (" JOURNAL_RUNNING ", " JOURNAL_ENDED ")"

const char journal_absorb_jobs[] =
	"INSERT INTO job"
	"  SELECT NULL, key, " JOURNAL_ENDED ", title, operator,"
	"    iif(ended_ms, state, 'unknown'),"
	"    iif(ended_ms, outcome,"
	"      'it ran on another host, which has not reported its end'),"
	"    adopted, made_ms, max(ended_ms, made_ms, 1), goal, partly"
	"  FROM copied WHERE true"
	"  ON CONFLICT (key) DO UPDATE SET console = excluded.console,"
	"    state = excluded.state, outcome = excluded.outcome,"
	"    ended_ms = excluded.ended_ms"
	"  WHERE " IS_COPY " AND excluded.state <> 'unknown'";

const char journal_absorb_steps[] =
	"REPLACE INTO step"
	"  SELECT copied.* FROM copied JOIN job ON job.key = copied.job"
	"  WHERE " IS_COPY " AND NOT EXISTS (SELECT 1 FROM step"
	"    WHERE (step.job, step.i) = (copied.job, copied.i)"
	"      AND step.ended_ms >= copied.ended_ms)";
/* clang-format on */
