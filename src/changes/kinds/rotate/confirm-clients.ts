import { hostStep, requireOutput, StepFailure, type HostStepWork, type ServicesOf } from '../../engine/step.ts';
import { ConnectedClients } from '../../steps/qnetd/connected-clients.ts';
import {
  notedClients,
  type NotedClient,
  isLostToItsCluster,
  missingClients,
  nodesWithoutVote,
} from '../../steps/qnetd/rules/clients.ts';
import { untilStable } from '../../steps/until-stable.ts';
import { error, type Finding } from '../../../kernel/finding.ts';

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
export const noteClients = hostStep({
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

const USES = { clients: ConnectedClients };
type Services = ServicesOf<typeof USES>;

/**
 * Waits until all previous clients are connected again with the votes that they had, according to both qnetd and the nodes. A node that its
 * own cluster has lost in the meantime is not waited for: an undo would restart qnetd once more, which that cluster could not afford.
 */
export const confirmClients = hostStep({
  name: 'confirm-clients',
  title: 'Check that every node has its vote again',
  uses: USES,

  async do(work: HostStepWork<Input>, services): Promise<void> {
    const { clients: noted } = requireOutput(noteClients, work);
    // Even fifty nodes have their votes back within 6 s after qnetd restarts (measured). The rest is for lost first connections.
    const pace = { patienceMs: 60_000, pauseMs: 250, signal: work.signal };
    await untilStable(() => check(services, work, noted), pace);
  },

  undo: null,
});

const check = async (
  { clients }: Services,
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
