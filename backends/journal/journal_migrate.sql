-- The schema's fifth step, which gives the rows of earlier releases today's form.
-- Its names and numbers are those of stored rows, so they never change.
--
-- A guard of 0.5.0 may have the journal open, and its peers send copies. They
-- insert into `ready` without naming columns, so a new one must be generated.

-- name: migrate_5
CREATE TABLE schema (step INTEGER NOT NULL);
INSERT INTO schema VALUES (5);

-- A notice's start. Journals and their copies give it as until_ms, with these
-- lives, whatever core/model/noticekind.c says. Other rows have NULL.
ALTER TABLE ready ADD COLUMN since_ms INTEGER AS (
  CASE WHEN until_ms > 0 AND substr(alarm, 1, 7) = 'notice' || char(9) THEN
    until_ms - 1000 *
    CASE substr(alarm, 8, instr(substr(alarm, 8), char(9)) - 1)
      WHEN 'hold' THEN NULL
      WHEN 'parked' THEN NULL
      WHEN 'full' THEN NULL
      WHEN 'guard' THEN 30
      WHEN 'trouble' THEN 30
      WHEN 'blocker' THEN 30
      WHEN 'left-down' THEN 30
      WHEN 'powered' THEN 300
      WHEN 'awaited' THEN 300
      WHEN 'absent' THEN 300
      WHEN 'abandoned' THEN 300
      WHEN 'moving' THEN 300
      WHEN 'backup-paused' THEN 300
      WHEN 'starting' THEN 900
      WHEN 'pool' THEN 3600
      WHEN 'restarts' THEN 3600
      WHEN 'kept' THEN 86400
      WHEN 'replica-failing' THEN 86400
      WHEN 'lost-jobs' THEN 86400
      WHEN 'backup-begun' THEN 2 * 86400
      WHEN 'renamed' THEN 370 * 86400
      WHEN 'stop-due' THEN 370 * 86400
      WHEN 'decided' THEN 370 * 86400
      ELSE 20 * 365 * 86400
    END
  END);

-- Up to 0.3.0, a round had an argument in place of REQUEST_FOR_ROUND. Only its
-- process shows that a retry in a full pool was guard's.
UPDATE step SET flags = flags | (1 << 27) WHERE job IN (
  SELECT key FROM job JOIN step ON step.job = job.key AND i = 0
  WHERE step_purpose(flags) IS NULL AND (
    (arg2 = 'replicate' AND instr(char(10) || body, char(10) || 'scheduled=yes'))
    OR (job.state = 'failed' AND arg2 = 'replica_drop'
      AND instr(char(10) || body, char(10) || 'cause=')
      AND console = (SELECT b.console FROM job AS b
        WHERE b.title = job.title AND b.id < job.id ORDER BY b.id DESC LIMIT 1))));

-- Up to 0.5.0, a failback had its goal as its title.
UPDATE job SET title = 'fail back' || substr(title, 7),
    outcome = iif(outcome GLOB 'return *', 'fail back' || substr(outcome, 7), outcome)
  WHERE goal GLOB 'return *' AND title GLOB 'return *'

-- name: mask_urls
-- Part of that step. It follows UPDATE and a table: `step`, or its copy from a
-- peer of 0.5.0. Up to 0.2.0, secret URLs were stored whole. A change's
-- stamp goes with them, as in core/jobs/ledger.c.
SET body = mask_urls(body), command = mask_urls(command),
    words = mask_urls(words), outcome = mask_urls(outcome),
    arg2 = iif(op = 'configure' AND body <> mask_urls(body), NULL, arg2)
  WHERE op = 'configure' OR instr(char(10) || body, char(10) || 'url=')
