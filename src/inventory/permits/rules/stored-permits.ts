import {
  LONGEST_WINDOW_MS,
  MOST_AHEAD_MS,
  type Permit,
  type ScriptDigest,
  type SignedPermit,
} from '../../../kernel/permit.ts';
import { conflict, unprocessable, type Refusal } from '../../../kernel/refusal.ts';
import { iso, MINUTE_MS, type Instant } from '../../../kernel/time.ts';
import { closedUntil, type AccessWindow } from './windows.ts';
import { parsePermit } from './parse-permit.ts';

export interface SignedRoutine extends SignedPermit {
  readonly signerName: string;
  readonly signerFingerprint: string;
  readonly issuedAt: Instant;
  /** The scripts on the allow-list of this release that it lacks. */
  readonly unsigned: readonly string[];
  /** Whether it lists them all. */
  readonly isComplete: boolean;
}

export interface StoredPermits {
  readonly routine: SignedRoutine | null;
  /** Also those that are closed or have ended. */
  readonly windows: readonly AccessWindow[];
}

type Row = Omit<AccessWindow, 'customers' | 'until'>;

export const unsignedScripts = (listed: readonly ScriptDigest[], needed: readonly ScriptDigest[]): string[] =>
  needed
    .filter(({ name, sha256 }) => !listed.some((one) => one.name === name && one.sha256 === sha256))
    .map(({ name }) => name);

/** @param rows oldest first */
export const storedPermits = (rows: readonly Row[], needed: readonly ScriptDigest[], now: Instant): StoredPermits => {
  const parsed = rows.map((row) => ({ row, permit: parsePermit(row.text) }));
  const routines = parsed.flatMap(({ row, permit }) => {
    if (permit?.kind !== 'routine') return [];
    const unsigned = unsignedScripts(permit.scripts, needed);
    return [{ ...row, unsigned, isComplete: unsigned.length === 0 }];
  });
  // A window from a time when the clock was ahead is not open, and closes nothing.
  const windows = parsed.flatMap(({ row, permit }) =>
    permit?.kind === 'window' && row.issuedAt <= now + MOST_AHEAD_MS
      ? [{ ...row, customers: permit.customers, until: permit.until }]
      : [],
  );
  return { routine: routines.at(-1) ?? null, windows };
};

/** Enough to type a passphrase, or to find a token. */
const MOST_BEHIND_MS = 10 * MINUTE_MS;
const ID_LENGTH = 36;

interface Circumstances {
  readonly installation: string;
  readonly scripts: readonly ScriptDigest[];
  readonly stored: StoredPermits;
  readonly now: Instant;
}

const customerIdsOf = (permit: Permit): string[] =>
  permit.kind === 'routine' || permit.customers === 'all'
    ? []
    : [...new Set(permit.customers.map((label) => label.slice(0, ID_LENGTH)))];

/** The customer of a window; null if it is for all, or an allow-list. */
export const customerIdOf = (permit: Permit): string | null => customerIdsOf(permit)[0] ?? null;

/** The nodes ignore a permit of this kind unless it was issued later than this. */
export const supersededUntil = (
  { routine, windows }: StoredPermits,
  { kind, customerId }: { readonly kind: Permit['kind']; readonly customerId: string | null },
  now: Instant,
): Instant | null => {
  const at = kind === 'routine' ? routine?.issuedAt : closedUntil(windows, customerId);
  // A permit from a time when the clock was far ahead must not block all later ones.
  return at !== undefined && at <= now + MOST_AHEAD_MS ? at : null;
};

/** Whether a gate prefers this allow-list to the stored one. This must agree with `is_newer_permit` in `umpire-gate.sh`. */
export const isLaterRoutine = ({ kind, issuedAt }: Permit, stored: StoredPermits, now: Instant): boolean =>
  kind === 'routine' &&
  issuedAt <= now + MOST_AHEAD_MS &&
  issuedAt > (supersededUntil(stored, { kind, customerId: null }, now) ?? 0);

const flawIn = (permit: Permit, { installation, scripts, now }: Circumstances): string | null => {
  if (permit.installation !== installation) return 'is for another installation';
  if (permit.kind === 'routine') {
    const isExact = permit.scripts.length === scripts.length && unsignedScripts(permit.scripts, scripts).length === 0;
    return isExact ? null : 'does not have the allow-list of this version';
  }
  // Its text is sent to the nodes, and one customer must not learn of another.
  if (customerIdsOf(permit).length > 1) return 'names several customers';
  if (permit.until - permit.issuedAt > LONGEST_WINDOW_MS) return 'lasts longer than 24 hours';
  return permit.until > Math.max(now, permit.issuedAt) ? null : 'has already ended';
};

/** Why a permit is not stored, no matter who signed it. */
export const refusalOfPermit = (permit: Permit, circumstances: Circumstances): Refusal | null => {
  const { kind, issuedAt } = permit;
  const { stored, now } = circumstances;
  if (issuedAt > now + MOST_AHEAD_MS || issuedAt < now - MOST_BEHIND_MS)
    return unprocessable('permit_clock_differs', { issued: iso(issuedAt), now: iso(now) });
  const flaw = flawIn(permit, circumstances);
  if (flaw !== null) return unprocessable('permit_invalid', { flaw });
  const superseded = supersededUntil(stored, { kind, customerId: customerIdOf(permit) }, now);
  return superseded !== null && issuedAt <= superseded ? conflict('permit_superseded') : null;
};
