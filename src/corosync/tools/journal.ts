import { SECOND_MS } from '../../kernel/time.ts';
import { ringId } from './printed-values.ts';
import type { RingId } from './tool.ts';

/* What `look-journal.sh` and the section `boot` of `look-node.sh` print. Times count from the boot, so the node's clock does not matter. */

/** In bytes: ten boots of a thousand lines. */
export const JOURNAL_LIMIT = 512 * 1024;

/**
 * `silence`: corosync has had no token for this long, so a member has vanished then. `hang`: corosync itself did not run for this long.
 * `unconnected`: the last of a series of failed connections of the device, which began this long before. A success is not logged.
 */
export type JournalEntry = { readonly atMs: number } & (
  | { readonly kind: 'ring'; readonly ringId: RingId }
  | { readonly kind: 'members'; readonly nodeIds: readonly number[] }
  | { readonly kind: 'silence' | 'hang' | 'unconnected'; readonly forMs: number }
  | { readonly kind: 'quorate' | 'inquorate' | 'stop' | 'device_start' | 'device_stop' }
);

export interface JournalBoot {
  readonly id: string;
  /** The first and the last entry of any program. */
  readonly firstMs: number;
  readonly lastMs: number;
  /** When it began, by the node's clock at its last entry. */
  readonly startByNodeMs: number;
  /** Whether systemd had begun to shut the node down. */
  readonly wasShutDown: boolean;
  /** Oldest first. Null if there were too many, or journalctl failed. */
  readonly entries: readonly JournalEntry[] | null;
}

export interface Uptime {
  /** As journalctl takes it, without dashes. */
  readonly bootId: string;
  readonly uptimeMs: number;
}

/** The script stops at these too, but root on a node can print anything, and the work grows faster than the lines. */
const MOST_BOOTS = 10;
const MOST_ENTRIES = 1_000;

const SECONDS = String.raw`(\d{1,10}\.\d{2,3})`;
const UPTIME = new RegExp(`^([0-9a-f-]{36}) ${SECONDS}$`);
const BOOT = new RegExp(`^([0-9a-f]{32}) ${SECONDS} ${SECONDS} ${SECONDS} ${SECONDS}$`);
const ENTRY = new RegExp(`^${SECONDS} ([a-z_]+)(?: ([0-9a-f. ]{1,400}))?$`);

const msOf = (seconds = ''): number => Math.round(Number(seconds) * SECOND_MS);

export const uptimeIn = (text: string): Uptime | null => {
  const [, id = '', seconds] = UPTIME.exec(text.trim()) ?? [];
  const bootId = id.replaceAll('-', '');
  return bootId.length === 32 ? { bootId, uptimeMs: msOf(seconds) } : null;
};

const entryIn = (line: string): JournalEntry | null => {
  const [, seconds, kind, value = ''] = ENTRY.exec(line) ?? [];
  const atMs = msOf(seconds);
  switch (kind) {
    case 'ring': {
      const ring = ringId(value);
      return ring ? { atMs, kind, ringId: ring } : null;
    }
    case 'members':
      return /^\d{1,10}( \d{1,10})*$/.test(value) ? { atMs, kind, nodeIds: value.split(' ').map(Number) } : null;
    case 'silence':
    case 'hang':
    case 'unconnected':
      return /^\d{1,13}$/.test(value) ? { atMs, kind, forMs: Number(value) } : null;
    case 'quorate':
    case 'inquorate':
    case 'stop':
    case 'device_start':
    case 'device_stop':
      return { atMs, kind };
    default:
      return null;
  }
};

/** One line that is not understood could be the one that matters, so it makes all entries of its boot unknown. */
const entriesIn = (lines: readonly string[]): JournalEntry[] | null => {
  if (lines.length > MOST_ENTRIES + 1) return null;
  const entries = lines.slice(0, -1).map(entryIn);
  if (lines.at(-1) !== 'complete' || !entries.every((entry) => entry !== null)) return null;
  return entries.toReversed().toSorted((a, b) => a.atMs - b.atMs);
};

const bootIn = (text: string): JournalBoot | null => {
  const [head = '', ...lines] = text.trimEnd().split('\n');
  const [, id, first, , last, lastByNode] = BOOT.exec(head) ?? [];
  if (id === undefined) return null;
  const wasShutDown = lines[0] === 'shutdown';
  return {
    id,
    firstMs: msOf(first),
    lastMs: msOf(last),
    startByNodeMs: msOf(lastByNode) - msOf(last),
    wasShutDown,
    entries: entriesIn(lines.slice(Number(wasShutDown))),
  };
};

/** @returns the boots, oldest first; none if there are too many, or one of them is not understood */
export const journalIn = (text: string): JournalBoot[] => {
  const boots = text
    .split(/^boot /m)
    .slice(1)
    .map(bootIn);
  return boots.length <= MOST_BOOTS && boots.every((boot) => boot !== null) ? boots : [];
};
