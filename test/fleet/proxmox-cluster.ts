import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { HostAddress } from '../../src/kernel/names.ts';
import { SECOND_MS, type Instant } from '../../src/kernel/time.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import { SshFailure } from '../../src/platform/ssh/ssh-failure.ts';
import { DONE, instanceIn, told, versionIn } from '../features/fake-cluster.ts';
import { FakeProxmox } from '../features/fake-proxmox.ts';
import { NODE_SECTIONS } from '../unit/conformance/rules/seen.ts';
import type { Site, SiteGuest } from '../unit/guests/site.ts';
import type { Qnetd } from './arbiter.ts';
import { SimulatedCluster, type SimulatedNode } from './cluster.ts';
import type { SimulatedFleet } from './fleet.ts';
import { NssDatabases, type ScriptCall, type Sections } from './host.ts';

export interface GuestPlan extends Partial<Pick<SiteGuest, 'type' | 'ha'>> {
  readonly config: string;
  readonly node: SimulatedNode['id'];
}

export interface ClusterPlan {
  readonly customer: string;
  readonly name: string;
  /** The names of its nodes, without their number. */
  readonly nodes: string;
  readonly subnet: string;
  readonly guests: readonly GuestPlan[];
}

const BOOT_MS = 50 * SECOND_MS;

/** A cluster with Proxmox VE and guests, whose nodes can lose their power or their internet connection. */
export class ProxmoxCluster extends SimulatedCluster implements Disposable {
  readonly plan: ClusterPlan;
  readonly #files: Site;
  readonly #databases = { 1: new NssDatabases(), 2: new NssDatabases() };
  readonly #offSince = { 1: 0, 2: 0 };
  #offlineSince: Instant | null = null;

  constructor(fleet: SimulatedFleet, plan: ClusterPlan) {
    super(fleet, plan.name, `${plan.subnet}.1`);
    this.plan = plan;
    for (const { fake } of this.nodes)
      fake.config = fake.config
        .replace('  two_node: 1\n', '')
        .replace(/nodeid: (\d)\n/g, (line, id) => `${line}    name: ${this.nameOf({ id })}\n`);
    const names = this.nodes.map((node) => this.nameOf(node));
    this.#files = new FakeProxmox(this.fakes.cluster, names, this.clock).site;
    for (const [at, { config, node: id, ...own }] of plan.guests.entries())
      this.#files.guest(100 + at, config, { node: this.nameOf({ id }), ...own });
  }

  get #seconds(): number {
    return Math.floor(this.clock.now() / SECOND_MS);
  }

  nameOf({ id }: Pick<SimulatedNode, 'id'>): string {
    return `${this.plan.nodes}${id}`;
  }

  isOff({ id }: SimulatedNode): boolean {
    return this.fakes.cluster.down.has(id);
  }

  switchOff(node: SimulatedNode, how: 'crash' | 'shutdown'): void {
    const boot = this.bootOf(node);
    if (how === 'shutdown') {
      for (const words of ['device_stop', 'stop']) boot.log(words);
      boot.wasShutDown = true;
      this.fakes.cluster.shutDown.add(node.id);
    }
    boot.close(0);
    this.#offSince[node.id] = this.clock.now();
    this.fakes.cluster.down.add(node.id);
    this.#files.nodes[this.nameOf(node)] = { isMeasured: false };
    this.#formRing();
  }

  switchOn(node: SimulatedNode): void {
    this.fakes.cluster.down.delete(node.id);
    this.fakes.cluster.shutDown.delete(node.id);
    this.#files.nodes[this.nameOf(node)] = {};
    // A boot cannot begin before the last one has ended.
    node.boots.push(this.newBoot(Math.min(BOOT_MS, (this.clock.now() - this.#offSince[node.id]) / 2)));
    Object.assign(node.fake, { bootId: randomUUID(), lockMark: null });
    this.bootOf(node).log('device_start');
    this.#formRing();
  }

  /** As HA does: it starts the guests of a failed node on the other one, unless their disks are local. */
  recoverGuests({ id }: SimulatedNode): void {
    for (const [at, { config, node, ha }] of this.plan.guests.entries()) {
      if (node !== id || ha === null) continue;
      const outcome = config.includes('local-lvm')
        ? { startedAt: null, haState: 'error' }
        : { startedAt: this.#seconds };
      this.#files.move(100 + at, this.nameOf({ id: id === 1 ? 2 : 1 }), outcome);
    }
  }

  returnGuests(): void {
    for (const [at, { node: id }] of this.plan.guests.entries())
      this.#files.move(100 + at, this.nameOf({ id }), { startedAt: this.#seconds, haState: 'started' });
  }

  loseInternet(): void {
    this.#offlineSince = this.clock.now();
    for (const node of this.nodes) node.isCutOff = true;
  }

  regainInternet(): void {
    const lastedMs = this.clock.now() - (this.#offlineSince ?? assert.fail());
    for (const node of this.nodes) {
      node.isCutOff = false;
      this.bootOf(node).log(`unconnected ${lastedMs}`);
    }
    this.#offlineSince = null;
    this.connectedAt = this.clock.now();
  }

  /** Proxmox VE lists its members by name. */
  override toolsOf(node: SimulatedNode): Record<'quorum' | 'device', ToolOutput> {
    const { quorum, device } = super.toolsOf(node);
    const named = this.nodes.reduce((text, each) => text.replace(each.address, this.nameOf(each)), quorum.stdout);
    return { quorum: told(named), device };
  }

  [Symbol.dispose](): void {
    this.#files[Symbol.dispose]();
  }

  protected override async run(node: SimulatedNode, ...[script, args, options]: ScriptCall): Promise<ToolOutput> {
    if (this.#offlineSince !== null || this.isOff(node))
      throw new SshFailure('ssh_connect_timeout', node.address as HostAddress);
    if (script.name.endsWith('arm-ha.sh')) {
      this.#files.manager = script.name === 'arm-ha.sh' ? {} : { disarm: { mode: 'freeze', state: 'disarmed' } };
      return DONE;
    }
    this.#databases[node.id].store(args, options);
    // After an off-boarding the device dials none, but its certificate is still tried.
    const [, address = '', port] = args;
    const isTrial = script.name === 'try-certificate.sh';
    this.#showCertificate(node, isTrial ? this.fleet.qnetdAt(address, Number(port)) : node.qnetd);
    // Readings too: the fake adds its clock, so each one is stored as new. The month of the pictures depends on that.
    const output = await this.askFake(node, script, args, options);
    if (options.payload?.['PAYLOAD_CONFIG']) this.#spread(node.fake.config);
    return output;
  }

  protected override sectionsOf(node: SimulatedNode, script: string, args: readonly string[]): Sections {
    const sections = super.sectionsOf(node, script, args);
    if (script === 'gather-node.sh') return { ...sections, ...this.#proxmoxSections(node) };
    if (script !== 'look-conformance-node.sh') return sections;
    const names = ['packages', 'cmap', 'boot', 'modes', 'keyDigest'];
    return {
      ...sections,
      ...Object.fromEntries(Object.entries(NODE_SECTIONS).filter(([name]) => names.includes(name))),
    };
  }

  protected override isRefused({ id, fake, qnetd }: SimulatedNode): boolean {
    const serial = this.#databases[id].serialIn(fake.database);
    return serial !== undefined && qnetd?.refuses(serial) === true;
  }

  #showCertificate({ id, fake: { address, hasCertificates, database } }: SimulatedNode, qnetd: Qnetd | null): void {
    const { databases, distrusted } = this.fakes.cluster;
    const serial = this.#databases[id].serialIn(database);
    databases.set(address, hasCertificates ? this.#databases[id].listOf(database) : '');
    distrusted.clear();
    if (serial && qnetd?.refuses(serial)) distrusted.add(serial);
  }

  /** A write to /etc/pve/corosync.conf reaches every node, and reloads corosync. */
  #spread(config: string): void {
    for (const { fake } of this.nodes)
      Object.assign(fake, { config, runningVersion: versionIn(config), named: instanceIn(config) });
  }

  /** What `gather-node.sh` needs beyond the fake, in order to disarm HA. */
  #proxmoxSections(node: SimulatedNode): Sections {
    const mode = this.fakes.cluster.proxmox?.inMaintenance.has(this.nameOf(node)) ? 'maintenance' : 'active';
    return {
      haNode: told(JSON.stringify({ timestamp: this.#seconds, state: 'active', mode })),
      haPackage: told('pve-ha-manager installed 5.2.0\n'),
    };
  }

  #formRing(): void {
    this.ring += 1;
    const members = this.nodes.filter((node) => !this.isOff(node));
    const ids = members.map(({ id }) => id);
    const lines = [`ring ${ids[0]}.${this.ring.toString(16)}`, `members ${ids.join(' ')}`, 'quorate'];
    for (const node of members) for (const words of lines) this.bootOf(node).log(words);
  }
}
