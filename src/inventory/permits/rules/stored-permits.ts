import { MOST_AHEAD_MS, type ScriptDigest, type SignedPermit } from '../../../kernel/permit.ts';
import type { Instant } from '../../../kernel/time.ts';
import { parsePermit } from './parse-permit.ts';
import type { AccessWindow } from './windows.ts';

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
