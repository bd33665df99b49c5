import { LONGEST_WINDOW_MS, type SignedPermit } from '../../../kernel/permit.ts';
import { DAY_MS, type Instant } from '../../../kernel/time.ts';
import type { Restriction } from './restriction.ts';

/* Which windows count for a customer. This must agree with `is_window_open` in `umpire-gate.sh`. */

export interface AccessWindow extends SignedPermit {
  readonly id: string;
  /** Null if it is for all customers. */
  readonly customerId: string | null;
  /** The labels that it names. */
  readonly customers: 'all' | readonly string[];
  readonly signerName: string;
  readonly signerFingerprint: string;
  readonly issuedAt: Instant;
  readonly until: Instant;
  readonly closedAt: Instant | null;
}

/**
 * How long a window is stored after it was issued. Closing it also ends the windows before it, which may last longer than itself, and the
 * clock of a node may be behind.
 */
export const WINDOW_STORED_MS = LONGEST_WINDOW_MS + DAY_MS;

/** @param customerId null selects only the windows for all customers */
const covering = (windows: readonly AccessWindow[], customerId: string | null): AccessWindow[] =>
  windows.filter((window) => window.customerId === null || window.customerId === customerId);

/** The nodes of this customer refuse every window that was issued until then. */
export const closedUntil = (windows: readonly AccessWindow[], customerId: string | null): Instant | undefined =>
  covering(windows, customerId)
    .flatMap(({ closedAt, issuedAt }) => (closedAt === null ? [] : [issuedAt]))
    .toSorted((a, b) => a - b)
    .at(-1);

/** What tells a node of that. It may know only some of the signers, so this is the last closed window of each. */
export const closings = (windows: readonly AccessWindow[], customerId: string): AccessWindow[] => {
  const until = closedUntil(windows, customerId) ?? 0;
  const closed = covering(windows, customerId).filter(({ issuedAt }) => issuedAt <= until);
  const oldestFirst = closed.toSorted((a, b) => a.issuedAt - b.issuedAt);
  return [...new Map(oldestFirst.map((window) => [window.signerFingerprint, window])).values()];
};

/** The windows that are open for this customer, the one that ends last first. */
export const openWindows = (
  windows: readonly AccessWindow[],
  customerId: string | null,
  now: Instant,
): AccessWindow[] => {
  const closed = closedUntil(windows, customerId) ?? 0;
  return covering(windows, customerId)
    .filter(({ issuedAt, until }) => issuedAt > closed && now < until)
    .toSorted((a, b) => b.until - a.until);
};

/** The windows that are open for anybody. */
export const allOpenWindows = (windows: readonly AccessWindow[], now: Instant): AccessWindow[] =>
  windows
    .filter((window) => openWindows(windows, window.customerId, now).includes(window))
    .toSorted((a, b) => b.until - a.until);

/** The customers that no longer accept this window for all. */
export const closedFor = (window: AccessWindow, windows: readonly AccessWindow[]): string[] => {
  const later = windows.filter(({ closedAt, issuedAt }) => closedAt !== null && issuedAt >= window.issuedAt);
  return window.customerId === null ? [...new Set(later.flatMap(({ customerId }) => customerId ?? []))] : [];
};

/** The windows that a node of this customer still accepts if it has not learnt that they are closed. */
export const closedEarly = (windows: readonly AccessWindow[], customerId: string, now: Instant): AccessWindow[] => {
  const closed = closedUntil(windows, customerId) ?? 0;
  return covering(windows, customerId).filter(({ issuedAt, until }) => issuedAt <= closed && now < until);
};

/** Whether the nodes of a cluster accept this window, as far as the records show. */
export const isAccepted = ({ customers, signerFingerprint }: AccessWindow, restriction: Restriction): boolean =>
  restriction.signers.includes(signerFingerprint) && (customers === 'all' || customers.includes(restriction.customer));

/** A call carries only one window: the first of those that the most clusters accept. */
export const bestWindow = (open: readonly AccessWindow[], clusters: readonly Restriction[]): AccessWindow | null => {
  const accepting = (window: AccessWindow): number => clusters.filter((one) => isAccepted(window, one)).length;
  return open.toSorted((a, b) => accepting(b) - accepting(a))[0] ?? null;
};
