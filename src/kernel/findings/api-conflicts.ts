import { each, type Declarations } from './declaration.ts';

export const API_CONFLICTS = {
  refused: { remedy: 'The plan was refused. The findings have every reason.' },
  audit_log_damaged: {
    remedy: 'The hashes or checkpoints of the audit log do not match its content, so nothing is signed.',
    see: ['audit.md#when-it-says-that-the-log-is-damaged'],
  },
  audit_key_closed: {
    remedy: 'The key of the audit log cannot be decrypted; the findings say why. Put the key-encryption key back.',
    see: ['certificates.md#a-new-key-encryption-key'],
  },
  external_ref_taken: { remedy: 'Another customer has this reference.' },
  customer_in_use: {
    remedy:
      'The customer still has clusters, a qnetd of its own, SSH credentials, tokens, webhooks, mail recipients or report schedules.',
  },
  plan_changed: {
    remedy:
      'The plan has changed since it was shown, and nothing was started. Review the new plan, then confirm it or request approval again.',
  },
  ...each(['approval_decided', 'approval_expired', 'asker_gone'], {
    remedy:
      'Somebody has already decided, nobody decided within a day, or whoever requested it no longer has access. Request approval again.',
  }),
  approvals_required: {
    remedy:
      'One person alone cannot switch approvals off, or delete or erase a customer that requires them. Ask to waive the approvals, have somebody else approve that, and try again.',
  },
  approvals_not_required: { remedy: 'This customer needs no approvals, so there is nothing to waive.' },
  oidc_not_configured: {
    remedy: 'No identity provider is configured, so there is no person to lock out. Revoke the token instead.',
  },
  token_of_environment: {
    remedy:
      'This token is `UMPIRE_ADMIN_TOKEN`, and would be back after the next start. Change the variable and restart the service.',
  },
  cluster_busy: {
    remedy: 'A job is changing it. Wait for the job, or end it if it is frozen.',
    see: ['jobs.md#frozen'],
  },
  cluster_onboarded: {
    remedy:
      "The cluster's name is in its certificates, and its nodes have the device. Off-board it first. If it no longer exists, forget it.",
    see: ['offboarding.md', 'records.md#forget'],
  },
  host_key_not_seen: {
    remedy: 'The service has never reached this host. Make it reachable; the service checks again every minute.',
  },
  host_key_differs: {
    remedy: 'The fingerprint you compared is not the one that the host shows. Do not confirm it before you know why.',
  },
  changed_meanwhile: { remedy: 'It changed at this very moment. Look at it, and try again.' },
  delivery_pending: { remedy: 'It is being delivered. Wait for the next attempt.' },
  report_not_ready: { remedy: 'The report is still being made. Ask again until its state is `done`.' },
  report_failed: {
    remedy: 'The report could not be made. Its finding says why: reports.',
    see: ['reference/findings.md#reports'],
  },
  too_many_recipients: {
    remedy: "A customer's token can add mail recipients until the customer has ten. Delete one, or use a mailing list.",
  },
  too_many_report_schedules: {
    remedy: "A customer's token can add report schedules until the customer has 20. Delete one.",
  },
  too_many_webhooks: {
    remedy: 'A customer can have ten webhooks. Delete one, or have one receiver forward its notices.',
  },
  too_many_reports: {
    remedy: 'Fifty reports are already waiting for this customer, or for the MSP. Wait until some are done.',
  },
  nothing_selected: { remedy: 'No onboarded cluster matches what the campaign selects.' },
  rollover_under_way: { remedy: "Another campaign is already rolling over this arbiter's CA. Resume or abort it." },
  ...each(['standby_exists', 'arbiter_is_standby', 'host_taken'], {
    remedy: 'An arbiter has at most one standby, which needs a host of its own and takes no clusters or jobs.',
    see: ['failover.md#keep-a-standby'],
  }),
  restore_pending: {
    remedy: 'The hosts are still being compared with the restored database. Try again when that is done.',
  },
  ...each(['campaign_over', 'campaign_not_running'], {
    remedy: "This is not possible in the campaign's present state.",
    see: ['campaigns.md'],
  }),
  window_over: { remedy: 'A maintenance window that is over cannot be changed.' },
  node_ids_unknown: {
    remedy:
      'The node ids are known once the cluster is onboarded. Until then, use the figures from a dry run of the onboarding.',
  },
  job_not_cancellable: { remedy: 'The job has ended, is already undoing, or only goes forward.' },
  job_not_frozen: { remedy: 'Only a frozen job can be retried or undone. Request a new one.' },
  service_frozen: {
    remedy: 'Somebody has frozen all work on hosts. Find out why, and run `umpire unfreeze` when the reason is gone.',
    see: ['jobs.md#stopped-by-a-freeze'],
  },
  kek_not_everywhere: {
    remedy:
      'Another process of the service lacks the new key. A process that has just ended still counts for 4 minutes.',
    see: ['certificates.md#a-new-key-encryption-key'],
  },
  kek_file_unusable: {
    remedy:
      'The key file cannot be read; the detail says why. Nothing was changed, and the previous keys are still used. Correct the file.',
    see: ['certificates.md#a-new-key-encryption-key'],
  },
  request_in_progress: { remedy: 'The first request with this Idempotency-Key is still running.' },
} satisfies Declarations;
