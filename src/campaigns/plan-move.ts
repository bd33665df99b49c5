import { Injectable } from '@nestjs/common';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { isStandby } from '../inventory/arbiters/ensure-instance.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import { forbidden, notFound } from '../kernel/refusal.ts';
import { EVERYTHING, type Scope } from '../kernel/scope.ts';
import type { Session } from '../platform/database/database.ts';
import type { NewMove } from './campaigns.schema.ts';
import type { MemberTarget, Phases } from './members.ts';

/** A qnetd instance as the target of a campaign. */
export const instanceTarget = (
  { arbiterId, customerId }: Pick<QnetdInstance, 'arbiterId' | 'customerId'>,
  options: Readonly<Record<string, unknown>> = {},
): MemberTarget => ({
  clusterId: null,
  arbiterId,
  customerId,
  options: customerId === null ? options : { ...options, customerId },
});

/** A qnetd that clusters move to. */
interface Arrival {
  readonly place: Pick<QnetdInstance, 'arbiterId' | 'customerId'>;
  readonly isPrepared: boolean;
  /** Those of the clusters that come from a port with a firewall. */
  readonly firewalled: readonly Cluster[];
  /** Whether the campaign gives its port a firewall, and the declared addresses for that. */
  readonly isClosed: boolean;
  readonly admit: readonly string[];
}

/** Works out which jobs a move campaign consists of. */
@Injectable()
export class PlanMove {
  constructor(
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
  ) {}

  async requirePossible(session: Session, scope: Scope, { toArbiterId }: NewMove): Promise<void> {
    if (scope.kind === 'customer')
      throw forbidden('forbidden', {
        detail: 'A move changes arbiters, which belong to the provider. Use a token of the provider.',
      });
    if (toArbiterId !== undefined) await this.destination(session, toArbiterId);
  }

  async phases(session: Session, { toArbiterId, options }: NewMove, clusters: readonly Cluster[]): Promise<Phases> {
    const moved = clusters.map(({ id: clusterId, customerId, arbiterId }) => ({
      clusterId,
      customerId,
      // A vote that is lost there must stop the campaign.
      arbiterId: toArbiterId ?? arbiterId,
      options: { ...options, toArbiterId },
    }));
    if (toArbiterId === undefined) return [['clusters', moved]];
    const arrivals = await this.arrivals(session, toArbiterId, clusters);
    const instances = arrivals.filter(({ isPrepared }) => !isPrepared).map(({ place }) => instanceTarget(place));
    const firewalls = arrivals
      .filter(({ isClosed }) => isClosed)
      .map(({ place, admit }) => instanceTarget(place, { admit }));
    // The ports are closed last, when it is known from which addresses the nodes really connect.
    return [
      ['instances', instances],
      ['clusters', moved],
      ['firewalls', firewalls],
    ];
  }

  /** About the clusters whose firewall is not taken along. */
  async warnings(session: Session, { toArbiterId }: NewMove, clusters: readonly Cluster[]): Promise<Finding[]> {
    const arrivals = toArbiterId === undefined ? [] : await this.arrivals(session, toArbiterId, clusters);
    return arrivals
      .flatMap(({ isClosed, firewalled }) => (isClosed ? [] : firewalled))
      .map(({ name }) => warning('firewall_not_moved', name, { reason: 'port-shared' }));
  }

  private async arrivals(session: Session, toArbiterId: string, clusters: readonly Cluster[]): Promise<Arrival[]> {
    const arbiter = await this.destination(session, toArbiterId);
    const there = await this.arbiters.instancesOf(session, EVERYTHING, arbiter.id);
    const ownerThere = ({ customerId }: Cluster): string | null =>
      arbiter.isolation === 'per-customer' || there.some((own) => own.customerId === customerId) ? customerId : null;
    const arrivals: Arrival[] = [];
    for (const [customerId, arriving] of Map.groupBy(clusters, ownerThere)) {
      const present = there.find((instance) => instance.customerId === customerId);
      const former = await this.instancesOf(session, arriving);
      const closed = former.filter(({ firewalled }) => firewalled);
      // A firewall was chosen for these clusters only. It must not be imposed on others that will share the port.
      const suitsAll =
        present?.firewalled || (closed.length === former.length && !(await this.isInUse(session, present)));
      arrivals.push({
        place: { arbiterId: arbiter.id, customerId },
        isPrepared: present?.state === 'prepared',
        firewalled: arriving.filter(({ instanceId }) => closed.some(({ id }) => id === instanceId)),
        isClosed: closed.length > 0 && suitsAll,
        admit: [...new Set([...closed, ...(present ? [present] : [])].flatMap((instance) => instance.admit))],
      });
    }
    return arrivals;
  }

  private async isInUse(session: Session, instance: QnetdInstance | undefined): Promise<boolean> {
    const served = instance ? await this.clusters.ofInstance(session, EVERYTHING, instance.id) : [];
    return served.some(({ state }) => state === 'onboarded');
  }

  private async instancesOf(session: Session, clusters: readonly Cluster[]): Promise<QnetdInstance[]> {
    const instances: QnetdInstance[] = [];
    for (const id of new Set(clusters.map(({ instanceId }) => instanceId))) {
      const instance = await this.arbiters.findInstance(session, id);
      if (instance) instances.push(instance);
    }
    return instances;
  }

  private async destination(session: Session, id: string): Promise<Arbiter> {
    const arbiter = await this.arbiters.find(session, EVERYTHING, id);
    if (!arbiter) throw notFound('arbiter');
    if (arbiter.standbyFor !== null) throw isStandby(arbiter.name);
    return arbiter;
  }
}
