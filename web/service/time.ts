/** The service's clock minus ours. Only ages on the page use it; whether something is fresh never does. */
let offsetMs = 0;

/** @param date the `Date` header of an answer, which has whole seconds */
export const noteServiceTime = (date: string | null): void => {
  const offset = Date.parse(date ?? '') + 500 - Date.now();
  if (Math.abs(offset - offsetMs) > 2_000) offsetMs = offset;
};

export const serviceNow = (): number => Date.now() + offsetMs;

/** A moment by both of the browser's clocks: one stops while the computer sleeps, and the other can be set back. */
export interface Moment {
  readonly steady: number;
  readonly wall: number;
}

export const moment = (): Moment => ({ steady: performance.now(), wall: Date.now() });

export const msSince = ({ steady, wall }: Moment): number =>
  Math.max(performance.now() - steady, Math.abs(Date.now() - wall));

const PULSE_MS = 250;
const listeners = new Set<() => void>();

/** Calls the listener four times a second, and at once when a tab whose timers were slowed is shown again. */
export const onPulse = (listener: () => void): (() => void) => {
  listeners.add(listener);
  return () => void listeners.delete(listener);
};

const pulse = (): void => listeners.forEach((listener) => listener());
setInterval(pulse, PULSE_MS);
document.addEventListener('visibilitychange', pulse);
