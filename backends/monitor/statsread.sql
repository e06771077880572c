-- name: read_slots
-- The table is ordered by time, so each slot is looked up by itself.
WITH RECURSIVE wanted (slot) AS (
  SELECT CAST($3 AS BIGINT) UNION ALL
  SELECT slot + CAST($1 AS BIGINT) FROM wanted WHERE slot < CAST($4 AS BIGINT)
) SELECT step, at, series, metric, samples, total, peak
  FROM wanted CROSS JOIN xendeck_stats
  WHERE step = $1 AND at = slot AND series = $2

-- name: read_last_rename
SELECT kind, cluster, subject, name, state, text, data, since_ms, seen_ms
  FROM xendeck_history WHERE kind = 'mark' AND cluster = $1 AND since_ms < $3
  AND name = 'rename' AND $2 IN (state, data) ORDER BY since_ms DESC LIMIT 1

-- name: read_alarms
SELECT kind, cluster, subject, name, state, text, data, since_ms, seen_ms
  FROM xendeck_history WHERE kind IN ('alarm', 'slow') AND cluster = $1
  AND since_ms < $3 AND subject = $2 AND seen_ms >= $4 ORDER BY since_ms

-- name: read_marks
SELECT kind, cluster, subject, name, state, text, data, since_ms, seen_ms
  FROM xendeck_history WHERE kind = 'mark' AND cluster = $1 AND since_ms < $3
  AND $2 IN (subject, state, data) AND seen_ms >= $4 ORDER BY since_ms
