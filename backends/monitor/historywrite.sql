-- For SQLite and PostgreSQL alike. Each name has one statement.

-- name: create_history
CREATE TABLE xendeck_history (kind TEXT, cluster TEXT, subject TEXT, name TEXT,
  state TEXT, text TEXT, data TEXT, since_ms BIGINT, seen_ms BIGINT,
  seq BIGINT UNIQUE, latest INTEGER,
  PRIMARY KEY (kind, cluster, subject, name, since_ms))

-- name: create_latest
CREATE INDEX xendeck_latest ON xendeck_history (kind, cluster, subject, name)
  WHERE latest = 1

-- name: supersede_span
UPDATE xendeck_history SET latest = 0 WHERE latest = 1
  AND kind = $1 AND cluster = $2 AND subject = $3 AND name = $4
  AND since_ms <> $5

-- name: upsert_span
INSERT INTO xendeck_history AS h VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9,
    (SELECT coalesce(max(seq), 0) + 1 FROM xendeck_history), 1)
  ON CONFLICT (kind, cluster, subject, name, since_ms) DO UPDATE
  SET state = $5, text = $6, data = $7, seen_ms = $9, seq = excluded.seq,
    latest = 1
  WHERE excluded.seen_ms >= h.seen_ms

-- name: adopt_span
-- A span that comes back from a peer changes nothing.
INSERT INTO xendeck_history AS h VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9,
    (SELECT coalesce(max(seq), 0) + 1 FROM xendeck_history), 0)
  ON CONFLICT (kind, cluster, subject, name, since_ms) DO UPDATE
  SET state = $5, text = $6, data = $7, seen_ms = $9, seq = excluded.seq
  WHERE excluded.seen_ms > h.seen_ms

-- name: prune_spans
-- The newest row stays, so that seq never falls. So do renames, which lead to
-- a VM's older statistics. $2 is history_keep in days. That many days with
-- records stay, as the clock may be wrong.
DELETE FROM xendeck_history WHERE seen_ms < $1
  AND seen_ms / 86400000 NOT IN (SELECT DISTINCT seen_ms / 86400000 AS d
    FROM xendeck_history ORDER BY d DESC LIMIT $2)
  AND seq < (SELECT max(seq) FROM xendeck_history)
  AND (kind, name) <> ('mark', 'rename')
