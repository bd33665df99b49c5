import type { JournalBoot } from '../../../corosync/tools/journal.ts';
import { SECOND_MS } from '../../../kernel/time.ts';
import { isSameRing } from '../rings.ts';
import type { NodePhase } from './boot-states.ts';
import type { NodeCursor, NodeStatus } from './cursor.ts';
import { stepAt } from './spans.ts';

/** The start of a boot, and with it each time in its journal, is known only this exactly. */
const ERROR_MS = 3 * SECOND_MS;

const hasRing = ({ id, entries }: JournalBoot, cursor: NodeCursor, { ringId }: NodeStatus): boolean => {
  const rings = (entries ?? []).flatMap((entry) => (entry.kind === 'ring' ? entry.ringId : []));
  const known = [...(id === cursor.bootId ? [cursor.ringId] : []), ...rings];
  return known.some((ring) => ring !== null && ringId !== null && isSameRing(ring, ringId));
};

/** The journal is read after corosync, so it may have gone on. */
const hasMembersAndQuorum = (states: readonly NodePhase[], { from, members, isQuorate }: NodeStatus): boolean => {
  const since = stepAt(states, from - ERROR_MS)?.from ?? 0;
  return states.some(
    (state) =>
      state.from >= since &&
      state.kind === 'running' &&
      state.isQuorate === isQuorate &&
      (state.formed ?? state.members).length === members.length,
  );
};

/** A device does not log that it lacks the vote at once, so only the opposite proves that a line is missing. */
const hasVote = (last: NodePhase | undefined, status: NodeStatus): boolean =>
  last?.kind !== 'running' ||
  last.hasVote ||
  !status.hasVote ||
  status.isDeviceDown === true ||
  last.from >= status.from - ERROR_MS;

/**
 * A missing line proves nothing. So the journal of the present boot counts only if it ends in what the reading shows, and that of any
 * other only if it has corosync's lines beside systemd's.
 */
export const isComplete = (
  boot: JournalBoot,
  states: readonly NodePhase[],
  cursor: NodeCursor,
  status: NodeStatus,
): boolean => {
  if (boot.id !== status.bootId) {
    const has = (wanted: string): boolean => (boot.entries ?? []).some(({ kind }) => kind === wanted);
    return boot.id === cursor.bootId || has('ring') || !has('device_start');
  }
  if (status.ringId === null) return states.some(({ kind }) => kind === 'down');
  return hasRing(boot, cursor, status) && hasMembersAndQuorum(states, status) && hasVote(states.at(-1), status);
};
