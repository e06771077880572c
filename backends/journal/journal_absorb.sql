-- What the leading journal takes from another: the decisions with a higher
-- stamp (core/model/decision.h), and the jobs that it lacks. Each part finds
-- the other journal's rows of one table in "copied". char(9) is a tab.

-- name: absorb_begin
DROP TABLE IF EXISTS temp.later;
CREATE TEMP TABLE later (stamp, until_ms, cluster, kind, name, notice)

-- name: absorb_notices
WITH stamps AS (
  SELECT alarm, copied.until_ms,
    substr(alarm, length('notice decided ') + 1) AS rest
  FROM copied LEFT JOIN ready USING (alarm)
  WHERE alarm GLOB replace('notice decided *', ' ', char(9))
    AND copied.until_ms > wall_ms()
    AND copied.until_ms > coalesce(ready.until_ms, 0)
), clusters AS (
  SELECT alarm, until_ms,
    substr(rest, 1, instr(rest, char(9)) - 1) AS cluster,
    substr(rest, instr(rest, char(9)) + 1) AS rest FROM stamps
), subjects AS (
  SELECT alarm, until_ms, cluster,
    substr(rest, 1, instr(rest, char(9)) - 1) AS kind,
    substr(rest, instr(rest, char(9)) + 1) AS name FROM clusters
) INSERT INTO later
  SELECT *,
    printf(replace('notice %s %s %s', ' ', char(9)), kind, cluster, name)
  FROM subjects;
-- Guard may have started such a VM. It must read this first.
REPLACE INTO ready
  SELECT printf(replace('notice stop-due %s %s', ' ', char(9)), cluster, name),
    later.until_ms, '', (SELECT coalesce(max(change), 0) + 1 FROM ready)
  FROM later LEFT JOIN copied ON alarm = notice
  WHERE (kind = 'stopped' AND who = 'operator')
    OR (kind = 'wanted' AND alarm IS NULL);
REPLACE INTO ready
  SELECT notice, coalesce(copied.until_ms, 0), coalesce(who, ''),
    (SELECT coalesce(max(change), 0) + 1 FROM ready)
  FROM later LEFT JOIN copied ON alarm = notice
  WHERE kind <> 'maintenance';
REPLACE INTO ready SELECT stamp, until_ms, '',
  (SELECT coalesce(max(change), 0) + 1 FROM ready) FROM later

-- name: absorb_maintenance
UPDATE maintenance
  SET since_ms = 0, change = (SELECT max(change) + 1 FROM maintenance)
  WHERE (cluster, host) IN
    (SELECT cluster, name FROM later WHERE kind = 'maintenance');
REPLACE INTO maintenance
  SELECT *, (SELECT coalesce(max(change), 0) + 1 FROM maintenance)
  FROM copied WHERE (cluster, host) IN
    (SELECT cluster, name FROM later WHERE kind = 'maintenance')

-- name: absorb_jobs
INSERT INTO job
  SELECT NULL, key, 'ended elsewhere', title, operator,
    iif(ended_ms, state, 'unknown'),
    iif(ended_ms, outcome,
      'it ran on another host, which has not reported its end'),
    adopted, made_ms, max(ended_ms, made_ms, 1), goal, partly
  FROM copied WHERE true
  ON CONFLICT (key) DO UPDATE SET console = excluded.console,
    state = excluded.state, outcome = excluded.outcome,
    ended_ms = excluded.ended_ms
  WHERE console IN ('running elsewhere', 'ended elsewhere')
    AND excluded.state <> 'unknown'

-- name: absorb_steps
REPLACE INTO step
  SELECT copied.* FROM copied JOIN job ON job.key = copied.job
  WHERE console IN ('running elsewhere', 'ended elsewhere')
    AND NOT EXISTS (SELECT 1 FROM step
    WHERE (step.job, step.i) = (copied.job, copied.i)
      AND step.ended_ms >= copied.ended_ms)
