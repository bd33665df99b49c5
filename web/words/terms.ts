import type { Alert, ClusterEvent, JobSummary } from '../service/umpire.ts';
import { t } from './translate.ts';

/** The shape and colour of a state. */
export type Tone = 'ok' | 'risk' | 'serious' | 'lost' | 'unknown' | 'busy';

/** The states of everything, by their value in the API. */
export const STATES = {
  ok: ['ok', t('ok')],
  'at-risk': ['risk', t('at risk')],
  lost: ['lost', t('lost')],
  unknown: ['unknown', t('unknown')],
  registered: ['unknown', t('no vote')],
  unprepared: ['unknown', t('no qnetd yet')],
  degraded: ['risk', t('degraded')],
  unreachable: ['lost', t('unreachable')],
  queued: ['busy', t('queued')],
  pending: ['busy', t('queued')],
  due: ['unknown', t('due')],
  waiting: ['unknown', t('waiting')],
  running: ['busy', t('running')],
  'under-way': ['busy', t('running')],
  done: ['ok', t('done')],
  undone: ['serious', t('failed')],
  cancelled: ['unknown', t('stopped')],
  aborted: ['unknown', t('stopped')],
  dropped: ['unknown', t('left out')],
  paused: ['unknown', t('paused')],
  frozen: ['risk', t('needs you')],
  stopped: ['risk', t('needs you')],
  incomplete: ['risk', t('needs you')],
  failed: ['serious', t('failed')],
  awaiting: ['risk', t('waiting')],
  approved: ['ok', t('approved')],
  rejected: ['unknown', t('rejected')],
  refused: ['lost', t('refused')],
  expired: ['unknown', t('expired')],
  revoked: ['unknown', t('revoked')],
  critical: ['lost', t('critical')],
  error: ['serious', t('error')],
  warning: ['risk', t('warning')],
  info: ['unknown', t('note')],
  resolved: ['ok', t('resolved')],
  /** Its problem may still be there, so it is not green. */
  closed: ['unknown', t('resolved')],
  muted: ['unknown', t('muted')],
  met: ['ok', t('passed')],
  delivered: ['ok', t('delivered')],
  active: ['ok', t('on')],
  disabled: ['unknown', t('off')],
  confirmed: ['ok', t('confirmed')],
  unconfirmed: ['risk', t('not confirmed')],
  matches: ['ok', t('matches')],
  differs: ['lost', t('differs')],
  missing: ['unknown', t('missing')],
  connected: ['ok', t('connected')],
  absent: ['lost', t('not connected')],
  'locked-out': ['lost', t('locked out')],
  contested: ['risk', t('two hosts use its key')],
} as const satisfies Record<string, readonly [Tone, string]>;

export type StateName = keyof typeof STATES;

export const EVENT_TONES: Readonly<Record<ClusterEvent['kind'], Tone>> = {
  no_quorum: 'lost',
  node_down: 'risk',
  no_vote: 'risk',
  unchecked: 'unknown',
  split_brain: 'lost',
};

export const SOURCES: Readonly<Record<ClusterEvent['source'], string>> = {
  check: t('seen by Umpire'),
  journal: t('from the nodes’ journals'),
};

export const JOB_KINDS: Readonly<Record<JobSummary['kind'], string>> = {
  onboard: t('Onboard'),
  verify: t('Verify the vote'),
  'start-device': t('Start the device'),
  'drain-node': t('Drain a node'),
  'return-node': t('Return a node to service'),
  reconcile: t('Reconcile'),
  rotate: t('Replace the certificates'),
  move: t('Move to another qnetd'),
  'install-agent': t('Install the agent'),
  'remove-agent': t('Remove the agent'),
  restrict: t('Restrict Umpire’s access'),
  revoke: t('Revoke a certificate'),
  offboard: t('Take the vote away'),
  'prepare-arbiter': t('Start a qnetd'),
  firewall: t('Set the firewall'),
  redirect: t('Use port 443'),
  'prove-arbiter': t('Test the qnetd'),
  'sync-standby': t('Update the standby'),
  'retire-instance': t('Retire a qnetd'),
  'trust-ca': t('Trust a CA'),
  'distrust-ca': t('Distrust a CA'),
};

/** Everything that can be started or approved. */
export const CHANGE_KINDS = {
  ...JOB_KINDS,
  rotation: t('Replace the certificates'),
  'ca-rollover': t('Replace the CA'),
  restriction: t('Restrict Umpire’s access'),
  rebuild: t('Replace the host'),
  forget: t('Forget'),
  'waive-approvals': t('Stop requiring approvals'),
};

export const ALERT_TITLES: Readonly<Record<Alert['rule'], string>> = {
  split_brain: t('Split brain'),
  split_brain_unchecked: t('Check the guests after a split brain'),
  two_qnetds: t('Nodes use two qnetds'),
  vote_lost: t('Quorum lost'),
  vote_absent: t('Arbiter’s vote is missing'),
  imposter: t('Unknown client at the arbiter'),
  certificate_expired: t('Certificate expired'),
  device_held: t('Quorum device stays held'),
  next_failure_fatal: t('Next failure stops the cluster'),
  vote_unknown: t('Vote cannot be checked'),
  arbiter_unreachable: t('Arbiter unreachable'),
  job_frozen: t('Job needs attention'),
  sbd_resets_nodes: t('sbd will reset the nodes'),
  votes_overridden: t('Node runs alone, or votes set by hand'),
  guests_frozen: t('Guests stay in HA’s state “freeze”'),
  ha_disarmed: t('HA stays disarmed'),
  guest_unprotected: t('A guest is no longer protected'),
  lock_overdue: t('Reboot lock overdue'),
  guest_down: t('A guest has not restarted'),
  arbiter_unproven: t('Arbiter failed its test'),
  disk_low: t('Disk almost full'),
  backup_failing: t('Backups fail'),
  vote_at_risk: t('Vote at risk'),
  membership_differs: t('Nodes differ from the inventory'),
  arbiter_degraded: t('Problem on the arbiter'),
  standby_not_ready: t('Standby not ready'),
  bad_line: t('Bad connection to the arbiter'),
  node_output_excessive: t('A node prints too much'),
  past_outage: t('Outage that is over'),
  frequent_breaks: t('Frequent short outages'),
  certificate_ends_soon: t('Certificate expires soon'),
  signature_needed: t('Signature needed'),
  signature_overdue: t('Renewal blocked by a missing signature'),
  tls_ends_soon: t('TLS certificate expires soon'),
  not_conformant: t('Configuration not conformant'),
};

export const SCOPES = { read: t('read'), operate: t('operate'), report: t('create reports'), admin: t('administer') };

export const FILTER_EXAMPLE = 'hansen at-risk arbiter:fra -customer:krüger';
