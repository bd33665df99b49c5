import { HOUR_MS, MINUTE_MS, type Instant } from './time.ts';

/*
 * The texts that a person signs for restricted nodes. `umpire-gate.sh` reads them there, and a node keeps its gate through upgrades, so
 * the meaning of a line must never change.
 */

/** For `ssh-keygen -Y sign -n`: a signature for anything else, such as a commit, is no permit. */
export const PERMIT_NAMESPACE = 'umpire-permit';

/** The gate refuses a longer one. */
export const LONGEST_WINDOW_MS = 24 * HOUR_MS;

/** How far in the future a permit may be issued. The gate allows more, because the clock of a node differs too. */
export const MOST_AHEAD_MS = 2 * MINUTE_MS;

export interface ScriptDigest {
  readonly name: string;
  readonly sha256: string;
}

interface Issued {
  readonly installation: string;
  /** By the signer's clock. A permit has whole seconds. */
  readonly issuedAt: Instant;
}

export interface RoutinePermit extends Issued {
  readonly kind: 'routine';
  readonly scripts: readonly ScriptDigest[];
}

export interface WindowPermit extends Issued {
  readonly kind: 'window';
  /** Each as `customerLabel` gave it when its nodes were restricted. */
  readonly customers: 'all' | readonly string[];
  readonly until: Instant;
}

export type Permit = RoutinePermit | WindowPermit;

export interface SignedPermit {
  readonly text: string;
  /** What ssh-keygen prints between its first and its last line, as one line. */
  readonly signature: string;
}

/** How a node knows its customer. The name is part of it, because a person who signs cannot check an id. */
export const customerLabel = ({ id, name }: { readonly id: string; readonly name: string }): string =>
  `${id} ${name.replaceAll(/\s+/g, ' ').trim()}`;

export const inSeconds = (at: Instant): number => Math.floor(at / 1000);

const termsOf = (permit: Permit): string[] => {
  if (permit.kind === 'routine') return permit.scripts.map(({ sha256, name }) => `script ${sha256} ${name}`);
  const customers = permit.customers === 'all' ? ['all'] : permit.customers;
  return [`until ${inSeconds(permit.until)}`, ...customers.map((customer) => `customer ${customer}`)];
};

/** @throws TypeError if a value would add a line. The values may come from the service, which the signer does not trust. */
export const permitText = (permit: Permit): string => {
  const { kind, installation, issuedAt } = permit;
  const lines = [`kind ${kind}`, `installation ${installation}`, `issued ${inSeconds(issuedAt)}`, ...termsOf(permit)];
  if (lines.some((line) => /\p{Cc}/u.test(line))) throw new TypeError('a value of a permit has a control character');
  return `${lines.join('\n')}\n`;
};

/** The owner of a node creates this file to refuse all windows. */
export const NO_WINDOWS_FILE = '/etc/umpire-gate/no-windows';

/** What a gate says if the service has sent no window. */
export const NO_WINDOW_SENT = 'no window is open';

/** @param refusal why a gate has refused a window, in its own words */
export const isForbiddenByOwner = (refusal: unknown): boolean =>
  typeof refusal === 'string' && refusal.includes(NO_WINDOWS_FILE);
