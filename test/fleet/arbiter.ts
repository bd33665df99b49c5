import { basename } from 'node:path';
import { STOCK_INSTANCE } from '../../src/corosync/qnetd/instance-place.ts';
import type { Clock } from '../../src/kernel/time.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import { clientsDigest } from '../features/fake-arbiter.ts';
import { ARBITER_ADDRESS, DONE, FakeCluster, sha256, told } from '../features/fake-cluster.ts';
import { FakeHosts } from '../features/fake-hosts.ts';
import { HEARTBEAT_MS } from '../simulation/model/qnetd.ts';
import { ARBITER_SECTIONS, DROP, INSTANCE_SECTIONS, port, rulesetOf, source } from '../unit/conformance/rules/seen.ts';
import { report } from '../unit/corosync/facts/frames.ts';
import { linesOf } from '../unit/corosync/tools/print-ss.ts';
import type { SimulatedCluster } from './cluster.ts';
import { NssDatabases, runOnFake, type ScriptCall, type Sections, type SimulatedHost } from './host.ts';

export const STOCK_PORT = 5403;
/** Devices reconnect within this time. */
const RECONNECT_MS = 8_000;

const STATUS = new FakeCluster(2).arbiterView().status.stdout;
const STOPPED: ToolOutput = {
  exitCode: 3,
  stdout: '',
  stderr: "corosync-qnetd-tool: Can't connect to qnetd socket (is QNetd running?): No such file or directory\n",
};

const asNumber = (serial: string): bigint => BigInt(`0x${serial}`);

/** Scripts name a customer's qnetd by its port, alone or in a path. */
const portIn = (args: readonly string[]): number =>
  Number(/[ /](\d{4})(?=[ /]|$)/.exec(` ${args.join(' ')}`)?.[1] ?? STOCK_PORT);

/** One qnetd: the fake arbiter of the feature tests, with any number of clusters. */
export class Qnetd {
  readonly arbiter: SimulatedArbiter;
  readonly port: number;
  /** Those whose devices dial it. */
  readonly clusters = new Set<SimulatedCluster>();
  isRunning = false;
  /** Each one ends its connections. */
  starts = 0;
  #hasDatabase = false;
  readonly #clock: Clock;
  readonly #fakes: FakeHosts;
  readonly #databases = new NssDatabases();

  constructor(arbiter: SimulatedArbiter, ownPort: number, clock: Clock) {
    this.arbiter = arbiter;
    this.port = ownPort;
    this.#clock = clock;
    this.#fakes = new FakeHosts(2, clock);
  }

  /** What `corosync-qnetd-tool` prints. */
  get tools(): Record<'status' | 'clients', ToolOutput> {
    if (!this.isRunning) return { status: STOPPED, clients: STOPPED };
    const list = [...this.clusters].map(({ clients }) => clients).join('');
    const countOf = (start: RegExp): string => String(list.match(start)?.length ?? 0);
    const status = STATUS.replace(/(?<=Connected clients:\s+)\d+/, countOf(/^ +Node ID/gm));
    return {
      status: told(status.replace(/(?<=Connected clusters:\s+)\d+/, countOf(/^Cluster/gm))),
      clients: told(list),
    };
  }

  /** As if a job had prepared it. */
  prepare(): this {
    this.#hasDatabase = true;
    this.isRunning = true;
    return this;
  }

  refuses(serial: string): boolean {
    const { distrusted, revocations } = this.#fakes.cluster;
    const listed = revocations?.entries.map((entry) => entry.serial) ?? [];
    const refused = [...listed, ...[...distrusted].map((nickname) => nickname.replace('umpire-revoked-', ''))];
    return refused.map(asNumber).includes(asNumber(serial));
  }

  async run(...[script, args, options]: ScriptCall): Promise<ToolOutput> {
    const { cluster, printed } = this.#fakes;
    this.#databases.store(args, options);
    if (script.name === 'install-certificates.sh') {
      cluster.qnetd.database = basename(args[3] ?? '');
      this.#hasDatabase = true;
      return DONE;
    }
    if (script.name === 'try-instance.sh') return DONE;
    if (/^start-instance|-qnetd-database/.test(script.name)) this.starts += 1;
    if (/^(start|stop|park)-instance\.sh$/.test(script.name)) {
      this.isRunning = script.name === 'start-instance.sh';
      return DONE;
    }
    cluster.databases.set(ARBITER_ADDRESS, this.#databases.listOf(cluster.qnetd.database));
    const settings = script.name.startsWith('look-conformance-') && this.#settings();
    printed.set(ARBITER_ADDRESS, { ...this.#facts(), ...settings, ...this.tools });
    // The fake compares the clients of its own cluster, which is none of the fleet's.
    const own = script.name.endsWith('-qnetd-database.sh') ? args.with(5, clientsDigest(cluster)) : args;
    return await runOnFake(this.#fakes, 'arbiter', ARBITER_ADDRESS, script, own, options);
  }

  #facts(): Sections {
    const { address, hasPackages } = this.arbiter;
    const unit = this.port === STOCK_PORT ? STOCK_INSTANCE.unit : `umpire-qnetd@${this.port}.service`;
    return {
      machine: told(`${sha256(address).slice(0, 32)}\n`),
      addresses: told(`2: eth0    inet ${address}/16 scope global eth0\n`),
      ...(!hasPackages && { packages: told('') }),
      ...(!this.isRunning && { units: told(`Id=${unit}\nActiveState=inactive\nUnitFileState=disabled\n`) }),
      ...(!this.#hasDatabase && { database: told('absent\n') }),
    };
  }

  /** Those of a conformant arbiter, which only the nodes can reach. */
  #settings(): Sections {
    const addresses = [...this.clusters].flatMap(({ nodes }) => nodes.map(({ address }) => address));
    const ruleset = rulesetOf([
      [port(this.port), source('!=', { set: addresses }), DROP],
      [{ match: { op: '==', left: { meta: { key: 'nfproto' } }, right: 'ipv6' } }, port(this.port), DROP],
    ]);
    const clock = told(`${this.#clock.now()}\n`);
    return { ...INSTANCE_SECTIONS, ...ARBITER_SECTIONS, clock, ruleset: told(ruleset) };
  }
}

/** A host with one shared qnetd, or with one for each customer. */
export class SimulatedArbiter implements SimulatedHost {
  readonly address: string;
  /** By port. */
  readonly qnetds = new Map<number, Qnetd>();
  hasPackages = true;
  readonly #clock: Clock;
  #offAt = Infinity;
  #onAt = Infinity;

  constructor(address: string, clock: Clock) {
    this.address = address;
    this.#clock = clock;
  }

  get isOff(): boolean {
    return this.#offAt < Infinity && this.#onAt === Infinity;
  }

  qnetdOn(number: number): Qnetd {
    return this.qnetds.getOrInsertComputed(number, () => new Qnetd(this, number, this.#clock));
  }

  powerOff(): void {
    [this.#offAt, this.#onAt] = [this.#clock.now(), Infinity];
  }

  powerOn(): void {
    this.#onAt = this.#clock.now();
  }

  /**
   * A device gives up when its previous heartbeat has had no reply, and reconnects with a later attempt.
   * @param phase where the device is in these cycles, between 0 and 1
   */
  isLostTo(phase: number): boolean {
    const now = this.#clock.now();
    return this.#offAt + HEARTBEAT_MS * (1 + phase) <= now && now < this.#onAt + RECONNECT_MS * phase;
  }

  async run(...call: ScriptCall): Promise<ToolOutput> {
    const [{ name }, args] = call;
    const sections = this.#read(name, args.slice(2));
    if (sections) return told(report(sections, args[0] ?? ''));
    if (!name.endsWith('-packages.sh')) return await this.qnetdOn(portIn(args)).run(...call);
    this.hasPackages ||= name === 'install-packages.sh';
    return DONE;
  }

  /** The readings that are about the whole host, or several qnetds. */
  #read(script: string, args: readonly string[]): Sections | null {
    const toolsOf = (key: string): Qnetd['tools'] => this.qnetdOn(portIn([key])).tools;
    if (script === 'history-mark.sh') return { mark: told('\n') };
    if (script === 'look-lines.sh')
      return linesOf(Object.fromEntries(args.slice(2).map((key) => [key, toolsOf(key).clients.stdout])));
    if (script !== 'look-arbiter.sh') return null;
    return Object.fromEntries(
      args.flatMap((key) => Object.entries(toolsOf(key)).map(([tool, output]) => [`${tool}.${key}`, output])),
    );
  }
}
