import { Injectable } from '@nestjs/common';
import type { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { isStandby } from '../../inventory/arbiters/ensure-instance.ts';
import type { Cluster } from '../../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { forbidden, notFound } from '../../kernel/refusal.ts';
import { EVERYTHING, type Scope } from '../../kernel/scope.ts';
import type { Session } from '../../platform/database/database.ts';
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

/** Works out which jobs a move campaign consists of. */
@Injectable()
export class PlanMove {
  constructor(
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
  ) {}

  async demandPossible(session: Session, scope: Scope, { toArbiterId }: NewMove): Promise<void> {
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
    const arbiter = await this.destination(session, toArbiterId);
    const there = await this.arbiters.instancesOf(session, EVERYTHING, arbiter.id);
    const ownerThere = ({ customerId }: Cluster): string | null =>
      arbiter.isolation === 'per-customer' || there.some((own) => own.customerId === customerId) ? customerId : null;
    const [instances, firewalls]: [MemberTarget[], MemberTarget[]] = [[], []];
    for (const [customerId, arriving] of Map.groupBy(clusters, ownerThere)) {
      const place = { arbiterId: arbiter.id, customerId };
      const present = there.find((instance) => instance.customerId === customerId);
      if (present?.state !== 'prepared') instances.push(instanceTarget(place));
      const former = await this.instancesOf(session, arriving);
      const closed = former.filter(({ firewalled }) => firewalled);
      const admit = [...new Set([...closed, ...(present ? [present] : [])].flatMap((instance) => instance.admit))];
      // A firewall was chosen for these clusters only. It must not be imposed on others that will share the port.
      const suitsAll =
        present?.firewalled || (closed.length === former.length && !(await this.isInUse(session, present)));
      if (closed.length > 0 && suitsAll) firewalls.push(instanceTarget(place, { admit }));
    }
    // The ports are closed last, when it is known from which addresses the nodes really connect.
    return [
      ['instances', instances],
      ['clusters', moved],
      ['firewalls', firewalls],
    ];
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
