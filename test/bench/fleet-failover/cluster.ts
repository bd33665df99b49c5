import { setTimeout as wait } from 'node:timers/promises';
import type { HostAddress } from '../../../src/kernel/names.ts';
import { DAY_MS, instant } from '../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import type { SshTarget } from '../../../src/platform/ssh/ssh.ts';
import { sha256, told, type FakeNode } from '../../features/fake-cluster.ts';
import { FakeHosts } from '../../features/fake-hosts.ts';
import { addressOf, NODES_OF_ONE } from '../readings/fleet.ts';
import { costOf, type Costs } from './costs.ts';
import type { ScriptCall, SimulatedHost } from './ssh-server.ts';

/** What all simulated hosts share. */
export interface Surroundings {
  /** null while the fleet is set up, when hosts answer at once. */
  costs: Costs | null;
  isServing(place: string): boolean;
}

export interface ClusterState {
  readonly nodes: readonly FakeNode[];
  readonly dialled: readonly string[];
}

/** Where a device that starts now connects to, as `HOST:PORT`. */
const nextPlaceOf = ({ handOver: { side }, config }: FakeNode): string =>
  side?.split(' ').slice(0, 2).join(':') ?? `${/\bhost: (\S+)/.exec(config)?.[1]}:${/\bport: (\d+)/.exec(config)?.[1]}`;

/** Two fake nodes of the feature tests, whose devices dial a certain host, and whose scripts take time. */
export class SimulatedCluster {
  readonly hosts: readonly SimulatedHost[];
  readings = 0;
  readonly #fakes = new FakeHosts(NODES_OF_ONE, { now: () => instant(Date.now()) });
  readonly #world: Surroundings;
  /** For each node; empty while its device does not run. */
  readonly #dialled: string[];

  constructor(number: number, world: Surroundings, saved?: ClusterState) {
    const { nodes } = this.#fakes.cluster;
    this.#world = world;
    this.#dialled = nodes.map((_, index) => saved?.dialled[index] ?? '');
    this.hosts = nodes.map((node, index) => {
      Object.assign(node, saved?.nodes[index]);
      const address = addressOf(number + 1, node.id);
      return { address, logIn: () => this.#spend('login'), run: (call) => this.#run(node, address, call) };
    });
  }

  get state(): ClusterState {
    return { nodes: this.#fakes.cluster.nodes, dialled: this.#dialled };
  }

  get hasVote(): boolean {
    return this.#dialled.every((place) => this.#world.isServing(place));
  }

  dials(place: string): boolean {
    return this.#dialled.every((own) => own === place);
  }

  async #spend(name: string): Promise<void> {
    await wait(costOf(this.#world.costs?.node, name));
  }

  async #run(node: FakeNode, address: string, { script, args, payload }: ScriptCall): Promise<ToolOutput> {
    await this.#spend(script.name);
    if (script.name === 'look-node.sh') this.readings += 1;
    const [fakes, index] = [this.#fakes, node.id - 1];
    const place = this.#dialled[index] ?? '';
    const { cluster } = fakes;
    cluster.arbiterIsDown = place !== '' && !this.#world.isServing(place);
    const { device } = cluster.viewOf(node);
    const state = Math.random() < 0.5 ? 'Connecting' : 'Connect failed';
    const stdout = device.stdout.replace(/(QNetd host:\s+)\S+/, `$1${place}`).replace('Connecting', state);
    fakes.printed.set(node.address, {
      machine: told(`${sha256(address).slice(0, 32)}\n`),
      device: { ...device, stdout },
    });
    const target = { address: node.address as HostAddress } as SshTarget;
    await using connection = await fakes.connect(target, { deadlineMs: DAY_MS });
    const output = await connection.script(script, args, { timeoutMs: DAY_MS, payload });
    fakes.calls.length = 0;
    this.#dialled[index] = node.runsDevice ? place || nextPlaceOf(node) : '';
    return output;
  }
}
