import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import { instant, type Instant } from '../../kernel/time.ts';
import { SKEW_MS } from './cadence.ts';
import type { ClusterEvent } from './events/event.ts';

/** The reboot may follow the grant within a second, and the journals date it only roughly. @returns null if nothing was granted */
export const mayGoSince = ({ createdAt, grantedAt }: KnownLock): Instant | null =>
  grantedAt === null ? null : instant(Math.max(createdAt, grantedAt - SKEW_MS));

/** It has ended on evidence that its node is back. */
export const isCompleted = ({ state, isBroken }: KnownLock): boolean => state === 'released' && !isBroken;

/** Whether the event is an absence that the lock has allowed. */
export const isAllowedBy = (lock: KnownLock, { kind, nodeName, address, from, fromLatest }: ClusterEvent): boolean =>
  kind === 'node_down' &&
  (nodeName ?? address) === lock.nodeName &&
  (fromLatest ?? from) >= (mayGoSince(lock) ?? Infinity) &&
  from < (lock.endedAt ?? Infinity);
