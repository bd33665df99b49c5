import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { z } from 'zod';
import type { Certificate, CertificateState } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { judgeRevocation } from '../../../certificates/rules/judge-revocation.ts';
import { probeCluster } from '../../engine/hosts/probe-hosts.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { gateFindings } from '../../rules/gates/gates.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { distrustCertificates } from '../../steps/certificates/distrust-certificates.ts';
import { publishRevocations } from '../../steps/certificates/publish-revocations.ts';
import { proveAcceptance, trialOf, tryIfReached, type TrialInput } from '../../steps/certificates/try-certificate.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { CheckPermits } from '../../../inventory/permits/check-permits.ts';
import { error, hasError, info, warning, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { quorumOf } from '../../../votes/rules/arithmetic.ts';
import { hostStep, passedOn, StepFailure, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import type { Trial } from '../../../corosync/qnetd/trial.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { endConnection } from './end-connection.ts';
import { revokeOptions } from './revocation-options.ts';
import { arbiterFindings, databaseFindings } from './rules/arbiter.ts';
import { namedNode } from '../../../inventory/clusters/rules/named-node.ts';
import { recordStep, type Records } from '../../steps/record-step.ts';

type Options = z.output<typeof revokeOptions>;

@Injectable()
export class Revoke implements JobKind<Options> {
  readonly name = 'revoke';
  readonly description =
    'Makes the arbiter refuse one certificate of a cluster, and verifies this from the node that uses it.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = revokeOptions;

  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly permits: CheckPermits,
    private readonly clock: Clock,
  ) {}

  /** Without `now`, only the arbiter is changed, and nothing about the nodes may hold that up. */
  nodesToProve({ nodes }: ClusterWithNodes, { now }: Options): readonly Node[] {
    return now ? nodes : [];
  }

  async plan(request: PlanRequest<Options>): Promise<Plan> {
    const cluster = clusterOf(request.target);
    const certificate = await this.named(cluster, request.options);
    if (!certificate) return refusal([error('certificate_not_of_cluster', cluster.name)]);
    const verdict = judgeRevocation(certificate, this.clock.now());
    if (verdict) return { steps: [], findings: [verdict], quorum: null };
    const node = nodeOf(cluster, certificate);
    const { findings, isReached } = await this.inspect(request, cluster, node);
    if (hasError(findings)) return refusal(findings);
    const witness = isReached ? node : null;
    const reported = witness ? findings : [...findings, cannotBeTried(node?.address ?? cluster.name)];
    const steps = stepsFor(request, certificate, witness);
    return { steps, findings: [...reported, consequenceOf(cluster, node, certificate)], quorum: null };
  }

  private async named(cluster: ClusterWithNodes, { certificateId, nodeId }: Options): Promise<Certificate | null> {
    if (certificateId !== undefined) {
      const found = await this.certificates.find(this.database.read, EVERYTHING, certificateId);
      return found?.clusterId === cluster.id ? found : null;
    }
    const node =
      typeof nodeId === 'string'
        ? namedNode(cluster, nodeId, 'options.nodeId')
        : cluster.nodes.find((candidate) => candidate.nodeId === nodeId);
    const shown = await this.certificates.installedOf(this.database.read, EVERYTHING, cluster.id);
    return shown.findLast((certificate) => certificate.nodeId === node?.id) ?? null;
  }

  /** Checks the arbiter and the node that is to test the certificate, or the whole cluster if a device is to be restarted. */
  private async inspect(
    request: PlanRequest<Options>,
    cluster: ClusterWithNodes,
    node: Node | null,
  ): Promise<{ readonly findings: readonly Finding[]; readonly isReached: boolean }> {
    const { now } = request.options;
    // A revocation does not wait for a signature. It goes without the test.
    const canTest = (await this.permits.signature([cluster])) === null;
    const asked = now ? cluster.nodes : cluster.nodes.filter(({ id }) => canTest && id === node?.id);
    const situation = await probeCluster(request, cluster, this.clock, asked);
    const { nodes, arbiter } = situation;
    const isReached = nodes.some((found) => found.id === node?.id && 'facts' in found.found);
    if (!now) return { findings: arbiterFindings(arbiter), isReached };
    if (!situation.cluster.onboarded || !node) return { findings: [noConnection(cluster.name)], isReached };
    return { findings: [...gateFindings(situation), ...databaseFindings(arbiter)], isReached };
  }
}

/** Nobody can test a certificate whose node was deleted, or that was already replaced. */
const nodeOf = (cluster: ClusterWithNodes, { nodeId, state }: Certificate): Node | null =>
  state === 'installed' ? (cluster.nodes.find(({ id }) => id === nodeId) ?? null) : null;

/** @param witness the node that uses this certificate and can test it; null if it cannot be reached */
const stepsFor = (
  { target, options: { reason, now } }: PlanRequest<Options>,
  certificate: Certificate,
  witness: Node | null,
): PlannedStep[] => {
  const { id: certificateId, caId, state } = certificate;
  const { arbiter } = target;
  const cluster = clusterOf(target);
  const trial = trialOf(target);
  const connection = {
    votes: quorumOf(cluster.nodes.length),
    arbiterId: arbiter.id,
    clusterName: cluster.name,
    nodeId: witness?.nodeId ?? null,
  };
  return inStages(
    witness ? [proveAcceptance(witness.address, witness.id, trial)] : [],
    [publishRevocations(arbiter.name, arbiter.id, { caId, revoke: { certificateId, reason } })],
    // qnetd reads the revocation list only about once a minute, but checks trust at each handshake. Without this, the device could
    // reconnect at once.
    now ? [distrustCertificates(arbiter.name, arbiter.id, [certificate])] : [],
    witness ? [proveRevocation(witness.address, witness.id, trial)] : [],
    now && witness ? [endConnection(witness.address, witness.id, connection)] : [],
    [recordRevocation(cluster.name, { certificateId, before: state })],
  );
};

const consequenceOf = ({ name }: ClusterWithNodes, node: Node | null, { serial }: Certificate): Finding => {
  if (!node) return info('certificate_to_revoke', name, { serial, isInUse: false });
  const about = { subject: node.address, called: node.name ?? node.address };
  return warning('certificate_to_revoke', about, { serial, isInUse: true });
};

const noConnection = (cluster: string): Finding => error('no_connection_to_end', cluster);

const cannotBeTried = (subject: string): Finding => warning('refusal_cannot_be_tried', subject);

type Work = HostStepWork<TrialInput, Trial & PassedOn>;

/** A running qnetd reads a new list about every 60 s (53 s measured). The rest is for a busy arbiter. */
const PATIENCE_MS = 120_000;
const PAUSE_MS = 1_000;

/**
 * Waits until qnetd refuses the node's certificate. If the node is unreachable by now, that is no reason to undo the revocation: the step
 * only warns that it could not be verified.
 */
const proveRevocation = hostStep({
  name: 'prove-revocation',
  title: 'Wait until qnetd refuses the certificate',
  needsNoWindow: true,

  async do(work: Work): Promise<Trial & PassedOn> {
    const { subject, hostId, outputOf } = work;
    const trial = await refusedInTime(work);
    if (trial.verdict === 'accepted') throw new StepFailure(stillAccepted(subject));
    const control = outputOf(proveAcceptance, hostId);
    const isProof = trial.verdict === 'refused' && control?.verdict === 'accepted';
    return isProof ? trial : { ...trial, ...passedOn(notProven(subject, control, trial)) };
  },

  undo: null,
});

const refusedInTime = async (work: Work): Promise<Trial> => {
  const until = performance.now() + PATIENCE_MS;
  for (;;) {
    const trial = await tryIfReached(work);
    if (trial.verdict === 'refused' || performance.now() > until) return trial;
    await wait(PAUSE_MS, undefined, { signal: work.signal });
  }
};

const stillAccepted = (subject: string) => error('revocation_not_effective', subject, { seconds: PATIENCE_MS / 1000 });

const notProven = (subject: string, control: Trial | null, trial: Trial) =>
  warning('revocation_not_proven', subject, {
    before: control?.verdict ?? 'not tried',
    after: trial.verdict,
  });

interface Revoked {
  readonly certificateId: string;
  /** The previous state, for the undo. */
  readonly before: CertificateState;
}

/** Records that the arbiter refuses the certificate. */
const recordRevocation = recordStep<Revoked>({
  name: 'record-revocation',
  title: 'Record the revocation',
  do: ({ input }, records) => storeState(records, input, 'revoked'),
  /** The undo of `publish-revocations` takes the certificate off the list. */
  undo: ({ input }, records) => storeState(records, input, input.before),
});

const storeState = async (
  { tx, certificates, audit }: Records,
  { certificateId }: Revoked,
  state: CertificateState,
): Promise<void> => {
  const certificate = await certificates.find(tx, EVERYTHING, certificateId);
  if (!certificate || certificate.state === state) return;
  await certificates.change(tx, certificateId, { state });
  if (state === 'revoked') await audit(certificate.customerId, lifeEvent('revoked', certificate));
};
