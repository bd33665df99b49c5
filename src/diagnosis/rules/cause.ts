import type { Action } from '../../kernel/action.ts';

/** Everything that a diagnosis can name as broken. Programs depend on these, so a code is never reused for another meaning. */
export const CAUSE_CODES = [
  // two votes
  'split_brain',
  'two_qnetds',
  // the nodes
  'runs_alone',
  'votes_set_by_hand',
  'node_not_invited',
  'node_down',
  'link_cut',
  'corosync_stopped',
  'corosync_hung',
  'pve_cluster_stopped',
  'node_missed_change',
  'device_held',
  'device_removed',
  'device_stopped',
  'device_hung',
  // the arbiter
  'arbiter_down',
  'arbiter_replaced',
  'qnetd_stopped',
  'qnetd_hung',
  'arbiter_unreadable',
  'arbiter_jump_host_failed',
  'arbiter_misconfigured',
  'left_behind',
  // the way from the nodes to the arbiter
  'firewall_drops_nodes',
  'firewall_may_drop_nodes',
  'certificate_refused',
  'port_blocked',
  'bad_line',
  'arbiter_line_bad',
  // Umpire's own way to the hosts
  'umpire_cut_off',
  'site_dark',
  'site_unreachable',
  'jump_host_failed',
  'tunnel_absent',
  'only_tunnel_absent',
  'tunnel_contested',
  'tunnel_server_down',
  'tunnel_port_blocked',
  'host_key_changed',
  'login_refused',
  'pve_login_refused',
  'ssh_refused',
  'node_unreachable',
  'node_unreadable',
  'not_read_yet',
  // the rest
  'unknown_client',
  'cluster_changed',
  'job_running',
  'job_frozen',
  'too_few_votes',
  'views_differ',
  'certificate_ends_soon',
  'sbd_resets_nodes',
  'guests_frozen',
  'ha_disarmed',
  'arbiter_failed_test',
  'standby_not_ready',
  'not_conformant',
  'umpire_disk_low',
  'umpire_tls_ends_soon',
] as const;
export type CauseCode = (typeof CAUSE_CODES)[number];

/** One thing that is broken by itself, and not because of another. */
export interface Cause {
  readonly code: CauseCode;
  /** Causes with the same key are one incident. */
  readonly key: string;
  /** The names of the hosts at fault; empty if no single host is. */
  readonly culprits: readonly string[];
  /** The name of the cluster or the arbiter that it is about. */
  readonly subject: string;
  /** Customers see neither the name of an arbiter nor what to do there. */
  readonly isAboutArbiter: boolean;
  readonly action: Action | null;
  /** A value that the sentences of this code need, such as a port. */
  readonly detail?: string;
  /** A measurement from the time when it was noticed, with its unit. */
  readonly amount?: string;
}

export type Meaning =
  | 'runs_twice'
  | 'may_run_twice'
  | 'stopped'
  | 'probably_stopped'
  | 'next_failure_stops_it'
  | 'vote_missing'
  | 'still_quorate'
  | 'vote_unconfirmed'
  | 'voted_but_unseen'
  | 'unknown'
  | 'votes_missing'
  | 'votes_unknown'
  | 'votes_unaffected'
  | 'guests_off'
  | 'guests_unprotected'
  | 'no_effect_yet';

/** All that is wrong with a cluster or an arbiter. */
export interface Assessment {
  /** That of the first cause, unless the cluster has stopped or has two votes. */
  readonly key: string;
  /** Most urgent first; never empty. */
  readonly causes: readonly Cause[];
  readonly meaning: Meaning;
}

/** The keys of causes, by what they belong to. Ticket systems and pagers know incidents by them. */
export const KEYS = {
  umpire: 'umpire',
  checks: 'checks',
  tunnels: 'tunnels',
  arbiter: (arbiterId: string): string => `arbiter:${arbiterId}`,
  site: (customerId: string): string => `site:${customerId}`,
  /** A bad line can last for weeks, so it must not share an incident with an outage. */
  arbiterLine: (arbiterId: string): string => `arbiter:${arbiterId}:line`,
  siteLine: (customerId: string): string => `site:${customerId}:line`,
  cluster: (clusterId: string): string => `cluster:${clusterId}`,
  quorum: (clusterId: string): string => `quorum:${clusterId}`,
  access: (clusterId: string): string => `access:${clusterId}`,
  certificate: (clusterOrArbiterId: string): string => `certificate:${clusterOrArbiterId}`,
  clients: (clusterOrArbiterId: string): string => `clients:${clusterOrArbiterId}`,
  job: (jobId: string): string => `job:${jobId}`,
} as const;

/** Only the causes with this key. @returns null if there is none */
export const narrowTo = (key: string, assessment: Assessment): Assessment | null => {
  const causes = assessment.causes.filter((cause) => cause.key === key);
  // Whatever is broken contributes to the loss of a quorum.
  if (causes.length === 0) return key === assessment.key ? assessment : null;
  return { ...assessment, key, causes };
};
