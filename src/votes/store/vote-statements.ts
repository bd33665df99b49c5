import { lastAtOf } from './shared-times/shared-time.entity.ts';

/** Properties with their columns, for tables that get hundreds of rows a second and are therefore written without TypeORM. */
export const READING_COLUMNS = [
  ['id', 'id'],
  ['source', 'source'],
  ['instanceId', 'instance_id'],
  ['clusterId', 'cluster_id'],
  ['customerId', 'customer_id'],
  ['nodeId', 'node_id'],
  ['at', 'at'],
  ['lastAt', 'last_at'],
  ['looks', 'looks'],
  ['digest', 'digest'],
  ['raw', 'raw'],
] as const;

export const STATE_COLUMNS = [
  ['clusterId', 'cluster_id'],
  ['customerId', 'customer_id'],
  ['state', 'state'],
  ['since', 'since'],
  ['presence', 'presence'],
  ['findings', 'findings'],
  ['arbiterVote', 'arbiter_vote'],
  ['lossesWithArbiter', 'losses_with_arbiter'],
  ['lossesWithoutArbiter', 'losses_without_arbiter'],
  ['judgedAt', 'judged_at'],
  ['freshUntil', 'fresh_until'],
  ['evaluateAt', 'evaluate_at'],
  ['votes', 'votes'],
] as const;

export const TRANSITION_COLUMNS = [
  ['id', 'id'],
  ['clusterId', 'cluster_id'],
  ['customerId', 'customer_id'],
  ['at', 'at'],
  ['from', 'from_state'],
  ['to', 'to_state'],
  ['presence', 'presence'],
  ['findings', 'findings'],
  ['learnedAt', 'learned_at'],
] as const;

const insertInto = (columns: readonly (readonly [string, string])[], table: string): string =>
  `INSERT INTO ${table} (${columns.map(([, column]) => column).join(', ')}) VALUES (${columns.map(() => '?').join(', ')})`;

export const INSTANCE_COLUMNS = [
  ['instanceId', 'instance_id'],
  ['arbiterId', 'arbiter_id'],
  ['state', 'state'],
  ['since', 'since'],
  ['findings', 'findings'],
  ['clients', 'clients'],
  ['judgedAt', 'judged_at'],
  ['evaluateAt', 'evaluate_at'],
] as const;

const CLAMP = `UPDATE readings SET at = CASE WHEN at > ? THEN ? ELSE at END, last_at = ?, shared_time_id = NULL
  WHERE ${lastAtOf('readings')} > ? AND source = ?`;
export const CLAMP_INSTANCE = `${CLAMP} AND instance_id = ?`;
export const CLAMP_NODE = `${CLAMP} AND node_id = ?`;

const newestWhere = (condition: string): string => `SELECT id, digest, at, ${lastAtOf('r')} AS last_at FROM readings r
  WHERE ${condition} ORDER BY at DESC, id DESC LIMIT 1`;
export const NEWEST_OF_INSTANCE = newestWhere('instance_id = ?');
export const NEWEST_OF_NODE = newestWhere('node_id = ? AND source = ? AND customer_id = ?');

export const ANSWER_TIMES = `SELECT ${lastAtOf('r')} AS last_at FROM readings r
  WHERE node_id = ? AND raw NOT LIKE '{"unreachable":%' ORDER BY at DESC LIMIT 100`;

/** An old row that was extended since is still the newest reading of its source. */
export const PRUNE_READINGS = `DELETE FROM readings WHERE id IN (
  SELECT id FROM readings r WHERE at < ? AND ${lastAtOf('r')} < ? ORDER BY at LIMIT ?)`;

export const INSERT_READING = insertInto(READING_COLUMNS, 'readings');
export const INSERT_TRANSITION = insertInto(TRANSITION_COLUMNS, 'vote_transitions');
/** The first column is the key. */
const orReplace = ([key, ...others]: readonly (readonly [string, string])[]): string =>
  `ON CONFLICT (${key?.[1]}) DO UPDATE SET ${others.map(([, column]) => `${column} = excluded.${column}`).join(', ')}`;

export const PUT_STATE = `${insertInto(STATE_COLUMNS, 'vote_states')} ${orReplace(STATE_COLUMNS)}, shared_time_id = NULL`;
/** Without a change, the time of the next alert evaluation stays as it is. */
export const PUT_INSTANCE_STATE = `${insertInto(INSTANCE_COLUMNS, 'instance_states')} ${orReplace(
  INSTANCE_COLUMNS.slice(0, -1),
)}, evaluate_at = COALESCE(excluded.evaluate_at, instance_states.evaluate_at)`;
