import { quorumOf } from '../../../../votes/rules/arithmetic.ts';

/*
 * Every decision of a hand-over (docs/explanation/safety.md#the-hand-over). The service stores an order, sends it to all nodes, and asks `nextOrder` what follows
 * from their answers. test/model explores these functions in every order of events.
 */

/** What the devices may be started with: the qnetd and database from before the job, or those that it prepared. */
export type Side = 'previous' | 'next';

export type Order = {
  /**
   * `claim` makes the nodes refuse all earlier orders, and asks for their state. `hold` ends the devices. `change` is what has to happen
   * while none runs. `release` starts them.
   */
  readonly kind: 'claim' | 'hold' | 'change' | 'release';
  /** The number of the claim that this order belongs to. */
  readonly claim: number;
  /** Nodes refuse a number below the highest that they have seen. An order that is repeated keeps its number. */
  readonly number: number;
  /** The only side where a device can be running. null if that is not known; then no device may be started. */
  readonly side: Side | null;
  /** Whether the change for `side` is complete. */
  readonly isChanged: boolean;
};

export type OrderAnswer =
  /** @property side after a claim: where the device of this node is; null if it is held, or on neither side */
  | { readonly kind: 'done'; readonly side?: Side | null }
  /** The node has followed someone else's order. */
  | { readonly kind: 'superseded'; readonly number: number }
  /** A refusal, or no answer. The order may have taken effect, or may still do so. */
  | { readonly kind: 'failed' };

export interface Goal {
  readonly side: Side;
  /** What has to happen while no device runs. After a `strict` change that is incomplete, no device may start. */
  readonly change: 'none' | 'lenient' | 'strict';
}

/** `failed`: the stored order has to be repeated before anything else may be done. */
export type OrderOutcome = Order | 'finished' | 'failed';

const claimAbove = (number: number): Order => ({
  kind: 'claim',
  claim: number + 1,
  number: number + 1,
  side: null,
  isChanged: false,
});

export const FIRST_ORDER: Order = claimAbove(0);

/** @param answers one for each node; for a change, a single one */
export const nextOrder = (order: Order, answers: readonly OrderAnswer[], goal: Goal): OrderOutcome => {
  const higher = answers.flatMap((answer) => (answer.kind === 'superseded' ? answer.number : []));
  // Someone else has given orders, so the stored side means nothing any more.
  if (higher.length > 0) return claimAbove(Math.max(order.number, ...higher));
  const isComplete = answers.every(({ kind }) => kind === 'done');
  switch (order.kind) {
    case 'claim':
      return isComplete ? afterClaim({ ...order, side: commonSide(answers) }, goal) : 'failed';
    case 'hold':
      return isComplete ? afterCompleteHold(order, goal) : fallBack(order);
    case 'change':
      return isComplete ? following({ ...order, isChanged: true }, 'release') : afterFailedChange(order, goal);
    case 'release':
      if (!isComplete) return 'failed';
      return isReached(order, goal) ? 'finished' : following(order, 'hold');
  }
};

const following = (order: Order, kind: Order['kind']): Order => ({ ...order, kind, number: order.number + 1 });

const isReached = ({ side, isChanged }: Order, goal: Goal): boolean =>
  side === goal.side && (goal.change === 'none' || isChanged);

const commonSide = (answers: readonly OrderAnswer[]): Side | null => {
  const [first = null, ...others] = answers.map((answer) => (answer.kind === 'done' ? (answer.side ?? null) : null));
  return others.every((side) => side === first) ? first : null;
};

const afterClaim = (order: Order, goal: Goal): Order => following(order, isReached(order, goal) ? 'release' : 'hold');

/** The only moment at which the side changes: no device runs, and none can start. */
const afterCompleteHold = (order: Order, goal: Goal): Order =>
  following({ ...order, side: goal.side, isChanged: false }, goal.change === 'none' ? 'release' : 'change');

/** A node that did not answer may still vote on the stored side. If it has died, the others need their vote more than ever. */
const fallBack = (order: Order): OrderOutcome => (order.side === null ? 'failed' : following(order, 'release'));

const afterFailedChange = (order: Order, goal: Goal): Order =>
  goal.change === 'strict' ? following({ ...order, side: null }, 'hold') : following(order, 'release');

/**
 * A reload that changes the algorithm may reach only some nodes. A single node that runs lms is then quorate with the vote, and the
 * others, which run ffsplit, may be enough to be quorate without it.
 */
export const kindOfReload = (nodeCount: number): Goal['change'] =>
  nodeCount - 1 >= quorumOf(nodeCount + 1) ? 'strict' : 'lenient';
