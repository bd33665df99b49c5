import type { HaRule, Setup } from '../evidence/evidence.ts';

/** The HA rules that bind some guests, which are to run together. What binds one of them binds all (`transform` in PVE::HA::Rules). */
export interface Affinity {
  readonly guestIds: readonly number[];
  /** Which nodes they may run on. */
  readonly nodeRule: HaRule | null;
  readonly apartRules: readonly HaRule[];
  /** A rule that is not understood, or that HA may drop because it contradicts another. */
  readonly doubtfulRule: HaRule | null;
}

/** Joins rules that have a guest in common. @returns the same list for all guests of a group */
const groupsIn = (rules: readonly HaRule[]): ReadonlyMap<number, readonly number[]> => {
  const groups = new Map<number, number[]>();
  for (const { guestIds } of rules.filter(({ kind }) => kind === 'together')) {
    const parts = new Set(guestIds.map((id) => groups.get(id) ?? [id]));
    const [largest = [], ...others] = [...parts].toSorted((a, b) => b.length - a.length);
    for (const id of others.flat()) largest.push(id);
    for (const id of [...guestIds, ...others.flat()]) groups.set(id, largest);
  }
  return groups;
};

const hasPriorities = ({ nodes }: HaRule): boolean => new Set(nodes.map(({ priority }) => priority)).size > 1;

const affinityOf = (guestIds: readonly number[], all: readonly HaRule[], nodeCount: number): Affinity => {
  const rules = [...new Set(all)];
  const [nodeRule = null, secondNodeRule] = rules.filter(({ kind }) => kind === 'nodes');
  const apartRules = rules.filter(({ kind }) => kind === 'apart');
  const members = new Set(guestIds);
  const isImpossible = (apart: HaRule): boolean =>
    apart.guestIds.length > nodeCount || apart.guestIds.filter((id) => members.has(id)).length > 1;
  const hasPartners = guestIds.length > 1 || apartRules.length > 0;
  const doubtfulRule =
    rules.find(({ kind }) => kind === 'unknown') ??
    secondNodeRule ??
    apartRules.find(isImpossible) ??
    (nodeRule && hasPartners && hasPriorities(nodeRule) ? nodeRule : null);
  return { guestIds, nodeRule, apartRules, doubtfulRule };
};

/** @returns a function that gives the affinity of a guest */
export const affinitiesIn = ({ rules }: Setup, nodeCount: number): ((guestId: number) => Affinity) => {
  const groups = groupsIn(rules);
  const mentions = Map.groupBy(
    rules.flatMap((rule) => rule.guestIds.map((guestId) => ({ guestId, rule }))),
    ({ guestId }) => guestId,
  );
  const known = new Map<number | undefined, Affinity>();
  return (guestId) => {
    const guestIds = groups.get(guestId) ?? [guestId];
    const ownRules = (): HaRule[] => guestIds.flatMap((id) => mentions.get(id) ?? []).map(({ rule }) => rule);
    const affinity = known.get(guestIds[0]) ?? affinityOf(guestIds, ownRules(), nodeCount);
    known.set(guestIds[0], affinity);
    return affinity;
  };
};
