-- name: add_stats
INSERT INTO xendeck_stats AS s VALUES ($1, $2, $3, $4, $5, $6, $7)
  ON CONFLICT (step, at, series, metric) DO UPDATE
  SET peak = CASE WHEN s.peak > excluded.peak THEN s.peak ELSE excluded.peak END,
    samples = s.samples + excluded.samples, total = s.total + excluded.total

-- name: merge_stats
-- Of two guards' rows, the average of more samples and the higher peak stay.
INSERT INTO xendeck_stats AS s VALUES ($1, $2, $3, $4, $5, $6, $7)
  ON CONFLICT (step, at, series, metric) DO UPDATE
  SET peak = CASE WHEN s.peak > excluded.peak THEN s.peak ELSE excluded.peak END,
    samples = CASE WHEN s.samples > excluded.samples
      THEN s.samples ELSE excluded.samples END,
    total = CASE WHEN s.samples > excluded.samples
      THEN s.total ELSE excluded.total END
  WHERE excluded.samples > s.samples OR excluded.peak > s.peak

-- name: thin_stats
DELETE FROM xendeck_stats WHERE step = $1
  AND at = (SELECT min(at) FROM xendeck_stats WHERE step = $1 AND at < $3)
  AND NOT EXISTS (SELECT 1 FROM xendeck_stats WHERE step = $1 AND at = $2)
