import type { RefusedClient } from '../../../../certificates/rules/refusal.ts';
import { error, warning, type Finding } from '../../../../kernel/finding.ts';
import { iso } from '../../../../kernel/time.ts';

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
  return error('client_certificate_ended', cluster, { address, since: at, hasExpired: cause === 'ended' });
};

const leftOut = ({ cluster, address }: RefusedClient): Finding =>
  warning('revoked_client_connected', cluster, { address });
