import { freshUntilOf } from './shared-times/shared-time.entity.ts';

/** Selects the ids of clusters whose vote may not be ok; `?` is `countsSince(now)`. */
export const MAY_BE_UNWELL = `SELECT cluster_id FROM vote_states v WHERE state <> 'ok' OR COALESCE(${freshUntilOf('v')}, 0) < ?
  UNION ALL SELECT id FROM (SELECT id FROM clusters EXCEPT SELECT cluster_id FROM vote_states) AS unevaluated`;
