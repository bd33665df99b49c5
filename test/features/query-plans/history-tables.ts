import { ENTITIES } from '../../../src/entities.ts';

/** These stay about as small as the fleet, and may be read whole. */
const SMALL_TABLES: readonly string[] = [
  // A few rows for the service or each of its processes.
  'installation',
  'freezes',
  'restores',
  'audit_tree',
  'audit_log_key',
  'tunnel_keys',
  'sealing_processes',
  'workers',
  'shared_times',
  'clear_webhook_urls',
  // A few for each customer, person or receiver.
  'customers',
  'customer_refs',
  'customer_removals',
  'tokens',
  'refused_subjects',
  'signers',
  'status_pages',
  'report_schedules',
  'alert_rules',
  'webhooks',
  'mail_recipients',
  'mail_usage',
  'paces',
  'renewal_policies',
  'rotation_schedules',
  // A few for each host, cluster or qnetd.
  'arbiters',
  'qnetd_instances',
  'clusters',
  'nodes',
  'host_keys',
  'ssh_credentials',
  'jump_hosts',
  'tunnels',
  'agent_tokens',
  'vote_states',
  'journal_cursors',
  'guest_evidence',
  'guest_states',
  'instance_states',
  'conformance_results',
  'renewals',
  'arbiter_tests',
  'standby_copies',
  'certificate_authorities',
  'rollovers',
  'revocation_lists',
  'certificate_scans',
  'watch_leases',
  // Only what is current or recent.
  'sessions',
  'idempotent_answers',
  'leases',
  'check_requests',
  'pending_alerts',
  'sent_labels',
  'sighted_certificates',
  'onboardings',
  'permits',
  'invitation_lines',
  'setup_scripts',
];

/** The tables that grow with the years. A new table is one of them unless it is listed above. */
export const HISTORY_TABLES: readonly string[] = ENTITIES.map(({ tableName }) => tableName).filter(
  (name) => !SMALL_TABLES.includes(name),
);

/** Nearly all rows of their tables have these values. */
export const COMMON_VALUES: readonly unknown[] = [
  'done',
  'resolved',
  'delivered',
  'discarded',
  'prove-arbiter',
  'released',
];
