import type { ProofOption } from './proof.ts';
import { qnetdFindings } from '../../../rules/gates/database-gates.ts';
import type { ArbiterFound } from '../../../rules/gates/situation.ts';
import { restartFindings, type ConnectedCluster } from '../../../steps/qnetd/rules/restart.ts';
import { error, hasError, type Finding } from '../../../../kernel/finding.ts';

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

const startOnly = (subject: string): Finding => error('proof_not_possible', subject, { target: 'arbiter' });
