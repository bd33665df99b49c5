import { hostStep, StepFailure, type HostStepWork, type ServicesOf } from '../../engine/step.ts';
import { tryCertificate, type TrialInput } from './try-certificate.ts';
import { CheckArbiterPort } from '../port/check-arbiter-port.ts';
import { handshakeFailed, portClosed, type FailedDial } from '../port/rules/findings.ts';
import { connectFailureIn } from '../../../corosync/qnetd/port-test.ts';
import { couldNotConnect, type Trial } from '../../../corosync/qnetd/trial.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

type Work = HostStepWork<TrialInput, Trial>;

const USES = { database: Database, arbiters: ArbitersStore, clusters: ClustersStore, port: CheckArbiterPort };
type Services = ServicesOf<typeof USES>;

/**
 * Tests in a separate handshake from the node that the device could connect now: each side accepts the other's certificate. No existing
 * connection is affected.
 */
export const proveHandshake = hostStep({
  name: 'prove-handshake',
  title: 'Check that node and arbiter accept each other',
  needsNoWindow: true,
  uses: USES,

  async do(work: Work, services): Promise<Trial> {
    const trial = await tryCertificate(work, 'accepted');
    if (trial.verdict === 'accepted') return trial;
    const attempt = await attemptOf(services, work);
    const why = trial.verdict === 'refused' ? trial.alert : trial.why;
    throw new StepFailure(
      couldNotConnect(trial) ? await explain(services, work, attempt, why) : handshakeFailed(attempt, why),
    );
  },

  undo: null,
});

const attemptOf = async (
  { database, clusters }: Services,
  { job: { clusterId }, subject, hostId, input: { address, port } }: Work,
): Promise<FailedDial> => {
  const cluster = clusterId === null ? null : await clusters.find(database.read, EVERYTHING, clusterId);
  return { subject, name: cluster?.nodes.find(({ id }) => id === hostId)?.name ?? null, address, port };
};

const explain = async (
  { database, arbiters, port }: Services,
  { job, host, hostOf }: Work,
  attempt: FailedDial,
  why: string,
): Promise<Finding> => {
  const reason = connectFailureIn(why);
  const instanceId = job.plan.toInstanceId ?? job.instanceId;
  const instance = instanceId === null ? null : await arbiters.findInstance(database.read, instanceId);
  if (reason !== 'timed-out' || !instance) return portClosed(attempt, reason, why);
  const target = { instance, address: attempt.address, arbiter: hostOf(instance.arbiterId) };
  return port.explainTimeout(attempt, target, host());
};
