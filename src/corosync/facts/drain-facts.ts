import { clockIn } from './host-facts.ts';
import { statusOf } from './node-facts.ts';
import { answer, type Sections } from './sections.ts';

/** A guest of this node, as the HA manager sees it. */
export interface HaService {
  readonly id: number;
  readonly state: string;
  /** The manager has seen it run. */
  readonly isRunning: boolean;
}

/** What HA says about one node. */
export interface NodeInHa {
  /** Both managers run there, and have written their status within 30 s. */
  readonly isAlive: boolean;
  readonly isDisarmed: boolean;
  readonly hasQueue: boolean;
  readonly hasAgentLock: boolean;
  /** `online`, `maintenance`, …; `changing` while the two managers disagree about the mode. */
  readonly state: string;
  readonly services: readonly HaService[];
  /** It shows one only until the next attempt. */
  readonly failedMoves: readonly { readonly id: number; readonly attempt: string }[];
}

/** What `look-drain.sh` prints. A node without Proxmox VE has no guests and no work. */
export interface DrainFacts {
  readonly bootId: string;
  readonly mark: { readonly lockId: string; readonly node: string } | null;
  /** The guests whose configuration it has, and those that have a process there. */
  readonly guests: readonly number[];
  readonly running: readonly number[];
  /** The guests for which a command of Umpire runs, that have a lock, and that are being replicated or migrated. */
  readonly commands: readonly number[];
  readonly locked: readonly number[];
  readonly copied: readonly number[];
  /** The types of its running tasks, such as `vzdump`. */
  readonly tasks: readonly string[];
  readonly isMaintenanceRequested: boolean;
  /** null unless HA has a guest. Its manager then goes idle, and its status may be years old. */
  readonly ha: NodeInHa | null;
}

const UUID = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const MARK = /^(\S+) ([\w.:-]{1,253})$/;
const LINE = /^(?:(?:guest|running|command|locked|copied) \d{1,9}|(?:task|stopped|ha) [\w-]{1,40})$/;
/** A few for each of the most guests that `look-guests.sh` reads. */
const MOST_LINES = 4_000;
const FRESH_S = 30;

type Status = Readonly<Record<string, unknown>>;

const objectOf = (value: unknown): Status => (typeof value === 'object' && value !== null ? (value as Status) : {});
const wordOf = (value: unknown): string => (typeof value === 'string' && /^\w{1,40}$/.test(value) ? value : 'unknown');
const guestIdOf = (service: unknown): number =>
  typeof service === 'string' ? Number(/^(?:vm|ct):(\d{1,9})$/.exec(service)?.[1] ?? 0) : 0;

const failedMovesIn = ({ results }: Status): NodeInHa['failedMoves'] =>
  Object.entries(objectOf(results)).flatMap(([attempt, result]) => {
    const { sid, state, exit_code: exitCode } = objectOf(result);
    return (state === 'migrate' || state === 'relocate') && exitCode !== 0 ? [{ id: guestIdOf(sid), attempt }] : [];
  });

const haOf = (name: string, manager: Status, own: Status, lines: readonly string[], nowS: number): NodeInHa | null => {
  const services = Object.entries(objectOf(manager['service_status'])).map(([sid, one]) => ({ sid, ...objectOf(one) }));
  if (services.length === 0) return null;
  const isFresh = ({ timestamp }: Status): boolean => typeof timestamp === 'number' && nowS - timestamp <= FRESH_S;
  const state = wordOf(objectOf(manager['node_status'])[name]);
  return {
    isAlive: isFresh(manager) && isFresh(own) && !lines.some((line) => line.startsWith('stopped ')),
    isDisarmed: Boolean(manager['disarm']),
    hasQueue: lines.includes('ha queue'),
    hasAgentLock: lines.includes('ha agent-lock'),
    state: state === 'online' && own['mode'] !== 'active' ? 'changing' : state,
    services: services.flatMap(({ sid, node, state, running }: Status) =>
      node === name ? [{ id: guestIdOf(sid), state: wordOf(state), isRunning: Boolean(running) }] : [],
    ),
    failedMoves: failedMovesIn(own),
  };
};

/**
 * @param name of the node, as in /etc/pve
 * @returns null if any part cannot be read: an unreadable list is not an empty one
 */
export const drainFacts = (sections: Sections, name: string, isProxmox: boolean): DrainFacts | null => {
  const [bootId, mark] = [answer(sections, 'bootId') ?? '', answer(sections, 'lockMark')];
  const [, lockId, node] = MARK.exec(mark ?? '') ?? [];
  const ofProxmox = (part: string, otherwise: string): string | null =>
    isProxmox ? answer(sections, part) : otherwise;
  const lines = ofProxmox('work', 'end')?.split('\n', MOST_LINES) ?? [];
  const [manager, own] = [statusOf(ofProxmox('haManager', '')), statusOf(ofProxmox('haNode', ''))];
  if (!UUID.test(bootId) || (mark !== '' && !UUID.test(lockId ?? '')) || !manager || !own) return null;
  if (lines.pop() !== 'end' || !lines.every((line) => LINE.test(line))) return null;
  const valuesOf = (kind: string): string[] => [
    ...new Set(lines.filter((line) => line.startsWith(`${kind} `)).map((line) => line.slice(kind.length + 1))),
  ];
  return {
    bootId,
    mark: lockId && node ? { lockId, node } : null,
    guests: valuesOf('guest').map(Number),
    running: valuesOf('running').map(Number),
    commands: valuesOf('command').map(Number),
    locked: valuesOf('locked').map(Number),
    copied: valuesOf('copied').map(Number),
    tasks: valuesOf('task'),
    isMaintenanceRequested: Boolean(objectOf(objectOf(manager['node_request'])[name])['maintenance']),
    ha: haOf(name, manager, own, lines, (clockIn(sections) ?? Infinity) / 1_000),
  };
};
