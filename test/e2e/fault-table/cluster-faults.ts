import { expect } from 'vitest';
import type { JobView } from '../client.ts';
import { CONF, onEach, reload } from '../hand-edits.ts';
import { stepsOf } from '../world.ts';
import { changedHostKey, END_SSH_SESSIONS, runs, stoppedSshd, type Act, type Fault } from './fault.ts';

const reconcile: Act = ({ client, clusterId }) => client.run({ kind: 'reconcile', clusterId });

/** As `pcs quorum device remove` and `pvecm qdevice remove` do. */
const removeDevice: Act = async ({ cluster: { nodes } }) => {
  await reload(nodes, (text) => text.replace(/ {2}device \{[^]*?\n {2}\}\n/, '  two_node: 1\n'));
  await onEach(nodes, (node) => node.run('systemctl stop corosync-qdevice'));
};

const revokeCertificate: Act = async ({ client, clusterId, two }) => {
  const { nodes } = await client.get<{ nodes: { id: string; address: string }[] }>(`/v1/clusters/${clusterId}`);
  const nodeId = nodes.find(({ address }) => address === two.address)?.id;
  const { items } = await client.get<{ items: { id: string; nodeId: string; state: string }[] }>(
    `/v1/clusters/${clusterId}/certificates`,
  );
  const certificate = items.find((item) => item.nodeId === nodeId && item.state === 'installed');
  const { id } = await client.post<JobView>(`/v1/certificates/${certificate?.id}/revoke`, { reason: 'keyCompromise' });
  const job = await client.jobEnd(id, { timeoutMs: 200_000 });
  expect(job.state, stepsOf(job)).toBe('done');
  await two.run('systemctl restart corosync-qdevice');
};

/** Replaces the node's certificate with one that it has signed itself. */
const replaceCertificate: Act = ({ two, cluster }) =>
  two.run(
    `cd /etc/corosync/qdevice/net/nssdb && certutil -D -d . -n 'Cluster Cert' -f pwdfile.txt &&
     certutil -S -x -s CN=${cluster.name} -t u,u,u -m 7 -v 12 -z ${CONF} -d . -n 'Cluster Cert' -f pwdfile.txt &&
     systemctl restart corosync-qdevice`,
  );

/** Faults of one cluster, by the cluster on which they are tried. The three clusters go through theirs at the same time. */
export const CLUSTER_FAULTS: Readonly<Record<string, readonly Fault[]>> = {
  duo: [
    {
      name: 'the device is stopped and disabled on a node',
      quick: true,
      inject: runs('two', 'systemctl disable --now corosync-qdevice'),
      restore: runs('two', 'systemctl reset-failed; systemctl enable --now corosync-qdevice'),
      cause: 'device_stopped',
      culprits: ['two'],
      incidents: ['cluster'],
      findings: ['qdevice_down', 'client_absent', 'one_failure_from_loss'],
      verify: runs('two', 'systemctl is-enabled corosync-qdevice'),
    },
    {
      name: 'the device hangs on a node',
      inject: ({ two }) => two.pause('corosync-qdevice'),
      restore: ({ two }) => two.resume('corosync-qdevice'),
      cause: 'device_hung',
      culprits: ['two'],
      incidents: ['cluster'],
      findings: ['device_not_alive'],
    },
    {
      name: 'the device was removed from corosync.conf',
      inject: removeDevice,
      restore: reconcile,
      cause: 'device_removed',
      culprits: ['one', 'two'],
      incidents: ['cluster'],
      findings: ['device_not_configured'],
    },
    {
      name: 'the certificate of a node is revoked',
      inject: revokeCertificate,
      restore: reconcile,
      cause: 'certificate_refused',
      culprits: ['two'],
      incidents: ['certificate'],
    },
    {
      name: 'a node has a certificate of another CA',
      inject: replaceCertificate,
      restore: reconcile,
      cause: 'certificate_refused',
      culprits: ['two'],
      incidents: ['certificate'],
    },
  ],
  pair: [
    {
      name: 'the link between the nodes is cut',
      inject: ({ lab, one, two }) => lab.partition([one.name], [two.name]),
      restore: ({ lab, one, two }) => lab.rejoin([one.name], [two.name]),
      isPhysical: true,
      cause: 'link_cut',
      culprits: ['two'],
      incidents: ['cluster'],
      findings: ['client_vote_refused', 'memberships_differ', 'ring_ids_differ', 'node_inquorate'],
    },
    {
      name: 'corosync is stopped on a node',
      inject: runs('two', 'systemctl stop corosync'),
      restore: runs('two', 'systemctl start corosync corosync-qdevice'),
      cause: 'corosync_stopped',
      culprits: ['two'],
      incidents: ['cluster'],
      findings: ['corosync_down'],
    },
    {
      name: 'corosync hangs on a node',
      inject: ({ two }) => two.pause('corosync'),
      restore: ({ two }) => two.resume('corosync'),
      cause: 'corosync_hung',
      culprits: ['two'],
      incidents: ['cluster'],
    },
    {
      name: 'a node refuses the login',
      inject: runs('two', `mv /root/.ssh/authorized_keys /root/authorized_keys; ${END_SSH_SESSIONS}`),
      restore: runs('two', 'mv /root/authorized_keys /root/.ssh/authorized_keys'),
      cause: 'login_refused',
      culprits: ['two'],
      incidents: ['access'],
    },
  ],
  pve: [
    {
      name: 'pve-cluster is stopped on a node',
      quick: true,
      inject: runs('two', 'systemctl stop pve-cluster'),
      restore: runs('two', 'systemctl start pve-cluster'),
      cause: 'pve_cluster_stopped',
      culprits: ['two'],
      incidents: ['cluster'],
    },
    {
      name: 'a node cannot reach the arbiter',
      inject: ({ lab, two }) => lab.partition([two.name], ['arbiter']),
      restore: ({ lab, two }) => lab.rejoin([two.name], ['arbiter']),
      isPhysical: true,
      cause: 'port_blocked',
      culprits: ['two'],
      incidents: ['cluster'],
      findings: ['vote_not_cast'],
    },
    {
      name: 'sshd is stopped on a node',
      ...stoppedSshd('one'),
      incidents: ['access'],
    },
    {
      name: 'pve-cluster is stopped on a node, so it refuses the login of root',
      inject: runs('two', `systemctl stop pve-cluster; ${END_SSH_SESSIONS}`),
      restore: runs('two', 'systemctl start pve-cluster'),
      cause: 'pve_login_refused',
      culprits: ['two'],
      incidents: ['access'],
    },
    { name: 'the host key of a node has changed', ...changedHostKey('two'), incidents: ['access'] },
  ],
};
