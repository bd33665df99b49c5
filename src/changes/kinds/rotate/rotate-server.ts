import { SERVER_COMMON_NAME } from '../../../certificates/rules/subject.ts';
import { hasError, error, warning, type Finding } from '../../../kernel/finding.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import {
  isConnected,
  notedClients,
  isLostToItsCluster,
  missingClients,
  nodesWithoutVote,
  type NotedClient,
} from '../../steps/qnetd/rules/clients.ts';
import { allowsHandOver } from '../../steps/qnetd/rules/restart.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import { Clock } from '../../../kernel/time.ts';
import type { PlanRequest } from '../../engine/job-kind.ts';
import { probeClients, ConnectedClients } from '../../steps/qnetd/connected-clients.ts';
import { probeArbiter } from '../../engine/hosts/probe-hosts.ts';
import {
  buildDatabase,
  instancePlace,
  issueCertificate,
  requestKey,
} from '../../steps/certificates/host-certificate.ts';
import { deleteOldDatabases } from '../../steps/certificates/delete-old-databases.ts';
import { admitNodes } from '../../steps/port/firewall.ts';
import { proveQnetd, probedPort } from '../../steps/qnetd/prove-qnetd.ts';
import { recordRotation } from '../../steps/certificates/record-rotation.ts';
import { hostStep, requireOutput, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { untilStable } from '../../steps/until-stable.ts';
import { serverFindings } from './rules/decide-server.ts';
import { refusedFindings } from './rules/refused.ts';
import { replaceServerCertificate } from './replace-server-certificate.ts';
import type { ProofOption } from './rules/decide.ts';

/** Plans a new certificate for an arbiter's qnetd, which has to be restarted for it. */
export const planServerRotation = async (
  request: PlanRequest<{ readonly proof: ProofOption }>,
  clients: ConnectedClients,
  clock: Clock,
): Promise<Plan> => {
  const { target, options, openHost } = request;
  const arbiter = await probeArbiter(target.arbiter, target.instance, openHost, clock);
  const probe = await probeClients({ ...target.arbiter, instance: target.instance }, target.served, openHost, clock);
  const connected = probe.kind === 'known' ? probe.value.connected : [];
  const findings = serverFindings({ arbiter, connected, proof: options.proof });
  if (hasError(findings)) return refusal(findings);
  // The two checks may differ: the first one could read the list of clients, the second could not.
  if (probe.kind !== 'known') return refusal([...findings, probe.finding]);
  const { clusters } = probe.value;
  const refused = await clients.refused(target.instance.id);
  const all = [...findings, ...refusedFindings(refused.filter((client) => isConnected(client, clusters)))];
  if (hasError(all)) return refusal(all);
  const { obstacles } = await clients.tryAll(openHost, target.instance.id, probe.value);
  if (obstacles.length > 0) return refusal([...obstacles, ...all]);
  const held = allowsHandOver(connected) ? connected.map(({ name }) => name) : [];
  const restarts = held.length > 0 ? [warning('devices_restart_too', arbiter.name, { clusters: held })] : [];
  return { steps: stepsFor(request), findings: [...all, ...restarts], quorum: null };
};

const stepsFor = ({ jobId, target: { arbiter, instance } }: PlanRequest<unknown>): PlannedStep[] => {
  const { id, name } = arbiter;
  const place = { ...instancePlace(jobId, placeOf(instance)), inherits: true };
  const { stage, live } = place;
  const instanceId = instance.id;
  const replacedIds = instance.serverCertificateId === null ? [] : [instance.serverCertificateId];
  return inStages(
    [requestKey(name, id, place)],
    [issueCertificate(name, id, { purpose: 'server', instanceId, commonName: SERVER_COMMON_NAME })],
    [buildDatabase(name, id, place)],
    // This process may connect from another address than the one that set up the firewall.
    admitNodes(arbiter, instance, []),
    [noteClients(name, id, { instanceId })],
    [replaceServerCertificate(name, id, { instanceId, stage, live })],
    [proveQnetd(name, id, probedPort(arbiter, instance))],
    [confirmClients(name, id, { instanceId })],
    [recordRotation(name, { replacedIds, instanceId })],
    // There is no way back from here.
    [deleteOldDatabases(name, id, { live })],
  );
};

interface Input {
  readonly instanceId: string;
}

interface Noted {
  readonly clients: readonly NotedClient[];
}

/**
 * Records who is connected to qnetd and with which votes, so that `confirm-clients` can wait for them after the restart. Clients with
 * revoked certificates are left out, because they will be refused.
 */
const noteClients = hostStep({
  name: 'note-clients',
  title: 'Note who is connected to qnetd',
  uses: { clients: ConnectedClients },

  async do(work: HostStepWork<Input, Noted>, { clients }): Promise<Noted> {
    const reading = await clients.read(work, work.input.instanceId);
    if (reading.kind !== 'known') throw new StepFailure({ ...reading.finding, subject: work.subject });
    const revoked = (await clients.refused(work.input.instanceId)).filter(({ cause }) => cause === 'revoked');
    const isRevoked = ({ cluster, nodeId }: NotedClient) =>
      revoked.some((client) => client.cluster === cluster && client.nodeId === nodeId);
    return { clients: notedClients(reading.value.clusters).filter((client) => !isRevoked(client)) };
  },

  undo: null,
});

const MAX_NAMED = 10;

/**
 * Waits until all previous clients are connected again with the votes that they had, according to both qnetd and the nodes. A node that its
 * own cluster has lost in the meantime is not waited for: an undo would restart qnetd once more, which that cluster could not afford.
 */
const confirmClients = hostStep({
  name: 'confirm-clients',
  title: 'Check that every node has its vote again',
  uses: { clients: ConnectedClients },

  async do(work: HostStepWork<Input>, { clients }): Promise<void> {
    const { clients: noted } = requireOutput(noteClients, work);
    // Even fifty nodes have their votes back within 6 s after qnetd restarts (measured). The rest is for lost first connections.
    const pace = { patienceMs: 60_000, pauseMs: 250, signal: work.signal };
    await untilStable(() => check(clients, work, noted), pace);
  },

  undo: null,
});

const check = async (
  clients: ConnectedClients,
  work: HostStepWork<Input>,
  noted: readonly NotedClient[],
): Promise<Finding | null> => {
  const reading = await clients.read(work, work.input.instanceId);
  if (reading.kind !== 'known') return { ...reading.finding, subject: work.subject };
  const { clusters, connected } = reading.value;
  const missing = [...missingClients(noted, clusters), ...nodesWithoutVote(noted, connected)].filter(
    (client) => !isLostToItsCluster(client, connected),
  );
  return missing.length === 0 ? null : notBack(work.subject, missing);
};

const notBack = (subject: string, missing: readonly NotedClient[]): Finding => {
  const names = missing.slice(0, MAX_NAMED).map(({ cluster, nodeId }) => `node ${nodeId} of "${cluster}"`);
  return error('clients_not_back', subject, { clients: names, more: missing.length - names.length });
};
