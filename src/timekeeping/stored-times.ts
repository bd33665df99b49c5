import { EXPIRES_MS as APPROVAL_MS } from '../access/approvals/request-approval.ts';
import { LINK_MS, LONGEST_MS as SESSION_MS } from '../access/sessions/sessions.ts';
import { LEASE_MS as ATTEMPT_LEASE_MS } from '../delivery/claim-deliveries.ts';
import { LONGEST_PAUSE_MS as DELIVERY_PAUSE_MS } from '../delivery/rules/retry.ts';
import { AGAIN_MS as SCAN_MS } from '../certificates/watch-certificates.ts';
import { LEASE_MS as JOB_LEASE_MS } from '../changes/engine/hosts/leases.ts';
import { EVERY_MS as CONFORMANCE_MS } from '../conformance/rules/judge.ts';
import { EVERY_MS as GUESTS_MS } from '../guests/rules/next-state.ts';
import { SETTLING_MS } from '../incidents/rules/sighting.ts';
import { INVITATION_MS, MAX_INVITATION_MS } from '../inventory/tunnels/rules/enrolment.ts';
import { LONGEST_LOCK_MS } from '../inventory/reboot-locks/rules/states.ts';
import { POSTPONED_MS } from '../campaigns/begin-member.ts';
import { LONGEST_PAUSE_MS as RENEWAL_PAUSE_MS, LONGEST_REST_MS } from '../renewal/rules/progress.ts';
import { LEASE_MS as REPORT_LEASE_MS } from '../reports/run-report.ts';
import { SKEW_MS } from '../votes/rules/cadence.ts';

/** What happens to a time that was stored while the clock was ahead. `where` limits it to some rows. */
export type Treatment =
  /** It says when something happened, and nothing waits for it. It stays. */
  | { readonly kind: 'record' }
  /** A person chose it, or it is in a certificate. It may well be in the future, and stays. */
  | { readonly kind: 'given' }
  /** The code in this file handles a value in the future. */
  | { readonly kind: 'handled'; readonly by: string }
  /** It is never set further ahead than this, and is moved back to that limit: a lease, or with 0 the start of a wait. */
  | { readonly kind: 'limited'; readonly aheadMs: number; readonly where?: string }
  /** Work is planned for it, never further ahead than this. It is moved back as far as the clock was. */
  | { readonly kind: 'planned'; readonly aheadMs: number; readonly where?: string }
  /** It is derived from other data, and is derived again: at once, or when its time has come. */
  | { readonly kind: 'derived'; readonly resetTo: 'now' | 'null' };

const RECORD: Treatment = { kind: 'record' };
const GIVEN: Treatment = { kind: 'given' };
const EVALUATED_AGAIN: Treatment = { kind: 'derived', resetTo: 'now' };
const handled = (by: string): Treatment => ({ kind: 'handled', by });
const limited = (aheadMs: number, where?: string): Treatment => ({ kind: 'limited', aheadMs, ...(where && { where }) });
const planned = (aheadMs: number, where?: string): Treatment => ({ kind: 'planned', aheadMs, ...(where && { where }) });
const past = (where?: string): Treatment => limited(0, where);

const OPEN = "state = 'open'";
const OPEN_SIGHTING = "open_key > ''";
const PENDING = 'due_at IS NOT NULL';
const IN_OPEN_CAMPAIGN = 'campaign_id IN (SELECT id FROM campaigns WHERE ended_at IS NULL)';
const BY_EVALUATION = handled('renewal/evaluate-renewal.ts');
const AS_REASON = handled('renewal/rules/reasons.ts');
const BY_NEXT_READING = handled('votes/evaluate/process-readings.ts');
const BY_NEXT_STATE = handled('votes/evaluate/store-states.ts');
const BY_NEXT_INSTANCE_STATE = handled('votes/evaluate/evaluate-instances.ts');
const FOR_CHECKPOINTS = handled('audit/keep-checkpoints.ts');

/** Every column that holds a time. A test fails for one that is missing. */
export const STORED_TIMES: Readonly<Record<string, Readonly<Record<string, Treatment | readonly Treatment[]>>>> = {
  audit_events: { at: RECORD },
  audit_tree: { rechecked_at: handled('audit/keep-checkpoints.ts'), intact_at: RECORD },
  audit_log_key: { created_at: FOR_CHECKPOINTS },
  audit_checkpoints: { created_at: FOR_CHECKPOINTS, filed_at: RECORD },

  customers: { created_at: RECORD, updated_at: RECORD },
  tokens: {
    created_at: RECORD,
    expires_at: GIVEN,
    old_secret_until: GIVEN,
    last_used_at: handled('access/opaque-tokens.ts'),
  },
  agent_tokens: { created_at: RECORD, reported_at: RECORD },
  refused_subjects: { created_at: RECORD },
  sessions: { expires_at: limited(SESSION_MS), link_until: limited(LINK_MS) },
  idempotent_answers: { created_at: handled('access/idempotency.store.ts') },
  approvals: { asked_at: RECORD, decided_at: RECORD, expires_at: limited(APPROVAL_MS, 'decided_at IS NULL') },
  sealing_processes: { seen_at: past() },
  workers: { seen_at: past() },

  installation: { created_at: RECORD },
  ssh_credentials: { created_at: RECORD },
  host_keys: { created_at: RECORD, seen_at: RECORD, confirmed_at: RECORD },
  jump_hosts: { created_at: RECORD },
  arbiters: { created_at: RECORD },
  clusters: { created_at: RECORD, updated_at: past("state = 'registered'") },
  reboot_locks: {
    created_at: RECORD,
    granted_at: RECORD,
    due_at: limited(LONGEST_LOCK_MS, 'ended_at IS NULL'),
    ended_at: RECORD,
  },
  maintenance_windows: { created_at: RECORD, from_at: GIVEN, to_at: GIVEN },
  invitation_lines: {
    expires_at: [limited(INVITATION_MS, 'host_limit IS NULL'), limited(MAX_INVITATION_MS, 'host_limit IS NOT NULL')],
  },
  setup_scripts: { expires_at: limited(MAX_INVITATION_MS) },
  signers: { created_at: RECORD },
  permits: { issued_at: handled('inventory/permits/rules/stored-permits.ts'), ends_at: GIVEN, closed_at: RECORD },
  tunnels: { enrolled_at: past(), waits_until: limited(MAX_INVITATION_MS) },
  tunnel_keys: { replaced_at: handled('key-replacement/tunnel-keys/rules/progress.ts') },

  certificate_authorities: {
    created_at: RECORD,
    not_before: GIVEN,
    not_after: GIVEN,
    issuing_since: RECORD,
    retiring_at: AS_REASON,
    distrusted_at: AS_REASON,
  },
  certificates: {
    created_at: AS_REASON,
    not_before: GIVEN,
    not_after: GIVEN,
    revoked_at: AS_REASON,
    expired_at: { kind: 'derived', resetTo: 'null' },
  },
  revocation_lists: { created_at: RECORD, this_update: GIVEN, next_update: GIVEN, published_at: RECORD },
  found_revocations: { revoked_at: GIVEN, found_at: RECORD },
  sighted_certificates: {
    not_before: GIVEN,
    not_after: GIVEN,
    first_seen_at: RECORD,
    last_seen_at: RECORD,
    gone_at: RECORD,
  },
  certificate_scans: { scanned_at: past(), seen_at: RECORD, next_at: planned(SCAN_MS.seen) },

  readings: { at: BY_NEXT_READING, last_at: BY_NEXT_READING },
  vote_states: {
    since: BY_NEXT_STATE,
    judged_at: BY_NEXT_STATE,
    fresh_until: BY_NEXT_STATE,
    evaluate_at: EVALUATED_AGAIN,
  },
  instance_states: { since: BY_NEXT_INSTANCE_STATE, judged_at: BY_NEXT_INSTANCE_STATE, evaluate_at: EVALUATED_AGAIN },
  vote_transitions: { at: BY_NEXT_STATE, learned_at: RECORD, corrected_at: RECORD },
  shared_times: { at: BY_NEXT_READING },
  watch_leases: { expires_at: handled('votes/rules/leases.ts') },
  cluster_events: { from_at: past('to_at IS NULL'), from_latest: RECORD, to_at: RECORD, learned_at: RECORD },
  journal_cursors: { at: past() },
  guest_states: {
    read_at: { kind: 'derived', resetTo: 'null' },
    tried_at: past(),
    due_at: limited(GUESTS_MS),
    followed_since: past(),
    evaluate_at: EVALUATED_AGAIN,
  },

  jobs: {
    created_at: RECORD,
    planned_at: RECORD,
    started_at: RECORD,
    ended_at: handled('changes/rules/jobs/resumption.ts'),
  },
  job_steps: { started_at: RECORD, ended_at: RECORD },
  job_events: { at: RECORD },
  transcript_entries: { started_at: RECORD },
  leases: { expires_at: limited(JOB_LEASE_MS) },
  freezes: { since: RECORD },
  onboardings: { created_at: RECORD },

  renewal_policies: { updated_at: AS_REASON },
  rotation_schedules: { created_at: RECORD },
  renewals: {
    updated_at: past(),
    asked_at: past(),
    look_at: planned(LONGEST_REST_MS),
    held_until: planned(RENEWAL_PAUSE_MS),
    since: BY_EVALUATION,
    due_at: BY_EVALUATION,
    ready_at: BY_EVALUATION,
    last_call_at: BY_EVALUATION,
    ends_at: GIVEN,
  },
  campaigns: { created_at: RECORD, ended_at: RECORD, losses_since: past('ended_at IS NULL') },
  campaign_members: {
    begun_at: past(IN_OPEN_CAMPAIGN),
    ended_at: past(IN_OPEN_CAMPAIGN),
    not_before: planned(POSTPONED_MS, IN_OPEN_CAMPAIGN),
  },
  rollovers: { phase_since: past(), over_since: past() },

  arbiter_tests: { at: past() },
  standby_copies: { requested_at: past(), backup_at: past(), tested_at: past() },
  proofs: { at: RECORD },
  conformance_results: { checked_at: past(), next_at: planned(CONFORMANCE_MS), evaluate_at: EVALUATED_AGAIN },

  alert_rules: { updated_at: RECORD },
  pending_alerts: { since: past() },
  alerts: {
    since: past(OPEN),
    opened_at: past(OPEN),
    cleared_at: past(OPEN),
    lasting_since: past(OPEN),
    told_at: past(OPEN),
    resolved_at: RECORD,
    updated_at: RECORD,
    taken_at: RECORD,
    muted_until: GIVEN,
  },
  incidents: {
    since: past(OPEN),
    opened_at: past(OPEN),
    changed_at: past(OPEN),
    cleared_at: past(OPEN),
    update_sent_at: past(OPEN),
    resolved_at: handled('incidents/incidents.store.ts'),
    taken_at: RECORD,
    muted_until: GIVEN,
  },
  sightings: {
    since: past(OPEN_SIGHTING),
    ended_at: past(OPEN_SIGHTING),
    held_until: limited(SETTLING_MS + SKEW_MS, OPEN_SIGHTING),
  },
  tickets: { since: RECORD },
  webhooks: { created_at: RECORD, updated_at: RECORD, old_secret_until: GIVEN },
  mail_recipients: { created_at: RECORD },
  mail_usage: { since: handled('delivery/rules/mail-limits.ts') },
  // A receiver that is still busy asks for a pause again.
  paces: { next_at: past(), paused_until: past() },
  notices: { created_at: RECORD, occurred_at: RECORD },
  deliveries: {
    created_at: past(PENDING),
    due_at: [planned(DELIVERY_PAUSE_MS, 'claim IS NULL'), limited(ATTEMPT_LEASE_MS, 'claim IS NOT NULL')],
    // A late one only allows more attempts.
    give_up_at: RECORD,
    ended_at: RECORD,
  },
  delivery_attempts: { at: past(`delivery_id IN (SELECT id FROM deliveries WHERE ${PENDING})`) },

  restores: { noticed_at: past(), compared_at: RECORD },
  reports: {
    created_at: RECORD,
    ended_at: RECORD,
    from_at: GIVEN,
    to_at: GIVEN,
    due_at: [past('run IS NULL'), limited(REPORT_LEASE_MS, 'run IS NOT NULL')],
  },
  report_schedules: { created_at: RECORD, next_at: handled('reports/report-schedules.ts') },
  status_pages: { created_at: RECORD },
};
