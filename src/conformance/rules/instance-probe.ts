import {
  qnetdListTool,
  qnetdStatusTool,
  type QnetdCluster,
  type QnetdStatus,
} from '../../corosync/tools/qnetd-tool.ts';
import type { ToolReading } from '../../corosync/tools/tool.ts';
import { hardwareIdsOf } from '../../corosync/facts/guests.ts';
import { hostFacts, type HostFacts } from '../../corosync/facts/host-facts.ts';
import { answer, base64Answer, section, type Sections } from '../../corosync/facts/sections.ts';
import { instant } from '../../kernel/time.ts';
import { bootObstaclesOf, type BootObstacle } from './boot-check.ts';

/** The output of look-conformance-instance.sh. */
export interface InstanceProbe extends Pick<HostFacts, 'machineId' | 'addresses' | 'packages'> {
  /** The MAC addresses and the machine UUID of the host. */
  readonly hardwareIds: readonly string[];
  readonly pid: number | null;
  /** Its command line; null if it could not be read. */
  readonly words: readonly string[] | null;
  /** Whether NSS_DISABLE_PKIX_VERIFY is set in its environment; null if that could not be read. */
  readonly isPkixDisabled: boolean | null;
  /** Real, effective, saved and file system's user id. */
  readonly userIds: readonly number[] | null;
  /** Effective capabilities, in hexadecimal. */
  readonly capabilities: string | null;
  /** How many files it may have open. */
  readonly openFiles: number | null;
  /** How often systemd has restarted it by itself, and for how many seconds it has been running. */
  readonly restarts: number | null;
  readonly ageS: number | null;
  /** What would keep it from starting at boot; null if that could not be read. */
  readonly bootObstacles: readonly BootObstacle[] | null;
  readonly status: ToolReading<QnetdStatus>;
  readonly clusters: ToolReading<readonly QnetdCluster[]>;
}

const MAX_WORDS = 200;

export const instanceProbe = (sections: Sections, subject: string): InstanceProbe => {
  const identity = answer(sections, 'identity') ?? '';
  const userIds = /^Uid:\s+(\d+)\s+(\d+)\s+(\d+)\s+(\d+)$/m.exec(identity);
  return {
    ...hostFacts(sections, instant(0)),
    hardwareIds: hardwareIdsOf(sections),
    pid: pidOf(answer(sections, 'pid')),
    words: wordsOf(base64Answer(sections, 'arguments')),
    isPkixDisabled: isPkixDisabled(answer(sections, 'environment')),
    userIds: userIds ? userIds.slice(1).map(Number) : null,
    capabilities: /^CapEff:\s+([0-9a-f]{16})$/m.exec(identity)?.[1] ?? null,
    openFiles: countIn(answer(sections, 'openFiles')),
    restarts: countIn(answer(sections, 'restarts')),
    ageS: countIn(answer(sections, 'age')),
    bootObstacles: bootObstaclesOf(sections),
    status: qnetdStatusTool.parse(section(sections, 'status'), subject),
    clusters: qnetdListTool.parse(section(sections, 'clients'), subject),
  };
};

const countIn = (text: string | null): number | null =>
  text !== null && /^\d{1,10}$/.test(text) ? Number(text) : null;

/** systemd prints 0 if there is no process. */
const pidOf = (text: string | null): number | null =>
  text !== null && /^[1-9]\d{0,9}$/.test(text) ? Number(text) : null;

/** NSS accepts any value except an empty one. */
const isPkixDisabled = (text: string | null): boolean | null => {
  if (text === 'absent' || text === 'NSS_DISABLE_PKIX_VERIFY=') return false;
  return text !== null && /^NSS_DISABLE_PKIX_VERIFY=.+$/.test(text) ? true : null;
};

/** Each word of a command line ends with a NUL (proc(5)); otherwise the line is incomplete. */
const wordsOf = (base64: string | null): readonly string[] | null => {
  if (base64 === null) return null;
  const text = atob(base64);
  const words = text.split('\0');
  return text.endsWith('\0') && words.length <= MAX_WORDS ? words.slice(0, -1) : null;
};

/** The options of a running qnetd that decide which clients it accepts (corosync-qnetd(8)). */
export interface QnetdOptions {
  /** `-s`; null if not given, which means `on`. */
  readonly tls: string | null;
  /** `-c`; null if not given, which means `on`. */
  readonly clientCertificate: string | null;
}

const WITH_VALUE = 'lpscmS';
const ALONE = '46dfhv';

/**
 * Parses a command line like getopt(3): the last of equal options wins, and `-fs req`, `-sreq` and `-s req` mean the same.
 * @param words `/proc/PID/cmdline`, split; the first is the program
 * @returns null if it is not a valid command line of qnetd
 */
export const qnetdOptions = (words: readonly string[]): QnetdOptions | null => {
  const [program, ...rest] = words;
  if (program === undefined || !/(?:^|\/)corosync-qnetd$/.test(program)) return null;
  const given = new Map<string, string>();
  for (let at = 0; at < rest.length; at += 1) {
    const word = rest[at] ?? '';
    if (!word.startsWith('-') || word.startsWith('--') || word.length < 2) return null;
    for (let letter = 1; letter < word.length; letter += 1) {
      const option = word.charAt(letter);
      if (ALONE.includes(option)) continue;
      if (!WITH_VALUE.includes(option)) return null;
      const attached = word.slice(letter + 1);
      const value = attached === '' ? rest[at + 1] : attached;
      if (value === undefined) return null;
      given.set(option, value);
      if (attached === '') at += 1;
      break;
    }
  }
  return { tls: given.get('s') ?? null, clientCertificate: given.get('c') ?? null };
};
