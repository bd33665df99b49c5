import type { Guest, HaResource, HaRule, NodeFacts } from '../evidence/evidence.ts';
import { affinitiesIn, type Affinity } from './affinity.ts';
import type { Loss } from './loss.ts';
import { because, type GuestReason } from './reasons.ts';

/** The nodes among which HA chooses by their load, or why it chooses none. */
export type Placement = { readonly targets: readonly NodeFacts[] } | { readonly reason: GuestReason };

/** The states from which HA recovers a guest. With null, the manager is about to add it. */
const RECOVERED = [null, 'started', 'request_start', 'request_start_balance', 'migrate', 'relocate', 'stopped'];
const FAILED = ['error', 'fence', 'recovery'];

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
    const placement = known.get(affinity) ?? select(affinity, affinityOf, loss);
    known.set(affinity, placement);
    return placement;
  };
};
