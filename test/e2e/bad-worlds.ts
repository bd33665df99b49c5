import { readFile } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { command } from '../lab/command.ts';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import { onboardedBy, RECONCILE } from './advice.ts';
import {
  addLine,
  CONF,
  firstOf,
  newer,
  onEach,
  reload,
  removeLine,
  rewrite,
  untilItRunsItsFile,
  untilItSees,
} from './hand-edits.ts';
import type { World } from './world.ts';

/** A world in which `duo`, or another cluster, must not be onboarded. */
export interface BadWorld {
  readonly reason: string;
  /** The expected findings, and the advice expected in the first one. */
  readonly codes: readonly [string, ...string[]];
  readonly says: RegExp;
  /** The host that the first finding must name; otherwise it is about the cluster, or about all hosts. */
  readonly on?: string;
  readonly cluster?: string;
  readonly options?: Record<string, unknown>;
  /** How the registration differs from reality. */
  readonly registration?: (world: World) => Promise<Record<string, unknown>> | Record<string, unknown>;
  readonly spoil?: (world: World) => Promise<unknown>;
  /** Does what `says` says, and so does the correct registration after it. With `follow`, it only cleans up. */
  readonly mend?: (world: World) => Promise<unknown>;
  /** Follows the advice for the cluster as it is registered; null if this world is only an imitation in which that is not possible. */
  readonly follow?: ((world: World, clusterId: string) => Promise<unknown>) | null;
  /** Nodes that the test itself takes down or cuts off: their quorum is not watched. */
  readonly down?: readonly string[];
}

/** Where corosync-qdevice looks for its certificates. */
const NSS = '/etc/corosync/qdevice/net/nssdb';
const SUDOERS = '/etc/sudoers.d/nosudo';
/** For so long, jobs wait for a qnetd that a person has started. */
export const QNETD_IS_NEW_MS = 10_000;
/** Clusters with an odd node count need the risk accepted; for others the option has no effect. */
export const ACCEPTED = { acceptOddNodeRisk: true };

export const duo = ({ lab }: World): readonly LabHost[] => lab.cluster('duo').nodes;

/** An option that is incompatible with a device, active on all nodes. corosync 3.1.7 applies each of them on reload. */
const excluded = (line: string, code: string): BadWorld => ({
  reason: `corosync.conf says ${line}`,
  codes: [code],
  says: /Remove \w+/,
  spoil: (world) => reload(duo(world), addLine('quorum', line)),
  mend: async (world) => {
    await rewrite(duo(world), removeLine(line));
    for (const node of duo(world)) {
      await node.run('systemctl reset-failed; systemctl restart corosync');
      await untilFormed(duo(world));
    }
  },
});

/** Creates a foreign file on one node, and removes it afterwards. */
const leftover = (path: string): Pick<BadWorld, 'spoil' | 'mend'> => ({
  spoil: ({ lab }) => lab.host('duo-2').writeFile(path, 'somebody was here\n'),
  mend: ({ lab }) => lab.host('duo-2').run(['rm', path]),
});

/** A setting with which the sshd of a node does not serve the service. */
const sshdWith = (line: string, code: string, says: RegExp): BadWorld => {
  const edit =
    (script: string) =>
    ({ lab }: World) =>
      lab.host('duo-2').run(`sed -i '${script}' /etc/ssh/sshd_config && systemctl restart ssh`);
  return { reason: `sshd has ${line}`, codes: [code], says, on: 'duo-2', spoil: edit(`1i ${line}`), mend: edit('1d') };
};

/** A clock that is ahead by this many seconds, or behind if negative. */
const fast = (host: string, seconds: number): Pick<BadWorld, 'spoil' | 'mend'> => ({
  spoil: ({ lab }) => lab.host(host).setClockOffset(seconds),
  mend: ({ lab }) => lab.host(host).setClockOffset(0),
});

/** The nodes of `duo`, registered with the wrong login. */
const loggingIn = async (world: World, login: Record<string, unknown>): Promise<Record<string, unknown>> => {
  const { id } = await world.client.post<{ id: string }>('/v1/ssh-credentials', {
    name: `login ${crypto.randomUUID()}`,
    ...login,
  });
  return { nodes: duo(world).map((node) => ({ ...world.inventory.nodeOf(node), credentialId: id })) };
};

/** Leaves only this much free space on all hosts, which share one tmpfs; null restores it. */
const leaveFree = async ({ lab }: World, freeKiB: number | null): Promise<void> => {
  const { stdout } = await command(['df', '--output=used', '-k', lab.paths.run]);
  const size = freeKiB === null ? '50%' : `${String(Number(stdout.split('\n')[1]) + freeKiB)}k`;
  await command(['mount', '-o', `remount,size=${size}`, lab.paths.run]);
};

export const BAD_WORLDS: readonly BadWorld[] = [
  {
    reason: 'a node has no power',
    codes: ['ssh_unreachable', 'membership_differs'],
    says: /Check the host name, routes and firewalls/,
    on: 'duo-2',
    spoil: async ({ lab }) => {
      await lab.host('duo-2').powerOff();
      await untilItSees(lab.host('duo-1'), 1);
      // Simulate a long silence: a cached hardware address would cause a timeout instead.
      await command(['ip', 'neigh', 'flush', 'to', lab.host('duo-2').address]);
    },
    mend: ({ lab }) => lab.host('duo-2').powerOn(),
    down: ['duo-2'],
  },
  {
    reason: 'a node refuses SSH',
    codes: ['ssh_connection_refused'],
    says: /Check that sshd is running/,
    on: 'duo-2',
    spoil: ({ lab }) => lab.refuse('duo-2', 22),
    mend: ({ lab }) => lab.heal(['duo-2']),
  },
  {
    reason: 'the sshd of a node accepts the connection and stays silent (invariant 28)',
    codes: ['ssh_connect_timeout'],
    says: /Check the address/,
    on: 'duo-2',
    spoil: ({ lab }) => lab.host('duo-2').pause('ssh'),
    mend: ({ lab }) => lab.host('duo-2').resume('ssh'),
  },
  sshdWith('MaxSessions 0', 'ssh_command_refused', /Check ForceCommand and MaxSessions/),
  sshdWith('KexAlgorithms diffie-hellman-group1-sha1', 'ssh_protocol_error', /no common algorithm/),
  {
    reason: 'the arbiter refuses SSH',
    codes: ['ssh_connection_refused'],
    says: /Check that sshd is running/,
    on: 'arbiter',
    spoil: ({ lab }) => lab.refuse('arbiter', 22),
    mend: ({ lab }) => lab.heal(['arbiter']),
  },
  {
    reason: 'a node is cut off from the others and not quorate',
    codes: ['not_quorate', 'membership_differs', 'views_differ'],
    says: /Bring the other nodes back first/,
    on: 'trio-1',
    cluster: 'trio',
    options: ACCEPTED,
    spoil: async ({ lab }) => {
      await lab.partition(['trio-1'], ['trio-2', 'trio-3']);
      await untilItSees(lab.host('trio-1'), 1);
      await untilItSees(lab.host('trio-3'), 2);
    },
    mend: ({ lab }) => lab.heal(),
    down: ['trio-1'],
  },
  {
    reason: 'corosync is stopped on a node',
    codes: ['corosync_down', 'membership_differs'],
    says: /Start it, and wait/,
    on: 'duo-2',
    spoil: ({ lab }) => lab.host('duo-2').run('systemctl stop corosync'),
    mend: ({ lab }) => lab.host('duo-2').run('systemctl start corosync'),
    down: ['duo-2'],
  },
  {
    reason: 'one node is not registered',
    codes: ['node_set_differs', 'membership_differs'],
    says: RECONCILE,
    cluster: 'trio',
    options: ACCEPTED,
    registration: ({ lab, inventory }) => ({
      nodes: lab
        .cluster('trio')
        .nodes.slice(1)
        .map((node) => inventory.nodeOf(node)),
    }),
    follow: (world, id) =>
      onboardedBy('reconcile', { ...ACCEPTED, hostKeys: [world.lab.host('trio-1').fingerprint] })(world, id),
  },
  {
    reason: 'corosync.conf lists one more node than is registered',
    codes: ['node_set_differs'],
    says: RECONCILE,
    spoil: (world) => rewrite(duo(world), addLine('nodelist', 'node {\n nodeid: 3\n ring0_addr: 10.77.1.3\n }')),
    mend: (world) => rewrite(duo(world), removeLine('node {\n nodeid: 3\n ring0_addr: 10.77.1.3\n }')),
    follow: null,
  },
  {
    reason: 'the nodes run different versions of one file',
    codes: ['versions_differ'],
    says: /Reload/,
    spoil: async (world) => {
      const first = [world.lab.host('duo-1')];
      const second = [world.lab.host('duo-2')];
      await rewrite(second, newer);
      await firstOf(second).run('corosync-cfgtool -R');
      await untilItRunsItsFile(firstOf(second));
      await rewrite(first, newer);
    },
    mend: ({ lab }) => lab.host('duo-1').run('corosync-cfgtool -R'),
  },
  {
    reason: 'corosync runs a different version than its file has',
    codes: ['config_not_running'],
    says: /reload or repair it first/,
    spoil: (world) => rewrite(duo(world), newer),
    mend: ({ lab }) => lab.host('duo-1').run('corosync-cfgtool -R'),
  },
  {
    reason: 'a comment differs on one node (invariant 12)',
    codes: ['configs_differ'],
    says: /Make the files identical first/,
    spoil: ({ lab }) => rewrite([lab.host('duo-2')], addLine('totem', '# our own words')),
    mend: ({ lab }) => rewrite([lab.host('duo-2')], removeLine('# our own words')),
  },
  {
    reason: 'a node has no corosync.conf',
    codes: ['config_unreadable', 'configs_differ'],
    says: /Restore the file/,
    on: 'duo-2',
    spoil: ({ lab }) => lab.host('duo-2').run(['mv', CONF, '/root/kept']),
    mend: ({ lab }) => lab.host('duo-2').run(['mv', '/root/kept', CONF]),
  },
  {
    reason: 'a foreign NSS database is on a node',
    codes: ['foreign_nss_database'],
    says: RECONCILE,
    on: 'duo-2',
    spoil: ({ lab }) => lab.host('duo-2').run(`mkdir -p ${NSS} && certutil -N --empty-password -d sql:${NSS}`),
    mend: ({ lab }) => lab.host('duo-2').run(['rm', '-rf', '/etc/corosync/qdevice']),
    follow: onboardedBy('reconcile'),
  },
  {
    reason: 'corosync.conf.new was left',
    codes: ['config_being_edited'],
    says: /Finish or remove it/,
    on: 'duo-2',
    ...leftover(`${CONF}.new`),
  },
  {
    reason: 'corosync.conf is open in an editor',
    codes: ['config_being_edited'],
    says: /Finish or remove it/,
    on: 'duo-2',
    ...leftover('/etc/corosync/.corosync.conf.swp'),
  },
  excluded('expected_votes_tracking: 1', 'expected_votes_tracking_set'),
  excluded('auto_tie_breaker: 1', 'auto_tie_breaker_set'),
  excluded('last_man_standing: 1', 'last_man_standing_set'),
  excluded('allow_downscale: 1', 'allow_downscale_set'),
  {
    ...excluded('expected_votes: 4', 'expected_votes_set'),
    // Not reloaded, so that the running cluster keeps its expected votes.
    spoil: (world) => rewrite(duo(world), addLine('quorum', 'expected_votes: 4')),
    mend: (world) => rewrite(duo(world), removeLine('expected_votes: 4')),
  },
  {
    reason: 'a node has two votes',
    codes: ['node_votes_not_one'],
    says: /Set quorum_votes of every node to 1/,
    spoil: (world) => reload(duo(world), (text) => text.replace('quorum_votes: 1', 'quorum_votes: 2')),
    mend: (world) => reload(duo(world), (text) => text.replace('quorum_votes: 2', 'quorum_votes: 1')),
  },
  {
    reason: 'the arbiter is registered as a node',
    codes: ['arbiter_is_a_node'],
    says: /a host of its own/,
    on: 'arbiter',
    registration: (world) => ({
      nodes: [firstOf(duo(world)), world.lab.arbiter].map((host) => world.inventory.nodeOf(host)),
    }),
  },
  {
    reason: 'qnetd is stopped on the arbiter',
    codes: ['qnetd_down'],
    says: /Check whether its unit is running/,
    on: 'arbiter',
    spoil: ({ lab }) => lab.arbiter.run('systemctl stop corosync-qnetd'),
    mend: ({ lab }) => lab.arbiter.run('systemctl start corosync-qnetd').then(() => wait(QNETD_IS_NEW_MS)),
  },
  {
    reason: 'the arbiter’s clock is a minute slow (invariant 19)',
    codes: ['clock_skew'],
    says: /NTP/,
    on: 'arbiter',
    ...fast('arbiter', -60),
  },
  {
    reason: 'the login may not become root',
    codes: ['sudo_refused'],
    says: /Give this user NOPASSWD/,
    registration: async (world) =>
      loggingIn(world, { user: 'nosudo', privateKey: await readFile(world.lab.privateKey, 'utf8') }),
    follow: (world) => onEach(duo(world), (node) => node.writeFile(SUDOERS, 'nosudo ALL=(ALL) NOPASSWD: ALL\n', 0o440)),
    mend: (world) => onEach(duo(world), (node) => node.run(['rm', '-f', SUDOERS])),
  },
  {
    reason: 'the nodes do not know the key',
    codes: ['ssh_authentication_failed'],
    says: /authorized_keys/,
    registration: (world) => loggingIn(world, { user: 'root', generate: true }),
    follow: async (world) => {
      const { items } = await world.client.get<{ items: { publicKey: string }[] }>('/v1/ssh-credentials');
      const input = items.map(({ publicKey }) => `${publicKey}\n`).join('');
      await onEach(duo(world), (node) => node.run('cat >>/root/.ssh/authorized_keys', { input }));
    },
  },
  {
    reason: 'nobody accepted the risk of an odd number of nodes',
    codes: [
      'odd_node_risk_not_accepted',
      'qdevice_single_point_of_failure',
      'last_node_overload',
      'ceph_stops_without_majority',
    ],
    says: /repeat this with --accept-odd-node-risk/,
    cluster: 'trio',
    // From then on, it is requested with that option.
    follow: () => Promise.resolve(),
  },
  {
    reason: 'the cluster has another name',
    codes: ['cluster_name_differs'],
    says: RECONCILE,
    registration: () => ({ name: 'duet' }),
    follow: onboardedBy('reconcile'),
  },
  {
    reason: 'the cluster’s name differs in case',
    codes: ['cluster_name_differs'],
    says: RECONCILE,
    registration: () => ({ name: 'Duo' }),
  },
  {
    reason: 'the disks are full',
    codes: ['disk_full'],
    says: /Make room/,
    spoil: (world) => leaveFree(world, 20 * 1024),
    mend: (world) => leaveFree(world, null),
  },
  {
    reason: 'a node is registered twice, under two addresses',
    codes: ['same_machine', 'same_node_id'],
    says: /Register each node once/,
    spoil: ({ lab }) => lab.host('duo-1').run('ip addr add 10.77.1.101/16 dev eth0'),
    registration: (world) => {
      const node = world.inventory.nodeOf(firstOf(duo(world)));
      return { nodes: [node, { ...node, address: '10.77.1.101' }] };
    },
    mend: ({ lab }) => lab.host('duo-1').run('ip addr del 10.77.1.101/16 dev eth0'),
  },
  {
    reason: 'a node has no machine id',
    codes: ['machine_id_missing'],
    says: /systemd-machine-id-setup/,
    on: 'duo-2',
    spoil: ({ lab }) => lab.host('duo-2').run('cp -p /etc/machine-id /root/kept && : >/etc/machine-id'),
    mend: ({ lab }) => lab.host('duo-2').run('cat /root/kept >/etc/machine-id && rm /root/kept'),
    follow: ({ lab }) => lab.host('duo-2').run('systemd-machine-id-setup'),
  },
  {
    reason: 'a plain cluster is registered as Proxmox VE',
    codes: ['not_pve'],
    says: RECONCILE,
    registration: () => ({ kind: 'pve' }),
    follow: onboardedBy('reconcile'),
  },
];
