import { randomBytes } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { DAY_MS, iso, SECOND_MS, type Clock, type Instant } from '../../src/kernel/time.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import { addressOf, CLUSTER_NAME, sha256, told, type FakeNode } from '../features/fake-cluster.ts';
import { FakeHosts } from '../features/fake-hosts.ts';
import { Boot } from '../simulation/model/boot.ts';
import { printJournal } from '../simulation/model/print-journal.ts';
import { report } from '../unit/corosync/facts/frames.ts';
import { STOCK_PORT, type Qnetd } from './arbiter.ts';
import type { SimulatedFleet } from './fleet.ts';
import { runOnFake, type ScriptCall, type Sections, type SimulatedHost } from './host.ts';

const FAKE_NAME = new RegExp(`(?<=[\\s"])${CLUSTER_NAME}(?=["\\n])`, 'g');
/** What qnetd lists for a fake cluster, by that cluster's state. One reading needs thousands of these. */
const LISTS = new Map<string, string>();

/** A number between 0 and 1 that depends only on this text. */
const chanceOf = (text: string): number => (crc32(text) % 100) / 100;

/** Where a device that starts now connects to. */
const nextPlaceOf = ({ handOver: { side }, config }: FakeNode): [address: string, port: number] => {
  const [address = '', port = STOCK_PORT] = side?.split(' ') ?? [
    /\bhost: (\S+)/.exec(config)?.[1],
    /\bport: (\d+)/.exec(config)?.[1],
  ];
  return [address, Number(port)];
};

/** A fake node of the feature tests, with an address of its own and a journal. */
export interface SimulatedNode extends SimulatedHost {
  readonly id: 1 | 2;
  readonly fake: FakeNode;
  readonly boots: Boot[];
  /** The one that its device dials; null while that does not run. */
  qnetd: Qnetd | null;
  /** It cannot reach the arbiter. */
  isCutOff: boolean;
}

/** Two nodes under their own names, whose devices dial a qnetd of the fleet. */
export class SimulatedCluster {
  readonly name: string;
  readonly nodes: readonly [SimulatedNode, SimulatedNode];
  protected readonly clock: Clock;
  protected readonly fakes: FakeHosts;
  protected connectedAt: Instant;
  protected ring = 1;
  protected readonly fleet: Pick<SimulatedFleet, 'qnetdAt'>;
  readonly #network: string;
  /** For each connected node, what its connection began after. */
  readonly #connections = new Map<SimulatedNode, string>();

  /** @param network the addresses of its nodes, without their number at the end */
  constructor(fleet: Pick<SimulatedFleet, 'clock' | 'qnetdAt'>, name: string, network: string) {
    this.name = name;
    this.clock = fleet.clock;
    this.fakes = new FakeHosts(2, fleet.clock);
    this.connectedAt = fleet.clock.now();
    this.fleet = fleet;
    this.#network = network;
    this.nodes = [this.#makeNode(1), this.#makeNode(2)];
  }

  get hasVote(): boolean {
    return this.nodes.every((node) => this.#isConnected(node));
  }

  /** What its qnetd lists for it. */
  get clients(): string {
    this.#updateConnections();
    const { cluster } = this.fakes;
    if (cluster.arbiterIsDown) return '';
    const { instance } = this.nodes[0].fake;
    const faults = [cluster.down, cluster.unconnected, cluster.disconnected].map((ids) => [...ids]);
    const devices = cluster.nodes.map((fake) => [fake.runsDevice, fake.instance === instance]);
    const print = (): string => cluster.arbiterView(instance).clients.stdout;
    return this.#renamed(LISTS.getOrInsertComputed(JSON.stringify([faults, devices]), print));
  }

  /** As if a job had onboarded it. */
  onboardAt(qnetd: Qnetd): this {
    for (const node of this.nodes) {
      Object.assign(node.fake, { runsDevice: true, hasCertificates: true, hasSupport: true });
      this.#dial(node, qnetd);
    }
    return this;
  }

  /** What `corosync-quorumtool` and `corosync-qdevice-tool` print on a node now. */
  toolsOf({ fake, address, qnetd }: SimulatedNode): Record<'quorum' | 'device', ToolOutput> {
    this.#updateConnections();
    const { quorum, device } = this.fakes.cluster.viewOf(fake);
    const [now, since] = [this.clock.now(), this.connectedAt].map((at) => iso(at).slice(0, 19));
    const status = device.stdout
      .replace(/(?<=QNetd host:\t+)\S+/, `${qnetd?.arbiter.address}:${qnetd?.port}`)
      .replace(/(?<=Connected since:\t+)\S+/, `${since}`)
      .replace(/(?<=(?:Last poll call|Echo reply received):\t+)\S+/g, `${now}`)
      // A device without a connection tries again after a random pause, so each reading may find it in either state.
      .replace('Connecting', chanceOf(`${address} ${now}`) < 0.5 ? 'Connect failed' : 'Connecting');
    const dated = quorum.stdout.replace(/(?<=^Date:.*)\d\d:\d\d:\d\d/m, `${now?.slice(11)}`);
    return { quorum: told(this.#renamed(dated)), device: { ...device, stdout: this.#renamed(status) } };
  }

  /** The sections of `look-node.sh`. The fake prints those of other scripts too, which the service would store with every reading. */
  readingOf(node: SimulatedNode): Sections {
    const { id, start } = this.bootOf(node);
    const uuid = id.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
    const { cluster } = this.fakes;
    return {
      ...this.toolsOf(node),
      ...(cluster.down.size > 0 && { membershipLog: cluster.membershipLogOf(node.fake) }),
      hold: told(node.fake.handOver.isHeld ? 'brief\n' : ''),
      ownAddresses: told(`${node.address} \n`),
      boot: told(`${uuid} ${((this.clock.now() - start) / SECOND_MS).toFixed(2)}\n`),
    };
  }

  protected async run(node: SimulatedNode, ...call: ScriptCall): Promise<ToolOutput> {
    const [{ name }, [nonce = '']] = call;
    return name === 'look-node.sh' ? told(report(this.readingOf(node), nonce)) : await this.askFake(node, ...call);
  }

  protected async askFake(node: SimulatedNode, ...call: ScriptCall): Promise<ToolOutput> {
    const [{ name }, args] = call;
    this.#updateConnections();
    this.fakes.printed.set(node.fake.address, this.sectionsOf(node, name, args));
    const output = await runOnFake(this.fakes, 'node', node.fake.address, ...call);
    if (node.fake.runsDevice) this.#dial(node, node.qnetd ?? this.fleet.qnetdAt(...nextPlaceOf(node.fake)));
    else this.#dial(node, null);
    return { ...output, stdout: this.#renamed(output.stdout) };
  }

  /** What a script prints in addition to the fake's output, or instead of it. */
  protected sectionsOf(node: SimulatedNode, script: string, args: readonly string[]): Sections {
    if (script === 'look-journal.sh')
      return { journal: told(printJournal({ ...node, clockAheadMs: 0 }, args.at(-2) ?? '', Number(args.at(-1)))) };
    return { ...this.readingOf(node), machine: told(`${sha256(node.address).slice(0, 32)}\n`) };
  }

  /** Whether its qnetd would refuse its certificate at a handshake. */
  protected isRefused(_node: SimulatedNode): boolean {
    return false;
  }

  protected bootOf({ boots }: SimulatedNode): Boot {
    return boots.at(-1) as Boot;
  }

  protected newBoot(agoMs: number): Boot {
    return new Boot(randomBytes(16).toString('hex'), this.clock.now() - agoMs, () => this.clock.now());
  }

  #renamed(text: string): string {
    return text
      .replace(/(?<=Ring ID:\s+\d\.)\w+/g, this.ring.toString(16))
      .replace(FAKE_NAME, this.name)
      .replaceAll(addressOf(1).slice(0, -1), this.#network);
  }

  #makeNode(id: 1 | 2): SimulatedNode {
    const fake = this.fakes.cluster.node(addressOf(id));
    fake.config = this.#renamed(fake.config);
    const node: SimulatedNode = {
      id,
      fake,
      address: `${this.#network}${id}`,
      boots: [this.newBoot(12 * DAY_MS)],
      qnetd: null,
      isCutOff: false,
      run: (...call) => this.run(node, ...call),
    };
    return node;
  }

  #dial(node: SimulatedNode, qnetd: Qnetd | null): void {
    const before = node.qnetd;
    node.qnetd = qnetd;
    if (this.nodes.every((each) => each.qnetd !== before)) before?.clusters.delete(this);
    qnetd?.clusters.add(this);
  }

  /** qnetd checks a certificate only at the handshake, so an open connection outlasts a revocation. */
  #isConnected(node: SimulatedNode): boolean {
    const { address, qnetd, isCutOff, boots, fake } = node;
    const isReached = qnetd !== null && qnetd.isRunning && !isCutOff && !qnetd.arbiter.isLostTo(chanceOf(address));
    const starts = `${boots.length} ${fake.restarts} ${qnetd?.starts}`;
    if (!isReached || (this.#connections.get(node) !== starts && this.isRefused(node))) this.#connections.delete(node);
    else this.#connections.set(node, starts);
    return this.#connections.has(node);
  }

  /** Tells the fakes which devices have no connection now. */
  #updateConnections(): void {
    const { cluster } = this.fakes;
    const lost = this.nodes.filter((node) => !this.#isConnected(node) && node.qnetd !== null);
    cluster.arbiterIsDown = lost.length === this.nodes.length;
    for (const ids of [cluster.unconnected, cluster.disconnected]) ids.clear();
    if (!cluster.arbiterIsDown) for (const { id } of lost) cluster.unconnected.add(id);
  }
}
