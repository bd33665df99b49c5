import { tokenLabel } from '../bearer.ts';
import { sharing, detailAsMessage, type Declarations, type Detail } from './declaration.ts';

/** Each says what to do, because the command and monitoring systems show only this sentence. */
const DATABASE_TROUBLES = {
  away: 'Umpire’s database, PostgreSQL, does not answer. Check that its server runs, can be reached, and has free connections.',
  locked:
    'Another program has locked Umpire’s database, so nothing can be stored. End that program or its transaction.',
  'read-only':
    'Umpire’s database is read-only, so nothing can be stored. For SQLite, check the mount and the owner of the data directory, and restart Umpire. For PostgreSQL, check that DATABASE_URL names the primary server.',
  unreadable: 'The files of Umpire’s database cannot be read or written. Check their disk and its mount.',
  damaged: 'Umpire’s database is damaged. Check its disk, then restore the newest backup.',
};

export type DatabaseTrouble = keyof typeof DATABASE_TROUBLES;

/** What Umpire does between a host and a person, in this order. */
const ALARM_STAGES = {
  readings: 'reading the hosts',
  votes: 'updating the states of the votes',
  alerts: 'evaluating the alert rules',
  incidents: 'turning alerts into messages',
  deliveries: 'sending messages',
};

export type AlarmStage = keyof typeof ALARM_STAGES;

export const SERVICE = {
  alarm_stage_broken: {
    message: (_subject: string, { stage }: { stage: AlarmStage }) =>
      `An alarm might not arrive, because ${ALARM_STAGES[stage]} fails or hangs. Umpire’s log has any error.`,
    remedy:
      "Read the errors in Umpire’s log, with `journalctl -u umpire`. If they name a damaged database, restore a backup. Otherwise restart Umpire; the votes continue. If that does not help, report it as an issue in Umpire’s repository, with this message, Umpire's version and its log.",
    see: ['how-to/alerts.md#watch-umpire-itself'],
  },
  no_worker: {
    message: () => 'No alarm would arrive, because no worker process is running. Start one.',
    remedy: 'Start a process with the role `worker` or `all` on this database.',
    see: ['how-to/operate.md#several-processes'],
  },
  receivers_refuse: {
    message: () => 'No alarm would arrive, because the receivers refuse messages. See "umpire notify list".',
    remedy: 'Repair what the list names, and run `umpire notify test NAME`. Or add another receiver.',
    see: ['how-to/alerts.md#watch-umpire-itself'],
  },
  no_receiver: {
    message: () => 'No alarm would arrive, because no receiver gets alarms. Add one with "umpire notify".',
    remedy: 'Add a receiver with `umpire notify`, or enable one with `umpire notify enable NAME`.',
    see: ['how-to/alerts.md#add-a-receiver'],
  },
  database_unavailable: {
    message: (_subject: string, { trouble }: { trouble: DatabaseTrouble }) => DATABASE_TROUBLES[trouble],
    status: 503,
    remedy:
      'Do what the message says; the log has the database’s own error. The votes continue, and Umpire recovers when its database works again.',
    see: ['how-to/backups.md#restore'],
  },
  unusable: {
    message: (subject: string, { isDiskFull, trouble }: { isDiskFull?: true; trouble?: DatabaseTrouble } = {}) => {
      if (isDiskFull)
        return 'The disk of the database is full, so nothing can be stored and no alert is sent. Make room.';
      return trouble ? DATABASE_TROUBLES[trouble] : `The ${subject} is unavailable.`;
    },
    remedy:
      'Check that the servers of the database and of the queue answer within 3 s, and that the disk of the database has room.',
  },
  ...sharing(
    {
      remedy:
        'The server of the queue (Redis or PostgreSQL) is down or refuses commands. No job is lost: workers find them in the journal. Check that server.',
    },
    {
      queue_unavailable: {
        message: (_subject: string, _params: { operation: string; reason: string }) =>
          'The queue cannot be reached. The next sweep of the journal wakes the work.',
      },
      queue_trouble: {
        message: (_subject: string, _params: { reason: string; keptBack: number }) =>
          'The queue had an error and keeps trying.',
      },
    },
  ),
  queue_not_shared: {
    message: (_subject: string, { detail }: Detail) => `This process keeps its queue in memory. ${detail}`,
    remedy:
      "The database user may not create the queue's schema, so this process keeps its queue in memory. That is enough for one process. For several, do what the message says.",
  },
  nodejs_end_of_life: {
    message: (_subject: string, { major, date }: { major: number; date: string }) =>
      `Umpire runs on Node.js ${major}, which reached its end of life on ${date} and gets no more security fixes.`,
    remedy: 'Install a release of Umpire that has a newer Node.js. Until then, everything keeps working.',
    see: ['how-to/install.md#get-security-fixes'],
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
  ...sharing(
    {
      remedy: 'Nothing to do: Umpire stopped while work was running, and the work continues after the next start.',
    },
    {
      work_abandoned: {
        message: (_subject: string, _params: { ids: readonly string[] }) =>
          'Work was still running when Umpire stopped.',
      },
      stopping: { message: () => 'Umpire is stopping: finish the current step.' },
    },
  ),
  ...sharing(
    { remedy: 'Name only nodes that `umpire vote` lists for the cluster, and each of them on one side only.' },
    {
      what_if_unknown_node: {
        message: (
          _subject: string,
          { detail }: { unknown: readonly number[]; detail: { unknown: string; known: string } },
        ) => `This cluster has no ${detail.unknown}; its nodes are ${detail.known}.`,
      },
      what_if_bad_partitions: {
        message: (_subject: string, _params: { up: readonly number[] }) =>
          'Put each running node into exactly one partition, and leave no partition empty.',
      },
      what_if_unknown_tie_breaker: {
        message: (_subject: string, { tieBreaker }: { tieBreaker: number }) =>
          `The tie-breaker is node ${tieBreaker}, which is not in this cluster. Use one of its nodes, "lowest" or "highest".`,
      },
    },
  ),
  ...sharing(
    {
      remedy: 'Nothing to do: the records were corrected after a restore. At most 2,000 findings are listed.',
      see: ['how-to/backups.md#restore'],
    },
    {
      restore_adopted: { message: (_subject: string, { detail }: { detail: string; topic?: string }) => detail },
      restore_list_cut: { message: (_subject: string, { more }: { more: number }) => `${more} more are not listed.` },
    },
  ),
  ...sharing(
    {
      remedy:
        'Umpire could not adopt something, or could not read a host. Do what the message says, then run `umpire api POST restore`.',
    },
    {
      restore_differs: { message: detailAsMessage },
      restore_not_compared: {
        message: (subject: string, { detail }: { cause: string; detail: string | undefined; node?: string }) =>
          `${subject} could not be compared, so its records may be out of date. ${detail ?? "See Umpire's log."}`,
      },
    },
  ),
  backups_off: {
    refusal: () =>
      'Backups are switched off. Set UMPIRE_BACKUP_DIR to a directory; on an installed server, use "sudo umpire set".',
    status: 409,
    remedy:
      'Set `UMPIRE_BACKUP_DIR`: with `sudo umpire set` on Umpire’s server, or in the environment of its container.',
    see: ['how-to/backups.md#back-up'],
  },
  backup_failed: {
    refusal: ({ cause }: { cause: string }) => `No backup was made: ${cause}.`,
    status: 409,
    remedy: 'Make sure that Umpire can write to `UMPIRE_BACKUP_DIR`, and that its disk has room.',
    see: ['how-to/backups.md#back-up'],
  },
  restore_host_lost: {
    message: detailAsMessage,
    remedy:
      'End the change freeze with `umpire unfreeze`. Make sure that the old host is off for good, then run `umpire rebuild --old-host-is-off` for the arbiter.',
    see: ['how-to/backups.md#on-a-new-server'],
  },
  restore_cannot_know: {
    message: (
      _subject: string,
      { kinds, tokens, signers }: Record<'kinds' | 'tokens' | 'signers', readonly string[]>,
    ) =>
      `If you revoked, deleted or changed any of these after the backup, do that again: ${kinds.join(', ')}, settings. Valid tokens: ${tokens.map(tokenLabel).join(', ') || 'none'}.${signers.length > 0 ? ` Signers: ${signers.join(', ')}.` : ''}`,
    remedy: 'Repeat such changes, and check that everybody who is named should still have access.',
  },
  restore_not_erased: {
    message: (subject: string) =>
      `The customer ${subject} was erased after the backup, but is back, because the backup has its clusters or its qnetd.`,
    remedy: 'End the change freeze. Then `umpire erase` says what to remove first, and erases the customer again.',
    see: ['how-to/backups.md#restore'],
  },
  restore_signer_removed: {
    message: (_subject: string, { signer, key }: { signer: string; key: string }) =>
      `Its nodes have dropped the signer "${signer}" (${key}) since the backup, so Umpire has removed that signer too. If this person has left, check that their token has ended too.`,
    remedy:
      'Run `umpire restrict`, which says whether the allow-list needs a new signature. Only `umpire restrict --add-signer` brings the signer back.',
    see: ['how-to/backups.md#restore'],
  },
  job_from_backup: {
    message: (_subject: string, { kind }: { jobId: string; kind: string }) =>
      `This ${kind} job had not ended when the backup was made, and was cancelled without touching a host. Check its target with "umpire reconcile" or its conformance.`,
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
      'The key of this CA is lost. Its certificates keep working, but none can be issued. Run "umpire lost-key rollover", which starts a ca-rollover campaign for its qnetd.',
    remedy:
      'The CA is newer than the restored backup, or the key file was lost. Replace it with `umpire lost-key rollover`.',
    see: ['how-to/certificates.md#replace-a-ca'],
  },
} satisfies Declarations;
