import { Injectable } from '@nestjs/common';
import { connectFailureIn } from '../../../corosync/qnetd/port-test.ts';
import { couldNotConnect, type Trial } from '../../../corosync/qnetd/trial.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { CheckArbiterPort } from '../port/check-arbiter-port.ts';
import { handshakeFailed, portClosed, type Attempt } from '../port/rules/findings.ts';
import { planned, StepFailure, type Step, type StepWork } from '../../engine/step.ts';
import { tryCertificate, type TrialInput } from './try-certificate.ts';

type Work = StepWork<TrialInput, Trial>;

export const proveHandshake = (subject: string, hostId: string, input: TrialInput) =>
  planned('prove-handshake', subject, hostId, input);

/**
 * Tests in a separate handshake from the node that the device could connect now: each side accepts the other's certificate. No existing
 * connection is affected.
 */
@Injectable()
export class ProveHandshake implements Step<TrialInput, Trial> {
  readonly name = 'prove-handshake';
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly port: CheckArbiterPort,
  ) {}

  async do(work: Work): Promise<Trial> {
    const trial = await tryCertificate(work, 'accepted');
    if (trial.verdict === 'accepted') return trial;
    const attempt = await this.attemptOf(work);
    const why = trial.verdict === 'refused' ? trial.alert : trial.why;
    throw new StepFailure(
      couldNotConnect(trial) ? await this.explain(work, attempt, why) : handshakeFailed(attempt, why),
    );
  }

  private async attemptOf({ job: { clusterId }, subject, hostId, input: { address, port } }: Work): Promise<Attempt> {
    const cluster = clusterId === null ? null : await this.clusters.find(this.database.read, EVERYTHING, clusterId);
    return { subject, name: cluster?.nodes.find(({ id }) => id === hostId)?.name ?? null, address, port };
  }

  private async explain({ job, host, hostOf }: Work, attempt: Attempt, why: string): Promise<Finding> {
    const reason = connectFailureIn(why);
    const instanceId = job.plan.toInstanceId ?? job.instanceId;
    const instance = instanceId === null ? null : await this.arbiters.findInstance(this.database.read, instanceId);
    if (reason !== 'timed-out' || !instance) return portClosed(attempt, reason, why);
    const target = { instance, address: attempt.address, arbiter: hostOf(instance.arbiterId) };
    return this.port.explainTimeout(attempt, target, host());
  }
}
