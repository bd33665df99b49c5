import { coversAt, type MaintenanceWindow } from '../../inventory/maintenance/rules/window.ts';
import { type Instant, instant } from '../../kernel/time.ts';
import { isUrgent, type RenewalReason } from './reasons.ts';
import { isOpenAt, nextOpening, type OpenHours } from '../../kernel/schedule.ts';

/** When automatic work on a target may begin. */
export interface Hours {
  /** Its schedules; without any, work may begin at any time. */
  readonly schedules: readonly OpenHours[];
  /** Current and future maintenance windows. */
  readonly windows: readonly Pick<MaintenanceWindow, 'from' | 'to'>[];
}

export type Permission =
  | { readonly mayBegin: true; readonly because: 'no_schedule' | 'scheduled' | 'maintenance' | 'urgent' | 'last_call' }
  | { readonly mayBegin: false; readonly until: Instant };

/**
 * Whether work for this reason may begin now, and if not, when.
 * Customers agree to schedules, but no certificate may expire because of one: urgent work, and work in the last third of its renewal
 * window, does not wait.
 */
export const mayBegin = (
  { reason, lastCallAt }: { readonly reason: RenewalReason; readonly lastCallAt: Instant },
  { schedules, windows }: Hours,
  now: Instant,
): Permission => {
  if (schedules.length === 0) return { mayBegin: true, because: 'no_schedule' };
  if (schedules.some((schedule) => isOpenAt(schedule, now))) return { mayBegin: true, because: 'scheduled' };
  if (windows.some((window) => coversAt(window, now))) return { mayBegin: true, because: 'maintenance' };
  if (isUrgent(reason)) return { mayBegin: true, because: 'urgent' };
  if (now >= lastCallAt) return { mayBegin: true, because: 'last_call' };
  const openings = [nextOpening(schedules, now) ?? lastCallAt, ...windows.map(({ from }) => from)];
  return { mayBegin: false, until: instant(Math.min(lastCallAt, ...openings.filter((at) => at > now))) };
};
