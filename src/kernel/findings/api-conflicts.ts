import { RECORD_CONFLICTS } from './api-records.ts';
import { sharing, detailAsRefusal, refusalByReason, type Declarations, type Detail } from './declaration.ts';

type OnboardedChange =
  | { readonly reason: 'rename' | 'delete'; readonly id: string }
  | { readonly reason: 'customer'; readonly name: string };

type PlanChange =
  | { readonly added: readonly string[]; readonly removed: readonly string[] }
  | { readonly jobId: string; readonly who: string; readonly did: string };

const MOST_NAMED = 10;

const planLines = (lead: string, lines: readonly string[]): string[] => {
  const more = lines.length > MOST_NAMED ? `; and ${lines.length - MOST_NAMED} more` : '';
  return lines.length === 0 ? [] : [`${lead}: ${lines.slice(0, MOST_NAMED).join('; ')}${more}.`];
};

export const API_CONFLICTS = {
  ...RECORD_CONFLICTS,
  refused: {
    refusal: ({ cause }: { cause: string | undefined }) => cause ?? 'This is not possible at the moment.',
    remedy: 'Fix each error among the findings, then try again.',
  },
  audit_log_damaged: {
    refusal: detailAsRefusal,
    remedy:
      'The audit log does not match its hashes or checkpoints, so nothing is signed. Keep a copy of the database, and run `umpire audit verify` to find the first entry that was changed.',
    see: ['how-to/reports.md#verify-the-audit-log'],
  },
  audit_key_closed: {
    refusal: () => 'The signing key of the audit log cannot be decrypted.',
    remedy: 'The key of the audit log cannot be decrypted; the findings say why. Put the key-encryption key back.',
    see: ['how-to/certificates.md#replace-the-key-file'],
  },
  external_ref_taken: {
    message: (_subject: string, { id, system }: { id: string; system: string }) =>
      `Another customer already has the id "${id}" in ${system}.`,
    refusal: () => 'Another customer has just been given one of these references.',
    remedy: 'Correct the reference, or first remove it from the customer that has it.',
  },
  plan_changed: {
    message: (subject: string, change: PlanChange) => {
      if ('jobId' in change) return `The plan for ${subject} is out of date: meanwhile, ${change.who} ${change.did}.`;
      const differences = [...planLines('No longer in it', change.removed), ...planLines('New in it', change.added)];
      return [
        'The plan has changed since it was shown.',
        ...(differences.length > 0 ? differences : ['Its order is different.']),
      ].join(' ');
    },
    refusal: () => 'The plan has changed since approval was requested.',
    remedy:
      'Nothing was started. Make a new plan and confirm it. If the job needs approval, it has to be requested again.',
  },
  ...sharing(
    {
      remedy:
        'Somebody has already decided, nobody decided within a day, or the requester no longer has access. Request approval again.',
    },
    {
      approval_decided: {
        refusal: ({ state }: { state?: string } = {}) =>
          state === undefined
            ? 'Somebody else has just decided this approval. Read it again.'
            : `This approval has already been decided: it is ${state}.`,
      },
      approval_expired: { refusal: () => 'This approval has expired. Request the job again.' },
      asker_gone: { refusal: () => 'The person who requested this no longer has access. Request the job again.' },
    },
  ),
  approvals_required: {
    refusal: ({ name, id }: { name: string; id: string }) =>
      `"${name}" requires approvals. "umpire api POST customers/${id}/waive-approvals" asks a second person to waive them. Then try again.`,
    remedy:
      'One person alone cannot switch approvals off, or delete or erase a customer that requires them. Ask to waive the approvals, have somebody else approve that, and try again.',
  },
  approvals_not_required: {
    refusal: () => 'This customer does not require approvals.',
    remedy: 'This customer needs no approvals, so there is nothing to waive.',
  },
  oidc_not_configured: {
    refusal: () => 'No identity provider is configured.',
    remedy: 'No identity provider is configured, so there is no person to lock out. Revoke the token instead.',
  },
  last_admin: {
    refusal: () => 'Nobody could administer Umpire afterwards. Add another admin token first.',
    remedy: 'Add an admin token for all customers first. If a secret has leaked, give its token a new one.',
  },
  token_of_environment: {
    refusal: () => 'This token is UMPIRE_ADMIN_TOKEN. Change that variable and restart.',
    remedy:
      'This token is `UMPIRE_ADMIN_TOKEN`, and would be back after the next start. Change the variable and restart Umpire.',
  },
  cluster_busy: {
    message: (subject: string) => `A job is changing ${subject}. Try again when it has ended.`,
    refusal: ({ jobId }: { jobId: string }) =>
      `A job is changing this cluster. Wait for it to end: "umpire watch ${jobId}". If it is frozen, that command says how to end it. If the cluster no longer exists, forget it.`,
    remedy: 'A job is changing it. Wait for the job, or end it if it is frozen.',
    see: ['how-to/jobs.md#continue-a-frozen-job'],
  },
  cluster_onboarded: {
    refusal: (change: OnboardedChange) => {
      if (change.reason === 'customer')
        return `${change.name} still has a vote. Add --offboard to take it away. In the API, send "offboard": true.`;
      return change.reason === 'rename'
        ? 'Its name is part of its certificates. Rename it on its nodes and run "umpire reconcile", or off-board it first.'
        : `Its nodes still have the quorum device. Off-board the cluster first. If it no longer exists, run "umpire forget ${change.id}".`;
    },
    remedy:
      "The cluster's name is in its certificates, and its nodes have the device. Off-board it first. If it no longer exists, forget it.",
    see: ['how-to/remove.md', 'how-to/remove.md#forget-what-no-longer-exists'],
  },
  host_key_not_seen: {
    refusal: ({ address }: { address: string }) =>
      `${address} has not been reachable yet, so there is no key to confirm.`,
    remedy: 'Umpire has never reached this host. Make it reachable; it is tried again every minute.',
  },
  host_key_differs: {
    message: (subject: string, { presented, expected }: { presented: string; expected: string }) =>
      `${subject} presents the key ${presented}, not ${expected}. Compare them on the host itself: somebody may be intercepting the connection.`,
    remedy: 'The fingerprint you compared is not the one that the host shows. Do not confirm it before you know why.',
  },
  changed_meanwhile: {
    refusal: refusalByReason({
      'token-changed': 'The token has just changed. Read it again.',
      'webhook-changed': 'The webhook was changed at the same moment. Repeat the request.',
      'host-key-changed': 'The host key has just changed. Read it again.',
      'campaign-changed': 'The campaign has just changed. Read it again, then retry.',
    }),
    remedy: 'It changed at this very moment. Look at it, and try again.',
  },
  delivery_pending: {
    refusal: () => 'This delivery is still pending. nextAttemptAt says when it is retried.',
    remedy: 'It is being delivered. Wait for the next attempt.',
  },
  too_many_recipients: {
    refusal: ({ max }: { max: number }) =>
      `A customer can have at most ${max} mail recipients. Delete one, or use a mailing list.`,
    remedy: "A customer's token can add mail recipients until the customer has ten. Delete one, or use a mailing list.",
  },
  too_many_webhooks: {
    refusal: ({ max }: { max: number }) =>
      `A customer can have at most ${max} webhooks, including those that the provider has added for it. Delete one first.`,
    remedy: 'A customer can have ten webhooks. Delete one, or have one receiver forward its notices.',
  },
  nothing_selected: {
    refusal: () => 'No onboarded cluster matches the selector, so there is nothing to change.',
    remedy: 'Widen the selection. `umpire clusters --state onboarded` lists the clusters that a campaign can change.',
  },
  rollover_under_way: {
    refusal: ({ name }: { name: string }) =>
      `Another campaign is already rolling over the CA of "${name}". Resume it, or abort it first.`,
    remedy: "Another campaign is already rolling over this arbiter's CA. Resume or abort it.",
  },
  ...sharing(
    {
      remedy:
        'Give an arbiter at most one standby, on a host of its own. Send clusters and jobs to the arbiter, not to its standby.',
      see: ['how-to/lost-arbiter.md#keep-a-standby'],
    },
    {
      standby_exists: {
        refusal: ({ name }: { name: string }) => `"${name}" is already its standby. Delete that one first.`,
      },
      arbiter_is_standby: {
        refusal: ({ name }: { name: string }) => `"${name}" is a standby. Use the arbiter that it stands in for.`,
      },
      host_taken: {
        refusal: ({ name }: { name: string }) =>
          `This address or host key belongs to the arbiter "${name}". Use a host of its own.`,
      },
    },
  ),
  restore_pending: {
    refusal: () => 'The hosts are still being compared with the restored database.',
    remedy: 'Run `umpire unfreeze`, which waits until all hosts have been compared with the restored database.',
  },
  ...sharing(
    {
      remedy:
        'Check the state of the campaign. One that is over cannot be changed: start another for the remaining clusters.',
      see: ['how-to/certificates.md#campaigns'],
    },
    {
      campaign_over: { refusal: () => 'This campaign is over. Start another one for the remaining targets.' },
      campaign_not_running: {
        refusal: ({ order, state }: { order: string; state: string }) =>
          `You cannot ${order} a campaign that is ${state}.`,
      },
    },
  ),
  node_ids_unknown: {
    refusal: () =>
      'The node ids of this cluster are unknown until it is onboarded. A dry run of the onboarding shows the same figures.',
    remedy:
      'The node ids are known once the cluster is onboarded. Until then, use the figures from a dry run of the onboarding.',
  },
  job_not_cancellable: {
    refusal: detailAsRefusal,
    remedy:
      'The job has ended, is already undoing, or only goes forward. Let it end, and reverse it with another job if you need to.',
  },
  job_not_frozen: {
    refusal: detailAsRefusal,
    remedy: 'Only a frozen job can be retried or undone. Request a new one.',
  },
  service_frozen: {
    message: (_subject: string, { steps }: { steps?: readonly string[] }) => {
      if (!steps)
        return 'A change freeze is in force. Try again once it has ended ("umpire unfreeze"). Dry runs and vote monitoring continue.';
      const when = steps.length === 0 ? 'between two steps' : `during ${steps.join(', ')}`;
      return `A change freeze began ${when}. The job stays frozen after "umpire unfreeze".`;
    },
    remedy:
      'Somebody started a change freeze. If that still lasts, read why in `umpire status` before you run `umpire unfreeze`.',
    see: ['how-to/jobs.md#stop-everything-now'],
  },
  kek_not_everywhere: {
    refusal: ({ hosts, keyId }: { hosts: string; keyId: string }) =>
      `Umpire on ${hosts} does not have key ${keyId}, and could no longer read any secret. Add the key to its key file, and try again in a minute.`,
    remedy: 'Another Umpire process lacks the new key. A process that has just ended still counts for 4 minutes.',
    see: ['how-to/certificates.md#replace-the-key-file'],
  },
  kek_file_unusable: {
    message: (_subject: string, { detail }: Detail) =>
      `The file with the key-encryption keys cannot be used: ${detail}.`,
    refusal: ({ cause }: { cause: string | undefined }) => cause ?? 'The key file cannot be used.',
    remedy: 'The key file cannot be read. Nothing was changed, and the previous keys are still used. Correct the file.',
    see: ['how-to/certificates.md#replace-the-key-file'],
  },
  request_in_progress: {
    refusal: () => 'The first request with this Idempotency-Key is still running. Try again later.',
    remedy:
      'Wait a moment, and send the request again with the same `Idempotency-Key`. You then get the answer to the first one.',
  },
} satisfies Declarations;
