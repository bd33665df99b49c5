import { HAS_SHARED_OUTPUT } from '../../../changes/rules/jobs/shared-output.ts';
import { JOBS_BESIDE } from './jobs-beside.ts';

/** Rows to delete, or to overwrite with the values in `set`. */
export type ErasingRule = {
  readonly table: string;
  /** Each `?` stands for the customer's id or, with `each`, for one of the ids that it selects. */
  readonly where: string;
  /** For history, which can be long: selects the ids that it belongs to. It is erased first, one id at a time. */
  readonly each?: string | typeof JOBS_BESIDE;
} & (
  | { readonly action: 'delete' }
  | { readonly action: 'overwrite'; readonly set: Readonly<Record<string, string | null>> }
);

/** What happens to rows of one table when a customer is erased. */
export type ErasureRule =
  | ErasingRule
  | {
      readonly table: string;
      readonly action: 'keep' | 'already-deleted' | 'not-personal';
      readonly because: string;
    };

const OWN = 'customer_id = ?';
const OF_OWN_TOKENS = 'token_id IN (SELECT id FROM tokens WHERE customer_id = ?)';
const OF_OWN_NOTICES = 'notice_id IN (SELECT id FROM notices WHERE customer_id = ?)';
const OF_OWN_DELIVERIES = `delivery_id IN (SELECT id FROM deliveries WHERE ${OF_OWN_NOTICES})`;
const OWN_WEBHOOKS = 'SELECT id FROM webhooks WHERE customer_id = ?';
const NO_PLAN = JSON.stringify({ steps: [], findings: [], quorum: null });

const OWN_JOBS = 'SELECT id FROM jobs WHERE customer_id = ?';
/** From jobs, because the rows of the clusters have already been deleted. */
const OWN_CLUSTERS = 'SELECT DISTINCT cluster_id AS id FROM jobs WHERE customer_id = ? AND cluster_id IS NOT NULL';
const NOTED_CLIENTS = `job_id = ? AND name = 'note-clients'
  AND EXISTS (SELECT 1 FROM jobs WHERE id = job_steps.job_id AND state IN ('done', 'undone', 'cancelled'))`;
/** The waves of a campaign name each cluster. */
const NAMING_ITS_CLUSTERS = `customer_id IS NULL AND EXISTS (
  SELECT 1 FROM (${OWN_CLUSTERS}) own WHERE approvals.plan LIKE '%' || own.id || '%')`;

const IN_FINDINGS = 'findings in the MSP’s own records can mention a cluster of the customer';

/**
 * Every table, in the order in which rows can be deleted. A table can have several rules. The tests fail for a table without one, so
 * that no new table is forgotten.
 */
export const ERASURE_RULES: readonly ErasureRule[] = [
  { table: 'delivery_attempts', action: 'delete', where: OF_OWN_DELIVERIES },
  { table: 'deliveries', action: 'delete', where: OF_OWN_NOTICES },
  { table: 'notices', action: 'delete', where: OWN },
  { table: 'tickets', action: 'delete', where: OWN },
  { table: 'status_pages', action: 'delete', where: OWN },
  { table: 'paces', action: 'delete', where: `id IN (${OWN_WEBHOOKS})` },
  { table: 'sent_labels', action: 'delete', where: `webhook_id IN (${OWN_WEBHOOKS})` },
  { table: 'webhooks', action: 'delete', where: OWN },
  { table: 'clear_webhook_urls', action: 'already-deleted', because: 'Umpire empties it when it starts' },
  { table: 'mail_recipients', action: 'delete', where: OWN },
  { table: 'mail_usage', action: 'delete', where: OWN },
  { table: 'alerts', action: 'delete', where: OWN },
  { table: 'alerts', action: 'keep', because: IN_FINDINGS },
  { table: 'incidents', action: 'delete', where: OWN },
  { table: 'sightings', action: 'delete', where: OWN },
  { table: 'alert_rules', action: 'delete', where: OWN },
  {
    table: 'pending_alerts',
    action: 'already-deleted',
    because: 'they belong to clusters, which were deleted before',
  },
  { table: 'readings', action: 'delete', where: 'cluster_id = ?', each: OWN_CLUSTERS },
  {
    table: 'readings',
    action: 'keep',
    because:
      'reports from a shared qnetd list the clusters of all of its customers; they are deleted after UMPIRE_READINGS_DAYS',
  },
  { table: 'vote_states', action: 'delete', where: OWN },
  { table: 'cluster_events', action: 'delete', where: OWN },
  { table: 'journal_cursors', action: 'delete', where: 'cluster_id = ?', each: OWN_CLUSTERS },
  { table: 'guest_evidence', action: 'delete', where: 'cluster_id = ?', each: OWN_CLUSTERS },
  { table: 'guest_states', action: 'delete', where: 'cluster_id = ?', each: OWN_CLUSTERS },
  { table: 'vote_transitions', action: 'delete', where: 'cluster_id = ?', each: OWN_CLUSTERS },
  { table: 'maintenance_windows', action: 'delete', where: OWN },
  { table: 'onboardings', action: 'delete', where: OWN },
  { table: 'renewals', action: 'delete', where: OWN },
  { table: 'renewal_policies', action: 'delete', where: OWN },
  { table: 'rotation_schedules', action: 'delete', where: OWN },
  { table: 'sighted_certificates', action: 'delete', where: OWN },
  { table: 'transcript_entries', action: 'delete', where: 'job_id = ?', each: OWN_JOBS },
  // The hashes of the output stay, so that the evidence of other jobs can still be verified.
  {
    table: 'transcript_entries',
    action: 'overwrite',
    where: `job_id = ? AND ${HAS_SHARED_OUTPUT}`,
    each: JOBS_BESIDE,
    set: { stdout: '', stderr: '' },
  },
  { table: 'job_events', action: 'delete', where: 'job_id = ?', each: OWN_JOBS },
  // After the rows that they replace, because a job may be archived meanwhile.
  { table: 'job_archives', action: 'delete', where: 'job_id = ?', each: OWN_JOBS },
  {
    table: 'job_archives',
    action: 'overwrite',
    where: 'job_id = ? AND shared_outputs IS NOT NULL',
    each: JOBS_BESIDE,
    set: { shared_outputs: null },
  },
  {
    table: 'job_steps',
    action: 'overwrite',
    where: 'job_id = ?',
    each: OWN_JOBS,
    // Inputs contain corosync.conf, and subjects are names and addresses of nodes.
    set: { subject: '', input: '{}', output: null, finding: null },
  },
  { table: 'job_steps', action: 'overwrite', where: NOTED_CLIENTS, each: JOBS_BESIDE, set: { output: null } },
  {
    table: 'jobs',
    action: 'overwrite',
    where: 'id = ?',
    each: OWN_JOBS,
    set: { options: '{}', asked_by: null, plan: NO_PLAN, finding: null },
  },
  { table: 'jobs', action: 'keep', because: IN_FINDINGS },
  { table: 'approvals', action: 'delete', where: OWN },
  { table: 'approvals', action: 'overwrite', where: NAMING_ITS_CLUSTERS, set: { plan: '{}' } },
  { table: 'campaign_members', action: 'overwrite', where: OWN, set: { finding: null } },
  { table: 'campaigns', action: 'overwrite', where: OWN, set: { reason: '', asked_by: null, stopped_because: null } },
  { table: 'campaigns', action: 'keep', because: IN_FINDINGS },
  { table: 'idempotent_answers', action: 'delete', where: OF_OWN_TOKENS },
  {
    table: 'idempotent_answers',
    action: 'keep',
    because: 'encrypted answers to the MSP’s own tokens can contain data about the customer for one day',
  },
  { table: 'tokens', action: 'delete', where: OWN },
  { table: 'revoked_tokens', action: 'delete', where: OWN },
  { table: 'invitation_lines', action: 'delete', where: OWN },
  { table: 'tunnels', action: 'delete', where: OWN },
  { table: 'permits', action: 'delete', where: OWN },
  {
    table: 'refused_subjects',
    action: 'keep',
    because: 'people who were blocked stay blocked until an administrator lets them in again',
  },
  {
    table: 'sessions',
    action: 'keep',
    because: 'a session names a person and their groups; it expires after 12 hours, and the next sign-in deletes it',
  },
  { table: 'jump_hosts', action: 'delete', where: OWN },
  { table: 'ssh_credentials', action: 'delete', where: OWN },
  { table: 'host_keys', action: 'delete', where: OWN },
  { table: 'conformance_results', action: 'delete', where: OWN },
  {
    table: 'report_parts',
    action: 'delete',
    where: 'run = ?',
    each: 'SELECT run AS id FROM reports WHERE customer_id = ? AND run IS NOT NULL',
  },
  // Parts that were created during the erasure.
  { table: 'report_parts', action: 'delete', where: 'run IN (SELECT run FROM reports WHERE customer_id = ?)' },
  { table: 'reports', action: 'delete', where: OWN },
  {
    table: 'reports',
    action: 'keep',
    because:
      'reports about all customers mention this one, but are signed and cannot be changed; they are deleted after UMPIRE_REPORTS_DAYS or by hand',
  },
  { table: 'reboot_locks', action: 'delete', where: OWN },
  { table: 'report_schedules', action: 'delete', where: OWN },
  { table: 'customer_removals', action: 'delete', where: 'id = ?' },
  { table: 'customer_refs', action: 'delete', where: OWN },
  { table: 'customers', action: 'delete', where: 'id = ?' },
  {
    table: 'certificate_authorities',
    action: 'overwrite',
    // Retiring an instance shreds the key of its CA. This covers instances that were never prepared.
    where: 'instance_id NOT IN (SELECT id FROM qnetd_instances)',
    set: { sealed_private_key: null },
  },
  { table: 'agent_tokens', action: 'already-deleted', because: 'they are deleted with their cluster' },
  { table: 'nodes', action: 'already-deleted', because: 'they are deleted with their cluster' },
  { table: 'clusters', action: 'already-deleted', because: 'a customer with clusters cannot be erased' },
  { table: 'qnetd_instances', action: 'already-deleted', because: 'a customer with its own qnetd cannot be erased' },
  {
    table: 'audit_events',
    action: 'keep',
    because: 'the audit log must stay complete; it contains ids, names, addresses and fingerprints, but no secrets',
  },
  {
    table: 'certificates',
    action: 'keep',
    because: 'the serial numbers that a CA has issued and revoked must be known as long as the CA is trusted',
  },
  { table: 'audit_shared_events', action: 'keep', because: 'they are part of the audit log, and have only ids' },
  { table: 'audit_tree', action: 'not-personal', because: 'only hashes' },
  { table: 'audit_nodes', action: 'not-personal', because: 'only hashes' },
  { table: 'audit_checkpoints', action: 'not-personal', because: 'only hashes' },
  { table: 'audit_log_key', action: 'not-personal', because: 'Umpire’s own data' },
  { table: 'setup_scripts', action: 'not-personal', because: 'Umpire’s own data' },
  { table: 'tunnel_keys', action: 'not-personal', because: 'Umpire’s own data' },
  { table: 'revocation_lists', action: 'not-personal', because: 'only serial numbers' },
  { table: 'found_revocations', action: 'not-personal', because: 'only serial numbers and ids' },
  { table: 'certificate_scans', action: 'not-personal', because: 'only times' },
  { table: 'rollovers', action: 'not-personal', because: 'only ids and times' },
  { table: 'instance_states', action: 'not-personal', because: 'data about arbiters' },
  { table: 'signers', action: 'not-personal', because: 'data of the MSP' },
  { table: 'arbiters', action: 'not-personal', because: 'data of the MSP' },
  { table: 'installation', action: 'not-personal', because: 'Umpire’s own data' },
  { table: 'workers', action: 'not-personal', because: 'Umpire’s own data' },
  { table: 'sealing_processes', action: 'not-personal', because: 'Umpire’s own data' },
  { table: 'shared_times', action: 'not-personal', because: 'only ids and times' },
  { table: 'watch_leases', action: 'not-personal', because: 'only ids' },
  { table: 'check_requests', action: 'not-personal', because: 'only ids' },
  { table: 'leases', action: 'not-personal', because: 'only ids' },
  { table: 'arbiter_tests', action: 'keep', because: IN_FINDINGS },
  { table: 'standby_copies', action: 'not-personal', because: 'Umpire’s own data' },
  { table: 'proofs', action: 'not-personal', because: 'only ids, times and serial numbers' },
  { table: 'restores', action: 'keep', because: IN_FINDINGS },
  { table: 'freezes', action: 'not-personal', because: 'Umpire’s own data' },
];
