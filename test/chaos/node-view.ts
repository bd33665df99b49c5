import type { LabHost } from '../lab/host.ts';

/** What the daemons of one node say. */
export interface NodeView {
  readonly node: string;
  /** The node ids of its current membership; empty if corosync does not run. */
  readonly members: readonly number[];
  /** While corosync waits for the device, corosync-quorumtool still shows the previous membership and its quorum. */
  readonly isSettled: boolean;
  readonly isQuorate: boolean;
  /** The address and port of the qnetd to which its device is connected. */
  readonly qnetd: string | null;
  readonly hasVote: boolean;
}

/**
 * The tools wait for a daemon that hangs or was stopped by a signal. The membership is read before and after the quorum.
 * @param unlessMembers reading the quorum is expensive, and is left out if the node has so many members
 */
const reading = (unlessMembers: number | null): string => `
members() { timeout 3 corosync-cmapctl runtime.members. || [ $? != 124 ] || echo hangs; }
before=$(members); echo "$before"; echo ===
if [ "$(echo "$before" | grep -c ' = joined$')" = ${unlessMembers} ]; then echo ===; echo "$before"
else timeout 3 corosync-quorumtool -s; echo ===; members; fi
echo ===; timeout 1 corosync-qdevice-tool -s -v`;

/**
 * A node without power has an empty view.
 * @param nodeCount if given, a node that sees all nodes counts as unsettled. It cannot be in one of two quorate halves.
 */
export const viewOf = async (host: LabHost, nodeCount: number | null = null): Promise<NodeView> => {
  const { stdout } = await host.run(reading(nodeCount), { allowFailure: true }).catch(() => ({ stdout: '' }));
  return parseView(host.name, stdout);
};

export const parseView = (node: string, printed: string): NodeView => {
  const [before = '', quorum = '', after = '', device = ''] = printed.split('===\n');
  const members = idsIn(after, JOINED);
  const isSame = (ids: readonly number[]): boolean => ids.join() === members.join();
  return {
    node,
    members,
    isSettled: !printed.includes('hangs\n') && isSame(idsIn(before, JOINED)) && isSame(idsIn(quorum, LISTED)),
    isQuorate: /^Quorate:\s+Yes$/m.test(quorum),
    qnetd: /^State:\s+Connected$/m.test(device) ? (/^QNetd host:\s+(\S+)$/m.exec(device)?.[1] ?? null) : null,
    hasVote: device.includes('(cast vote)'),
  };
};

const JOINED = /^runtime\.members\.(\d+)\.status \(str\) = joined$/gm;
/** The device's row has the id 0. */
const LISTED = /^ +([1-9]\d*) +\d+ /gm;

const idsIn = (text: string, pattern: RegExp): number[] =>
  [...text.matchAll(pattern)].map(([, id]) => Number(id)).toSorted((one, other) => one - other);

/** What must never be seen, in views that were read at the same time. */
export const violationsIn = (views: readonly NodeView[]): string[] => {
  const quorate = views.filter(({ isSettled, isQuorate }) => isSettled && isQuorate);
  const apart = quorate.filter((view) =>
    quorate.some(({ members }) => !members.some((id) => view.members.includes(id))),
  );
  const halves = new Set(apart.map(({ members }) => `{${members.join(', ')}}`));
  const connected = views.filter(({ qnetd }) => qnetd !== null);
  const connections = connected.map(({ node, qnetd }) => `${node} at ${qnetd}`);
  return [
    ...(halves.size > 1 ? [`two quorate halves: ${[...halves].join(' and ')}`] : []),
    ...(new Set(connected.map(({ qnetd }) => qnetd)).size > 1 ? [`two qnetds: ${connections.join(', ')}`] : []),
  ];
};

/** Whether all devices are at one qnetd, which votes for one membership only, so that other nodes count a vote that it has withdrawn. */
export const hasOneVote = (views: readonly NodeView[]): boolean => {
  const quorate = views.filter(({ isQuorate }) => isQuorate);
  const qnetds = new Set(views.filter(({ qnetd, isQuorate }) => qnetd !== null || isQuorate).map(({ qnetd }) => qnetd));
  const votedFor = new Set(quorate.filter(({ hasVote }) => hasVote).map(({ members }) => members.join()));
  return qnetds.size === 1 && !qnetds.has(null) && votedFor.size === 1;
};

/** The views of all nodes, from a time on. */
export interface Views {
  readonly at: number;
  readonly views: readonly NodeView[];
}

/** A third of the minute after which the watchdog of Proxmox VE resets a node. Noticing a lost node and a round of HA take another third. */
export const LONGEST_WITHOUT_QUORUM_MS = 20_000;

/** A node that waits for its device has none, because it cannot write to /etc/pve. */
export const hasQuorum = (views: readonly NodeView[]): boolean =>
  views.some((view) => view.members.length === views.length || (view.isSettled && view.isQuorate));

/** The longest time in which no node had quorum. */
export const longestWithoutQuorumMs = (history: readonly Views[], end: number): number => {
  let longest = 0;
  let since: number | null = null;
  for (const { at, views } of history.filter((one) => one.at < end)) {
    if (since !== null) longest = Math.max(longest, at - since);
    since = hasQuorum(views) ? null : (since ?? at);
  }
  return Math.max(longest, end - (since ?? end));
};
