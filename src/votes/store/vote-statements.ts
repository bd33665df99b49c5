import { lastAtOf } from './shared-times/shared-time.entity.ts';
import type { Bound } from '../../platform/database/each-row.ts';
import { InstanceStateRow, Reading, VoteStateRow, VoteTransition } from './vote.entity.ts';
import type { Table } from '../../platform/database/table.ts';

type Columns = readonly (readonly [property: string, column: string])[];

/** For tables that get hundreds of rows a second, and are therefore written without TypeORM. */
const columnsOf = <Row>({ options }: Table<Row>, ...leftOut: (keyof Row)[]): Columns =>
  Object.entries<{ readonly name?: string } | undefined>(options.columns)
    .filter(([property]) => !leftOut.some((one) => one === property))
    .map(([property, column]) => [property, column?.name ?? property]);

export const READING_COLUMNS = columnsOf(Reading, 'sharedTimeId');
export const STATE_COLUMNS = columnsOf(VoteStateRow, 'freshUntil', 'sharedTimeId', 'lines');
export const TRANSITION_COLUMNS = columnsOf(VoteTransition, 'correctedAt');
export const INSTANCE_COLUMNS = columnsOf(InstanceStateRow);

const bound = (value: Bound | object = null): Bound =>
  typeof value === 'object' && value !== null ? JSON.stringify(value) : value;

/** The values of each row, in the order of these columns. */
export const valuesOf = (rows: readonly Record<string, Bound | object | undefined>[], columns: Columns): Bound[][] =>
  rows.map((row) => columns.map(([property]) => bound(row[property])));

const insertInto = (columns: Columns, table: string): string =>
  `INSERT INTO ${table} (${columns.map(([, column]) => column).join(', ')}) VALUES (${columns.map(() => '?').join(', ')})`;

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
const orReplace = ([key, ...others]: Columns): string =>
  `ON CONFLICT (${key?.[1]}) DO UPDATE SET ${others.map(([, column]) => `${column} = excluded.${column}`).join(', ')}`;

export const PUT_STATE = `${insertInto(STATE_COLUMNS, 'vote_states')} ${orReplace(STATE_COLUMNS)}, shared_time_id = NULL`;
/** Without a change, the time of the next alert evaluation stays as it is. */
export const PUT_INSTANCE_STATE = `${insertInto(INSTANCE_COLUMNS, 'instance_states')} ${orReplace(
  columnsOf(InstanceStateRow, 'evaluateAt'),
)}, evaluate_at = COALESCE(excluded.evaluate_at, instance_states.evaluate_at)`;
