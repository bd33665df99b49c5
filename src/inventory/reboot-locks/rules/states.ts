import { warning } from '../../../kernel/finding.ts';
import { DAY_MS, type Instant } from '../../../kernel/time.ts';
import type { KnownLock, LockState } from './known-lock.ts';

export type LockChange = Partial<
  Pick<KnownLock, 'state' | 'drain' | 'failure' | 'findings' | 'isBroken'> & { reboots: boolean; jobId: string }
>;

/** The latest that a lock can be due. */
export const LONGEST_LOCK_MS = DAY_MS;

export const isHeld = (state: string): boolean => state !== 'released' && state !== 'failed';

/** How a lock ends once its node is back. */
export const lastStateOf = ({ grantedAt }: KnownLock): LockState => (grantedAt === null ? 'failed' : 'released');

export const broken = (lock: KnownLock): LockChange => ({
  state: lastStateOf(lock),
  isBroken: true,
  findings: [warning('lock_broken', lock.nodeName, { usesHa: lock.drain?.usesHa ?? false })],
});

export const afterChange = <Lock extends KnownLock & { readonly version: number }>(
  before: Lock,
  change: LockChange,
  now: Instant,
): Lock => {
  const { state = before.state } = change;
  return {
    ...before,
    ...(state !== before.state && { findings: [] }),
    ...change,
    ...(state === 'granted' && { grantedAt: before.grantedAt ?? now }),
    ...(!isHeld(state) && { heldClusterId: null, endedAt: now }),
    version: before.version + 1,
  };
};

export const eventOf = ({ state, isBroken }: KnownLock) => `reboot-lock.${isBroken ? 'broken' : state}` as const;
