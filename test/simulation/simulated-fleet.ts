import { setTimeout as pause } from 'node:timers/promises';
import { Fleet, type Site } from '../quiet/fleet.ts';
import type { Plan } from '../quiet/plan.ts';
import type { Condition, SampledSite } from '../quiet/record.ts';
import { Inventory } from './inventory.ts';
import type { Machine } from './model/machine.ts';
import { World } from './model/world.ts';
import type { Noise } from './readings.ts';
import { SimulatedService } from './simulated-service.ts';
import { SimulatedSsh } from './simulated-ssh.ts';
import type { Trace } from './trace.ts';

/** Of the first and the second node. They differ, so that no single offset corrects both. */
const CLOCKS_AHEAD_MS = [11_820_000, 2_830_000] as const;
/** Without the jobs that onboard them, the service finds the hosts in its next sweep, and then reads them. */
const FIRST_READINGS_MS = 120_000;

/** The real service, with the hosts of the model. */
export class SimulatedFleet extends Fleet<Machine> {
  readonly service: SimulatedService;
  readonly world: World;
  readonly ssh: SimulatedSsh;
  readonly inventory: Inventory;
  readonly #sampledSince = new Map<string, number>();

  /** @param directory an empty one, for the service's data */
  constructor(seed: number, plan: Plan, noise: Noise, directory: string, trace: Trace) {
    const world = new World(seed, plan.sites);
    super(world, plan);
    const ssh = new SimulatedSsh(world, noise, trace);
    this.world = world;
    this.ssh = ssh;
    this.service = new SimulatedService(seed, directory, ssh);
    this.inventory = new Inventory(world, this.service, ssh);
    world.arbiter.service = this.service;
    for (const { name } of plan.sites.filter(({ hasWrongClock }) => hasWrongClock))
      for (const index of [0, 1] as const) world.site(name).nodes[index].clockAheadMs = CLOCKS_AHEAD_MS[index];
  }

  /** A wrong clock is no condition here: no conformance check runs that could report it. */
  async install(): Promise<Condition[]> {
    await this.service.start();
    await this.inventory.addProvider([this.server, this.second]);
    for (const site of this.sites) await this.inventory.addSite(site);
    await pause(FIRST_READINGS_MS);
    return [];
  }

  /** Does over the API what the three commands do that a run needs. */
  async umpire(command = '', ...args: readonly string[]): Promise<string> {
    if (command === 'api') return this.#request(args);
    if (command === 'history') {
      const clusterId = this.inventory.clusterIds.get(args[0] ?? '');
      const { items } = await this.api<{ items: unknown }>('--all', 'GET', 'cluster-events', `clusterId=${clusterId}`);
      return JSON.stringify({ events: items });
    }
    if (command !== 'wait') throw new Error(`the simulation has no "umpire ${command}"`);
    // The length varies, or all sites would begin their events at the same moment of their readings.
    await pause(this.world.arbiter.between(10, 20));
    return '';
  }

  startSampling({ name }: Site): Promise<void> {
    this.#sampledSince.set(name, Date.now());
    return Promise.resolve();
  }

  samplesOf({ name }: Site): Promise<SampledSite | undefined> {
    const since = this.#sampledSince.get(name);
    if (since === undefined) return Promise.resolve(undefined);
    const nodes = this.world.site(name).nodes.map(({ name: node, changes }) => {
      const sampled = changes.slice(changes.findLastIndex(({ at }) => at <= since));
      return [node, sampled.map((change) => ({ ...change, at: Math.max(change.at, since) }))] as const;
    });
    return Promise.resolve({ until: Date.now(), nodes: Object.fromEntries(nodes) });
  }

  #request(args: readonly string[]): Promise<string> {
    const wantsAll = args[0] === '--all';
    const [method = '', path = '', ...pairs] = args.slice(wantsAll ? 1 : 0);
    const fields = Object.fromEntries(pairs.map((pair) => pair.split('='))) as Record<string, string>;
    if (method !== 'GET') {
      // As in `umpire api`, a value after `:=` is JSON.
      const body = Object.entries(fields).map(([name, text]) =>
        name.endsWith(':') ? [name.slice(0, -1), JSON.parse(text) as unknown] : [name, text],
      );
      return this.service.ask(method, path, Object.fromEntries(body) as object);
    }
    const query = new URLSearchParams({ ...fields, ...(wantsAll && { limit: '500' }) });
    return this.service.ask(method, `${path}?${query.toString()}`);
  }
}
