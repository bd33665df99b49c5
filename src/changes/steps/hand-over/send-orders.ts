import { setTimeout as wait } from 'node:timers/promises';
import { StepFailure } from '../../engine/step.ts';
import { FIRST_ORDER, nextOrder, type OrderAnswer, type Goal, type Order } from './rules/protocol.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import { error, type Finding } from '../../../kernel/finding.ts';

/** One direction of a hand-over, as the step that runs it describes it. */
export interface HandOver<Node extends { readonly subject: string }> {
  readonly subject: string;
  readonly nodes: readonly Node[];
  readonly goal: Goal;
  /** Where an earlier run has stopped; null if there was none. */
  readonly stored: Order | null;
  readonly store: (order: Order) => Promise<void>;
  /** Whether it is better given up than done so slowly that the vote expires. */
  readonly mayGiveUp?: boolean;
  /** Sends a claim, a hold or a release to one node. */
  readonly send: (node: Node, order: Order, onlyIfQuick: boolean) => Promise<OrderAnswer>;
  /** What has to happen while no device runs. */
  readonly change: () => Promise<unknown>;
}

interface Replies {
  readonly answers: readonly OrderAnswer[];
  readonly failures: readonly Finding[];
}

/** There is another attempt only if all nodes answered in the end, and so were merely slow. */
interface Attempt {
  /** How long it waits for the holds. */
  readonly holdMs: number;
  readonly onlyIfQuick: boolean;
}

/** A killed device's vote lasts 5 s, so this leaves time to release the others if a node is slow or has died. */
const QUICK: Attempt = { holdMs: 3_000, onlyIfQuick: true };
const QUICK_ATTEMPTS: readonly Attempt[] = [QUICK, QUICK, QUICK, QUICK];
/** The vote may expire during a slow attempt. A shorter wait would cause a second attempt, and a second gap. */
const SLOW: Attempt = { holdMs: 12_000, onlyIfQuick: false };
const SLOW_ATTEMPTS: readonly Attempt[] = [SLOW, SLOW];
/** A device that was just released has to renew its vote before it is killed again. The load may pass meanwhile, too. */
const PAUSE_MS = 5_000;
/** The first claim only finds out the nodes' numbers if there was a hand-over before. */
const MAX_CLAIMS = 4;

/**
 * Sends the orders of a hand-over until its goal is reached. Each is stored first, so a later run can continue with it.
 * @returns the last order
 * @throws StepFailure once the devices run again wherever that is safe
 */
export const sendOrders = async <Node extends { readonly subject: string }>(
  handOver: HandOver<Node>,
): Promise<Order> => {
  const attempts = handOver.mayGiveUp ? QUICK_ATTEMPTS : [...QUICK_ATTEMPTS, ...SLOW_ATTEMPTS];
  const sent = { claim: 0, hold: 0, change: 0, release: 0 };
  const failures: Finding[] = [];
  for (let order = handOver.stored ?? FIRST_ORDER; ;) {
    await handOver.store(order);
    const replies = await repliesTo(handOver, order, attempts[sent.hold] ?? QUICK);
    sent[order.kind] += 1;
    failures.push(...replies.failures);
    const next = nextOrder(order, replies.answers, handOver.goal);
    if (next === 'finished') return order;
    // Also after the last attempt, because the undo may hold the devices again.
    if (order.kind === 'release' && next !== 'failed' && next.kind === 'hold' && sent.hold > 0) await wait(PAUSE_MS);
    const cause = failures.find(({ code }) => code !== 'hand_over_too_slow');
    const mayBeginAgain = cause === undefined && sent.hold < attempts.length && sent.claim < MAX_CLAIMS;
    if (next === 'failed' || (['claim', 'hold'].includes(next.kind) && !mayBeginAgain))
      throw new StepFailure(cause ?? failures[0] ?? error('hand_over_superseded', handOver.subject));
    order = next;
  }
};

const repliesTo = async <Node extends { readonly subject: string }>(
  { nodes, goal, send, change }: HandOver<Node>,
  order: Order,
  { holdMs, onlyIfQuick }: Attempt,
): Promise<Replies> => {
  if (order.kind === 'hold')
    return collect(nodes.map((node) => within(holdMs, node.subject, send(node, order, onlyIfQuick))));
  if (order.kind !== 'change') return collect(nodes.map((node) => send(node, order, false)));
  // The job has turned back since this change was begun.
  if (order.side !== goal.side) return { answers: [{ kind: 'failed' }], failures: [] };
  return collect([change().then((): OrderAnswer => ({ kind: 'done' }))]);
};

/** Waits for all, so that no node depends on another one, which may have died. */
const collect = async (pending: readonly Promise<OrderAnswer>[]): Promise<Replies> => {
  const results = await Promise.allSettled(pending);
  return {
    answers: results.map((result) => (result.status === 'fulfilled' ? result.value : { kind: 'failed' })),
    failures: results.flatMap((result) => (result.status === 'rejected' ? findingOf(result.reason) : [])),
  };
};

const findingOf = (thrown: unknown): Finding => (thrown instanceof StepFailure ? thrown.finding : hostFailure(thrown));

/** The hold may still arrive later. The node then refuses it, or the release that follows lifts it. */
const within = async (ms: number, subject: string, answer: Promise<OrderAnswer>): Promise<OrderAnswer> => {
  const answered = new AbortController();
  const timedOut = wait(ms, undefined, { signal: answered.signal }).then((): never => {
    throw new StepFailure(error('hand_over_too_slow', subject, { seconds: ms / 1000 }));
  });
  return Promise.race([answer, timedOut]).finally(() => answered.abort());
};
