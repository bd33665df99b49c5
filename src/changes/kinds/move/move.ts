import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { restoreAfterSeconds } from '../../engine/config/config-change.ts';
import { probeArbiter, probeCluster } from '../../engine/hosts/probe-hosts.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { decideMove } from './rules/decide.ts';
import { noInstance } from '../../rules/gates/instance-rules.ts';
import { seenNodes } from '../../rules/gates/situation.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { distrustCertificates } from '../../steps/certificates/distrust-certificates.ts';
import { recordRotation } from '../../steps/certificates/record-rotation.ts';
import { deviceStages } from '../../steps/device/device-stages.ts';
import { asClients, CheckArbiterPort } from '../../steps/port/check-arbiter-port.ts';
import { LeaveFirewall } from '../../steps/port/leave-firewall.ts';
import { watchdogOptions, watchdogsWithDevice } from '../../steps/watchdogs/watchdogs.ts';
import { noteDevices } from '../../steps/start-at-boot.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { info } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { deviceFor } from '../../../votes/rules/arithmetic.ts';

const options = z.strictObject({
  to: z
    .enum(['own', 'shared'])
    .default('own')
    .describe('The customer’s own qnetd, or the shared one, on the same arbiter.'),
  restoreAfterSeconds,
  disarmHa: watchdogOptions.disarmHa,
});
type Options = z.output<typeof options>;

@Injectable()
export class Move implements JobKind<Options> {
  readonly name = 'move';
  readonly description = 'Moves a cluster to another qnetd of the same arbiter, under another CA.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly certificates: CertificatesStore,
    private readonly port: CheckArbiterPort,
    private readonly firewall: LeaveFirewall,
    private readonly clock: Clock,
  ) {}

  async plan(request: PlanRequest<Options>): Promise<Plan> {
    const { target, options: asked, openHost } = request;
    const cluster = clusterOf(target);
    const owner = asked.to === 'own' ? cluster.customerId : null;
    const to = await this.arbiters.instanceFor(this.database.read, target.arbiter.id, owner);
    if (!to) return refusal([noInstance(target.arbiter, cluster, owner === null)]);
    if (to.id === cluster.instanceId && cluster.state === 'onboarded')
      return { steps: [], findings: [info('already_there', cluster.name)], quorum: null };
    const [situation, next] = await Promise.all([
      probeCluster(request, cluster, this.clock),
      probeArbiter(target.arbiter, to, openHost, this.clock),
    ]);
    const there = await this.clusters.namesAtInstance(this.database.read, EVERYTHING, to.id);
    const namesThere = there.map(({ name }) => name);
    const { decision, findings, quorum } = decideMove({ ...situation, to: next, namesThere });
    if (!decision) return refusal(findings, quorum);
    const certificates = await this.certificates.installedOf(this.database.read, EVERYTHING, cluster.id);
    const nodes = seenNodes(situation.nodes);
    const watchdogs = watchdogsWithDevice({
      ...request,
      cluster: cluster.name,
      nodes,
      changesConfig: true,
      handsOver: true,
    });
    const { arbiter } = target;
    const { votes, sides } = decision;
    const device = cluster.device ?? deviceFor(nodes.length);
    const edit = { ...decision, how: 'follow', votesRestored: votes } as const;
    const stages = deviceStages(
      { ...request, cluster, nodes, watchdogs, to: { arbiter, instance: to } },
      { device, votes, edit, certify: nodes, start: nodes, stop: [], sides },
      [distrustCertificates(arbiter.name, arbiter.id, certificates)],
      [recordRotation(cluster.name, { replacedIds: certificates.map(({ id }) => id), instanceId: null })],
    );
    const plan = {
      steps: inStages(noteDevices(nodes, true), ...stages),
      findings: [...findings, ...watchdogs.findings],
      quorum,
      toInstanceId: to.id,
    };
    const clients = { to: { arbiter, instance: to }, nodes: asClients(nodes, cluster, openHost) };
    return this.port.requireReachable(await this.firewall.afterChange(plan, target, to, nodes), request, clients);
  }
}
