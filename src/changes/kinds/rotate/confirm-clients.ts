import { Injectable } from '@nestjs/common';
import {
  notedClients,
  type NotedClient,
  isLostToItsCluster,
  missingClients,
  nodesWithoutVote,
} from '../../steps/qnetd/rules/clients.ts';
import { ConnectedClients } from '../../steps/qnetd/connected-clients.ts';
import { planned, StepFailure, type Step, type StepWork } from '../../engine/step.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { untilStable } from '../../steps/until-stable.ts';

interface Input {
  readonly instanceId: string;
}

export interface Noted {
  readonly clients: readonly NotedClient[];
}

export const noteClients = (subject: string, hostId: string, input: Input) =>
  planned('note-clients', subject, hostId, input);

/**
 * Records who is connected to qnetd and with which votes, so that `confirm-clients` can wait for them after the restart. Clients with
 * revoked certificates are left out, because they will be refused.
 */
@Injectable()
export class NoteClients implements Step<Input, Noted> {
  readonly name = 'note-clients';
  readonly undo = null;

  constructor(private readonly clients: ConnectedClients) {}

  async do(work: StepWork<Input, Noted>): Promise<Noted> {
    const reading = await this.clients.read(work, work.input.instanceId);
    if (reading.kind !== 'known') throw new StepFailure({ ...reading.finding, subject: work.subject });
    const revoked = (await this.clients.refused(work.input.instanceId)).filter(({ cause }) => cause === 'revoked');
    const isRevoked = ({ cluster, nodeId }: NotedClient) =>
      revoked.some((client) => client.cluster === cluster && client.nodeId === nodeId);
    return { clients: notedClients(reading.value.clusters).filter((client) => !isRevoked(client)) };
  }
}

const MAX_NAMED = 10;

export const confirmClients = (subject: string, hostId: string, input: Input) =>
  planned('confirm-clients', subject, hostId, input);

/**
 * Waits until all previous clients are connected again with the votes that they had, according to both qnetd and the nodes. A node that its
 * own cluster has lost in the meantime is not waited for: an undo would restart qnetd once more, which that cluster could not afford.
 */
@Injectable()
export class ConfirmClients implements Step<Input> {
  readonly name = 'confirm-clients';
  readonly undo = null;

  constructor(private readonly clients: ConnectedClients) {}

  async do(work: StepWork<Input>): Promise<void> {
    const { clients: noted } = work.outputOf('note-clients', work.hostId) as Noted;
    // Even fifty nodes have their votes back within 6 s after qnetd restarts (measured). The rest is for lost first connections.
    const pace = { patienceMs: 60_000, pauseMs: 250, signal: work.signal };
    await untilStable(() => this.check(work, noted), pace);
  }

  private async check(work: StepWork<Input>, noted: readonly NotedClient[]): Promise<Finding | null> {
    const reading = await this.clients.read(work, work.input.instanceId);
    if (reading.kind !== 'known') return { ...reading.finding, subject: work.subject };
    const { clusters, connected } = reading.value;
    const missing = [...missingClients(noted, clusters), ...nodesWithoutVote(noted, connected)].filter(
      (client) => !isLostToItsCluster(client, connected),
    );
    return missing.length === 0 ? null : notBack(work.subject, missing);
  }
}

const notBack = (subject: string, missing: readonly NotedClient[]): Finding => {
  const names = missing.slice(0, MAX_NAMED).map(({ cluster, nodeId }) => `node ${nodeId} of "${cluster}"`);
  return error('clients_not_back', subject, { clients: names, more: missing.length - names.length });
};
