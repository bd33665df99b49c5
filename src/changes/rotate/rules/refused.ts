import type { RefusedClient } from '../../../certificates/rules/refusal.ts';
import { error, warning, type Finding } from '../../../kernel/finding.ts';
import { iso } from '../../../kernel/time.ts';

/**
 * Nodes that are connected now, but would be refused after a restart of qnetd. A node whose certificate was revoked should be refused, so
 * it only causes a warning. Any other one is an error, reported once for each cluster. Trust that someone removed by hand is restored by
 * the new database.
 */
export const refusedFindings = (connected: readonly RefusedClient[]): Finding[] => {
  const first = new Map<string, Finding>();
  for (const client of connected)
    if (client.cause !== 'revoked' && client.since !== null && !first.has(client.cluster))
      first.set(client.cluster, wouldLoseVote(client));
  return [...first.values(), ...connected.filter(({ cause }) => cause === 'revoked').map(leftOut)];
};

const wouldLoseVote = ({ cluster, address, cause, since }: RefusedClient): Finding => {
  const at = since === null ? '' : iso(since);
  const why =
    cause === 'ended' ? `expired at ${at}` : `was issued by a CA that the arbiter has not trusted since ${at}`;
  const message = `The certificate of ${address} of "${cluster}" ${why}. After a restart qnetd would refuse it, and the node would lose its vote. Rotate the certificates of "${cluster}" first.`;
  return error('client_certificate_ended', cluster, message, { address, since: at });
};

const leftOut = ({ cluster, address }: RefusedClient): Finding => {
  return warning('revoked_client_connected', cluster, { address });
};
