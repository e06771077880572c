-- A copy of the leading journal. read_* gives the rows of one table there, and
-- merge_* finds them in the table "copied" here. Readers follow `change`, so a
-- row that has gone is marked as over. char(9) is a tab.

-- name: read_notices
-- A storage job's recovery needs the notes beside its own journal.
SELECT alarm, until_ms, who FROM ready WHERE until_ms > 0
  AND alarm NOT GLOB replace('notice unfinished *', ' ', char(9))

-- name: merge_notices
UPDATE ready SET until_ms = 0,
    change = (SELECT coalesce(max(change), 0) + 1 FROM ready)
  WHERE until_ms > 0 AND alarm NOT IN (SELECT alarm FROM copied)
    AND alarm NOT GLOB replace('notice unfinished *', ' ', char(9));
REPLACE INTO ready SELECT *, (SELECT coalesce(max(change), 0) + 1 FROM ready)
  FROM (SELECT * FROM copied EXCEPT SELECT alarm, until_ms, who FROM ready)

-- name: read_maintenance
SELECT cluster, what, host, vm, uuid, was, now, who, why, since_ms
  FROM maintenance WHERE since_ms > 0

-- name: merge_maintenance
UPDATE maintenance SET since_ms = 0,
    change = (SELECT coalesce(max(change), 0) + 1 FROM maintenance)
  WHERE since_ms > 0
    AND (cluster, what) NOT IN (SELECT cluster, what FROM copied);
REPLACE INTO maintenance
  SELECT *, (SELECT coalesce(max(change), 0) + 1 FROM maintenance)
  FROM (SELECT * FROM copied EXCEPT
    SELECT cluster, what, host, vm, uuid, was, now, who, why, since_ms
    FROM maintenance)

-- name: read_definitions
SELECT cluster, host, path, name, uuid, body, hash, since_ms, mtime_ms, seen_ms
  FROM def LEFT JOIN text ON text.id = def.text
  WHERE since_ms = (SELECT max(since_ms) FROM def AS d
    WHERE (d.cluster, d.host, d.path) = (def.cluster, def.host, def.path))

-- name: merge_definitions
CREATE INDEX temp.copied_file ON copied (cluster, host, path);
DELETE FROM def
  WHERE NOT EXISTS (SELECT 1 FROM copied AS c WHERE c.since_ms > def.since_ms
    AND (c.cluster, c.host, c.path) = (def.cluster, def.host, def.path))
  OR 19 < (SELECT count(*) FROM def AS d WHERE d.since_ms > def.since_ms
    AND (d.cluster, d.host, d.path) = (def.cluster, def.host, def.path));
INSERT INTO text (body, hash) SELECT DISTINCT body, hash FROM copied
  WHERE body NOT NULL AND NOT EXISTS
    (SELECT 1 FROM text WHERE hash = copied.hash AND body = copied.body);
INSERT INTO def SELECT cluster, host, path, name, uuid, coalesce(id, 0),
    since_ms, mtime_ms, seen_ms
  FROM copied LEFT JOIN text USING (hash, body);
DELETE FROM text WHERE NOT EXISTS (SELECT 1 FROM def WHERE def.text = text.id)

-- name: merge_jobs
-- The copy may lag behind, so nobody may continue a job from it. In place of
-- its console, such a job has 'running elsewhere' or 'ended elsewhere'.
UPDATE job SET console = 'ended elsewhere'
  WHERE console = 'running elsewhere' AND id > (SELECT max(id) - 1000 FROM job);
INSERT INTO job
  SELECT NULL, key, iif(ended_ms, 'ended elsewhere', 'running elsewhere'),
    title, operator, iif(ended_ms, state, 'unknown'),
    iif(ended_ms, outcome,
      'it ran on another host, which has not reported its end'),
    adopted, made_ms, max(ended_ms, made_ms, 1), goal, partly
  FROM copied WHERE true
  ON CONFLICT (key) DO UPDATE SET console = excluded.console,
    state = excluded.state, outcome = excluded.outcome,
    ended_ms = excluded.ended_ms
  WHERE console IN ('running elsewhere', 'ended elsewhere')

-- name: merge_steps
REPLACE INTO step SELECT copied.* FROM copied JOIN job ON job.key = copied.job
  WHERE console IN ('running elsewhere', 'ended elsewhere')

-- name: note_abandoned
-- The next guard repeats the scheduled jobs, which have these flags.
REPLACE INTO ready SELECT ?, wall_ms() + 86400000,
    'guard moved during: ' || substr(group_concat(title, '; '), 1, 250),
    (SELECT coalesce(max(change), 0) + 1 FROM ready)
  FROM job WHERE console = 'running elsewhere' AND NOT EXISTS
    (SELECT 1 FROM step WHERE step.job = job.key AND flags & ?)
  GROUP BY console
