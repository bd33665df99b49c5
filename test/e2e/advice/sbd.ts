import type { Chapter } from './describe-advice.ts';
import { vi } from 'vitest';
import { inTurn, missing, nodeRuns, onNode, onNodes, readOnly, shadowed, type Action } from './faults.ts';
import { arbiterJob, clusterJob, failedChecks, PATIENCE, succeeds, type JobRequest } from './requests.ts';

const SETTINGS = '/etc/default/sbd';
const adjusting = (kind: string): JobRequest => clusterJob(kind, { adjustSbd: true });
const untilJoined: Action = ({ cluster }) =>
  vi.waitFor(() => cluster.first.run(`[ "$(cibadmin -Q | grep -c 'join="member"')" = 2 ]`), PATIENCE);

export const SBD: readonly Chapter[] = [
  {
    name: 'an onboarding that adjusts sbd',
    job: adjusting('onboard'),
    given: inTurn(succeeds(arbiterJob('prepare-arbiter')), untilJoined),
    obstacles: [
      {
        name: 'the tools of Pacemaker are missing',
        ...onNode(missing('/usr/sbin/cibadmin')),
        advice: { sbd_not_adjustable: /Fix this/ },
      },
      {
        name: 'crmadmin is broken',
        ...onNodes(shadowed('crmadmin')),
        advice: { pacemaker_not_settled: 'See `crm_mon -1`' },
      },
      {
        name: 'corosync-cmapctl cannot write',
        ...onNodes(shadowed('corosync-cmapctl', '[ "$1" != -s ] && exec /usr/sbin/corosync-cmapctl "$@"')),
        advice: { two_node_not_set: '-u corosync`' },
      },
      {
        name: 'crm_attribute is broken',
        ...onNodes(shadowed('crm_attribute')),
        advice: { pacemaker_not_changed: '-u pacemaker' },
      },
      {
        name: 'its settings are read-only',
        ...onNodes(readOnly('/etc/default')),
        advice: { sbd_not_restarted: /cannot be written/ },
      },
      {
        name: 'someone edits them',
        at: 'set-sbd-timeout',
        cause: nodeRuns(`echo '# ours' >>${SETTINGS}`),
        advice: { sbd_settings_changed: 'Request the job again' },
      },
    ],
  },
  {
    name: 'the timeout is lowered',
    cause: nodeRuns(`sed -i 's/^SBD_WATCHDOG_TIMEOUT=.*/SBD_WATCHDOG_TIMEOUT=5/' ${SETTINGS}`),
    ask: failedChecks('clusters/{cluster}'),
    advice: { sbd_outlasts_device: '`umpire reconcile --adjust-sbd`' },
    follow: succeeds(adjusting('reconcile')),
  },
  {
    name: 'an off-boarding',
    job: clusterJob('offboard'),
    endsWithoutVote: true,
    obstacles: [
      {
        name: 'sbd runs on one node only',
        cause: nodeRuns(
          'systemctl stop pacemaker; systemctl kill --kill-who=main sbd; while systemctl -q is-active sbd; do sleep 0.2; done',
        ),
        follow: inTurn(nodeRuns('systemctl start pacemaker'), untilJoined),
        advice: { sbd_needs_both_nodes: /Start Pacemaker there first/ },
      },
    ],
  },
];
