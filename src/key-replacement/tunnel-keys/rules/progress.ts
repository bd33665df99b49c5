import { hasElapsed } from '../../../kernel/clock-change.ts';
import { MINUTE_MS, SECOND_MS, type Instant } from '../../../kernel/time.ts';

const RETRY_MS = 5 * MINUTE_MS;
/** The process that runs the tunnel server notices new keys within 10 s, and the others then connect to it again. */
const SETTLE_MS = 20 * SECOND_MS;

export const PHASES = ['installing', 'removing'] as const;
export type Phase = (typeof PHASES)[number];

export const NODE_STATES = ['pending', 'failed', 'absent', 'locked-out'] as const;
export type NodeKeyState = (typeof NODE_STATES)[number];

/** A tunnel whose node does not trust exactly the keys that it should. */
interface Outdated {
  readonly state: string;
  readonly trustedKeys?: string | null | undefined;
  readonly keyFailure?: { readonly at: Instant } | null | undefined;
}

/** @returns null if no replacement is under way */
export const phaseOf = (hasNextKeys: boolean, outdated: readonly unknown[]): Phase | null => {
  if (hasNextKeys) return 'installing';
  return outdated.length > 0 ? 'removing' : null;
};

/** An open tunnel outlasts the switch, so a node that has only former keys is locked out only once it has to call again. */
export const stateOf = ({ state, trustedKeys, keyFailure }: Outdated): NodeKeyState => {
  if (state === 'connected') return keyFailure ? 'failed' : 'pending';
  return trustedKeys === 'former' ? 'locked-out' : 'absent';
};

export const trustsFormerKeys = ({ trustedKeys }: Pick<Outdated, 'trustedKeys'>): boolean =>
  trustedKeys === 'former' || trustedKeys === 'former-and-current';

export const isDue = ({ state, keyFailure }: Outdated, now: Instant): boolean =>
  state === 'connected' && (!keyFailure || hasElapsed(keyFailure.at, RETRY_MS, now));

export const MOVE_STATES = ['not-requested', 'pending', 'failed', 'absent'] as const;

/** A tunnel that is not known to call the address of the server. */
interface Unmoved {
  readonly state: string;
  readonly calledAddress?: string | null | undefined;
  readonly wantedAddress?: string | null | undefined;
  readonly addressFailure?: Outdated['keyFailure'];
}

/** Nobody has to ask for a reading. */
export const moveStateOf = (tunnel: Unmoved, address: string): (typeof MOVE_STATES)[number] => {
  if (tunnel.calledAddress && tunnel.wantedAddress !== address) return 'not-requested';
  if (tunnel.state !== 'connected') return 'absent';
  return tunnel.addressFailure ? 'failed' : 'pending';
};

export const isMoveDue = (tunnel: Unmoved, address: string, now: Instant): boolean =>
  moveStateOf(tunnel, address) !== 'not-requested' &&
  isDue({ state: tunnel.state, keyFailure: tunnel.addressFailure }, now);

/** Whether a tunnel server in another process has had the time to take up the current keys. */
export const hasSettled = (replacedAt: Instant | null, now: Instant): boolean =>
  replacedAt === null || hasElapsed(replacedAt, SETTLE_MS, now);
