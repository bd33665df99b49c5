import { hostFacts, type HostFacts } from '../../corosync/facts/host-facts.ts';
import { answer, type Sections } from '../../corosync/facts/sections.ts';
import type { Instant } from '../../kernel/time.ts';
import { readRuleset, type Ruleset } from './nft-ruleset.ts';

/** The output of look-conformance-arbiter.sh. */
export interface ArbiterProbe extends Pick<HostFacts, 'clockOffsetMs' | 'machineId' | 'addresses' | 'packages'> {
  /** How much of the offset may be due to the time that the host took to answer. */
  readonly clockMarginMs: number;
  /** Every qnetd process; null if they could not be read. */
  readonly qnetds: readonly QnetdProcess[] | null;
  /** The main processes of the known units, read before and after `qnetds`, because one may start in between. */
  readonly mainPids: ReadonlySet<number> | null;
  readonly keys: AuthorizedKeys | null;
  /** The address from which this service connects. */
  readonly service: string | null;
  readonly ruleset: Ruleset | null;
  readonly oldTables: boolean | null;
  /** The program that keeps a replaced host from voting. */
  readonly guard: InstalledFiles | null;
  /** The program and the units that restore firewalls and redirects, and whether their timer runs and is enabled. */
  readonly restorer: InstalledFiles | null;
  readonly restorerRuns: boolean;
}

export interface InstalledFiles {
  readonly digest: string;
  /** Whether they are those that this version installs. */
  readonly isCurrent: boolean;
}

export interface QnetdProcess {
  readonly pid: number;
  /** The unit in whose control group it runs; null if it was started by hand. */
  readonly unit: string | null;
}

const linesOf = (text: string): readonly string[] => text.split('\n').filter((line) => line !== '');

export const arbiterProbe = (sections: Sections, askedAt: Instant, clockMarginMs = 0): ArbiterProbe => {
  const before = pidsOf(answer(sections, 'pidsBefore'));
  const after = pidsOf(answer(sections, 'pidsAfter'));
  const ruleset = answer(sections, 'ruleset');
  const oldTables = answer(sections, 'oldTables');
  return {
    ...hostFacts(sections, askedAt),
    clockMarginMs,
    qnetds: qnetdsOf(answer(sections, 'qnetds')),
    mainPids: before && after ? new Set([...before, ...after]) : null,
    keys: readKeys(answer(sections, 'keys')),
    service: answer(sections, 'service'),
    ruleset: ruleset === null ? null : readRuleset(ruleset),
    oldTables: oldTables === null ? null : oldTables !== '',
    guard: filesOf(answer(sections, 'guard')),
    restorer: filesOf(answer(sections, 'restorer')),
    restorerRuns: answer(sections, 'restorerRuns') !== null,
  };
};

const filesOf = (text: string | null): InstalledFiles | null => {
  const [, digest, state] = /^([0-9a-f]{64}) (current|other)$/.exec(text ?? '') ?? [];
  return digest === undefined ? null : { digest, isCurrent: state === 'current' };
};

const qnetdsOf = (text: string | null): readonly QnetdProcess[] | null => {
  if (text === null) return null;
  const found = linesOf(text).map((line) => /^(\d{1,10}) (\S{1,255})$/.exec(line));
  if (found.includes(null)) return null;
  return found.map((match) => ({ pid: Number(match?.[1]), unit: match?.[2] === '-' ? null : (match?.[2] ?? null) }));
};

const pidsOf = (text: string | null): readonly number[] | null =>
  text === null ? null : [...text.matchAll(/^MainPID=(\d{1,10})$/gm)].map((match) => Number(match[1]));

/** The keys that can log in to a host. */
export interface AuthorizedKeys {
  readonly keys: readonly AuthorizedKey[];
  /** Existing files that could not be read. */
  readonly unread: readonly string[];
  /** Settings by which sshd accepts keys that are not in these files: a program, a trusted CA, or a setting for some logins only. */
  readonly unnamed: readonly string[];
}

export interface AuthorizedKey {
  readonly user: string;
  readonly file: string;
  /** The public key itself, in base64. */
  readonly blob: string;
  readonly comment: string;
}

export interface NamedKey extends AuthorizedKey {
  /** As `ssh-keygen -lf` prints it. */
  readonly fingerprint: string;
}

/** Options may come before the type and contain quoted spaces. The key begins with the length of its type (sshd(8)). */
const KEY = /^(?:(.*?)\s)?(?:ssh|ecdsa|sk)-[A-Za-z0-9@.-]{1,60}\s+(AAAA[A-Za-z0-9+/]{20,12000}={0,2})(?:\s+(.*))?$/;
/** With this option, every certificate signed by the key can log in. */
const IS_CA = /(?:^|,)cert-authority(?:,|$)/i;
const MAX_KEYS = 3_000;

/**
 * Parses the keys printed by `look-conformance-arbiter.sh`. Lines that are not keys are skipped, as sshd does.
 * @returns null if the output is incomplete or malformed
 */
const readKeys = (text: string | null): AuthorizedKeys | null => {
  const lines = text?.split('\n', MAX_KEYS + 2) ?? [];
  if (lines.at(-1) !== 'end' || lines.length > MAX_KEYS) return null;
  const keys: AuthorizedKey[] = [];
  const unread: string[] = [];
  const unnamed: string[] = [];
  let place: { readonly user: string; readonly file: string } | null = null;
  for (const line of lines.slice(0, -1)) {
    const [, kind = '', rest = ''] = /^(file|unread|key|setting)(?: (.*))?$/.exec(line) ?? [];
    const [, user, file] = /^(\S+) (\/.*)$/.exec(rest) ?? [];
    if (kind === 'setting' && rest !== '') unnamed.push(rest);
    else if (kind === 'file' && user !== undefined && file !== undefined) place = { user, file };
    else if (kind === 'unread' && file !== undefined) unread.push(file);
    else if (kind === 'key' && place !== null) {
      const [, options = '', blob, comment = ''] = KEY.exec(rest) ?? [];
      if (blob !== undefined) keys.push({ ...place, blob, comment: comment.trim() });
      if (blob !== undefined && IS_CA.test(options)) unnamed.push(`cert-authority in ${place.file}`);
    } else return null;
  }
  return { keys, unread, unnamed };
};

/** The node name in a key's comment, as written by `pvecm qdevice setup`: `root@pve1`, perhaps with a domain. */
export const nodeInComment = (comment: string): string | null =>
  /^root@([A-Za-z0-9][A-Za-z0-9-]{0,62})(?:\.[A-Za-z0-9.-]{1,190})?$/.exec(comment)?.[1] ?? null;
