import { listOfNames } from '../in-order.ts';
import { command } from './actions.ts';
import type { Declarations } from './declaration.ts';

export const CAMPAIGNS = {
  support_files_due: {
    message: (_subject: string, { clusters }: { clusters: number }) =>
      `This version of Umpire has new support files for ${clusters} ${clusters === 1 ? 'cluster' : 'clusters'}.`,
    remedy: 'Install them when it suits you. No device is restarted.',
    action: command('campaign', 'reconcile', '--all', '--reason', 'support files'),
    see: ['explanation/last-node.md#support-files'],
  },
  campaign_member_failed: {
    message: (_subject: string, failed: { jobId: string; state: string } | { arbiterId: string; clusterId?: string }) =>
      'state' in failed
        ? `The job ended as "${failed.state}". See its steps before you resume the campaign.`
        : 'Changing one of the targets failed. See its job.',
    remedy:
      'The job of one cluster did not succeed. `umpire log` says why. Then run `umpire campaign resume` or `umpire campaign abort`.',
    see: ['how-to/certificates.md#campaigns'],
  },
  campaign_may_skip: {
    message: (_subject: string, { clusters }: { clusters: readonly string[] }) =>
      `The vote is not ok for ${listOfNames(clusters)}. If a node is offline or cannot be reached, the campaign cannot change its cluster.`,
    remedy: 'Bring all nodes online first, or resume the campaign when they are back.',
    see: ['how-to/certificates.md#campaigns'],
  },
  campaign_incomplete: {
    message: (_subject: string, { skipped, canResume }: { skipped: number; canResume: boolean }) =>
      `The campaign skipped ${skipped} ${skipped === 1 ? 'cluster' : 'clusters'}. Fix the cause, then ${canResume ? 'resume the campaign' : 'reconcile each skipped cluster'}.`,
    remedy:
      '`umpire campaign watch` says why. `umpire campaign resume` tries again, and `umpire campaign abort` gives up.',
    see: ['how-to/certificates.md#campaigns'],
  },
  failover_incomplete: {
    message: (subject: string, { qnetds, clusters }: { qnetds: number; clusters: number }) =>
      `Still to do: ${qnetds} ${qnetds === 1 ? 'qnetd' : 'qnetds'} to start, and ${clusters} ${clusters === 1 ? 'cluster' : 'clusters'} to move. Fix what has failed, then run "umpire campaign resume ${subject}".`,
    remedy:
      'A rebuild or a promotion has passed over the qnetds and clusters that failed. `umpire campaign watch` names them, and says why. Fix that, then run `umpire campaign resume`.',
    see: ['how-to/lost-arbiter.md#if-it-fails-for-one-customer'],
  },
  vote_lost_during_campaign: {
    message: (subject: string, { at }: { at: string; clusterId?: string }) =>
      `The vote of ${subject} was lost at ${at}, while targets on the same arbiter were being changed. Find the cause before you resume the campaign.`,
    remedy:
      'A vote was lost on an arbiter where the campaign was working. `umpire vote` says why. Fix it, then run `umpire campaign resume`.',
    see: ['how-to/certificates.md#campaigns'],
  },
  rollover_rests: {
    message: (subject: string, { until }: { until: string }) =>
      `Phase "${subject}" is complete. The next one begins at ${until}.`,
    remedy: 'Nothing to do: this phase of the rollover is complete, and the next one begins by itself.',
  },
  older_job_under_way: {
    message: (subject: string, _params: { jobId: string }) =>
      `Waiting for a job that began before this phase: "umpire watch ${subject}".`,
    remedy:
      'A job from before this phase of a rollover is still running and may install an old certificate. If it is frozen, it waits for you: `umpire jobs --state frozen`.',
  },
  awaits_renewal: {
    message: () =>
      'Automatic renewal replaces its certificates, within its own schedule. "umpire certificates" shows when.',
    remedy:
      "The rollover leaves this cluster's certificates to the automatic renewal. `umpire certificates` says when, and what it waits for.",
    action: command('certificates'),
  },
  phase_not_reached: {
    message: () => 'This phase has not reached this target yet.',
    remedy:
      "The phase has not reached this cluster or arbiter. Umpire tries again by itself. The member's job says what happened.",
  },
} satisfies Declarations;
