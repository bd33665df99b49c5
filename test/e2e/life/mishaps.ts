import { optionsIn, RECONCILE, type Advice } from '../advice.ts';
import type { Finding, JobView } from '../client.ts';
import { addLine, removeLine, rewrite } from '../hand-edits.ts';
import { onAll } from './living-cluster.ts';
import type { Operator } from './operator.ts';

/** Something that goes wrong with an onboarded cluster, the advice that its operator gets, and how they follow it. */
export interface Mishap {
  readonly name: string;
  readonly cause?: (operator: Operator) => Promise<unknown>;
  /** Where the advice comes from; by default from the vote. */
  readonly ask?: (operator: Operator) => Promise<readonly Finding[]>;
  readonly advice: Advice;
  /** Why it cannot be brought about on Debian 13, if so. */
  readonly notOnTrixie?: string;
  /** @param finding the first one of `advice` */
  readonly follow: (operator: Operator, finding: Finding) => Promise<unknown>;
}

const planOf =
  (kind: string, options: Record<string, unknown> = {}) =>
  async ({ world, id }: Operator): Promise<readonly Finding[]> =>
    (await world.client.post<JobView>('/v1/jobs', { kind, clusterId: id, options, dryRun: true })).findings;

const reconcile: Mishap['follow'] = (operator, finding) =>
  operator.watch(() => operator.run('reconcile', optionsIn(finding)));

const restartDevices = async ({ cluster }: Operator): Promise<void> => {
  for (const host of cluster.hosts) await host.run('systemctl reset-failed; systemctl restart corosync-qdevice');
};

/** The inventory id of the last node. */
const lastId = async ({ world, id }: Operator): Promise<string | undefined> =>
  (await world.client.get<{ nodes: { id: string }[] }>(`/v1/clusters/${id}`)).nodes.at(-1)?.id;

/** A slip in the device section that was saved, but not loaded. */
const slip = (right: string, wrong: string, advice: Advice): Mishap => ({
  name: `"${wrong}" was saved`,
  cause: ({ cluster }) => rewrite(cluster.hosts, (text) => text.replace(right, wrong)),
  ask: planOf('reconcile'),
  advice,
  follow: ({ cluster }) => rewrite(cluster.hosts, (text) => text.replace(wrong, right)),
});

const NSS = '/etc/corosync/qdevice/net/nssdb';
const HOST_KEY = '/etc/ssh/ssh_host_ed25519_key';
const MANAGEMENT = '10.77.1.200';
const SHORT_TIMEOUT = 'timeout: 5000';

/** They happen in this order to one cluster, which begins with two nodes. */
export const MISHAPS: readonly Mishap[] = [
  {
    name: 'it was off-boarded',
    cause: (operator) => operator.run('offboard'),
    ask: async (operator) => [
      ...(await operator.world.client.vote(operator.id)).findings,
      ...(await planOf('verify')(operator)),
    ],
    advice: { no_device: /Onboard it/, not_onboarded: /onboard it first/ },
    follow: (operator) => operator.watch(() => operator.run('onboard')),
  },
  {
    name: 'a node lost its certificate',
    cause: ({ cluster }) => cluster.last.host.run('systemctl stop corosync-qdevice && rm -r /etc/corosync/qdevice'),
    advice: { qdevice_down: /certificate is missing\. Run "umpire reconcile"/, device_not_registered: RECONCILE },
    follow: reconcile,
  },
  {
    name: 'the algorithm was edited, and the timeout is too short for a hand-over',
    cause: async (operator) => {
      await onAll(operator.cluster.hosts, 'systemctl stop corosync-qdevice');
      await operator.cluster.edit((text) =>
        addLine(
          'device',
          SHORT_TIMEOUT,
        )(text)
          .replace('ffsplit', 'lms')
          .replace(/^ *votes: 1\n/m, ''),
      );
      await restartDevices(operator);
    },
    ask: async (operator) => [
      ...(await operator.world.client.vote(operator.id)).findings,
      ...(await planOf('reconcile')(operator)),
    ],
    advice: {
      device_differs: RECONCILE,
      arbiter_device_differs: RECONCILE,
      device_timeout_too_short: /Remove quorum.device.timeout .* reload it, and restart corosync-qdevice/,
    },
    follow: async (operator, finding) => {
      await operator.cluster.edit(removeLine(SHORT_TIMEOUT));
      await restartDevices(operator);
      await reconcile(operator, finding);
    },
  },
  {
    name: 'the port was edited',
    cause: async (operator) => {
      await operator.cluster.edit((text) => text.replace(/port: \d+/, 'port: 5999'));
      await restartDevices(operator);
    },
    advice: { device_not_connected: /If both are fine, run "umpire reconcile"/ },
    follow: reconcile,
  },
  {
    name: 'a device hangs',
    cause: ({ cluster }) => cluster.last.host.pause('corosync-qdevice'),
    ask: planOf('rotate'),
    advice: { qdevice_hung: RECONCILE },
    follow: reconcile,
  },
  {
    name: 'the service reaches no node',
    cause: ({ cluster: { lab, hosts } }) => Promise.all(hosts.map(({ name }) => lab.refuse(name, 22))),
    advice: { no_fresh_node_view: /Check that Umpire can reach the nodes over SSH/ },
    follow: ({ world }) => world.lab.heal(),
  },
  {
    name: 'jobs were requested while a node was away',
    cause: ({ cluster }) => cluster.last.host.run('systemctl stop corosync'),
    ask: async (operator) => {
      const { client, inventory } = operator.world;
      const { arbiterId, customerId } = inventory;
      const rotation = { kind: 'rotate', arbiterId, options: { customerId }, dryRun: true };
      return [
        ...(await planOf('reconcile')(operator)),
        ...(await planOf('offboard')(operator)),
        ...(await planOf('offboard', { absentNodes: [await lastId(operator)] })(operator)),
        ...(await client.post<JobView>('/v1/jobs', rotation)).findings,
      ];
    },
    advice: {
      votes_missing: /Bring /,
      node_absent: /Bring it back/,
      membership_differs: /Bring all nodes online/,
      restart_loses_quorum: /Bring its nodes back/,
    },
    follow: ({ cluster }) => cluster.last.host.run('systemctl reset-failed; systemctl start corosync corosync-qdevice'),
  },
  {
    name: 'a living node is called dead',
    ask: planOf('reconcile', { deadNodes: [2] }),
    advice: { dead_node_online: /Remove it from the list/ },
    follow: reconcile,
  },
  slip('host:', 'hots:', { device_host_missing: /Set quorum.device.net.host/ }),
  slip('ffsplit', 'fsplit', { device_value_not_allowed: /Allowed: ffsplit or lms/ }),
  {
    name: 'a node got a new host key',
    cause: ({ cluster: { first } }) =>
      first.run(`rm ${HOST_KEY} && ssh-keygen -q -t ed25519 -N '' -f ${HOST_KEY} && systemctl restart ssh`),
    ask: planOf('rotate'),
    advice: { host_key_mismatch: /confirm its new key/ },
    follow: async ({ cluster: { first }, world: { client } }) => {
      const [, fingerprint] = (await first.run(`ssh-keygen -lf ${HOST_KEY}.pub`)).stdout.split(' ');
      const { items } = await client.get<{ items: { id: string; address: string }[] }>('/v1/host-keys');
      const key = items.find(({ address }) => address === first.address);
      await client.post(`/v1/host-keys/${key?.id}/confirm`, { fingerprint });
    },
  },
  {
    name: 'a node was reinstalled',
    cause: async ({ cluster }) => {
      const machine = cluster.last;
      await cluster.powerOff(machine);
      await cluster.reinstall(machine);
      await cluster.start(machine);
    },
    advice: { node_unreachable: /different key.* If it was reinstalled or has a new address, run "umpire reconcile"/ },
    follow: reconcile,
  },
  {
    name: 'sshd on a node answers only at another address',
    cause: ({ cluster: { first } }) =>
      first.run(`ip addr add ${MANAGEMENT}/16 dev eth0 && sed -i '1i ListenAddress ${MANAGEMENT}' /etc/ssh/sshd_config &&
        systemctl restart ssh`),
    ask: planOf('reconcile'),
    advice: { node_not_found: /repeat the request with that address in "addresses"/ },
    follow: (operator) => operator.reconcile({ addresses: [MANAGEMENT] }),
  },
  {
    name: 'a third node joined',
    // Like pcs, the administrator gives it the certificate of another node.
    cause: async ({ cluster }) => {
      await cluster.add(cluster.spare);
      const { stdout: input } = await cluster.first.run(`tar -chP ${NSS} | base64`);
      await cluster.last.host.run('base64 -d | tar -xP && systemctl start corosync-qdevice', { input });
    },
    advice: {
      unexpected_client: /If it is a node of the cluster, run "umpire reconcile"/,
      unexpected_member: RECONCILE,
      configured_nodes_differ: RECONCILE,
      parity_flipped: RECONCILE,
      quorum_differs: RECONCILE,
    },
    follow: reconcile,
  },
  {
    name: 'a change of its nodes was called off',
    ask: async (operator) => (await operator.reconcile({ nodesWillChange: true })).findings,
    advice: { device_provisional: /Run "umpire reconcile" again/ },
    follow: reconcile,
  },
  {
    name: 'the third node died',
    cause: ({ cluster }) => cluster.powerOff(cluster.last),
    advice: { node_offline: /If it is gone for good, run "umpire reconcile" with "--dead / },
    follow: reconcile,
  },
  {
    name: 'it was renamed',
    cause: async ({ cluster }) => {
      cluster.name = 'renamed';
      await cluster.edit((text) => text.replace(/cluster_name: .*/, `cluster_name: ${cluster.name}`));
      await onAll(cluster.hosts, 'systemctl reset-failed; systemctl restart corosync corosync-qdevice');
      await cluster.formed();
    },
    advice: { node_is_another: RECONCILE },
    follow: reconcile,
  },
];
