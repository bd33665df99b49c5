import assert from 'node:assert/strict';
import type { HostAddress } from '../../../src/kernel/names.ts';
import { iso, SECOND_MS, type Clock, type Instant } from '../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import type { FinishedCommand } from '../../../src/platform/ssh/ssh.ts';
import { NODE_SECTIONS } from '../../unit/conformance/rules/seen.ts';
import { Site } from '../../unit/guests/site.ts';
import { addressOf, CLUSTER_NAME, DONE, instanceIn, sha256, told, versionIn } from '../fake-cluster.ts';
import { FakeHosts } from '../fake-hosts.ts';
import type { ClusterPlan } from './customers.ts';
import { NodeJournal } from './node-journal.ts';
import { NssDatabases } from './nss-databases.ts';
import { HA_SCRIPTS, runOnFake, type ScriptCall } from './run-on-fake.ts';

export type NodeNumber = 1 | 2;
export const NODES: readonly NodeNumber[] = [1, 2];
const BOOT_MS = 50 * SECOND_MS;

const NO: ToolOutput = { ...DONE, exitCode: 1 };

const otherThan = (id: NodeNumber): NodeNumber => (id === 1 ? 2 : 1);

/** A two-node Proxmox VE cluster: the fake hosts of the feature tests under its own names, with journals and guests. */
export class SimulatedSite implements Disposable {
  readonly plan: ClusterPlan;
  readonly hosts: FakeHosts;
  readonly files: Site;
  readonly #clock: Clock;
  readonly #journals: Readonly<Record<NodeNumber, NodeJournal>>;
  readonly #databases = { 1: new NssDatabases(), 2: new NssDatabases() };
  readonly #isRefused: (serial: string) => boolean;
  #ring = 1;
  #connectedAt: Instant;
  #offlineSince: Instant | null = null;

  /** @param isRefused whether qnetd refuses the certificate with this serial number */
  constructor(plan: ClusterPlan, clock: Clock, isRefused: (serial: string) => boolean) {
    this.plan = plan;
    this.#isRefused = isRefused;
    this.#clock = clock;
    this.#connectedAt = clock.now();
    this.#journals = { 1: new NodeJournal(clock), 2: new NodeJournal(clock) };
    this.hosts = new FakeHosts(NODES.length, clock);
    for (const node of this.hosts.cluster.nodes)
      node.config = this.#renamed(node.config.replace('  two_node: 1\n', '')).replace(
        /nodeid: (\d)\n/g,
        (line, id) => `${line}    name: ${this.nameOf(id)}\n`,
      );
    for (const script of HA_SCRIPTS)
      this.hosts.before(script, () => {
        this.files.manager = script === 'arm-ha.sh' ? {} : { disarm: { mode: 'freeze', state: 'disarmed' } };
        return DONE;
      });
    this.files = new Site(NODES.map((id) => this.nameOf(id)));
    this.files.now = this.#seconds;
    for (const [at, { config, node, ...own }] of plan.guests.entries())
      this.files.guest(100 + at, config, { node: this.nameOf(node), ...own });
  }

  get addresses(): string[] {
    return NODES.map((id) => this.#renamed(addressOf(id)));
  }

  /** What qnetd lists for this cluster. */
  get clients(): string {
    return this.#offlineSince === null ? this.#renamed(this.hosts.cluster.arbiterView().clients.stdout) : '';
  }

  get #seconds(): number {
    return Math.floor(this.#clock.now() / SECOND_MS);
  }

  nameOf(id: NodeNumber): string {
    return `${this.plan.nodes}${id}`;
  }

  /** Runs a script on one of the nodes. */
  async run(address: string, ...[script, args, options]: ScriptCall): Promise<FinishedCommand> {
    const id = NODES[this.addresses.indexOf(address)] ?? assert.fail();
    if (this.#offlineSince !== null || this.hosts.cluster.down.has(id))
      throw new SshFailure('ssh_connect_timeout', address as HostAddress);
    this.#databases[id].store(args, options.payload);
    this.#showCertificate(id);
    this.hosts.printed.set(addressOf(id), this.#sectionsOf(id, script.name, args));
    const output = await runOnFake(this.hosts, 'node', addressOf(id), script, args, options);
    if (options.payload?.['PAYLOAD_CONFIG']) this.#spreadConfigOf(id);
    return { ...output, stdout: this.#renamed(output.stdout) };
  }

  switchOff(id: NodeNumber, how: 'crash' | 'shutdown'): void {
    const { down, shutDown } = this.hosts.cluster;
    if (how === 'shutdown') {
      this.#journals[id].log('device_stop', 'stop');
      shutDown.add(id);
    }
    this.#journals[id].endBoot(how === 'shutdown');
    down.add(id);
    this.#ring += 1;
    this.files.nodes[this.nameOf(id)] = { isMeasured: false };
    this.#logMembers(otherThan(id));
  }

  switchOn(id: NodeNumber): void {
    this.hosts.cluster.down.delete(id);
    this.hosts.cluster.shutDown.delete(id);
    this.files.nodes[this.nameOf(id)] = {};
    this.#ring += 1;
    this.#journals[id].beginBoot(BOOT_MS);
    this.#journals[id].log('device_start');
    for (const each of NODES) this.#logMembers(each);
  }

  /** As HA does: it starts the guests of a failed node on the other one, unless their disks are local. */
  recoverGuests(id: NodeNumber): void {
    for (const [at, { config, node, ha }] of this.plan.guests.entries()) {
      if (node !== id || ha === null) continue;
      const outcome = config.includes('local-lvm')
        ? { startedAt: null, haState: 'error' }
        : { startedAt: this.#seconds };
      this.files.move(100 + at, this.nameOf(otherThan(id)), outcome);
    }
  }

  returnGuests(): void {
    for (const [at, { node }] of this.plan.guests.entries())
      this.files.move(100 + at, this.nameOf(node), { startedAt: this.#seconds, haState: 'started' });
  }

  loseInternet(): void {
    this.#offlineSince = this.#clock.now();
  }

  regainInternet(): void {
    const lastedMs = this.#clock.now() - (this.#offlineSince ?? assert.fail());
    for (const id of NODES) this.#journals[id].log(`unconnected ${lastedMs}`);
    this.#offlineSince = null;
    this.#connectedAt = this.#clock.now();
  }

  [Symbol.dispose](): void {
    this.files[Symbol.dispose]();
  }

  #showCertificate(id: NodeNumber): void {
    const { cluster } = this.hosts;
    const { address, hasCertificates, database } = cluster.node(addressOf(id));
    const serial = this.#databases[id].serialIn(database);
    cluster.databases.set(address, hasCertificates ? this.#databases[id].listOf(database) : '');
    cluster.distrusted.clear();
    if (serial && this.#isRefused(serial)) cluster.distrusted.add(serial);
  }

  /** A write to /etc/pve/corosync.conf reaches every node, and reloads corosync. */
  #spreadConfigOf(id: NodeNumber): void {
    const { cluster } = this.hosts;
    const { config } = cluster.node(addressOf(id));
    for (const node of cluster.nodes)
      Object.assign(node, { config, runningVersion: versionIn(config), named: instanceIn(config) });
  }

  /** What Proxmox VE adds to `gather-node.sh`. */
  #proxmoxSections(id: NodeNumber): Record<string, ToolOutput> {
    const status = { timestamp: this.#seconds, state: 'active' };
    return {
      pveStopped: NO,
      pveWritable: DONE,
      pveConfig: told(btoa(this.hosts.cluster.node(addressOf(id)).config)),
      haManager: told(JSON.stringify({ timestamp: this.#seconds, ...this.files.manager })),
      haNode: told(JSON.stringify(status)),
      haPackage: told('pve-ha-manager installed 5.2.0\n'),
    };
  }

  #logMembers(id: NodeNumber): void {
    const members = NODES.filter((one) => !this.hosts.cluster.down.has(one));
    this.#journals[id].log(`ring ${members[0]}.${this.#ring.toString(16)}`, `members ${members.join(' ')}`, 'quorate');
  }

  #sectionsOf(id: NodeNumber, script: string, args: readonly string[]): Record<string, ToolOutput> {
    const { cluster } = this.hosts;
    const journal = this.#journals[id];
    const machine = told(`${sha256(this.plan.subnet + id).slice(0, 32)}\n`);
    this.files.now = this.#seconds;
    if (script === 'look-guests.sh') return { guestFacts: this.files.printedOn(this.nameOf(id)) };
    if (script === 'look-journal.sh') return { journal: told(journal.since(args.at(-2) ?? '', Number(args.at(-1)))) };
    if (script === 'look-conformance-node.sh') {
      const { packages, cmap, boot, modes } = NODE_SECTIONS;
      return { machine, ...(packages && cmap && boot && modes && { packages, cmap, boot, modes }) };
    }
    const { quorum, device } = cluster.viewOf(cluster.node(addressOf(id)));
    const stdout = device.stdout.replace(/(?<=Connected since:\s+)\S+/, iso(this.#connectedAt).slice(0, 19));
    const named = NODES.reduce((text, one) => text.replace(addressOf(one), this.nameOf(one)), quorum.stdout);
    const proxmox = script === 'gather-node.sh' && this.#proxmoxSections(id);
    return { machine, boot: told(journal.uptime), quorum: told(named), device: { ...device, stdout }, ...proxmox };
  }

  #renamed(text: string): string {
    return text
      .replace(/(?<=Ring ID:\s+\d\.)\w+/g, this.#ring.toString(16))
      .replace(new RegExp(`(?<=[\\s"])${CLUSTER_NAME}(?=["\\n])`, 'g'), this.plan.name)
      .replaceAll(addressOf(1).slice(0, -1), `${this.plan.subnet}.1`);
  }
}
