import { isAboutUmpire, isUnanswered } from '../../diagnosis/rules/access.ts';
import { causeIs, CAUSES, isAboutSite, KEYS, type Assessment } from '../../diagnosis/rules/cause.ts';
import { reasonOf } from '../../diagnosis/rules/cluster-facts.ts';
import { subjectOf } from '../../inventory/clusters/rules/node-subject.ts';
import type { VoteFindingCode } from '../../votes/rules/vote-finding.ts';
import type { Subject } from './alert-cause.ts';
import type { Timer } from './sighting.ts';

/** What Umpire can see of a cluster or an arbiter now. */
export interface View {
  /** null if it is healthy. */
  readonly assessment: Assessment | null;
  /** The names of the nodes that could not be read. */
  readonly unread: readonly string[];
  /** Those that the arbiter lists. */
  readonly connected: readonly string[];
  /** Those that are not members of the cluster. */
  readonly offline: readonly string[];
  readonly readsNoNode: boolean;
  /** No node has answered, not even with a refusal. */
  readonly isSilent: boolean;
  readonly isArbiterUnread: boolean;
}

const UNREAD: readonly VoteFindingCode[] = ['node_unreachable', 'node_view_stale', 'node_not_read', 'node_unreadable'];
const ARBITER_UNREAD: readonly VoteFindingCode[] = ['arbiter_not_read', 'arbiter_view_stale', 'arbiter_unreadable'];

export const viewOf = (assessment: Assessment | null, { nodes = [], findings = [] }: Partial<Subject> = {}): View => {
  const has = (...codes: readonly string[]): boolean => findings.some(({ code }) => codes.includes(code));
  const namesWith = (codes: readonly string[], isMeant: (reason: string) => boolean = () => true): string[] =>
    nodes
      .filter((node) =>
        findings.some(
          (one) => codes.includes(one.code) && one.subject === subjectOf(node, nodes) && isMeant(reasonOf(one)),
        ),
      )
      .map(({ name, address }) => name ?? address);
  // A new address explains why the node has seemed to be away.
  const renumbered = namesWith(['client_at_new_address']);
  const unread = namesWith(UNREAD).filter((name) => !renumbered.includes(name));
  const isArbiterUnread =
    has(...ARBITER_UNREAD) ||
    (assessment?.causes ?? []).some(({ code, isAboutArbiter }) => isAboutArbiter && causeIs(code, 'unread'));
  const listsNone = isArbiterUnread || has('qnetd_down', 'cluster_absent_at_arbiter');
  const absent = namesWith(['client_absent', 'node_offline']);
  return {
    assessment,
    unread,
    connected: listsNone ? [] : unread.filter((name) => !absent.includes(name)),
    offline: namesWith(['node_offline']),
    readsNoNode: unread.length > 0 && unread.length === nodes.length,
    isSilent: unread.length === nodes.length && namesWith(['node_unreachable'], isUnanswered).length === nodes.length,
    isArbiterUnread,
  };
};

/** Umpire then says nothing else about the cluster. */
const hidesAll = ({ key, causes }: Assessment): boolean =>
  key === KEYS.umpire || key === KEYS.checks || causes.some(({ code }) => CAUSES[code].gracePeriod === 'superseded');

/** Whether a cause that is no longer shown may still be there. It has ended only when its host has shown that. */
export const isHidden = (key: string, { code, host }: Pick<Timer, 'code' | 'host'>, view: View): boolean => {
  const { assessment, unread, connected, offline, readsNoNode, isSilent, isArbiterUnread } = view;
  if (assessment === null || key === KEYS.umpire) return false;
  if (hidesAll(assessment)) return true;
  if (isAboutUmpire(key)) return false;
  const shows = (wanted: (cause: Assessment['causes'][number]) => boolean): boolean => assessment.causes.some(wanted);
  if (causeIs(code, 'causedByJobs') && shows((cause) => cause.code === 'job_running')) return true;
  if (code === 'qnetd_unreached')
    return isArbiterUnread && (readsNoNode || shows((one) => one.code === 'arbiter_down'));
  if (key.startsWith(KEYS.arbiter(''))) return isArbiterUnread;
  if (host === null) return unread.length > 0 || isArbiterUnread;
  if (causeIs(code, 'endsWhenConnected') && connected.includes(host)) return false;
  if (causeIs(code, 'unconnected') && shows((cause) => cause.isAboutArbiter)) return true;
  const isNamed = shows(({ culprits }) => culprits.includes(host));
  // No cause names a node that may be about to join.
  if (offline.includes(host) && !isNamed) return true;
  // Once a node answers, the silence of the others has other causes.
  return unread.includes(host) && !(isNamed && !isSilent && isAboutSite({ key }) && causeIs(code, 'unread'));
};
