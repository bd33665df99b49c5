import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../eventually.ts';
import { CONF } from '../hand-edits.ts';
import { cancel, type Course } from './course.ts';
import { onAll } from '../life/living-cluster.ts';
import {
  andThen,
  ARBITER_NSS,
  arbiterRuns,
  closedPort,
  dropIn,
  inTurn,
  missing,
  NODE_NSS,
  nodeRuns,
  onArbiter,
  onNode,
  onNodes,
  qnetdOnACopy,
  readOnly,
  readOnlyArbiter,
  readOnlyNode,
  RESTART_QNETD,
  stuckDevice,
  unstartable,
  untilHealthy,
  type Action,
  type Fault,
} from './faults.ts';
import { arbiterJob, clusterJob, offboard, onboarded, succeeds, withoutLast } from './requests.ts';
import { IS_TRIXIE } from '../world.ts';

/** An edit that is saved, but not loaded. */
const saved = (script: string): Fault => onNodes([`sed -i.right '${script}' ${CONF}`, `mv ${CONF}.right ${CONF}`]);

const hurried = clusterJob('onboard', { restoreAfterSeconds: 60 });
const untilRestored: Action = ({ cluster }) =>
  eventually(() => cluster.first.run('! corosync-cmapctl -g quorum.device.model'), 240_000);

export const ONBOARDING: Course = {
  name: 'an onboarding',
  job: clusterJob('onboard'),
  given: succeeds(arbiterJob('prepare-arbiter')),
  obstacles: [
    {
      name: 'a log was appended to the file',
      ...onNodes([`cp ${CONF} /root && seq 40000 >>${CONF}`, `mv /root/corosync.conf ${CONF}`]),
      advice: { file_too_large: /the right file/ },
    },
    {
      name: 'the provider is another',
      ...saved('s/corosync_votequorum/corosync_ykd/'),
      advice: { provider_not_votequorum: /corosync_votequorum/ },
    },
    {
      name: 'a node id was edited',
      ...saved('s/nodeid: 2/nodeid: 7/'),
      advice: { node_id_differs: /Write "nodeid: 2"/ },
    },
    {
      name: 'qnetd may open too few files',
      ...onArbiter(andThen(dropIn('corosync-qnetd', '[Service]\nLimitNOFILE=90'), RESTART_QNETD)),
      advice: { arbiter_full: /raise the limit on open files/ },
    },
    {
      name: 'someone edits the file',
      at: 'guard-config',
      cause: ({ cluster }) => onAll(cluster.hosts, `echo '# ours' >>${CONF}`),
      advice: { config_changed: 'then try again' },
    },
    {
      name: '/var/lib/umpire is read-only',
      given: nodeRuns('mkdir -p /var/lib/umpire'),
      ...onNode(readOnly('/var/lib/umpire')),
      advice: { restore_not_armed: 'free disk space' },
    },
    {
      name: 'the file is read-only',
      at: 'write-config',
      ...onNode(readOnly(CONF)),
      advice: { config_not_written: 'permissions' },
    },
    {
      name: 'the key of the cluster is missing',
      ...onNodes(missing('/etc/corosync/authkey')),
      // corosync-cfgtool 3.1.9 reports success, so the job only notices that the new version does not run.
      advice: IS_TRIXIE ? { config_not_running: 'does not run' } : { reload_failed: '`journalctl -u corosync`' },
    },
    {
      name: 'the reload comes too late',
      job: hurried,
      at: 'reload',
      cause: () => wait(31_000),
      advice: { restore_due: 'with a higher `--option restoreAfterSeconds`' },
    },
    {
      name: 'a device cannot start',
      ...onNode(unstartable('corosync-qdevice')),
      advice: { qdevice_not_started: '`journalctl -u corosync-qdevice`' },
    },
    {
      name: 'someone stops a device',
      at: 'confirm-vote',
      cause: nodeRuns('systemctl stop corosync-qdevice'),
      advice: { vote_not_confirmed: 'says what was found' },
    },
    {
      name: 'an undo cannot stop a device',
      at: 'confirm-vote',
      cause: inTurn(stuckDevice.cause, cancel),
      follow: inTurn(stuckDevice.follow, nodeRuns('systemctl stop corosync-qdevice')),
      advice: { qdevice_not_stopped: 'Stop it by hand' },
    },
    {
      name: 'the confirmation comes too late',
      job: hurried,
      at: 'keep-config',
      cause: untilRestored,
      advice: { config_restored: 'then try again' },
    },
    {
      name: 'apt has no repository',
      given: nodeRuns('dpkg --purge corosync-qdevice'),
      ...onNode(missing('/etc/apt/sources.list')),
      advice: { packages_unavailable: '`apt-get update' },
    },
  ],
};

const DEPENDENT = `mkdir -p /tmp/check/DEBIAN && printf '%s\\n' 'Package: check' 'Version: 1' 'Architecture: all' 'Maintainer: lab' \\
  'Depends: corosync-qdevice' 'Description: monitoring' >/tmp/check/DEBIAN/control && dpkg -b /tmp/check && dpkg -i /tmp/check.deb`;

/** With this setting NSS never forgets that it has distrusted a certificate, as on Debian 13 by default. */
const unforgiving = onArbiter(
  andThen(dropIn('corosync-qnetd', '[Service]\nEnvironment=NSS_ENABLE_PKIX_VERIFY=1'), RESTART_QNETD),
);

export const OFFBOARDING: Course = {
  name: 'an off-boarding',
  job: clusterJob('offboard'),
  finish: nodeRuns('test ! -e /etc/corosync/qdevice'),
  endsWithoutVote: true,
  obstacles: [
    {
      name: 'an unknown node is called absent',
      job: clusterJob('offboard', { absentNodes: [crypto.randomUUID()] }),
      advice: { absent_node_unknown: 'Name only nodes of this cluster' },
    },
    {
      name: 'a living node is called absent',
      job: withoutLast,
      advice: { absent_node_online: /Remove it from the list/ },
    },
    {
      name: 'a living arbiter is called gone',
      job: clusterJob('offboard', { arbiterGone: true }),
      advice: { arbiter_not_gone: /Leave --arbiter-gone out/ },
    },
    {
      name: 'systemd always restarts the device',
      ...onNode(dropIn('corosync-qdevice', '[Service]\nRestart=always')),
      advice: { qdevice_not_held: '`systemctl cat corosync-qdevice`' },
    },
    {
      name: 'the arbiter turns read-only',
      at: 'distrust-certificates',
      ...readOnlyArbiter,
      advice: { certificate_not_distrusted: 'read-only' },
    },
    {
      name: 'it turns read-only before an undo',
      at: 'prove-refusal',
      cause: inTurn(readOnlyArbiter.cause, cancel),
      follow: readOnlyArbiter.follow,
      advice: { certificate_still_distrusted: 'read-only' },
    },
    {
      name: 'qnetd reads another database',
      ...qnetdOnACopy,
      advice: { certificate_still_accepted: /Check whether it uses Umpire's NSS database/ },
    },
    {
      name: 'qnetd remembers a distrust that was undone',
      notOnTrixie: 'there qnetd accepts the certificate again by itself',
      given: inTurn(unforgiving.cause, untilHealthy),
      at: 'set-aside-database',
      cause: cancel,
      follow: unforgiving.follow,
      advice: { certificate_still_refused: /run "systemctl restart corosync-qnetd/ },
    },
    {
      name: 'a package needs the device',
      job: clusterJob('offboard', { removePackages: true }),
      cause: nodeRuns(DEPENDENT),
      follow: inTurn(nodeRuns('dpkg --purge check'), offboard, nodeRuns('! dpkg -s corosync-qdevice'), onboarded),
      advice: { packages_needed: 'Remove those first', leftovers_kept: /run "umpire offboard" again/ },
    },
    {
      name: 'the port closes',
      at: 'prove-refusal',
      cause: closedPort.cause,
      follow: inTurn(arbiterRuns(`certutil -L -d sql:${ARBITER_NSS} | grep 'p,,'`), closedPort.follow, onboarded),
      advice: { refusal_not_proven: 'Check with `certutil -L`' },
    },
    {
      name: 'someone deletes a database',
      at: 'prove-acceptance',
      cause: nodeRuns(`rm -r ${NODE_NSS}*`),
      follow: onboarded,
      advice: { refusal_not_proven: /could not confirm/ },
    },
    {
      name: 'a key cannot be deleted',
      at: 'clear-leftovers',
      ...readOnlyNode,
      advice: { leftovers_kept: /cannot be deleted/ },
    },
  ],
};
