import type { NodeId } from '../../kernel/names.ts';
import { claimedNodeId, oneOf, type Printed } from './printed-values.ts';

export type Algorithm = 'test' | 'ffsplit' | '2nodelms' | 'lms';
/** What qnetd last sent to a client. */
export type Vote = 'ack' | 'nack' | 'askLater' | 'waitForReply' | 'noChange';
export type TieBreaker = 'lowest' | 'highest' | NodeId;
export type Heuristics = 'undefined' | 'pass' | 'fail';

/** The words that qnetd and qdevice share, as `tlv_*_to_str` of qdevices/tlv.c writes them. */
export const tlsSupport = oneOf({ Unsupported: 'unsupported', Supported: 'supported', Required: 'required' } as const);

export const algorithm = oneOf<Algorithm>({
  Test: 'test',
  'Fifty-Fifty split': 'ffsplit',
  '2 Node LMS': '2nodelms',
  LMS: 'lms',
});

export const heuristicsResult = oneOf<Heuristics>({ Undefined: 'undefined', Pass: 'pass', Fail: 'fail' });

export const vote = oneOf<Vote>({
  ACK: 'ack',
  NACK: 'nack',
  'Ask later': 'askLater',
  'Wait for reply': 'waitForReply',
  'No change': 'noChange',
});

/** `Node with lowest node ID`, `Node with highest node ID` or `Node with node ID 3` */
export const tieBreaker: Printed<TieBreaker> = (text) => {
  if (text === 'Node with lowest node ID') return 'lowest';
  if (text === 'Node with highest node ID') return 'highest';
  return claimedNodeId(/^Node with node ID (\d+)$/.exec(text)?.[1] ?? '');
};
