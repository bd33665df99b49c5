import { error, hasError, type Finding } from '../../../../kernel/finding.ts';
import { CLUSTER_GATES } from '../../../rules/gates/cluster-gates.ts';
import { hostFindings } from '../../../rules/gates/host-gates.ts';
import { seenArbiter, type ArbiterFound } from '../../../rules/gates/situation.ts';
import type { ProofOption } from './proof.ts';
import { restartFindings, type ConnectedCluster } from '../../../steps/qnetd/rules/restart.ts';
import { databaseObstacle } from '../../../rules/gates/database-gates.ts';

export interface ServerSituation {
  readonly arbiter: ArbiterFound;
  readonly connected: readonly ConnectedCluster[];
  readonly proof: ProofOption;
}

/** Why an arbiter cannot get a new server certificate now, with a finding for each cluster that it has to wait for. */
export const serverFindings = ({ arbiter, connected, proof }: ServerSituation): Finding[] => {
  if (proof === 'handshake') return [startOnly(arbiter.name)];
  const findings = qnetdFindings(arbiter);
  return hasError(findings) ? findings : [...findings, ...restartFindings(connected)];
};

/** Why the NSS database of an arbiter's qnetd cannot be changed now. */
export const qnetdFindings = (arbiter: ArbiterFound): Finding[] =>
  'unreachable' in arbiter.found
    ? [arbiter.found.unreachable]
    : [...hostFindings(arbiter.found.facts, arbiter.name), ...ofQnetd(arbiter)];

const startOnly = (subject: string): Finding => error('proof_not_possible', subject, { target: 'arbiter' });

const ofQnetd = (arbiter: ArbiterFound): Finding[] => {
  const { name } = arbiter;
  const facts = seenArbiter(arbiter);
  if (!arbiter.prepared) return [error('arbiter_not_prepared', name, { reason: 'no-qnetd' })];
  if (facts === null) return [];
  // Without nodes, only the gates about the arbiter can report anything.
  const gates = CLUSTER_GATES.flatMap((gate) =>
    gate.check({ cluster: { name, kind: 'corosync', onboarded: false }, nodes: [], arbiter }),
  );
  const foreign = databaseObstacle(facts.database, arbiter.place.database, name);
  const readings = [facts.status, facts.clusters].flatMap((reading) =>
    reading.kind === 'known' ? [] : [{ ...reading.finding, subject: name }],
  );
  return [...gates, ...(foreign ? [foreign] : []), ...readings.slice(0, 1)];
};
