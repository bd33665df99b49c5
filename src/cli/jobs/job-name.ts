import type { JobSummary } from '../../../client/umpire.ts';

const COMMANDS: Partial<Record<JobSummary['kind'], string>> = {
  'prepare-arbiter': 'prepare',
  'retire-instance': 'retire',
  'prove-arbiter': 'test-arbiter',
  'sync-standby': 'test-standby',
  'install-agent': 'agent install',
  'remove-agent': 'agent remove',
};

const RESULTS: Readonly<Record<JobSummary['kind'], string>> = {
  onboard: 'Onboarded, with the vote',
  verify: 'Verified the vote',
  'start-device': 'Started the quorum device',
  'drain-node': 'Drained the node',
  'return-node': 'Brought the node back',
  reconcile: 'Reconciled',
  rotate: 'Replaced the certificates',
  move: 'Moved to the other qnetd',
  'install-agent': 'Installed the agent',
  'remove-agent': 'Removed the agent',
  restrict: "Restricted Umpire's access",
  revoke: 'Revoked the certificate',
  offboard: 'Took the vote away',
  'prepare-arbiter': 'Prepared the qnetd',
  firewall: 'Set the firewall',
  redirect: 'Updated the redirect of the port',
  'prove-arbiter': 'The qnetd passed its test',
  'sync-standby': 'The standby passed its test',
  'retire-instance': 'Retired the qnetd',
  'trust-ca': 'Added the trust in the CA',
  'distrust-ca': 'Removed the trust in the CA',
};

/** A job is called after the command that requests it. The API has other names for some. */
export const jobName = ({ kind, options }: Pick<JobSummary, 'kind' | 'options'>): string => {
  if (kind === 'reconcile' && options['toArbiterId']) return 'move';
  return kind === 'restrict' && options['lift'] ? 'restrict --lift' : (COMMANDS[kind] ?? kind);
};

/** What a job that is done has achieved. */
export const resultOf = (job: Pick<JobSummary, 'kind' | 'options'>): string => {
  const name = jobName(job);
  if (name === 'restrict --lift') return 'Lifted the restriction';
  return RESULTS[name === 'move' ? name : job.kind];
};
