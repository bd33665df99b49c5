import { warning } from '../../../kernel/finding.ts';
import { DAY_MS, type Instant } from '../../../kernel/time.ts';
import type { LockState, RebootLock } from '../reboot-lock.entity.ts';

export type LockChange = Partial<
  Pick<RebootLock, 'state' | 'reboots' | 'jobId' | 'drain' | 'failure' | 'findings' | 'isBroken'>
>;

/** The latest that a lock can be due. */
export const LONGEST_LOCK_MS = DAY_MS;

export const isHeld = (state: string): boolean => state !== 'released' && state !== 'failed';

/** How a lock ends once its node is back. */
export const lastStateOf = ({ grantedAt }: RebootLock): LockState => (grantedAt === null ? 'failed' : 'released');

export const broken = (lock: RebootLock): LockChange => ({
  state: lastStateOf(lock),
  isBroken: true,
  findings: [warning('lock_broken', lock.nodeName)],
});

export const afterChange = (before: RebootLock, change: LockChange, now: Instant): RebootLock => {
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

export const eventOf = ({ state, isBroken }: RebootLock) => `reboot-lock.${isBroken ? 'broken' : state}` as const;
