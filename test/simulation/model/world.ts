import type { LabControls } from '../../lab/controls.ts';
import { Arbiter } from './arbiter.ts';
import type { Machine } from './machine.ts';
import type { Node } from './node.ts';
import { Site, type SiteSettings } from './site.ts';
import { repeat } from './time.ts';

export const STEP_MS = 100;

/** Two arbiters and their sites. They go on by themselves for as long as timers fire. */
export class World implements LabControls<Machine> {
  readonly seed: number;
  readonly arbiter: Arbiter;
  readonly spareArbiter: Arbiter;
  readonly sites: readonly Site[];
  readonly nodes: readonly Node[];
  readonly network = {
    setPort: (router: string, state: 'up' | 'cut'): Promise<void> => {
      this.site(router.replace(/-gw$/, '')).hasLine = state === 'up';
      return Promise.resolve();
    },
  };

  constructor(seed: number, sites: readonly SiteSettings[]) {
    this.seed = seed;
    this.arbiter = new Arbiter(seed, 'arbiter', '10.77.0.2');
    this.spareArbiter = new Arbiter(seed, 'spare', '10.77.0.3');
    this.sites = sites.map((settings, index) => new Site(this, index + 1, settings));
    this.nodes = this.sites.flatMap(({ nodes }) => nodes);
    repeat(STEP_MS, () => this.#step());
  }

  host(name: string): Machine {
    return named([this.arbiter, this.spareArbiter, ...this.nodes], name);
  }

  site(name: string): Site {
    return named(this.sites, name);
  }

  partition(one: readonly string[], other: readonly string[]): Promise<void> {
    return this.#connect(one, other, false);
  }

  rejoin(one: readonly string[], other: readonly string[]): Promise<void> {
    return this.#connect(one, other, true);
  }

  /** The model knows two partitions: between the nodes of a site, and between both of them and the rest. */
  #connect(one: readonly string[], other: readonly string[], isConnected: boolean): Promise<void> {
    const { site, peer } = named(this.nodes, one[0] ?? '');
    if (one.includes(peer.name)) site.hasLine = isConnected;
    else if (other.join() === peer.name) site.hasLink = isConnected;
    else throw new Error(`the model cannot part ${one.join(', ')} from ${other.join(', ')}`);
    return Promise.resolve();
  }

  #step(): void {
    for (const site of this.sites) site.step();
    for (const { qnetds } of [this.arbiter, this.spareArbiter]) for (const qnetd of qnetds.values()) qnetd.step();
    for (const site of this.sites) site.countVotes();
  }
}

const named = <Item extends { readonly name: string }>(items: readonly Item[], name: string): Item => {
  const item = items.find((one) => one.name === name);
  if (item === undefined) throw new Error(`the model has no ${name}`);
  return item;
};
