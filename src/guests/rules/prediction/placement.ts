import type { Guest, HaResource, HaRule, NodeFacts, Setup } from '../evidence/evidence.ts';
import type { Loss } from './loss.ts';
import { because, type GuestReason } from './reasons.ts';

/** The nodes among which HA chooses by their load, or why it chooses none. */
export type Placement = { readonly targets: readonly NodeFacts[] } | { readonly reason: GuestReason };

/** The states from which HA recovers a guest. With null, the manager is about to add it. */
const RECOVERED = [null, 'started', 'request_start', 'request_start_balance', 'migrate', 'relocate', 'stopped'];
const FAILED = ['error', 'fence', 'recovery'];

/** The HA rules that bind some guests, which are to run together. What binds one of them binds all (`transform` in PVE::HA::Rules). */
interface Affinity {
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
const affinitiesIn = (setup: Setup, nodes: readonly NodeFacts[]): ((guestId: number) => Affinity) => {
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
    return known.getOrInsertComputed(guestIds, () => ({
      guestIds,
      nodeRule: ofKind(own, 'nodes')[0] ?? null,
      apartRules: ofKind(own, 'apart'),
      doubtfulRule: doubts.get(linked(guestId)) ?? null,
    }));
  };
};

const stateReason = ({ state }: HaResource, { setup, nodes, survivors }: Loss): GuestReason | null => {
  const hasManager = ({ has }: NodeFacts): boolean => has.includes('crm');
  if (state !== null && FAILED.includes(state)) return because('ha_error', state);
  if (setup.isHaDisarmed) return because('ha_disarmed');
  if (!nodes.some(({ seesHaManager }) => seesHaManager) || (nodes.some(hasManager) && !survivors.some(hasManager)))
    return because('ha_not_running');
  if (state === 'freeze') return because('ha_frozen');
  return RECOVERED.includes(state) ? null : because('ha_unknown', state);
};

/** `get_node_affinity`: only the nodes with the highest priority count, even if none of them turns out to be free. */
const preferred = (rule: HaRule | null, online: readonly NodeFacts[]): readonly NodeFacts[] => {
  if (!rule) return online;
  const priorityOf = ({ name }: NodeFacts): number =>
    rule.nodes.findLast((node) => node.name === name)?.priority ?? (rule.isStrict ? -Infinity : -1);
  const highest = Math.max(...online.map(priorityOf));
  return highest === -Infinity ? [] : online.filter((node) => priorityOf(node) === highest);
};

/** As `select_service_node` in PVE::HA::Manager. That may narrow the choice further, to keep guests together. */
const select = (affinity: Affinity, affinityOf: (id: number) => Affinity, loss: Loss): Placement => {
  const { nodeRule, apartRules, doubtfulRule } = affinity;
  const online = loss.survivors.filter(({ isInHaMaintenance }) => !isInHaMaintenance);
  if (online.length === 0) return { reason: because('node_in_maintenance', loss.survivors[0]?.name) };
  if (doubtfulRule) return { reason: because('ha_unknown', doubtfulRule.name) };
  const allowed = preferred(nodeRule, online);
  if (allowed.length === 0) return { reason: because('restricted_to_node', nodeRule?.name) };
  // A guest that is stopped occupies no node.
  const active = (ids: readonly number[]): Guest[] =>
    ids.flatMap((id) => loss.guestsById.get(id) ?? []).filter(({ ha }) => ha !== null && ha.state !== 'stopped');
  const rivalGroups = new Set(apartRules.flatMap((rule) => rule.guestIds.map(affinityOf)));
  rivalGroups.delete(affinity);
  const rivals = [...rivalGroups].map((group) => active(group.guestIds).map(({ node }) => node));
  const free = allowed.filter(({ name }) => !rivals.some((nodes) => nodes.includes(name)));
  if (free.length === 0) return { reason: because('kept_apart', apartRules[0]?.name) };
  // Rivals that are recovered at the same time may take the last free nodes.
  if (free.length <= rivals.filter((nodes) => nodes.some((node) => loss.lost.has(node))).length)
    return { reason: because('ha_unknown', apartRules[0]?.name) };
  const idle = free.find(({ runsLocalHaManager }) => !runsLocalHaManager);
  return idle ? { reason: because('ha_not_running', idle.name) } : { targets: free };
};

/** @returns a function that says where HA would recover a guest */
export const placementsIn = (loss: Loss): ((guestId: number, ha: HaResource) => Placement) => {
  const affinityOf = affinitiesIn(loss.setup, loss.nodes);
  const known = new Map<Affinity, Placement>();
  return (guestId, ha) => {
    const reason = stateReason(ha, loss);
    if (reason) return { reason };
    const affinity = affinityOf(guestId);
    return known.getOrInsertComputed(affinity, () => select(affinity, affinityOf, loss));
  };
};
