const RESULTS = {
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

export type KindWithResult = keyof typeof RESULTS;

/** What a job that is done has achieved. */
export const resultOf = (kind: KindWithResult, options: Readonly<Record<string, unknown>>): string => {
  if (kind === 'reconcile' && options['toArbiterId']) return RESULTS.move;
  return kind === 'restrict' && options['lift'] ? 'Lifted the restriction' : RESULTS[kind];
};
