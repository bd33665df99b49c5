import { error, fail, info, succeed, type Result } from '../../../../kernel/finding.ts';
import type { SeenNode } from '../../../rules/gates/situation.ts';

/**
 * How to prove a new certificate. `handshake`: the node tests it on a separate connection to qnetd, which costs no vote. `restart`: the
 * device is restarted and reconnects with it, in a hand-over that keeps its vote.
 */
export type RotationProof = 'handshake' | 'restart';

export const PROOF_OPTIONS = ['auto', 'handshake', 'restart'] as const;
export type ProofOption = (typeof PROOF_OPTIONS)[number];

/** The proof for one node. Without a request for a certain one, it is the handshake if the node has the tools for it. */
export const proofFor = (
  asked: ProofOption,
  { address, facts }: Pick<SeenNode, 'address' | 'facts'>,
): Result<RotationProof> => {
  if (asked === 'restart') return succeed('restart');
  if (facts.canTry) return succeed('handshake');
  if (asked === 'auto') return succeed('restart', [info('proof_by_restart', address)]);
  return fail(error('proof_not_possible', address, { target: 'node' }));
};
