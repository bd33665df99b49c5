import { SECOND_MS } from '../../../src/kernel/time.ts';
import type { SimulatedNode } from '../../fleet/cluster.ts';
import type { ProxmoxCluster } from '../../fleet/proxmox-cluster.ts';
import type { DemoEvent, EventSource } from './event.ts';

/**
 * Proxmox VE takes two to three minutes. This is usually before Umpire's first reading, so the visitor need not wait for the second.
 * A start within two seconds of the failure would count as a migration, and the nodes round it to whole seconds.
 */
const HA_MS = 5 * SECOND_MS;

/** The power of the simulated nodes, and HA's answer to its loss. */
export class Power implements EventSource {
  readonly title = 'Power';
  readonly #sites: readonly ProxmoxCluster[];
  readonly #recoveries = new Map<ProxmoxCluster, NodeJS.Timeout>();

  constructor(sites: readonly ProxmoxCluster[]) {
    this.#sites = sites;
  }

  /** The simulated journals cannot tell of a lost quorum, so only one node of a cluster with a vote can be off. */
  events(): DemoEvent[] {
    return this.#sites.flatMap((site) => {
      const off = site.nodes.find((node) => site.isOff(node));
      if (off) return this.#switchOf(site, off, 'Switch on', () => this.#switchOn(site, off));
      if (site.nodes.some(({ qnetd }) => qnetd === null)) return [];
      return site.nodes.map((node) => this.#switchOf(site, node, 'Cut the power of', () => this.#cut(site, node)));
    });
  }

  #switchOf(site: ProxmoxCluster, node: SimulatedNode, action: string, flip: () => void): DemoEvent {
    const label = `${site.plan.customer} / ${site.plan.name}: ${action} ${site.nameOf(node)}`;
    const cause = (): string => {
      flip();
      return '/';
    };
    return { label, cause };
  }

  #cut(site: ProxmoxCluster, node: SimulatedNode): void {
    site.switchOff(node, 'crash');
    this.#recoveries.set(site, setTimeout(() => site.recoverGuests(node), HA_MS).unref());
  }

  #switchOn(site: ProxmoxCluster, node: SimulatedNode): void {
    clearTimeout(this.#recoveries.get(site));
    site.switchOn(node);
    site.returnGuests();
  }
}
