import { coversAt, type MaintenanceWindow } from '../../inventory/maintenance/rules/window.ts';
import { type Instant, instant } from '../../kernel/time.ts';
import { isUrgent, type RenewalReason } from './reasons.ts';
import { isOpenAt, nextOpening, type OpenHours } from '../../kernel/schedule.ts';

type Times = Pick<MaintenanceWindow, 'from' | 'to'>;

/** When automatic work on a target may begin. */
export interface Hours {
  /** Its schedules; without any, work may begin at any time. */
  readonly schedules: readonly OpenHours[];
  /** Current and future maintenance windows that allow renewals. */
  readonly windows: readonly Times[];
  /** Those that do not. In them, somebody is about to reboot a host. */
  readonly otherWork?: readonly Times[];
}

export type Permission =
  | { readonly mayBegin: true; readonly because: 'no_schedule' | 'scheduled' | 'maintenance' | 'urgent' | 'last_call' }
  | { readonly mayBegin: false; readonly until: Instant };

/**
 * Whether work for this reason may begin now, and if not, when.
 * Customers agree to schedules, but no certificate may expire because of one, or because of other work: urgent work, and work in the last third of its renewal
 * window, does not wait.
 */
export const mayBegin = (
  due: { readonly reason: RenewalReason; readonly lastCallAt: Instant },
  hours: Hours,
  now: Instant,
): Permission => {
  const { reason, lastCallAt } = due;
  const { schedules, windows, otherWork = [] } = hours;
  const inTheWay = otherWork.find((window) => coversAt(window, now));
  if (!inTheWay) {
    if (schedules.length === 0) return { mayBegin: true, because: 'no_schedule' };
    if (schedules.some((schedule) => isOpenAt(schedule, now))) return { mayBegin: true, because: 'scheduled' };
    if (windows.some((window) => coversAt(window, now))) return { mayBegin: true, because: 'maintenance' };
  }
  if (isUrgent(reason)) return { mayBegin: true, because: 'urgent' };
  if (now >= lastCallAt) return { mayBegin: true, because: 'last_call' };
  if (inTheWay) {
    const afterwards = mayBegin(due, hours, inTheWay.to);
    return afterwards.mayBegin ? { mayBegin: false, until: instant(Math.min(lastCallAt, inTheWay.to)) } : afterwards;
  }
  const openings = [nextOpening(schedules, now) ?? lastCallAt, ...windows.map(({ from }) => from)];
  return { mayBegin: false, until: instant(Math.min(lastCallAt, ...openings.filter((at) => at > now))) };
};
