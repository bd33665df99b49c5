import type { Instant } from '../../kernel/time.ts';
import { answer, listing, type Sections } from './sections.ts';
import { signsOf, type Sign } from './signs.ts';
import { startObstaclesIn, type StartObstacle } from './start-needs.ts';

/** What is read on every host, be it a node or an arbiter. */
export interface HostFacts {
  readonly isRoot: boolean;
  /** The host's clock minus the service's; null if unknown. It is accurate to half the duration of the reading. */
  readonly clockOffsetMs: number | null;
  readonly machineId: string | null;
  /** The addresses of the host, as printed by `ip`. */
  readonly addresses: readonly string[];
  /** Installed packages with their versions. */
  readonly packages: ReadonlyMap<string, string>;
  /** systemd's ActiveState and UnitFileState by unit. */
  readonly units: ReadonlyMap<string, Unit>;
  /** The free space on the fullest file system that a change writes to; null if unknown. */
  readonly freeKiB: number | null;
  /** Other reasons not to change this host now; null if unknown. */
  readonly signs: readonly Sign[] | null;
  /** What would keep its device or its qnetd from starting again. */
  readonly startObstacles?: readonly StartObstacle[];
}

export interface Unit {
  readonly active: string;
  readonly enabled: string;
}

/**
 * @param askedAt the middle of the time that the reading took, by the service's clock
 * @param tools the sections that query a daemon, with the name of the daemon
 */
export const hostFacts = (
  sections: Sections,
  askedAt: Instant,
  tools: Readonly<Record<string, string>> = {},
): HostFacts => {
  const machineId = answer(sections, 'machine');
  return {
    isRoot: answer(sections, 'user') === '0',
    clockOffsetMs: clockOffsetIn(sections, askedAt),
    machineId: machineId !== null && /^[0-9a-f]{32}$/.test(machineId) ? machineId : null,
    addresses: addressesOf(listing(sections, 'addresses')),
    packages: packagesOf(listing(sections, 'packages')),
    units: unitsOf(listing(sections, 'units')),
    freeKiB: freeOf(listing(sections, 'space')),
    signs: signsOf(sections, tools),
    startObstacles: startObstaclesIn(sections, 'unitNeeds'),
  };
};

/**
 * The time of a host in milliseconds; null if unknown. The seconds are followed by three digits of milliseconds, or else by nanoseconds,
 * whose leading zeros the `date` of uutils 0.8 may drop.
 */
export const clockIn = (sections: Sections): number | null => {
  const [, seconds, fraction] = /^(\d{10})(\d{1,9})$/.exec(answer(sections, 'clock') ?? '') ?? [];
  if (seconds === undefined || fraction === undefined) return null;
  return Number(seconds + (fraction.length === 3 ? fraction : fraction.padStart(9, '0').slice(0, 3)));
};

/** The host's clock minus this time; null if unknown. */
export const clockOffsetIn = (sections: Sections, at: Instant): number | null => {
  const clock = clockIn(sections);
  return clock === null ? null : clock - at;
};

/** `2: eth0    inet 10.0.0.1/24 brd … scope global eth0` */
const addressesOf = (text: string): string[] =>
  text.split('\n').flatMap((line) => /\binet6? ([0-9a-fA-F.:]+)\//.exec(line)?.[1]?.toLowerCase() ?? []);

/** `corosync installed 3.1.7-1+deb12u2`; a package that dpkg does not know has no line. */
const packagesOf = (text: string): Map<string, string> => {
  const packages = new Map<string, string>();
  for (const [name, status, version] of text.split('\n').map((line) => line.split(' ')))
    if (name && status === 'installed' && version) packages.set(name, version);
  return packages;
};

/** Blocks of `Key=value` lines, one block per unit (`systemctl show`). */
const unitsOf = (text: string): Map<string, Unit> => {
  const units = new Map<string, Unit>();
  for (const block of text.split('\n\n')) {
    const values = new Map(block.split('\n').map((line) => splitOnce(line, '=')));
    const id = values.get('Id');
    if (id) units.set(id, { active: values.get('ActiveState') ?? '', enabled: values.get('UnitFileState') ?? '' });
  }
  return units;
};

const splitOnce = (line: string, by: string): [string, string] => {
  const at = line.indexOf(by);
  return at < 0 ? [line, ''] : [line.slice(0, at), line.slice(at + 1)];
};

/** `df -P -k`: the fourth column is the available space. Only digits are accepted. */
const freeOf = (text: string): number | null => {
  const free = text.split('\n').map((row) => row.trim().split(/\s+/)[3] ?? '');
  const known = free.filter((column) => /^\d{1,15}$/.test(column)).map(Number);
  return known.length > 0 ? Math.min(...known) : null;
};
