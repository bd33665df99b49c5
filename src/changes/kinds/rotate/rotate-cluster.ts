import type { Certificate } from '../../../certificates/certificate.entity.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { inStages, type PlannedStep } from '../../rules/jobs/plan.ts';
import { DatabaseDirectory } from '../../../corosync/qnetd/nss.ts';
import { Clock } from '../../../kernel/time.ts';
import type { PlanRequest } from '../../engine/job-kind.ts';
import { buildDatabase, issueCertificate, nodePlace, requestKey } from '../../steps/certificates/host-certificate.ts';
import { confirmVote } from '../../steps/device/confirm-vote.ts';
import { deleteOldDatabases } from '../../steps/certificates/delete-old-databases.ts';
import { recordRotation } from '../../steps/certificates/record-rotation.ts';
import { trialOf, tryCertificate, type TrialInput } from '../../steps/certificates/try-certificate.ts';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { hostStep, requireOutput, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { gatherFacts } from '../../engine/hosts/gather-facts.ts';
import { VOTE_S } from '../../steps/device/qdevice.ts';
import { requireOpenPort } from '../../steps/qnetd/new-connections.ts';
import { untilStable } from '../../steps/until-stable.ts';
import { section, type Sections } from '../../../corosync/facts/sections.ts';
import { qdeviceTool } from '../../../corosync/tools/qdevice-tool.ts';
import { qnetdListTool } from '../../../corosync/tools/qnetd-tool.ts';
import { quorumtool } from '../../../corosync/tools/quorumtool.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import type { RotationDecision, RotationProof } from './rules/decide.ts';
import { nodeVoteFinding } from './rules/node-vote.ts';
import type { RotateOptions } from './rotate-options.ts';
import { runScript } from '../../steps/run-script.ts';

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
  undo: runScript<Input>(SCRIPTS.giveBackDatabase, ({ input: { stage, live } }) => [stage, live]),
});

/** The new certificates are created in parallel, and installed on one node at a time. */
export const clusterRotationSteps = (
  { jobId, target, options: { skipNodes = [] } }: PlanRequest<RotateOptions>,
  cluster: ClusterWithNodes,
  { proofs, votes }: RotationDecision,
  installed: readonly Certificate[],
): PlannedStep[] => {
  const nodes = cluster.nodes.filter(({ id }) => !skipNodes.includes(id));
  const replaced = installed.filter(({ nodeId }) => !skipNodes.includes(nodeId ?? ''));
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
    // A skipped node may have no vote, and that of each other node was just proven.
    skipNodes.length === 0 ? [confirmVote(cluster.name, { clusterId: cluster.id })] : [],
    [recordRotation(cluster.name, { replacedIds: replaced.map(({ id }) => id), instanceId: null })],
    // There is no way back from here.
    nodes.map(({ address, id }) => deleteOldDatabases(address, id, { live: DatabaseDirectory.qdevice })),
  );
};

interface ProofInput extends TrialInput {
  readonly proof: RotationProof;
  /** Identifies a restart that was already done for this certificate. */
  readonly stage: string;
  /** Node votes that must be online before a restart. */
  readonly votes: number;
}

/**
 * Proves that qnetd accepts the new certificate of one node, and waits until both the node and qnetd confirm its vote. Only then is it the
 * next node's turn.
 */
const proveCertificate = hostStep({
  name: 'prove-certificate',
  title: 'Check that qnetd accepts the new certificate',
  needsNoWindow: true,
  uses: { clock: Clock },
  touchesQuorum: (direction, { proof }: ProofInput) => direction === 'do' && proof === 'restart',

  async do(work: HostStepWork<ProofInput>, { clock }): Promise<void> {
    if (work.input.proof === 'handshake') await requireAccepted(work);
    else await restart(work);
    // A device that had lost its connection tries again within 8 s (measured). The rest is for a slow host.
    await untilStable(() => check(clock, work), { patienceMs: 40_000, pauseMs: 100, signal: work.signal });
  },

  /** The device reads the old certificate when it next connects, so nothing has to be restarted. */
  undo: null,
});

const check = async (
  clock: Clock,
  { job, subject, hostId, input, hostOf, qnetd }: HostStepWork<ProofInput>,
): Promise<Finding | null> => {
  const clients = (sections: Sections) => qnetdListTool.parse(section(sections, `clients.${qnetd.key}`), 'arbiter');
  const [node, arbiter] = await Promise.all([
    gatherFacts(hostOf(hostId), SCRIPTS.lookNode, clock, (sections) => ({
      quorum: quorumtool.parse(section(sections, 'quorum'), subject),
      device: qdeviceTool.parse(section(sections, 'device'), subject),
    })),
    gatherFacts(hostOf(job.arbiterId), SCRIPTS.lookArbiter, clock, clients, [qnetd.key]),
  ]);
  if ('unreachable' in node) return node.unreachable;
  if ('unreachable' in arbiter) return arbiter.unreachable;
  return nodeVoteFinding(subject, input.clusterName, node.facts, arbiter.facts);
};

const requireAccepted = async (work: HostStepWork<ProofInput>): Promise<void> => {
  const trial = await tryCertificate(work, 'accepted');
  const { subject, qnetd } = work;
  if (trial.verdict === 'refused') {
    const { alert } = trial;
    throw new StepFailure(error('certificate_not_accepted', subject, { alert, database: qnetd.database }));
  }
  if (trial.verdict === 'unclear')
    throw new StepFailure(error('certificate_not_proven', subject, { detail: trial.why }));
};

const restart = async ({ host, subject, input }: HostStepWork<ProofInput>): Promise<void> => {
  const { votes, stage, address, port } = input;
  await requireOpenPort(host(), { subject, name: null, address, port });
  await host().change(SCRIPTS.restartQdevice, {
    args: [String(votes), stage, String(VOTE_S)],
    timeoutMs: (VOTE_S + 15) * 1000,
  });
};
