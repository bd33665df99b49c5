import { Inject, Injectable } from '@nestjs/common';
import { z } from 'zod';
import type { QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import type { Certificate } from '../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../certificates/certificates.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { error, info } from '../../kernel/finding.ts';
import { seenNodes, type SeenNode } from '../rules/gates/situation.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../rules/jobs/plan.ts';
import { decideMove, type MovingDecision } from './rules/decide.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { Database } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../job-kind.ts';
import { probeArbiter, probeCluster } from '../probe-hosts.ts';
import { nodePlace } from '../nss-places.ts';
import { configChange, restoreAfterSeconds, restoreTimer } from '../steps/config-change.ts';
import { confirmVote } from '../steps/confirm-vote.ts';
import { reloadConfig, writeConfig } from '../steps/corosync-config.ts';
import { deleteOldDatabases } from '../steps/delete-old-databases.ts';
import { distrustCertificates } from '../steps/distrust-certificates.ts';
import { admitNodes } from '../steps/firewall.ts';
import { guardDevices } from './guard-devices.ts';
import { buildDatabase, issueCertificate, requestKey } from '../steps/host-certificate.ts';
import { joinInstance } from './join-instance.ts';
import { proveHandshake, trialOf } from '../steps/try-certificate.ts';
import { recordMove } from './record-move.ts';
import { recordRotation } from '../steps/record-rotation.ts';
import { keepConfig } from '../steps/restore-timer.ts';
import { stopQdevice } from '../steps/qdevice.ts';

const options = z.strictObject({
  to: z
    .enum(['own', 'shared'])
    .default('own')
    .describe('The customer’s own qnetd instance, or the shared one, on the same arbiter.'),
  restoreAfterSeconds,
});
type Options = z.output<typeof options>;

interface Decided {
  readonly decision: MovingDecision;
  readonly nodes: readonly SeenNode[];
  readonly to: QnetdInstance;
  readonly certificates: readonly Certificate[];
}

/** Moves a cluster to another qnetd instance of the same arbiter, under another CA. */
@Injectable()
export class Move implements JobKind<Options> {
  readonly name = 'move';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly certificates: CertificatesStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async plan(request: PlanRequest<Options>): Promise<Plan> {
    const { target, options: asked, openHost } = request;
    const cluster = clusterOf(target);
    const owner = asked.to === 'own' ? cluster.customerId : null;
    const to = await this.arbiters.instanceFor(this.database.read, target.arbiter.id, owner);
    if (!to) return refusal([noInstance(target.arbiter.name, asked.to)]);
    if (to.id === cluster.instanceId) return { steps: [], findings: [alreadyThere(cluster.name)], quorum: null };
    const [situation, next] = await Promise.all([
      probeCluster(request, cluster, this.clock),
      probeArbiter(target.arbiter, to, openHost, this.clock),
    ]);
    const there = await this.clusters.namesAtInstance(this.database.read, EVERYTHING, to.id);
    const namesThere = there.map(({ name }) => name);
    const { decision, findings, quorum } = decideMove({ ...situation, to: next, namesThere });
    if (!decision) return { steps: [], findings, quorum };
    const certificates = await this.certificates.installedOf(this.database.read, EVERYTHING, cluster.id);
    const decided = { decision, nodes: seenNodes(situation.nodes), to, certificates };
    return { steps: stepsFor(request, cluster, decided), findings, quorum, toInstanceId: to.id };
  }
}

/**
 * Two instances must never vote for one cluster. Each would see only some of its nodes, and if these lost contact with each other at that
 * moment, both parts would get a vote. So all devices stop before the first one starts again. Meanwhile the cluster relies on the votes of
 * its nodes, all of which are online. If a node dies in that time, the others need the arbiter at once. So anything that could prevent a
 * device from joining the new instance is tested beforehand, and no device waits for another node's.
 */
const stepsFor = (
  { jobId, target, options: { restoreAfterSeconds: afterSeconds } }: PlanRequest<Options>,
  cluster: ClusterWithNodes,
  { decision, nodes, to, certificates }: Decided,
): PlannedStep[] => {
  const { arbiter, instance } = target;
  const { votes } = decision;
  const place = nodePlace(jobId, cluster.name);
  const { stage, live } = place;
  const restore = restoreTimer(jobId, nodes.length, { afterSeconds, device: 'stops' });
  const kept = { ...decision, votesAfter: votes, votesRestored: votes };
  const change = configChange(cluster.kind, kept, nodes, restore);
  const config = { sha256: change.after.sha256, version: change.after.version };
  const trial = { ...trialOf(target), port: to.port, database: stage };
  const order = { purpose: 'client', instanceId: to.id, commonName: cluster.name } as const;
  return inStages(
    nodes.map(({ address, id }) => requestKey(address, id, place)),
    nodes.map(({ address, id }) => issueCertificate(address, id, order)),
    admitNodes(arbiter, to, nodes),
    nodes.map(({ address, id }) => buildDatabase(address, id, place)),
    nodes.map(({ address, id }) => proveHandshake(address, id, trial)),
    [guardDevices(cluster.name, change)],
    ...nodes.map(({ address, id }) => [stopQdevice(address, id, { votes })]),
    writeConfig(change),
    reloadConfig(change),
    // This must happen before the first device connects, or the cluster would be reported as an imposter.
    [recordMove(cluster.name, { clusterId: cluster.id, fromInstanceId: instance.id, toInstanceId: to.id })],
    nodes.map(({ address, id }) => joinInstance(address, id, { stage, live, votes, config })),
    [confirmVote(cluster.name, { clusterId: cluster.id })],
    ...keepConfig(change),
    [distrustCertificates(arbiter.name, arbiter.id, certificates)],
    [recordRotation(cluster.name, { replacedIds: certificates.map(({ id }) => id), instanceId: null })],
    // There is no way back from here.
    nodes.map(({ address, id }) => deleteOldDatabases(address, id, { live })),
  );
};

const noInstance = (arbiter: string, to: Options['to']) =>
  error(
    'instance_not_there',
    arbiter,
    to === 'own'
      ? `This customer has no qnetd instance of its own on "${arbiter}". First run a prepare-arbiter job with options: {"customerId": …}.`
      : `"${arbiter}" has no shared qnetd instance.`,
  );

const alreadyThere = (cluster: string) =>
  info('already_there', cluster, `"${cluster}" is already served by this qnetd instance, so there is nothing to do.`);
