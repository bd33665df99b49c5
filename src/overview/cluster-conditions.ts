import { customerOf, type Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import type { Bound } from '../platform/database/prepared.ts';
import { inMaintenanceAt } from '../reports/fleet/announced.store.ts';
import { countsSince } from '../votes/rules/state-now.ts';
import { MAY_BE_UNWELL } from '../votes/store/unwell-clusters.ts';
import type { ClusterFilter } from './cluster-list.schema.ts';
import { literally, withItem } from '../platform/database/like.ts';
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
export const conditionsOf = (
  scope: Scope,
  { q = '', filter = '', ...wish }: ClusterFilter,
  now: Instant,
): Condition[] => [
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
