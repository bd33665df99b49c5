import { Inject, Injectable } from '@nestjs/common';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { inStages, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { DatabaseDirectory } from '../../../corosync/qnetd/nss.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { Database } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { PlanRequest } from '../../engine/job-kind.ts';
import { probeCluster } from '../../engine/hosts/probe-hosts.ts';
import { buildDatabase, issueCertificate, nodePlace, requestKey } from '../../steps/certificates/host-certificate.ts';
import { confirmVote } from '../../steps/device/confirm-vote.ts';
import { deleteOldDatabases } from '../../steps/certificates/delete-old-databases.ts';
import { recordRotation } from '../../steps/certificates/record-rotation.ts';
import { trialOf } from '../../steps/certificates/try-certificate.ts';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { hostStep, requireOutput, type HostStepWork } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { decideRotation, type RotationDecision } from './rules/decide.ts';
import { proveCertificate } from './prove-certificate.ts';
import type { RotateOptions } from './rotate-options.ts';

type Request = PlanRequest<RotateOptions>;

interface Input {
  /** The new database, and the live one. */
  readonly stage: string;
  readonly live: string;
  readonly nickname: string;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the device does. */
  readonly votes: number;
}

/**
 * Puts one node's new certificate and key into its live NSS database, after saving a copy. The device reads them only when it next
 * connects, so this alone costs no vote. But it may reconnect at any moment, so the gates are checked.
 */
const adoptCertificate = hostStep({
  name: 'adopt-certificate',
  title: 'Switch to the new certificate',
  undoTitle: 'Switch back to the old one',
  needsNoWindow: true,
  uses: { certificates: IssueCertificate },
  touchesQuorum: (direction) => direction === 'do',

  async do(work: HostStepWork<Input>, { certificates }): Promise<void> {
    const { host, input } = work;
    const { certificateId } = requireOutput(issueCertificate, work);
    const { sha256 } = await certificates.issued(certificateId);
    const { stage, live, votes, nickname } = input;
    await host().change(SCRIPTS.adoptCertificate, { args: [stage, live, String(votes), nickname, sha256] });
  },

  /** Restores the live database byte for byte. The next time the device connects, it uses the old certificate. */
  async undo({ host, input: { stage, live } }: HostStepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.giveBackDatabase, { args: [stage, live] });
  },
});

/** Plans new certificates for the nodes of a cluster. They are created in parallel, and installed on one node at a time. */
@Injectable()
export class PlanClusterRotation {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async plan(request: Request, cluster: ClusterWithNodes): Promise<Plan> {
    const situation = { ...(await probeCluster(request, cluster, this.clock)), proof: request.options.proof };
    const { decision, findings, quorum } = decideRotation(situation);
    if (!decision) return { steps: [], findings, quorum };
    const replaced = await this.certificates.installedOf(this.database.read, EVERYTHING, cluster.id);
    return { steps: stepsFor(request, cluster, decision, replaced), findings, quorum };
  }
}

const stepsFor = (
  { jobId, target }: Request,
  cluster: ClusterWithNodes,
  { proofs, votes }: RotationDecision,
  replaced: readonly Certificate[],
): PlannedStep[] => {
  const { nodes } = cluster;
  const place = { ...nodePlace(jobId, cluster.name), inherits: true };
  const { stage, live, nickname } = place;
  const order = { purpose: 'client', instanceId: target.instance.id, commonName: cluster.name } as const;
  const trial = trialOf(target);
  return inStages(
    nodes.map(({ address, id }) => requestKey(address, id, place)),
    nodes.map(({ address, id }) => issueCertificate(address, id, order)),
    nodes.map(({ address, id }) => buildDatabase(address, id, place)),
    // One node at a time. The next one follows only after this one's vote was seen twice (invariant 7).
    ...nodes.flatMap(({ address, id }) => [
      [adoptCertificate(address, id, { stage, live, nickname, votes })],
      [proveCertificate(address, id, { ...trial, stage, votes, proof: proofs.get(id) ?? 'restart' })],
    ]),
    [confirmVote(cluster.name, { clusterId: cluster.id })],
    [recordRotation(cluster.name, { replacedIds: replaced.map(({ id }) => id), instanceId: null })],
    // There is no way back from here.
    nodes.map(({ address, id }) => deleteOldDatabases(address, id, { live: DatabaseDirectory.qdevice })),
  );
};
