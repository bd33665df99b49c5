import { Injectable } from '@nestjs/common';
import { customerOf, type Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import { literally, withItem } from '../platform/database/like.ts';
import type { Bound } from '../platform/database/prepared.ts';
import { entityRows, marks, plainRows } from '../platform/database/rows.ts';
import { inMaintenanceAt } from '../reports/fleet/announced.store.ts';
import { countsSince } from '../votes/rules/state-now.ts';
import type { State } from '../votes/rules/vote-state.ts';
import { freshUntilOf } from '../votes/store/shared-times/shared-time.entity.ts';
import { MAY_BE_UNWELL } from '../votes/store/unwell-clusters.ts';
import { VoteStateRow } from '../votes/store/vote.entity.ts';
import type { ClusterFilter, ListPosition, Sort } from './cluster-list.schema.ts';
import { termsIn, wordsIn, type Term } from './rules/filter-terms.ts';

export type Condition = readonly [sql: string, ...values: Bound[]];

const LIKE = `LIKE ? ESCAPE '!'`;

const CONTAINS = {
  // As one list of ids, so that only the clusters that match are joined with their customers.
  anywhere: `id IN (SELECT id FROM clusters WHERE folded_name ${LIKE}
    UNION ALL SELECT cluster_id FROM nodes WHERE address ${LIKE} OR LOWER(name) ${LIKE}
    UNION ALL SELECT id FROM clusters WHERE customer_id IN (SELECT id FROM customers WHERE folded_name ${LIKE}
      UNION ALL SELECT customer_id FROM customer_refs WHERE system || ':' || LOWER(ref) ${LIKE}))`,
  customer: `owner ${LIKE}`,
  arbiter: `arbiter_id IN (SELECT id FROM arbiters WHERE LOWER(name) ${LIKE})`,
};

/** That of one of its alerts or, if its vote is in trouble, of its incident. The dashboard shows it in place of the state. */
const HAS_SEVERITY = `id IN (SELECT cluster_id FROM alerts
    WHERE state = 'open' AND cleared_at IS NULL AND cluster_id || '' IS NOT NULL AND severity || '' = ?)
  OR vote IN ('at-risk', 'lost') AND id IN (SELECT s.cluster_id FROM incidents i JOIN sightings s ON s.incident_id = i.id
    WHERE i.state = 'open' AND i.severity = ? AND s.ended_at IS NULL AND s.cluster_id IS NOT NULL)`;

/** Gives each `?` the same value. */
const allAre = (sql: string, value: Bound): Condition => [sql, ...(sql.match(/\?/g) ?? []).map(() => value)];

const equal = (column: string, value: string | null | undefined): Condition[] =>
  value ? [[`${column} = ?`, value]] : [];

const inState = (state: ClusterFilter['state'], now: Instant): Condition[] => {
  if (state === 'not-ok') return [[`vote NOT IN ('ok', 'none') AND id IN (${MAY_BE_UNWELL})`, countsSince(now)]];
  if (state === 'in-maintenance') return [inMaintenanceAt(now)];
  return equal(state === 'registered' || state === 'onboarded' ? 'state' : 'vote', state);
};

const meets = (scope: Scope, { where, text, isNegated }: Term): Condition => {
  const not = isNegated ? 'NOT ' : '';
  if (where === 'state') return [`${not}(vote = ?)`, text];
  if (where === 'severity') return allAre(`${not}(${HAS_SEVERITY})`, text);
  // A customer must not be able to guess tags, or the names of arbiters.
  if ((where === 'arbiter' || where === 'tag') && scope.kind === 'customer') return [`${not}(1 = 0)`];
  if (where === 'tag') return [`${not}(tags ${LIKE})`, withItem(text)];
  return allAre(`${not}(${CONTAINS[where]})`, `%${literally(text)}%`);
};

/** What the clusters of a list have in common, in the columns of `CLUSTERS`. */
const conditionsOf = (scope: Scope, { q = '', filter = '', ...wish }: ClusterFilter, now: Instant): Condition[] => [
  ['1 = 1'],
  ...equal('customer_id', customerOf(scope)),
  ...equal('customer_id', wish.customerId),
  ...equal('arbiter_id', wish.arbiterId),
  ...equal('folded_name', wish.name?.toLowerCase()),
  ...equal('kind', wish.kind),
  ...equal('presence', wish.presence),
  ...(wish.tag ? [meets(scope, { where: 'tag', text: wish.tag, isNegated: false })] : []),
  ...inState(wish.state, now),
  ...[...wordsIn(q), ...termsIn(filter)].map((term) => meets(scope, term)),
];

/** A state without recent reports counts as unknown (invariant 21), as in `stateNow`. */
const CLUSTERS = `(SELECT c.id, c.customer_id, c.arbiter_id, c.kind, c.tags, c.state, c.name, c.folded_name, o.folded_name AS owner,
    CASE WHEN c.state <> 'onboarded' THEN 'none' WHEN ${freshUntilOf('v')} >= ? THEN v.state ELSE 'unknown' END AS vote,
    CASE WHEN c.state <> 'onboarded' THEN 'none' WHEN ${freshUntilOf('v')} >= ? THEN v.presence ELSE 'unknown' END AS presence,
    COALESCE(v.since, c.updated_at) AS since
  FROM clusters c LEFT JOIN customers o ON o.id = c.customer_id LEFT JOIN vote_states v ON v.cluster_id = c.id) AS listed`;

const URGENCY = `CASE vote WHEN 'lost' THEN 0 WHEN 'at-risk' THEN CASE presence WHEN 'absent' THEN 1 ELSE 3 END
  WHEN 'unknown' THEN 2 WHEN 'none' THEN 4 ELSE 5 END`;

/** The key of each order. Clusters with the same key are listed newest first. */
const KEYS: Readonly<Record<Sort, string | null>> = {
  newest: null,
  name: 'folded_name',
  customer: `COALESCE(owner, '') || ' / ' || folded_name`,
  since: '-since',
  trouble: `${URGENCY} * 100000000000000 + since`,
};

/** An alert stays open for a while after its problem has ended. With `|| ''`, only the index of open alerts can be used. */
const SERIOUS_ALERTS = `FROM alerts WHERE state = 'open' AND cleared_at IS NULL AND severity || '' IN ('critical', 'error')`;

export type Mark = Readonly<
  Record<'arbiter_id' | 'customer_id' | 'id' | 'name' | 'vote', string> & { place: number | string }
>;

export type ClusterState = Readonly<{ id: string; name: string; customerId: string; state: State }>;

const behind = (key: string | null, after: ListPosition | null): Condition[] => {
  if (after === null) return [];
  return [
    key === null ? ['id < ?', after.id] : [`(${key} > ? OR (${key} = ? AND id < ?))`, after.key, after.key, after.id],
  ];
};

type Clause = { readonly sql: string; readonly values: Bound[] };

const from = ([table, ...own]: Condition, conditions: readonly Condition[]): Clause => ({
  sql: `FROM ${table} WHERE ${conditions.map(([sql]) => sql).join(' AND ')}`,
  values: [...own, ...conditions.flatMap(([, ...values]) => values)],
});

const fromWhere = (conditions: readonly Condition[], now: Instant): Clause =>
  from([CLUSTERS, countsSince(now), countsSince(now)], conditions);

/** Whether few clusters may match, and finding them takes more than their own rows. */
const isSelective = ({ q, filter, presence, state }: ClusterFilter): boolean =>
  Boolean(q || filter || presence || state);

/** SQLite does not drop unused joins from a count, which then takes twenty times as long. */
const counting = (scope: Scope, filter: ClusterFilter, now: Instant): Clause => {
  const conditions = conditionsOf(scope, filter, now);
  return isSelective(filter) ? fromWhere(conditions, now) : from(['clusters'], conditions);
};

@Injectable()
export class ClusterListStore {
  async count(session: Session, scope: Scope, filter: ClusterFilter, now: Instant): Promise<number> {
    const { sql, values } = counting(scope, filter, now);
    const [row] = await plainRows(session, `SELECT COUNT(*) AS total ${sql}`, values);
    return Number(row?.['total']);
  }

  /** The first clusters after a place in this order. Without a place, each has the number of all that match. */
  places(
    session: Session,
    scope: Scope,
    filter: ClusterFilter,
    { sort, after, limit, now }: { sort: Sort; after: ListPosition | null; limit: number; now: Instant },
  ): Promise<(ListPosition & { readonly total: number })[]> {
    const key = KEYS[sort];
    const { sql, values } = fromWhere([...conditionsOf(scope, filter, now), ...behind(key, after)], now);
    // Counting in the same pass has to buffer every match. That pays only if few match and finding them is the work.
    const all = counting(scope, filter, now);
    const [count, counted] = isSelective(filter)
      ? ['COUNT(*) OVER ()', []]
      : [`(SELECT COUNT(*) ${all.sql})`, all.values];
    const columns = `id, ${key ?? 'NULL'} AS "key", ${count} AS total`;
    const order = key === null ? 'id DESC' : '2, id DESC';
    return plainRows(session, `SELECT ${columns} ${sql} ORDER BY ${order} LIMIT ?`, [...counted, ...values, limit]);
  }

  /** The clusters that are not ok or have a serious alert, and the last one of each arbiter, whose place gives their number. */
  field(session: Session, scope: Scope, now: Instant): Promise<Mark[]> {
    const { sql, values } = fromWhere(conditionsOf(scope, { state: 'onboarded' }, now), now);
    const marks = `SELECT arbiter_id, customer_id, id, name, vote, ROW_NUMBER() OVER block AS place, LEAD(id) OVER block AS following ${sql}
      WINDOW block AS (PARTITION BY arbiter_id ORDER BY customer_id, id)`;
    const chosen = `vote <> 'ok' OR following IS NULL OR id IN (SELECT cluster_id ${SERIOUS_ALERTS}) ORDER BY arbiter_id, place`;
    return plainRows(
      session,
      `SELECT arbiter_id, customer_id, id, name, vote, place FROM (${marks}) AS marks WHERE ${chosen}`,
      values,
    );
  }

  /** By default every onboarded cluster, the most urgent first. */
  states(
    session: Session,
    scope: Scope,
    now: Instant,
    filter: ClusterFilter = { state: 'onboarded' },
  ): Promise<ClusterState[]> {
    const { sql, values } = fromWhere(conditionsOf(scope, filter, now), now);
    const columns = 'id, name, customer_id AS "customerId", vote AS state';
    return plainRows(session, `SELECT ${columns} ${sql} ORDER BY ${URGENCY}, folded_name`, values);
  }

  /** How many clusters each of these customers has in each state, the most urgent state first. */
  countsOf(
    session: Session,
    scope: Scope,
    customerIds: readonly string[],
    now: Instant,
  ): Promise<{ customer_id: string; vote: State | 'none'; clusters: number | string }[]> {
    const chosen: Condition = [`customer_id IN (${marks(customerIds)})`, ...customerIds];
    const { sql, values } = fromWhere([...conditionsOf(scope, {}, now), chosen], now);
    const grouped = `GROUP BY customer_id, vote ORDER BY customer_id, MIN(${URGENCY})`;
    return plainRows(session, `SELECT customer_id, vote, COUNT(*) AS clusters ${sql} ${grouped}`, values);
  }

  /** The worst serious alert of each cluster in the scope that has one. @param ids only of these clusters */
  async alertSeverities(session: Session, scope: Scope, ids?: readonly string[]): Promise<Map<string, string>> {
    if (ids?.length === 0) return new Map();
    const chosen = ids ? `AND cluster_id || '' IN (${marks(ids)})` : '';
    // `critical` sorts before `error`.
    const sql = `SELECT cluster_id || '' AS id, MIN(severity) AS severity ${SERIOUS_ALERTS}
      AND customer_id = COALESCE(?, customer_id) ${chosen} GROUP BY 1`;
    const values = [customerOf(scope), ...(ids ?? [])];
    const rows = await plainRows<{ id: string; severity: string }>(session, sql, values);
    return new Map(rows.map(({ id, severity }) => [id, severity]));
  }

  async votesOf(session: Session, ids: readonly string[]): Promise<Map<string, VoteStateRow>> {
    const rows =
      ids.length === 0 ? [] : await entityRows(session, VoteStateRow, `WHERE cluster_id IN (${marks(ids)})`, ids);
    return new Map(rows.map((row) => [row.clusterId, row]));
  }
}
