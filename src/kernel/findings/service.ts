import { each, type Declarations } from './declaration.ts';

export const SERVICE = {
  unusable: { remedy: 'The database or the queue does not answer within 3 s.' },
  ...each(['queue_unavailable', 'queue_trouble'], {
    remedy:
      'The server of the queue (Redis or PostgreSQL) is down or refuses commands. No job is lost: workers find them in the journal. Check that server.',
  }),
  queue_not_shared: {
    remedy:
      "The database user may not create the queue's schema, so this process keeps its queue in memory. That is enough for one process. For several, do what the message says.",
  },
  lock_lost: {
    message: () => 'The queue lost its lock on this work; another worker may take it over.',
    remedy:
      'The queue gave the work to another worker. The lease in the database decides who may continue. Look for an overloaded machine.',
  },
  work_failed: {
    message: (_subject: string, _params: { id: string; reason: string }) =>
      'A processor threw an error. The journal decides whether the work is tried again.',
    remedy: 'Some work failed. It starts again within a minute. The log has the reason.',
  },
  ...each(['work_abandoned', 'stopping'], {
    remedy: 'The service stopped while work was running. The work continues after the next start.',
  }),
  ...each(['what_if_unknown_node', 'what_if_bad_partitions', 'what_if_unknown_tie_breaker'], {
    remedy: 'The question names nodes that the cluster does not have, or partitions that are not possible.',
  }),
  ...each(['restore_adopted', 'restore_list_cut'], {
    remedy: 'Nothing: the records were corrected after a restore. At most 2,000 findings are listed.',
    see: ['backups.md#after-a-restore'],
  }),
  ...each(['restore_differs', 'restore_not_compared'], {
    remedy:
      'The service could not adopt something, or could not read a host. Do what the message says, then run `umpire api POST restore`.',
  }),
  restore_cannot_know: {
    message: () =>
      'Hosts know nothing of tokens, settings and erasures. Repeat such changes if they were made after the backup: a revoked token is valid again.',
    remedy: 'Repeat the changes of tokens, settings and erasures that were made after the backup.',
  },
  job_from_backup: {
    remedy:
      'The job was unfinished in the backup, and was cancelled. Check its target with `umpire reconcile` or its conformance.',
  },
  campaign_from_backup: {
    message: (_subject: string, _params: { campaignId: string }) =>
      'This campaign was running when the backup was made, and may have been finished or aborted since. It is stopped: resume or abort it.',
    remedy: 'The campaign was running in the backup. Resume or abort it.',
  },
  ca_key_missing: {
    message: () =>
      'This CA was created after the backup, so its key is lost. Its certificates keep working, but none can be issued. Start a ca-rollover campaign for its qnetd.',
    remedy: 'The CA is newer than the restored backup, so its key is lost. Start a rollover for its qnetd.',
    see: ['rollover.md'],
  },
} satisfies Declarations;
