import { events } from './event-of.ts';

/** One for each state of a reboot lock, and one for a lock that a person has ended. */
export const LOCK_EVENTS = events(
  'reboot-lock.draining',
  'reboot-lock.granted',
  'reboot-lock.returning',
  'reboot-lock.released',
  'reboot-lock.failed',
  'reboot-lock.broken',
).with<{ lockId: string; clusterId: string; node: string; owner: string | null }>();
