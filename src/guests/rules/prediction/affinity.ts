import type { HaRule, NodeFacts, Setup } from '../evidence/evidence.ts';

/** The HA rules that bind some guests, which are to run together. What binds one of them binds all (`transform` in PVE::HA::Rules). */
export interface Affinity {
  readonly guestIds: readonly number[];
  /** Which nodes they may run on. */
  readonly nodeRule: HaRule | null;
  readonly apartRules: readonly HaRule[];
  /** A rule that is not understood, or contradicts another. HA then drops several rules, also of guests that are only linked to it. */
  readonly doubtfulRule: HaRule | null;
}

type Groups = (guestId: number) => readonly number[];

/** Joins rules that have a guest in common. All guests of a group get the same list. */
const groupsIn = (rules: readonly HaRule[]): Groups => {
  const groups = new Map<number, number[]>();
  const groupOf = (id: number): number[] => groups.getOrInsert(id, [id]);
  for (const { guestIds } of rules) {
    const [largest = [], ...others] = [...new Set(guestIds.map(groupOf))].toSorted((a, b) => b.length - a.length);
    for (const id of others.flat()) {
      largest.push(id);
      groups.set(id, largest);
    }
  }
  return groupOf;
};

const ofKind = (rules: readonly HaRule[], wanted: HaRule['kind']): HaRule[] =>
  rules.filter(({ kind }) => kind === wanted);

/** The checks of `check_feasibility` in PVE::HA::Rules. */
const isDoubtful = (
  rule: HaRule,
  together: Groups,
  nodeRulesOf: (id: number) => HaRule[],
  nodeCount: number,
): boolean => {
  const { kind, guestIds } = rule;
  if (kind === 'unknown') return true;
  if (kind === 'nodes') return guestIds.some((id) => nodeRulesOf(id).length > 1);
  if (kind === 'apart' && (guestIds.length > nodeCount || new Set(guestIds.map(together)).size < guestIds.length))
    return true;
  const bound = guestIds.filter((id) => nodeRulesOf(id).length > 0);
  const nodeRules = [...new Set(bound.flatMap(nodeRulesOf))];
  const hasPriorities = nodeRules.some(({ nodes }) => nodes.some(({ priority }) => priority !== nodes[0]?.priority));
  const allowed = new Set(nodeRules.flatMap(({ nodes }) => nodes.map(({ name }) => name)));
  return hasPriorities || (kind === 'apart' && allowed.size < bound.length);
};

/** A rule that avoids nodes prefers all others. HA drops one that has priorities, or leaves no node. */
const asPositive = (rule: HaRule, all: readonly NodeFacts[]): HaRule => {
  if (!rule.avoidsNodes) return rule;
  const others = all.filter(({ name }) => !rule.nodes.some((node) => node.name === name));
  const isValid = others.length > 0 && rule.nodes.every(({ priority }) => priority === 0);
  return { ...rule, kind: isValid ? 'nodes' : 'unknown', nodes: others.map(({ name }) => ({ name, priority: 0 })) };
};

/** @returns a function that gives the affinity of a guest */
export const affinitiesIn = (setup: Setup, nodes: readonly NodeFacts[]): ((guestId: number) => Affinity) => {
  const [rules, nodeCount] = [setup.rules.map((rule) => asPositive(rule, nodes)), nodes.length];
  const [together, linked] = [groupsIn(ofKind(rules, 'together')), groupsIn(rules)];
  const mentions = rules.flatMap((rule) => rule.guestIds.map((guestId) => ({ guestId, rule })));
  const rulesBy = (groupOf: (id: number) => unknown): Map<unknown, HaRule[]> =>
    new Map(
      [...Map.groupBy(mentions, ({ guestId }) => groupOf(guestId))].map(([group, own]) => [
        group,
        [...new Set(own.map(({ rule }) => rule))],
      ]),
    );
  const ofGroup = rulesBy(together);
  // A second one is already a contradiction.
  const nodeRules = new Map([...rulesBy((id) => id)].map(([id, own]) => [id, ofKind(own, 'nodes').slice(0, 2)]));
  const nodeRulesOf = (id: number): HaRule[] => nodeRules.get(id) ?? [];
  const doubtful = [
    ...[...ofGroup.values()].flatMap((own) => ofKind(own, 'nodes').slice(1)),
    ...rules.filter((rule) => isDoubtful(rule, together, nodeRulesOf, nodeCount)),
  ];
  const doubts = new Map(doubtful.map((rule) => [linked(rule.guestIds[0] ?? 0), rule]));
  const known = new Map<readonly number[], Affinity>();
  return (guestId) => {
    const guestIds = together(guestId);
    const own = ofGroup.get(guestIds) ?? [];
    const affinity = known.get(guestIds) ?? {
      guestIds,
      nodeRule: ofKind(own, 'nodes')[0] ?? null,
      apartRules: ofKind(own, 'apart'),
      doubtfulRule: doubts.get(linked(guestId)) ?? null,
    };
    known.set(guestIds, affinity);
    return affinity;
  };
};
