import { instant, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { answer, type Sections } from './sections.ts';

/**
 * `gated`: as a `restrict` job leaves it. `loose`: it has the gate, but allows forwarding or a terminal. `forced`: it has another command.
 * `open`: it has none.
 */
export type LineState = 'gated' | 'loose' | 'forced' | 'open';

/** A line of authorized_keys. */
export interface KeyLine {
  readonly user: string;
  /** Where its links lead. */
  readonly file: string;
  readonly fingerprint: string;
  readonly state: LineState;
}

/** The output of look-access.sh. */
export interface AccessFacts {
  /** The SHA-256 of the gate; null if there is none. */
  readonly gate: string | null;
  /** Whose permits the gate accepts; null if it has no settings. */
  readonly identity: { readonly installation: string; readonly customer: string } | null;
  /** Fingerprints. */
  readonly signers: readonly string[];
  /** Of the allow-list that the gate has stored. */
  readonly permitIssuedAt?: Instant;
  /** Those of root and of the login's user; null if a file could not be read. */
  readonly lines: readonly KeyLine[] | null;
  /** The settings of sshd with which a key can do more than the gate allows; null if they could not be read. */
  readonly unsafeSettings: readonly string[] | null;
}

type FingerprintOf = (base64: string) => string;

const MAX_LINES = 1_000;
const IDENTITY = /^([0-9a-f-]{36})\n([0-9a-f-]{36} \P{Cc}{1,400})$/u;
const SIGNER = /^[^#\n]{0,300}?\s(AAAA[A-Za-z0-9+/=]+)/gm;
const FILE = /^file ([\w.@-]{1,64}) (\/\P{Cc}{1,300})$/u;
const KEY = /^(gated|loose|forced|open) (\S+)$/;

/**
 * The defaults of Debian and Proxmox VE. `restrict` covers neither tunnels nor variables (OpenSSH's serverloop.c and session.c), and
 * ForceCommand replaces `command=`.
 */
const SAFE_SETTING = /^(?:permittunnel no|forcecommand none|acceptenv (?:LANG|LC_\S*|COLORTERM|NO_COLOR))$/;

const linesIn = (text: string | null, fingerprintOf: FingerprintOf): KeyLine[] | null => {
  const printed = text?.split('\n', MAX_LINES + 1) ?? [];
  if (printed.pop() !== 'end' || printed.length >= MAX_LINES) return null;
  const lines: KeyLine[] = [];
  let place: Pick<KeyLine, 'user' | 'file'> | null = null;
  for (const line of printed) {
    const [, user, file] = FILE.exec(line) ?? [];
    const [, state, key] = KEY.exec(line) ?? [];
    if (user && file) place = { user, file };
    else if (place && key) lines.push({ ...place, fingerprint: fingerprintOf(key), state: state as LineState });
    else return null;
  }
  return lines;
};

const unsafeIn = (text: string | null): string[] | null => {
  if (!text) return null;
  const unsafe = text.split('\n', MAX_LINES).filter((line) => !SAFE_SETTING.test(line));
  return [...new Set(unsafe.map((line) => line.replaceAll(/[^ -~]/g, '?').slice(0, 80)))].slice(0, 10);
};

export const accessFacts = (sections: Sections, fingerprintOf: FingerprintOf): AccessFacts => {
  const [, installation, customer] = IDENTITY.exec(answer(sections, 'identity') ?? '') ?? [];
  const signers = [...(answer(sections, 'signers') ?? '').slice(0, 100_000).matchAll(SIGNER)].slice(0, 200);
  const issued = /^\d{1,11}$/m.exec(answer(sections, 'permit') ?? '')?.[0];
  return {
    gate: /^[0-9a-f]{64}/.exec(answer(sections, 'gate') ?? '')?.[0] ?? null,
    identity: installation && customer ? { installation, customer } : null,
    signers: signers.map(([, key = '']) => fingerprintOf(key)),
    ...(issued && { permitIssuedAt: instant(Number(issued) * SECOND_MS) }),
    lines: linesIn(answer(sections, 'keys'), fingerprintOf),
    unsafeSettings: unsafeIn(answer(sections, 'settings')),
  };
};

export const hasGate = ({ state }: KeyLine): boolean => state === 'gated' || state === 'loose';

export const linesWith = (lines: readonly KeyLine[], keys: readonly { readonly fingerprint: string }[]): KeyLine[] =>
  lines.filter((line) => keys.some(({ fingerprint }) => fingerprint === line.fingerprint));
