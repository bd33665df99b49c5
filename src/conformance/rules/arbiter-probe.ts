import { hostFacts, type HostFacts } from '../../corosync/facts/host-facts.ts';
import { answer, type Sections } from '../../corosync/facts/sections.ts';
import type { Instant } from '../../kernel/time.ts';
import { readKeys, type AuthorizedKeys } from './authorized-keys.ts';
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
