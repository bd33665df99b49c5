import { setTimeout as wait } from 'node:timers/promises';
import { withDevice } from '../../lab/corosync-conf.ts';
import { addLine, CONF, removeLine, rewrite, untilItSees } from '../hand-edits.ts';
import type { Chapter } from './describe-advice.ts';
import { expect } from 'vitest';
import { RECONCILE } from '../advice.ts';
import {
  arbiterRuns,
  heal,
  inTurn,
  nodeRuns,
  onArbiter,
  onNode,
  onNodes,
  powerCycled,
  RESTART_QNETD,
  restartDevices,
  shadowed,
  stopped,
  strayFile,
  type Action,
  type Fault,
} from './faults.ts';
import {
  allOf,
  answerTo,
  clusterJob,
  failedChecks,
  offboard,
  planOf,
  reconcile,
  succeeds,
  theVote,
  untilNo,
} from './requests.ts';

const garbled = (program: string): Fault => onNode(shadowed(program, 'echo Usage'));
const verification = planOf(clusterJob('reconcile'));
const restartImpact = answerTo('GET /v1/arbiters/{arbiter}/restart-impact');
const split: Action = ({ world }) => world.lab.partition(['life-1'], ['life-2']);
const withoutSsh =
  (host: string): Action =>
  ({ world }) =>
    world.lab.refuse(host, 22);
const otherQnetd = onArbiter([
  'systemd-run -q --unit other corosync-qnetd -f -p 5999 -S lock_file=/run/other.pid,local_socket_file=/run/other.sock',
  'systemctl stop other',
]);

const tlsIs = (from: string, to: string): Action =>
  arbiterRuns(`sed -i 's/-s ${from}/-s ${to}/' /etc/default/corosync-qnetd; ${RESTART_QNETD}`);

const restartInTurn: Action = async ({ cluster }) => {
  for (const host of cluster.hosts) {
    await host.run('systemctl reset-failed; systemctl restart corosync corosync-qdevice');
    await cluster.formed();
  }
};

const OLDER = `sed -i '/^Package: corosync-qdevice$/,/^Version/s/^Version: .*/Version: 3.0.2-1/' /var/lib/dpkg/status`;
export const VOTES: readonly Chapter[] = [
  {
    name: 'corosync-quorumtool is broken',
    ...garbled('corosync-quorumtool'),
    advice: { node_unreadable: /state of the program/, quorumtool_unreadable: 'Run `corosync-quorumtool -s`' },
  },
  {
    name: 'corosync-qdevice-tool is broken',
    ...garbled('corosync-qdevice-tool'),
    advice: { qdevice_unreadable: /state of the program/ },
  },
  {
    name: 'the package of the device is purged',
    cause: nodeRuns('systemctl stop corosync-qdevice; dpkg --purge corosync-qdevice'),
    advice: { device_not_registered: RECONCILE },
    follow: reconcile,
  },
  {
    name: 'corosync-qnetd-tool is broken',
    ...onArbiter(shadowed('corosync-qnetd-tool', 'echo Usage')),
    ask: verification,
    advice: { qnetd_unreadable: /state of the program/ },
  },
  {
    name: 'the list of clients is cut off',
    ...onArbiter(
      shadowed('corosync-qnetd-tool', 'case $* in *" -l"*) ;; *) exec /usr/bin/corosync-qnetd-tool "$@" ;; esac'),
    ),
    ask: verification,
    advice: { qnetd_list_contradicts_status: 'Try again' },
  },
  {
    name: 'corosync-quorumtool runs without rights',
    ...onNode(
      shadowed(
        'corosync-quorumtool',
        'exec setpriv --reuid nosudo --regid nosudo --clear-groups /usr/sbin/corosync-quorumtool "$@"',
      ),
    ),
    ask: allOf(theVote, planOf(clusterJob('rotate'))),
    advice: { corosync_out_of_reach: /permission/, quorumtool_down: /permission/ },
  },
  {
    name: 'a node needs a reboot',
    cause: nodeRuns('touch /run/reboot-required'),
    ask: planOf(clusterJob('rotate')),
    advice: { reboot_required: /Reboot it/ },
    follow: powerCycled,
  },
  {
    name: 'sshd dies in every session',
    ...onNode(strayFile('/root/.bashrc', 'kill -9 $PPID')),
    ask: planOf(clusterJob('rotate')),
    advice: { ssh_connection_lost: 'log in yourself' },
  },
  {
    name: 'the arbiter refuses SSH',
    cause: withoutSsh('arbiter'),
    ask: allOf(theVote, restartImpact),
    follow: heal,
    advice: {
      arbiter_unreadable: /See the findings of the arbiter/,
      connected_clusters_unknown: /the findings of the arbiter/,
    },
  },
  {
    name: 'the nodes are split',
    cause: split,
    ask: planOf(clusterJob('rotate')),
    follow: heal,
    advice: { views_differ: 'check the network between the nodes' },
  },
  {
    name: 'only the losing side answers',
    cause: inTurn(withoutSsh('life-1'), split),
    ask: allOf(theVote, restartImpact),
    follow: heal,
    advice: { quorum_unproven: /Reach those/, restart_impact_unknown: 'Make the missing view available' },
  },
  {
    name: 'the losing side is forced to be quorate',
    cause: inTurn(
      split,
      ({ cluster }) => untilItSees(cluster.last.host, 1),
      ({ cluster }) => cluster.last.host.run('corosync-quorumtool -v 3 -n 2'),
    ),
    advice: { two_quorate_partitions: /stop life-2 now/ },
    follow: inTurn(
      ({ cluster }) => cluster.last.host.powerOff(),
      heal,
      ({ cluster }) => cluster.last.host.powerOn(),
    ),
  },
  {
    name: 'one device was started after an edit',
    cause: inTurn(({ cluster }) => cluster.edit((text) => text), nodeRuns('systemctl restart corosync-qdevice')),
    advice: { config_versions_differ: /Compare the files/ },
    follow: async ({ cluster }) => expect(await cluster.last.host.readFile(CONF)).toBe(await cluster.config()),
  },
  {
    name: 'two_node is set by hand',
    cause: inTurn(onNodes(stopped('corosync-qdevice')).cause, ({ cluster }) =>
      cluster.edit(addLine('quorum', 'two_node: 1')),
    ),
    advice: { quorum_option_conflicts: /Remove the option/ },
    follow: inTurn(({ cluster }) => cluster.edit(removeLine('two_node: 1')), restartInTurn),
  },
  {
    name: 'the devices connect without TLS',
    cause: inTurn(
      tlsIs('req', 'on'),
      ({ cluster }) => cluster.edit((text) => text.replace('tls: required', 'tls: off')),
      restartDevices,
    ),
    advice: { client_not_verified: 'qnetd must run with `-s req`. Then `umpire reconcile`' },
    follow: inTurn(tlsIs('on', 'req'), reconcile),
  },
  {
    name: 'the nodes use another qnetd',
    cause: inTurn(
      otherQnetd.cause,
      ({ cluster }) => cluster.edit((text) => addLine('net', 'port: 5999')(text.replace(/^ *port: .*\n/m, ''))),
      restartDevices,
    ),
    advice: { views_disagree: /whether the node uses another arbiter/ },
    follow: inTurn(succeeds(clusterJob('reconcile', { takeBack: true })), otherQnetd.follow),
  },
  {
    name: 'the service comes back without a network',
    cause: async ({ world: { service, lab } }) => {
      await service.kill();
      await lab.blackHole('controller');
      await wait(45_000);
      await service.restart();
    },
    advice: { node_view_stale: /can reach it over SSH/, arbiter_view_stale: /can reach the arbiter over SSH/ },
    follow: heal,
  },
  {
    name: 'a device that was set up by hand uses another host',
    cause: inTurn(
      offboard,
      otherQnetd.cause,
      ({ cluster }) =>
        cluster.edit((text) =>
          withDevice(text, { host: '10.77.0.2', nodes: 2 }).replace('tls: on', 'tls: off\n      port: 5999'),
        ),
      restartDevices,
    ),
    advice: { arbiter_not_read: RECONCILE },
    follow: inTurn(reconcile, otherQnetd.follow),
  },
  {
    name: 'the device is removed from the file, without a reload',
    cause: ({ cluster }) => rewrite(cluster.hosts, (text) => text.replace(/ {2}device \{[^]*?\n {2}\}\n/, '')),
    ask: planOf(clusterJob('offboard')),
    advice: { device_not_there: RECONCILE },
    follow: reconcile,
  },
  {
    name: 'one node has an older package',
    notOnTrixie: 'the lab’s package repository has only the machine’s own release to upgrade to',
    cause: nodeRuns(OLDER),
    ask: failedChecks('clusters/{cluster}'),
    advice: { qdevice_versions_alike: /Upgrade corosync-qdevice .* one after another/ },
    follow: inTurn(
      nodeRuns('apt-get -q update && apt-get -qy install corosync-qdevice'),
      untilNo('qdevice_versions_alike', failedChecks('clusters/{cluster}')),
    ),
  },
];
