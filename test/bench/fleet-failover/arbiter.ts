import { basename } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { revokedNickname } from '../../../src/corosync/qnetd/nss.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import { DONE, FakeCluster, refusing, sha256, told } from '../../features/fake-cluster.ts';
import { report } from '../../unit/corosync/facts/frames.ts';
import { linesOf } from '../../unit/corosync/tools/print-ss.ts';
import { NODES_OF_ONE } from '../readings/fleet.ts';
import type { Surroundings } from './cluster.ts';
import { costOf } from './costs.ts';
import { Slots } from './slots.ts';
import type { ScriptCall, SimulatedHost } from './ssh-server.ts';

const CORES = 2;
/** As in `change.sh`. */
const LOCK_WAIT_MS = 20_000;
/** An estimate for each further qnetd in one reading: it answers two questions on its socket. */
const READING_MS_PER_QNETD = 0.5;

export interface ArbiterState {
  /** The name of each qnetd's database, by its port. */
  readonly databases: Map<string, string>;
  readonly running: Set<string>;
}

type Tools = Record<'status' | 'clients', ToolOutput>;

const TEMPLATE = new FakeCluster(NODES_OF_ONE);
for (const node of TEMPLATE.nodes) Object.assign(node, { runsDevice: true, instance: 'used' });
const [USED, UNUSED] = [TEMPLATE.arbiterView('used'), TEMPLATE.arbiterView('unused')];
const STOPPED: ToolOutput = {
  exitCode: 3,
  stdout: '',
  stderr: "corosync-qnetd-tool: Can't connect to qnetd socket (is QNetd running?): No such file or directory\n",
};

/** A host with two cores and a qnetd for each customer. Its changes take turns under one lock, as on a real one. */
export class SimulatedArbiter implements SimulatedHost {
  readonly address: string;
  readonly state: ArbiterState;
  /** How long the lock was held in all, and the longest wait for it. */
  readonly lockMs = { held: 0, longestWait: 0 };
  /** How long the installation of qnetd takes; 0 once it is installed. */
  installMs = 0;
  readonly #world: Surroundings;
  readonly #hasClients: (place: string) => boolean;
  readonly #cores = new Slots(CORES);
  readonly #lock = new Slots(1);
  /** The serials that each database refuses, one per line. If they were missing, the service would install them again every minute. */
  readonly #refused = new Map<string, string>();

  constructor(address: string, world: Surroundings, hasClients: (place: string) => boolean, saved?: ArbiterState) {
    this.address = address;
    this.state = saved ?? { databases: new Map(), running: new Set() };
    this.#world = world;
    this.#hasClients = hasClients;
  }

  logIn(): Promise<void> {
    return this.#spend('login');
  }

  async run({ script: { name }, args }: ScriptCall): Promise<ToolOutput> {
    if (!/^(cluster|instance|arbiter)-/.test(args[0] ?? '')) {
      await this.#spend(name, args.length * READING_MS_PER_QNETD);
      if (name === 'look-refusals.sh') return told(this.#refused.get(args[0] ?? '') ?? '');
      return told(report(this.#read(name, args.slice(2)), args[0] ?? ''));
    }
    const askedAt = performance.now();
    return this.#lock.use(async () => {
      const lockedAt = performance.now();
      this.lockMs.longestWait = Math.max(this.lockMs.longestWait, lockedAt - askedAt);
      if (lockedAt - askedAt > LOCK_WAIT_MS) return refusing('change_in_progress');
      await this.#spend(name);
      if (name === 'install-packages.sh') await this.#install();
      this.lockMs.held += performance.now() - lockedAt;
      return this.#change(name, args.slice(3));
    });
  }

  async #install(): Promise<void> {
    await wait(this.installMs);
    this.installMs = 0;
  }

  async #spend(name: string, moreMs = 0): Promise<void> {
    const { costs } = this.#world;
    if (costs) await this.#cores.use(() => wait(costOf(costs.arbiter, name) + moreMs));
  }

  #change(name: string, [first = '', second = '']: readonly string[]): ToolOutput {
    const { databases, running } = this.state;
    if (name === 'request-key.sh') return told(TEMPLATE.serverRequest);
    if (name === 'install-certificates.sh') databases.set(/\/(\d+)\//.exec(first)?.[1] ?? '', basename(first));
    if (name === 'distrust-certificate.sh')
      this.#refused.set(first, `${this.#refused.get(first) ?? ''}${second.replace(revokedNickname(''), '')}\n`);
    if (name === 'start-instance.sh') running.add(first);
    if (name === 'stop-instance.sh' || name === 'park-instance.sh') running.delete(first);
    return DONE;
  }

  #read(name: string, args: readonly string[]): Record<string, ToolOutput> {
    if (name === 'look-login.sh') return { user: told('0'), gate: told('\n') };
    if (name === 'look-standby.sh') return { copies: DONE };
    if (name === 'look-lines.sh')
      return linesOf(Object.fromEntries(args.slice(2).map((port) => [port, this.#toolsOf(port).clients.stdout])));
    if (name !== 'look-arbiter.sh') return this.#facts(args.at(-1) ?? '');
    const sections = args.flatMap((port) =>
      Object.entries(this.#toolsOf(port)).map(([tool, output]) => [`${tool}.${port}`, output] as const),
    );
    return Object.fromEntries(sections);
  }

  #toolsOf(port: string): Tools {
    if (!this.state.running.has(port)) return { status: STOPPED, clients: STOPPED };
    return this.#hasClients(`${this.address}:${port}`) ? USED : UNUSED;
  }

  #facts(port: string): Record<string, ToolOutput> {
    const database = this.state.databases.get(port);
    const [active, enabled] = this.state.running.has(port) ? ['active', 'enabled'] : ['inactive', 'disabled'];
    return {
      user: told('0\n'),
      clock: told(`${Date.now()}\n`),
      machine: told(`${sha256(this.address).slice(0, 32)}\n`),
      addresses: told(`2: eth0    inet ${this.address}/16 scope global eth0\n`),
      packages: told(this.installMs > 0 ? '' : 'corosync-qnetd installed 1.0\nlibnss3-tools installed 1.0\n'),
      space: told('Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda 9999999 1 9999998 1% /\n'),
      units: told(`Id=umpire-qnetd@${port}.service\nActiveState=${active}\nUnitFileState=${enabled}\n`),
      database: told(database ? `link ${database}\n` : 'absent\n'),
      certificates: told(''),
      signs: told(''),
      ...this.#toolsOf(port),
    };
  }
}
