-- Changes from outside. Each is a finished job of the operator 'outside', whose
-- one step has no run_id, since no xendeck ran it.

-- name: outside_is_ours
-- Whether a job may have made the change with the op ?1, which happened between
-- ?2 and ?3. ?4 is the cluster, ?5 the VM, ?6 the host, and ?7 a definition's
-- new text. A step that was given up on may still act for ten minutes.
WITH recent AS (
  SELECT step.*, step.began_ms <= ?3 + 5000 AND (step.ended_ms = 0
      OR step.ended_ms + iif(step.state = 'done', 5000, 600000) >= ?2) AS fits,
    coalesce(cluster = ?4 AND ?5 IN (vm, arg), 0) AS names_vm
  FROM job JOIN step ON step.job = job.key
  WHERE (job.ended_ms = 0 OR job.ended_ms >= ?2 - 600000) AND run_id NOT NULL)
SELECT 1 FROM recent WHERE CASE ?1
  WHEN 'configure' THEN fits AND op = 'configure'
  WHEN 'def-write' THEN op = 'def-write' AND body = ?7
    OR fits AND op = 'task' AND step_purpose(flags) IS NULL
      AND (names_vm OR ?5 IN (step_about(body), step_subject(body)))
  WHEN 'start' THEN fits AND (op = 'pacemaker'
    OR names_vm AND op IN ('start', 'restore', 'reboot', 'migrate'))
  WHEN 'shutdown' THEN fits AND (op = 'pacemaker' OR names_vm AND op IN
      ('shutdown', 'destroy', 'save', 'reboot', 'migrate', 'release'))
    OR op GLOB 'halt-*' AND host = ?6
    OR names_vm AND op IN ('trigger', 'sysrq')
  END LIMIT 1

-- name: outside_own_text
-- The text that a job wrote to the file ?2 of the host ?1 in the minute before
-- ?3, unless the history has a later edit. An observer may have missed that text.
SELECT body FROM (
  SELECT body, run_id FROM job JOIN step ON step.job = job.key
  WHERE (job.ended_ms = 0 OR job.ended_ms >= ?3 - 60000) AND op = 'def-write'
    AND host = ?1 AND arg = ?2 AND step.state = 'done'
    AND step.ended_ms >= ?3 - 60000 AND step.began_ms <= ?3 + 5000
  ORDER BY step.ended_ms DESC LIMIT 1)
WHERE run_id NOT NULL

-- name: outside_prune
-- The newest 100 with one title stay, so that a VM which a script stops every
-- minute displaces no edit; and of those the newest 5,000.
DROP TABLE IF EXISTS temp.excess;
CREATE TEMP TABLE excess AS
  WITH entries AS (
    SELECT id, key, row_number() OVER (PARTITION BY title ORDER BY id DESC) AS n
    FROM job WHERE operator = 'outside' AND job.state = 'done' AND NOT EXISTS
      (SELECT 1 FROM step WHERE step.job = job.key AND run_id NOT NULL))
  SELECT key FROM entries WHERE id NOT IN
    (SELECT id FROM entries WHERE n <= 100 ORDER BY id DESC LIMIT 5000);
SAVEPOINT outside;
DELETE FROM step WHERE job IN excess;
DELETE FROM job WHERE key IN excess;
RELEASE outside
