import type { Finding } from '../../../kernel/finding.ts';
import { SECOND_MS } from '../../../kernel/time.ts';
import type { VoteFindingCode } from '../vote-finding.ts';
import type { State } from '../vote-state.ts';

/** corosync counts a vote for 10 s after the last word of its device. Umpire needs a few readings more to see that all is well again. */
export const BRIEF_MS = 30 * SECOND_MS;

/** What a device and qnetd show while they reconnect, as they do in many jobs. */
const OF_CONNECTING: readonly string[] = [
  'one_failure_from_loss',
  'qnetd_down',
  'cluster_absent_at_arbiter',
  'client_absent',
  'client_undecided',
  'client_unconfirmed',
  'qdevice_down',
  'qdevice_unreadable',
  'device_not_connected',
  'device_not_registered',
  'device_not_alive',
  'device_held',
  'device_in_hand_over',
  'vote_not_cast',
  'views_disagree',
  // In a hand-over, some readings are from before it, while the record already names the new qnetd.
  'split_brain_suspected',
  'move_unfinished',
  'uses_former_host',
  'uses_other_qnetd',
] satisfies VoteFindingCode[];

interface Change {
  readonly from: number;
  readonly state: State;
  readonly findings: readonly Finding[];
}

const isOk = ({ state }: Change): boolean => state === 'ok';
const isAboutConnecting = ({ findings }: Change): boolean =>
  findings.every(({ code, severity }) => severity === 'info' || OF_CONNECTING.includes(code));

/** Whether the present state may yet turn out to be a brief doubt, or to show an event that has already ended. */
export const mayBeCorrected = (state: State, changedAt: number, now: number): boolean =>
  state !== 'ok' && now - changedAt <= BRIEF_MS;

/**
 * The changes that only show devices reconnecting, between two healthy states that are seconds apart. Only the nodes know whether the
 * vote was missing meanwhile.
 * @param seen oldest first
 */
export const briefDoubtsIn = <Seen extends Change>(seen: readonly Seen[]): Seen[] =>
  seen.filter((change, index) => {
    if (isOk(change) || !isAboutConnecting(change)) return false;
    const begin = seen[seen.slice(0, index).findLastIndex(isOk) + 1] ?? change;
    const end = seen.slice(index).find(isOk);
    return end !== undefined && end.from - begin.from <= BRIEF_MS;
  });
