import { withDevice, withoutDevice } from '../../lab/corosync-conf.ts';
import { ARBITER_ADDRESS } from '../../lab/plan.ts';
import type { Finding } from '../client.ts';
import { expect } from 'vitest';
import type { LabHost } from '../../lab/host.ts';
import { onAll, type LivingCluster, type Machine } from './living-cluster.ts';
import type { Operator } from './operator.ts';

/** Something that happens to a cluster, with what its operator does about it. It ends with a healthy cluster. */
export interface LifeEvent {
  readonly fits: (cluster: LivingCluster) => boolean;
  /** @param machine the node to which it happens */
  readonly happen: (operator: Operator, machine: Machine) => Promise<unknown>;
}

const always = (): boolean => true;
const hasSpare = ({ nodes, machines }: LivingCluster): boolean => nodes.length < machines.length;
const canShrink = ({ nodes }: LivingCluster): boolean => nodes.length > 2;

const join: LifeEvent = {
  fits: hasSpare,
  happen: async (operator) => {
    await operator.cluster.add(operator.cluster.spare);
    return operator.reconcile();
  },
};

const leave: LifeEvent = {
  fits: canShrink,
  happen: async (operator, machine) => {
    await operator.cluster.stop(machine);
    await operator.cluster.remove(machine);
    return operator.reconcile();
  },
};

const changeAddress: LifeEvent = {
  fits: always,
  happen: async (operator, machine) => {
    const { cluster } = operator;
    await cluster.stop(machine);
    await cluster.remove(machine);
    await cluster.readdress(machine);
    await cluster.add(machine);
    return operator.reconcile();
  },
};

const planned = ({ fits, happen }: LifeEvent): LifeEvent => ({
  fits,
  happen: async (operator, machine) => {
    await operator.reconcile({ nodesWillChange: true });
    expect(await operator.cluster.config()).toContain('algorithm: ffsplit');
    return happen(operator, machine);
  },
});

/** `pvecm qdevice remove` */
export const removeDevice = async (cluster: LivingCluster): Promise<void> => {
  await cluster.edit(withoutDevice);
  await onAll(cluster.hosts, 'rm -rf /etc/corosync/qdevice; systemctl disable --now corosync-qdevice 2>&1');
};

/** `pvecm qdevice setup`, with a tie breaker that the administrator chose. */
export const setUpStockDevice = async (cluster: LivingCluster): Promise<void> => {
  const { lab, hosts, name, first } = cluster;
  const ofNode = '/etc/corosync/qdevice/net/nssdb';
  const ofArbiter = '/etc/corosync/qnetd/nssdb';
  const file = `/root/${name}.carried`;
  const carry = async (from: LabHost, path: string, to: readonly LabHost[], then: string): Promise<void> => {
    const { stdout: input } = await from.run(['base64', path]);
    await Promise.all(to.map((host) => host.run(`base64 -d >${file} && ${then} -c ${file}`, { input })));
  };
  await carry(lab.arbiter, `${ofArbiter}/qnetd-cacert.crt`, hosts, 'corosync-qdevice-net-certutil -i');
  await first.run(`corosync-qdevice-net-certutil -r -n ${name}`);
  await carry(
    first,
    `${ofNode}/qdevice-net-node.crq`,
    [lab.arbiter],
    `flock /run/certutil.lock corosync-qnetd-certutil -s -n ${name}`,
  );
  await carry(lab.arbiter, `${ofArbiter}/cluster-${name}.crt`, [first], 'corosync-qdevice-net-certutil -M');
  await carry(first, `${ofNode}/qdevice-net-node.p12`, hosts.slice(1), 'corosync-qdevice-net-certutil -m');
  const device = { host: ARBITER_ADDRESS, nodes: hosts.length };
  await cluster.edit((text) => withDevice(text, device).replace('      tls: on\n', '      tie_breaker: highest\n$&'));
  await onAll(hosts, 'systemctl reset-failed; systemctl enable --now corosync-qdevice 2>&1');
  await onAll(hosts, `timeout 25 sh -c 'until corosync-quorumtool -s | grep -q " A,V,.*(local)"; do sleep 0.2; done'`);
};

/** Runs the command that a finding quotes, on the node that it is about. */
const runAdvised = async (cluster: LivingCluster, findings: readonly Finding[]): Promise<void> => {
  const { subject, message = '' } = findings.find(({ code }) => code === 'rename_pending') ?? {};
  const [, command = 'false'] = /[Rr]un "(?!umpire )(.+?)"/.exec(message) ?? [];
  await cluster.nodes.find(({ address }) => address === subject)?.host.run(command);
  await cluster.formed();
};

const rename: LifeEvent = {
  fits: always,
  happen: async (operator) => {
    const { cluster } = operator;
    cluster.name = cluster.name === cluster.labCluster.name ? `${cluster.name}_2` : cluster.labCluster.name;
    await cluster.edit((text) => text.replace(/cluster_name: .*/, `cluster_name: ${cluster.name}`));
    const refusal = await operator.refusal('reconcile');
    if (refusal[0]?.message.includes('Run "umpire offboard", restart corosync')) {
      await operator.watch(() => operator.run('offboard'));
      for (const host of cluster.hosts) await host.run('systemctl restart corosync').then(() => cluster.formed());
    } else {
      await runAdvised(cluster, refusal);
      await runAdvised(cluster, (await operator.watch(() => operator.run('reconcile'))).job.findings);
    }
    return operator.reconcile();
  },
};

export const EVENTS = {
  join,
  'join, planned': planned(join),
  leave,
  'leave, planned': planned(leave),
  'change address': changeAddress,
  'change address, planned': planned(changeAddress),
  rename,
  die: {
    fits: canShrink,
    happen: async (operator, machine) => {
      await operator.cluster.powerOff(machine);
      await operator.reconcile();
      await operator.cluster.reinstall(machine);
    },
  },
  replace: {
    fits: hasSpare,
    happen: async (operator, machine) => {
      const { cluster } = operator;
      const { spare } = cluster;
      await cluster.powerOff(machine);
      await operator.reconcile({ deadNodes: [machine.address] });
      await cluster.remove(machine);
      await cluster.add(spare);
      await operator.reconcile({ hostKeys: [spare.fingerprint] });
      await cluster.reinstall(machine);
    },
  },
  reinstall: {
    fits: always,
    happen: async (operator, machine) => {
      await operator.cluster.powerOff(machine);
      await operator.cluster.reinstall(machine);
      await operator.cluster.start(machine);
      return operator.reconcile();
    },
  },
  'remove by hand': {
    fits: always,
    happen: async (operator) => {
      await removeDevice(operator.cluster);
      return operator.reconcile();
    },
  },
  adopt: {
    fits: always,
    happen: async (operator) => {
      await removeDevice(operator.cluster);
      await setUpStockDevice(operator.cluster);
      return operator.reconcile({ keepStockQnetd: true });
    },
  },
  partition: {
    fits: always,
    happen: async (operator, machine) => {
      await operator.cluster.partition(machine);
      return operator.reconcile();
    },
  },
} satisfies Record<string, LifeEvent>;
