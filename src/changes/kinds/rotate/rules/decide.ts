import { databaseFindings, votesWithoutDevices, forecastOf } from '../../../rules/gates/database-gates.ts';
import { seenNodes, type DeviceSituation, type SeenNode } from '../../../rules/gates/situation.ts';
import type { PlanResult } from '../../../rules/jobs/plan.ts';
import { DEVICE_UNIT, startFindings } from '../../../../corosync/facts/start-needs.ts';
import { hasError, error, fail, info, succeed, type Result } from '../../../../kernel/finding.ts';

/**
 * How to prove a new certificate. `handshake`: the node tests it on a separate connection to qnetd, which costs no vote. `restart`: the
 * device is restarted and reconnects with it, in a hand-over that keeps its vote.
 */
export type RotationProof = 'handshake' | 'restart';

export const PROOF_OPTIONS = ['auto', 'handshake', 'restart'] as const;
export type ProofOption = (typeof PROOF_OPTIONS)[number];

/** The proof for one node. Without a request for a certain one, it is the handshake if the node has the tools for it. */
const proofFor = (
  asked: ProofOption,
  { address, facts }: Pick<SeenNode, 'address' | 'facts'>,
): Result<RotationProof> => {
  if (asked === 'restart') return succeed('restart');
  if (facts.canTry) return succeed('handshake');
  if (asked === 'auto') return succeed('restart', [info('proof_by_restart', address)]);
  return fail(error('proof_not_possible', address, { target: 'node' }));
};

export interface RotationDecision {
  /** How to prove each node's new certificate, by the node's inventory id. */
  readonly proofs: ReadonlyMap<string, RotationProof>;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the devices do. */
  readonly votes: number;
}

export interface RotationSituation extends DeviceSituation {
  readonly proof: ProofOption;
}

/** Decides how to rotate a cluster's certificates, or why this is refused. */
export const decideRotation = (situation: RotationSituation): PlanResult<RotationDecision> => {
  const nodes = seenNodes(situation.nodes);
  const proofs = nodes.map((node) => [node.id, proofFor(situation.proof, node)] as const);
  const restarted = nodes.filter(({ id }) =>
    proofs.some(([of, proof]) => of === id && proof.ok && proof.value === 'restart'),
  );
  const findings = [
    ...databaseFindings(situation),
    ...proofs.flatMap(([, proof]) => proof.findings),
    ...restarted.flatMap(({ address, facts }) => startFindings(address, DEVICE_UNIT, facts.startObstacles)),
  ];
  const quorum = forecastOf(situation);
  if (hasError(findings)) return { decision: null, findings, quorum };
  const chosen = new Map(proofs.flatMap(([id, proof]) => (proof.ok ? [[id, proof.value] as const] : [])));
  return { decision: { proofs: chosen, votes: votesWithoutDevices(situation) }, findings, quorum };
};
