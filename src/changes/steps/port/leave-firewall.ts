import { Injectable } from '@nestjs/common';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { clusterOf, type JobTarget } from '../../engine/job-kind.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import { isAllowed, withLastStages, type Plan, type Stage } from '../../rules/jobs/plan.ts';
import { DecideAdmitted } from './decide-admitted.ts';
import { FirewallRules, addressesToAdmit } from './firewall.ts';
import { addressesToRemove, rangesToMove, type FormerAddresses } from './rules/leaving.ts';
import type { QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';
import { isWithin, standardRanges } from '../../../kernel/ip-range.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { PortFirewalls } from '../../../votes/evaluate/port-firewalls.ts';
import { admitCommand } from '../../../votes/rules/firewall/port-firewall.ts';
import { NewestViews } from '../../../votes/store/newest-views.ts';

/** Adds to the plan of a job what it means for a port's firewall that nodes stop using the port. */
@Injectable()
export class LeaveFirewall {
  constructor(
    private readonly views: NewestViews,
    private readonly firewalls: PortFirewalls,
  ) {}

  /**
   * For a job after which the cluster uses this qnetd with these nodes. A move closes no port: that may shut out other clusters, and it is
   * not known yet from which addresses the nodes will arrive there (invariant 34).
   */
  async afterChange(plan: Plan, target: JobTarget, to: QnetdInstance, nodes: readonly SeenNode[]): Promise<Plan> {
    if (!isAllowed(plan) || !target.instance.firewalled) return plan;
    if (to.id === target.instance.id) return withLastStages(plan, await this.removal(target, nodes));
    const isLost = !to.firewalled && clusterOf(target).state === 'onboarded';
    const findings = isLost ? [...plan.findings, await this.notMoved(target, to)] : plan.findings;
    return withLastStages({ ...plan, findings }, await this.removal(target, []));
  }

  async afterOffboarding(plan: Plan, target: JobTarget): Promise<Plan> {
    const isNeeded = isAllowed(plan) && target.instance.firewalled && clusterOf(target).state === 'onboarded';
    return isNeeded ? withLastStages(plan, await this.removal(target, [])) : plan;
  }

  private async removal(target: JobTarget, staying: readonly SeenNode[]): Promise<Stage> {
    const leaving = clusterOf(target).nodes.filter(({ id }) => !staying.some((node) => node.id === id));
    if (leaving.length === 0) return [];
    const needed = addressesToAdmit(staying);
    const unneeded = (addresses: readonly string[]) =>
      standardRanges(addresses).filter((one) => !isWithin(one, needed));
    const reported = await Promise.all(leaving.map((node) => this.views.addressesOf(node)));
    const own = unneeded([...leaving.map(({ address }) => address), ...reported.flat()]);
    const translated = unneeded(waysIn(leaving)).filter((address) => !own.includes(address));
    return [removeFromFirewall(target.arbiter.name, target.arbiter.id, { own, translated })];
  }

  private async notMoved(target: JobTarget, to: QnetdInstance): Promise<Finding> {
    const { name, nodes } = clusterOf(target);
    const firewall = await this.firewalls.of(to);
    const ranges = rangesToMove(target.instance, waysIn(nodes));
    const command = ranges.length > 0 ? admitCommand(firewall, ranges) : firewall.command;
    return warning('firewall_not_moved', name, { reason: 'one-cluster', port: to.port, command });
  }
}

const waysIn = (nodes: readonly Node[]): string[] => nodes.flatMap(({ wayIn }) => wayIn ?? []);

/** Comes after the point of no return, because an undo needs the way back to this port. */
const removeFromFirewall = hostStep({
  name: 'remove-from-firewall',
  title: 'Take former nodes off the firewall’s list',
  lasting: true,
  uses: {
    database: Database,
    arbiters: ArbitersStore,
    clusters: ClustersStore,
    admitted: DecideAdmitted,
    rules: FirewallRules,
  },
  ifItFails: ({ subject, message }) => warning('firewall_not_updated', subject, { detail: message }),

  /** Who else needs an address is decided now, because jobs of other clusters may have run since the plan. */
  async do(work: HostStepWork<FormerAddresses>, { database, arbiters, clusters, admitted, rules }): Promise<void> {
    const arbiter = await arbiters.find(database.read, EVERYTHING, work.hostId);
    const instance = await arbiters.findInstance(database.read, work.instanceId);
    if (!arbiter || !instance) return;
    const registered = await clusters.ofInstance(database.read, EVERYTHING, instance.id);
    const served = registered.filter(({ id, state }) => id !== work.job.clusterId || state === 'onboarded');
    const others = await admitted.run(
      { arbiter, instance, served, cluster: null },
      { connected: { kind: 'known', value: [] }, further: [...instance.admit, ...instance.serviceAddresses] },
    );
    await rules.remove(work, instance.port, addressesToRemove(work.input, others));
  },

  undo: null,
});
