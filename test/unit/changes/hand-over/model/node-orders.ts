import type { OrderAnswer, Order, Side } from '../../../../../src/changes/steps/hand-over/rules/protocol.ts';
import { sideOf, type QnetdAddress } from '../../../../../src/changes/steps/hand-over/rules/sides.ts';
import type { Node, Qnetd, Scenario, State } from './state.ts';
import { startDevice } from './world.ts';

/* What `umpire-device` does. umpire-device.spec.ts checks the real script against the same rules. */

/** An order of a person has no claim. */
export type NodeOrder = Pick<Order, 'kind' | 'number' | 'side'> & { readonly claim: number | null };

const addressOf = (host: Qnetd): QnetdAddress => ({ host, port: 5403, tls: 'required' });

/** @returns null if the order is still at work */
export const obey = (state: State, scenario: Scenario, node: Node, order: NodeOrder): OrderAnswer | null => {
  if (!admits(scenario, node, order)) return { kind: 'superseded', number: node.number };
  node.number = order.number;
  node.claim = order.claim;
  if (order.kind === 'claim') return { kind: 'done', side: statusOf(scenario, node) };
  return order.kind === 'hold' ? hold(scenario, node) : release(state, scenario, node, order.side as Side);
};

const admits = (scenario: Scenario, node: Node, { kind, number, claim }: NodeOrder): boolean =>
  kind === 'claim'
    ? number > node.number
    : (number >= node.number || !scenario.refusesLowerNumbers) &&
      (claim === null || claim === node.claim || !scenario.refusesOtherClaims);

const statusOf = ({ configs }: Scenario, { held, database, side }: Node): Side | null => {
  const sides = { previous: addressOf(configs.previous.qnetd), next: addressOf(configs.next.qnetd) };
  const stage = sides.previous.host === sides.next.host ? null : 'next';
  return sideOf({ isHeld: held, database, address: side && addressOf(side) }, sides, stage);
};

const hold = (scenario: Scenario, node: Node): OrderAnswer | null => {
  node.held = true;
  if (!node.hasLooked && !node.seesAll && scenario.seesAllNodes) return { kind: 'failed' };
  // A frozen device casts no vote between the look and the kill, so the two are one step.
  node.hasLooked = !scenario.freezesFirst && !node.hasLooked;
  if (node.hasLooked) return null;
  node.device = null;
  return { kind: 'done' };
};

const release = (state: State, scenario: Scenario, node: Node, side: Side): OrderAnswer => {
  const { qnetd } = scenario.configs[side];
  if (node.device !== null && node.device !== qnetd) node.vote = false;
  node.database = side;
  node.side = qnetd;
  node.held = false;
  node.hasLooked = false;
  startDevice(state, scenario, node);
  return { kind: 'done' };
};
