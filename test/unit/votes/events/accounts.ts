import { journalIn } from '../../../../src/corosync/tools/journal.ts';
import { ringId } from '../../../../src/corosync/tools/printed-values.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { ofCluster, type EventDraft, type EventKind } from '../../../../src/votes/rules/events/event.ts';
import type { NodeAccount } from '../../../../src/votes/rules/events/node-states.ts';
import { reconstruct } from '../../../../src/votes/rules/events/reconstruct.ts';

/* Tests give all times in seconds, by Umpire's clock. */

export interface Told {
  /** As `look-journal.sh` prints it. */
  readonly journal: string;
  /** The boots that Umpire has seen, with their starts. The first is that of the cursor, and the last the present one. */
  readonly seen: Readonly<Record<string, number>>;
  /** The present one; null if corosync does not run. */
  readonly ring: string | null;
  /** By default both nodes. */
  readonly members?: readonly number[];
  readonly hasVote?: boolean;
  readonly readAt?: readonly number[];
  /** By how much Umpire has dated the boots too late. */
  readonly lateMs?: number;
}

const accountOf = (
  { journal, seen, ring, members = [1, 2], hasVote = true, readAt = [], lateMs = 0 }: Told,
  now: number,
): NodeAccount => {
  const ids = Object.keys(seen);
  const [first = '', present = ''] = [ids[0], ids.at(-1)];
  const bootStarts = Object.fromEntries(Object.entries(seen).map(([id, start]) => [id, start * 1000 + lateMs]));
  const at = instant(now * 1000);
  return {
    cursor: { bootId: first, uptimeMs: 0, mark: 'before', ringId: ringId('1.9') ?? null, bootStarts },
    status: {
      bootId: present,
      uptimeMs: at - (bootStarts[present] ?? 0) + lateMs,
      from: at,
      to: at,
      ringId: ringId(ring ?? '') ?? null,
      members,
      isQuorate: true,
      hasVote,
      mark: 'now',
    },
    boots: journalIn(journal),
    readAt: readAt.map((seconds) => seconds * 1000),
  };
};

export const NODES = [1, 2].map((nodeId) => ({ nodeId, address: `10.0.0.${nodeId}`, nodeName: `pve-${nodeId}` }));

/** @param told for each node; null if it does not answer */
export const reconstructed = (
  told: readonly (Told | null)[],
  [since, now]: readonly [number, number],
  recorded: readonly EventDraft[] = [],
) => {
  const nodes = NODES.map((node, index) => ({
    ...node,
    account: told[index] ? accountOf(told[index], now) : undefined,
  }));
  return reconstruct(nodes, { from: since * 1000, to: now * 1000 }, recorded);
};

/** An event as Umpire's checks record it. */
export const seenEvent = (kind: EventKind, from: number, to: number | null, nodeId?: number): EventDraft => ({
  ...ofCluster(kind),
  ...(nodeId && { address: `10.0.0.${nodeId}`, nodeName: `pve-${nodeId}` }),
  id: `${kind}-${from}`,
  from: instant(from * 1000),
  fromLatest: null,
  to: to === null ? null : instant(to * 1000),
  savedByVote: false,
  source: 'check',
});

const seconds = (at: number | null): string => (at === null ? '' : String(Math.round(at / 1000)));

/** Such as `100~130-160 pve-2 crashed, saved`, where the start lies between 100 and 130. */
export const linesOf = (events: readonly EventDraft[]): string[] =>
  events
    .toSorted((a, b) => Math.round(a.from / 1000) - Math.round(b.from / 1000))
    .map(({ from, fromLatest, to, kind, nodeName, cause, savedByVote }) => {
      const start = fromLatest === null ? seconds(from) : `${seconds(from)}~${seconds(fromLatest)}`;
      const what = nodeName ? `${nodeName} ${cause ?? 'down'}` : kind;
      return `${start}-${seconds(to)} ${what}${savedByVote ? ', saved' : ''}`;
    });
