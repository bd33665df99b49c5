import type { Instant } from '../../kernel/time.ts';
import { titleOf, type Guest } from './evidence/evidence.ts';
import { isProtected, type Prediction } from './prediction/predict.ts';
import { because, type GuestReason, type ReasonCode } from './prediction/reasons.ts';

/** A guest that was protected, and no longer is. */
export interface Lapse {
  readonly guestId: number;
  readonly title: string;
  readonly since: Instant;
  readonly reason: GuestReason;
}

export interface Lapses {
  /** The guests that have been protected at some time, and are still under HA. */
  readonly onceProtected: readonly number[];
  readonly open: readonly Lapse[];
}

export const NO_LAPSES: Lapses = { onceProtected: [], open: [] };

/** They concern the whole cluster, and other alerts report them. */
const REPORTED_ELSEWHERE: readonly ReasonCode[] = ['no_quorum', 'ha_disarmed', 'ha_frozen'];

/**
 * Taking a guest out of HA or stopping it is deliberate. A guest that has never been protected is only listed.
 * @param predictions for the guests that are needed
 */
export const lapsesAfter = (
  before: Lapses,
  guests: readonly Guest[],
  predictions: readonly Prediction[],
  now: Instant,
): Lapses => {
  const underHa = new Set(guests.filter(({ ha }) => ha !== null).map(({ id }) => id));
  const protectedNow = predictions.filter(isProtected).map(({ guest }) => guest.id);
  const onceProtected = new Set([...before.onceProtected.filter((id) => underHa.has(id)), ...protectedNow]);
  const earlier = new Map(before.open.map((lapse) => [lapse.guestId, lapse]));
  const open = predictions.flatMap(({ guest, reasons }): Lapse[] => {
    const own = reasons.filter(({ code }) => !REPORTED_ELSEWHERE.includes(code));
    const known = earlier.get(guest.id);
    // Without quorum nothing else is evaluated, so a lapse has not ended.
    const lasts = own.length > 0 || (known !== undefined && reasons[0]?.code === 'no_quorum');
    if (!lasts || !onceProtected.has(guest.id) || own.some(({ code }) => code === 'not_under_ha')) return [];
    const reason = own[0] ?? known?.reason ?? because('no_quorum');
    return [{ guestId: guest.id, title: titleOf(guest), since: known?.since ?? now, reason }];
  });
  return { onceProtected: [...onceProtected].toSorted((a, b) => a - b), open };
};
