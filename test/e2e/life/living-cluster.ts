import { noteDisturbance } from '../../lab/disturbances.ts';
import { untilFormed } from '../../lab/formation.ts';
import { PVE_DATABASE } from '../../lab/pve-database.ts';
import { emptyHost, seedStandalone } from '../../lab/seed.ts';
import { until } from '../../lab/waiting.ts';
import type { LabHost } from '../../lab/host.ts';
import type { Lab, LabCluster } from '../../lab/lab.ts';

const LOCAL = '/etc/corosync/corosync.conf';
const MASTER = '/etc/pve/corosync.conf';

/** corosync spins while it waits for its device. With real-time priority, a few nodes on shared cores leave the device no time to answer. */
const WITHOUT_REAL_TIME = 'system {\n  priority: 0\n  sched_rr: no\n}\n\n';

/** A host of the lab, whose address and SSH key may change. */
export interface Machine {
  readonly host: LabHost;
  address: string;
  fingerprint: string;
}

/** A cluster in the hands of its administrator, who does what pvecm and pcs do. Its other hosts are spare machines. */
export class LivingCluster {
  readonly lab: Lab;
  readonly labCluster: LabCluster;
  readonly machines: readonly Machine[];
  name: string;
  nodes: Machine[] = [];

  constructor(lab: Lab, name: string) {
    this.lab = lab;
    this.labCluster = lab.cluster(name);
    this.name = name;
    this.machines = this.labCluster.nodes.map((host) => ({
      host,
      address: host.address,
      fingerprint: host.fingerprint,
    }));
  }

  get hosts(): LabHost[] {
    return this.nodes.map(({ host }) => host);
  }

  get first(): LabHost {
    return present(this.hosts[0]);
  }

  get last(): Machine {
    return present(this.nodes.at(-1));
  }

  get spare(): Machine {
    return present(this.machines.find((machine) => !this.nodes.includes(machine)));
  }

  /** Starts over as a smaller cluster. One named `pcs` has no config_version and no quorum_votes, as pcs writes its files. */
  async begin(size: number, change = (text: string): string => text): Promise<void> {
    this.nodes = this.machines.slice(0, size);
    const all = this.labCluster.nodes;
    const listed = this.machines.slice(size).reduce(withoutNode, await this.config());
    // A dead node is noticed sooner than by default.
    const quick = listed
      .replace('totem {', `${WITHOUT_REAL_TIME}$&`)
      .replace(/^ *token_coefficient:.*\n/m, '')
      .replace('  version: 2\n', '  token: 2000\n  token_coefficient: 0\n$&');
    const text = change(this.name === 'pcs' ? quick.replaceAll(/^ *(config_version|quorum_votes):.*\n/gm, '') : quick);
    if (this.labCluster.pve) await this.first.run(`cat >${MASTER}.new && mv ${MASTER}.new ${MASTER}`, { input: text });
    await onAll(all, 'systemctl stop corosync');
    for (const host of all) await seedStandalone(this.lab.paths, host);
    for (const host of this.hosts) await host.writeFile(LOCAL, text);
    await onAll(this.hosts, 'systemctl start corosync');
    await this.formed();
  }

  config(): Promise<string> {
    return this.first.readFile(LOCAL);
  }

  async formed(): Promise<void> {
    await untilFormed(this.hosts);
    if (this.labCluster.pve) await onAll(this.hosts, waitFor(`cmp -s ${MASTER} ${LOCAL}`));
  }

  /** Changes corosync.conf on all nodes, and reloads it. Like pcs, that cluster's administrator leaves the version alone. */
  async edit(change: (text: string) => string): Promise<void> {
    const before = await this.config();
    const step = this.labCluster.name === 'pcs' ? 0 : 1;
    const version = Number(/config_version: (\d+)/.exec(before)?.[1]) + step;
    const text = change(before).replace(/config_version: \d+/, `config_version: ${version}`);
    if (this.labCluster.pve) {
      await this.first.run(`cat >${MASTER}.new && mv ${MASTER}.new ${MASTER}`, { input: text });
      await onAll(this.hosts, waitFor(`corosync-cmapctl -g totem.config_version | grep -q "= ${version}$"`));
      return;
    }
    for (const host of this.hosts) await host.writeFile(LOCAL, text);
    await this.first.run(waitFor('corosync-cfgtool -R'));
  }

  /** `pvecm add`: the machine gets the file with the device in it, but no certificate. */
  async add(machine: Machine): Promise<void> {
    const { host, address } = machine;
    const entry = `  node {\n    name: ${host.name}\n    nodeid: ${host.nodeId ?? 0}\n    ring0_addr: ${address}\n  }\n`;
    await this.edit((text) => text.replace(/^(nodelist \{\n[^]*?)^\}/m, `$1${entry}}`));
    await this.start(machine);
  }

  /** Starts a machine that is on the list. */
  async start(machine: Machine): Promise<void> {
    // A node that joins Proxmox VE gives up its own /etc/pve.
    if (machine.host.pve) await machine.host.run(`systemctl stop pve-cluster; rm /${PVE_DATABASE}`);
    await machine.host.writeFile(LOCAL, await this.config());
    await machine.host.run(`systemctl reset-failed; systemctl start ${machine.host.pve ? 'pve-cluster ' : ''}corosync`);
    this.nodes.push(machine);
    await this.formed();
  }

  /** `pvecm delnode`, for a machine that is stopped or dead. */
  async remove(machine: Machine): Promise<void> {
    if ((await this.config()).includes(machine.host.name)) await this.edit((text) => withoutNode(text, machine));
  }

  async stop(machine: Machine): Promise<void> {
    await machine.host.run('systemctl stop corosync-qdevice corosync');
    await this.lose(machine);
  }

  async powerOff(machine: Machine): Promise<void> {
    await machine.host.powerOff();
    await this.lose(machine);
  }

  /** Gives a dead machine an empty disk, and with it a new SSH key and machine id. */
  async reinstall(machine: Machine): Promise<void> {
    const { host } = machine;
    await emptyHost(this.lab.paths, host);
    await host.powerOn();
    const key = '/etc/ssh/ssh_host_ed25519_key';
    const { stdout } = await host.run(`rm ${key} && ssh-keygen -q -t ed25519 -N '' -f ${key} &&
      tr -d - </proc/sys/kernel/random/uuid >/etc/machine-id && ssh-keygen -lf ${key}.pub`);
    machine.fingerprint = stdout.split(' ')[1] ?? '';
    // The host has booted with its old key, so the service may have logged in already.
    await host.powerOff();
    await host.powerOn();
    if (machine.address !== host.address) await setAddress(machine);
  }

  /** Alternates between the machine's own address and another one. */
  async readdress(machine: Machine): Promise<void> {
    const own = machine.host.address;
    machine.address = machine.address === own ? own.replace(/\d+$/, '10$&') : own;
    await setAddress(machine);
  }

  /** Drops all packets between one node and the others until they have noticed. */
  async partition(machine: Machine): Promise<void> {
    const others = this.nodes.filter((node) => node !== machine).map(({ address }) => address);
    await noteDisturbance(machine.host);
    await this.lab.network.separate([machine.address], others);
    const view = () => machine.host.run('corosync-quorumtool -s', { allowFailure: true });
    await until(`${machine.host.name} is alone`, async () => /^Nodes:\s+1$/m.test((await view()).stdout), {
      withinMs: 60_000,
      everyMs: 500,
    });
    await this.lab.network.rejoin([machine.address], others);
    await this.formed();
  }

  private async lose(machine: Machine): Promise<void> {
    this.nodes = this.nodes.filter((node) => node !== machine);
    await this.formed();
  }
}

const withoutNode = (text: string, { host }: Machine): string =>
  text.replace(new RegExp(`^ {2}node \\{\\n {4}name: ${host.name}\\n[^}]*\\}\\n`, 'm'), '');

const setAddress = ({ host, address }: Machine): Promise<unknown> =>
  host.run(`ip -4 addr flush dev eth0 && ip addr add ${address}/16 dev eth0`);

const waitFor = (condition: string): string => `timeout 25 sh -c 'until ${condition}; do sleep 0.2; done'`;

export const onAll = (hosts: readonly LabHost[], line: string): Promise<unknown> =>
  Promise.all(hosts.map((host) => host.run(line)));

const present = <T>(found: T | undefined): T => {
  if (found === undefined) throw new Error('the cluster has no such machine');
  return found;
};
