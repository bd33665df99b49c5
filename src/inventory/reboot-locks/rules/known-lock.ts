import type { Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';

export const LOCK_STATES = ['draining', 'granted', 'returning', 'released', 'failed'] as const;
export type LockState = (typeof LOCK_STATES)[number];

export interface DrainedGuest {
  readonly id: number;
  readonly type: 'vm' | 'ct';
  readonly isUnderHa: boolean;
}

/** What the return has to reverse. It is stored before the first change. */
export interface Drain {
  readonly bootId: string;
  /** Whether Umpire switches HA's maintenance mode on. */
  readonly usesHa: boolean;
  /** The guests that Umpire moves itself, because HA does not. */
  readonly moved: readonly DrainedGuest[];
  readonly stopped: readonly DrainedGuest[];
}

/** What the rules need to know of a reboot lock. */
export interface KnownLock {
  readonly id: string;
  readonly customerId: string;
  readonly clusterId: string;
  readonly nodeId: string;
  readonly nodeName: string;
  readonly state: LockState;
  readonly askedBy: { readonly actor: { readonly tokenId: string }; readonly customerId: string | null };
  readonly owner: string | null;
  readonly drain: Drain | null;
  readonly failure: readonly Finding[];
  readonly findings: readonly Finding[];
  readonly isBroken: boolean;
  readonly createdAt: Instant;
  readonly grantedAt: Instant | null;
  readonly dueAt: Instant;
  readonly endedAt: Instant | null;
}
