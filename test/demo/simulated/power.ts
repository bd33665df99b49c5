import { SECOND_MS } from '../../../src/kernel/time.ts';
import { NODES, type NodeNumber, type SimulatedSite } from '../../features/pictures/simulated-site.ts';

/**
 * Proxmox VE takes two to three minutes. This is usually before Umpire's first reading, so the visitor need not wait for the second.
 * A start within two seconds of the failure would count as a migration, and the nodes round it to whole seconds.
 */
const HA_MS = 5 * SECOND_MS;

export interface PowerSwitch {
  /** Stays the same for as long as the label does. */
  readonly id: string;
  readonly label: string;
  flip(): void;
}

/** The power of the simulated nodes, and HA's answer to its loss. */
export class Power {
  readonly #sites: readonly SimulatedSite[];
  readonly #recoveries = new Map<SimulatedSite, NodeJS.Timeout>();

  constructor(sites: readonly SimulatedSite[]) {
    this.#sites = sites;
  }

  /** The simulated journals cannot tell of a lost quorum, so only one node of a cluster with a vote can be off. */
  get switches(): PowerSwitch[] {
    return this.#sites.flatMap((site) => {
      const { down, nodes } = site.hosts.cluster;
      const off = NODES.find((id) => down.has(id));
      if (off) return this.#switchOf(site, off, 'Switch on', () => this.#switchOn(site, off));
      if (!nodes.every(({ runsDevice }) => runsDevice)) return [];
      return NODES.map((id) => this.#switchOf(site, id, 'Cut the power of', () => this.#cut(site, id)));
    });
  }

  #switchOf(site: SimulatedSite, id: NodeNumber, action: string, flip: () => void): PowerSwitch {
    const label = `${site.plan.customer} / ${site.plan.name}: ${action} ${site.nameOf(id)}`;
    return { id: label.replace(/\W+/g, '-'), label, flip };
  }

  #cut(site: SimulatedSite, id: NodeNumber): void {
    site.switchOff(id, 'crash');
    this.#recoveries.set(site, setTimeout(() => site.recoverGuests(id), HA_MS).unref());
  }

  #switchOn(site: SimulatedSite, id: NodeNumber): void {
    clearTimeout(this.#recoveries.get(site));
    site.switchOn(id);
    site.returnGuests();
  }
}
