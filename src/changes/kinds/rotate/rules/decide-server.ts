import type { ProofOption } from './decide.ts';
import { qnetdFindings } from '../../../rules/gates/database-gates.ts';
import { seenArbiter, type ArbiterFound } from '../../../rules/gates/situation.ts';
import {
  allowsHandOver,
  deviceStartFindings,
  restartFindings,
  type ConnectedCluster,
} from '../../../steps/qnetd/rules/restart.ts';
import { startFindings } from '../../../../corosync/facts/start-needs.ts';
import { error, hasError, type Finding } from '../../../../kernel/finding.ts';

export interface ServerSituation {
  readonly arbiter: ArbiterFound;
  readonly connected: readonly ConnectedCluster[];
  readonly proof: ProofOption;
}

/** Why an arbiter cannot get a new server certificate now, with a finding for each cluster that it has to wait for. */
export const serverFindings = ({ arbiter, connected, proof }: ServerSituation): Finding[] => {
  if (proof === 'handshake') return [error('proof_not_possible', arbiter.name, { target: 'arbiter' })];
  const findings = [
    ...qnetdFindings(arbiter),
    ...startFindings(arbiter.name, arbiter.place.unit, seenArbiter(arbiter)?.startObstacles),
  ];
  if (hasError(findings)) return findings;
  return [
    ...findings,
    ...restartFindings(connected),
    ...(allowsHandOver(connected) ? deviceStartFindings(connected) : []),
  ];
};
