import type { ApiRequest } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { VoteFindingCode } from '../../votes/rules/vote-finding.ts';

/** What has to be dealt with before a job can run. */
export type Blocker = 'job' | 'lock' | 'restriction' | 'packages' | 'nodes' | 'arbiter' | 'settings';

/** The gates of every change require a cluster that is whole. */
const NODE_AWAY: readonly VoteFindingCode[] = [
  'node_offline',
  'node_unreachable',
  'node_unreadable',
  'node_inquorate',
  'corosync_down',
  'pve_cluster_stopped',
  'quorum_lost',
  'quorum_unproven',
  'two_quorate_partitions',
];
const SPLIT: readonly VoteFindingCode[] = ['memberships_differ', 'ring_ids_differ'];
/** The node may be a member at another address, or with another id. */
const MOVED: readonly VoteFindingCode[] = ['client_at_new_address', 'client_from_elsewhere', 'node_is_another'];
const FORCED_VOTES: readonly VoteFindingCode[] = ['node_runs_alone', 'votes_set_by_hand'];
const ARBITER_AWAY: readonly VoteFindingCode[] = ['qnetd_down', 'arbiter_unreadable'];

/** Only a reconciliation accepts devices that are not set to the recorded qnetd. */
const DEVICE_ELSEWHERE: readonly VoteFindingCode[] = [
  'device_not_configured',
  'device_held',
  'device_in_hand_over',
  'uses_former_host',
  'move_unfinished',
  'uses_other_qnetd',
  'nodes_on_two_qnetds',
];
const NOT_AS_RECORDED: readonly VoteFindingCode[] = [
  ...DEVICE_ELSEWHERE,
  'qdevice_down',
  'device_differs',
  'unexpected_member',
  'configured_nodes_differ',
  'node_is_another',
];

type Refusals = readonly (readonly [Blocker, readonly VoteFindingCode[]])[];

const OF_ANY_CHANGE: Refusals = [
  ['nodes', [...NODE_AWAY, ...SPLIT, ...FORCED_VOTES]],
  ['arbiter', ARBITER_AWAY],
];

/** By the kind of job. `test/unit/diagnosis/advice.spec.ts` compares them with the real gates. */
const REFUSALS: Readonly<Record<string, Refusals>> = {
  reconcile: OF_ANY_CHANGE,
  rotate: [...OF_ANY_CHANGE, ['settings', NOT_AS_RECORDED]],
  'start-device': [
    ['nodes', FORCED_VOTES],
    ['settings', DEVICE_ELSEWHERE],
  ],
};

const OF_OTHER_JOBS: Refusals = [['arbiter', ['arbiter_unreadable']]];

/** Without those about nodes that are no longer in corosync.conf. */
export const withoutFormerNodes = (findings: readonly Finding[]): readonly Finding[] => {
  const former = findings.filter(({ params }) => params['hasLeft'] === true).map(({ subject }) => subject);
  return findings.filter(({ subject }) => !former.includes(subject));
};

/** A reconciliation looks for the nodes that the cluster has now, also at other addresses than the recorded ones. */
const afterSearch = (findings: readonly Finding[], { options }: ApiRequest['body']): readonly Finding[] => {
  const hasAddresses = typeof options === 'object' && options !== null && 'addresses' in options;
  const present = withoutFormerNodes(findings);
  const changed = findings
    .filter(({ code, severity }) => severity !== 'info' && MOVED.some((one) => one === code))
    .map(({ subject }) => subject);
  if (!hasAddresses && changed.length === 0 && present.length === findings.length) return findings;
  // The views of machines that it leaves aside may differ from those of the members.
  const isSettled = ({ code, subject }: Finding): boolean =>
    SPLIT.some((one) => one === code) ||
    (code === 'node_unreachable' && hasAddresses) ||
    (['node_unreachable', 'node_offline'].includes(code) && changed.includes(subject));
  return present.filter((finding) => !isSettled(finding));
};

/** @returns why the plan of a job is certain to be refused; null if it may be allowed */
export const blockerOf = (job: ApiRequest['body'], findings: readonly Finding[]): Blocker | null => {
  const kind = String(job['kind']);
  const hasParam = (name: string, value: unknown): boolean => findings.some(({ params }) => params[name] === value);
  // Such a node is brought back first, whatever else is wrong.
  if (kind === 'reconcile' && hasParam('reason', 'config_outdated')) return null;
  if (kind in REFUSALS && hasParam('obstacle', 'package_manager_running')) return 'packages';
  if (kind === 'start-device' && findings.some(({ params }) => 'waitsFor' in params)) return 'nodes';
  const relevant = kind === 'reconcile' ? afterSearch(findings, job) : findings;
  const isShown = (codes: readonly string[]): boolean =>
    relevant.some(({ code, severity }) => severity !== 'info' && codes.includes(code));
  const [blocker] = (REFUSALS[kind] ?? OF_OTHER_JOBS).find(([, codes]) => isShown(codes)) ?? [];
  const needsRepair = hasParam('obstacle', 'device_not_installed') || hasParam('othersDialElsewhere', true);
  return blocker ?? (needsRepair && ['rotate', 'start-device'].includes(kind) ? 'settings' : null);
};
