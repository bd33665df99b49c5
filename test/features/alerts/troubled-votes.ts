import type { Finding, Params } from '../../../src/kernel/finding.ts';
import type { VoteStateRow } from '../../../src/votes/store/vote.entity.ts';

/* The vote states of a two-node cluster in each kind of outage. */

export const found = (code: string, subject: string, params: Params = {}): Finding =>
  ({ code, severity: 'error', subject, message: 'A message.', params }) as Finding;
const TIMEOUT = { reason: 'ssh_connect_timeout' };
const BLOCKED = { reason: 'connect_failed' };
export const ARBITER_AWAY = found('arbiter_unreadable', 'arbiter', TIMEOUT);
export const onBoth = (name: string, code: string, params?: Params) =>
  [1, 2].map((id) => found(code, `${name}-${id}.example`, params));

export type Vote = Partial<VoteStateRow>;
export const absent = (...findings: Finding[]): Vote => ({
  state: 'at-risk',
  presence: 'absent',
  arbiterVote: 'none',
  lossesWithArbiter: 0,
  findings,
});
export const withoutArbiter = (name: string): Vote => absent(ARBITER_AWAY, ...onBoth(name, 'device_not_connected'));
export const reconnecting = (name: string): Vote =>
  absent(found('cluster_absent_at_arbiter', name), ...onBoth(name, 'device_not_connected', BLOCKED));
export const failure = (name: string): Finding[] => [found('one_failure_from_loss', name)];
export const nodeDown = (name: string): Vote => ({
  state: 'at-risk',
  presence: 'degraded',
  lossesWithArbiter: 0,
  findings: [...failure(name), found('node_offline', `${name}-2.example`)],
});
/** The device of the second node runs, but has no connection. */
export const disconnected = (name: string, params: Params = BLOCKED): Vote => ({
  state: 'at-risk',
  presence: 'degraded',
  lossesWithArbiter: 0,
  findings: [
    ...failure(name),
    found('device_not_connected', `${name}-2.example`, params),
    found('client_absent', `${name}-2.example`),
  ],
});
/** The second node is a member again, but the last attempt to log in on it failed. */
export const rejoined = (name: string, reason: string): Vote => ({
  state: 'at-risk',
  presence: 'degraded',
  findings: [
    found('client_vote_refused', `${name}-2.example`),
    found('node_unreachable', `${name}-2.example`, { reason }),
  ],
});
export const stopped = (name: string, ...more: Finding[]): Vote => ({
  state: 'lost',
  presence: 'absent',
  findings: [
    found('quorum_lost', name),
    found('node_offline', `${name}-2.example`),
    found('node_unreachable', `${name}-2.example`, TIMEOUT),
    ...more,
  ],
});
export const silent = (name: string, ...more: Finding[]): Vote => ({
  state: 'unknown',
  presence: 'unknown',
  findings: [found('no_fresh_node_view', name), ...onBoth(name, 'node_unreachable', TIMEOUT), ...more],
});
export const uncalled = (name: string, reason = 'tunnel_absent', ...more: Finding[]): Vote => ({
  ...silent(name),
  findings: [found('no_fresh_node_view', name), ...onBoth(name, 'node_unreachable', { reason }), ...more],
});

/** One node lacks its votes for this reason, and the other keeps the cluster running. */
export const degraded = (name: string, ...findings: Finding[]): Vote => ({
  ...nodeDown(name),
  findings: [...failure(name), ...findings],
});
export const dark = (name: string): Vote => silent(name, found('cluster_absent_at_arbiter', name));
export const withoutQnetd = (name: string): Vote =>
  absent(found('qnetd_down', 'arbiter'), ...onBoth(name, 'device_not_connected'));
