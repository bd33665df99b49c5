import { type Declarations } from './declaration.ts';

export const CAMPAIGNS = {
  campaign_member_failed: {
    remedy:
      'The job of one cluster did not succeed. Its steps and transcript say why: `GET /v1/jobs/{jobId}`. Then resume or abort.',
    see: ['campaigns.md#what-stops-a-campaign'],
  },
  vote_lost_during_campaign: {
    remedy:
      'A vote was lost on an arbiter where the campaign was working (`params.clusterId`). `GET /v1/clusters/{id}/vote` says why. Fix it, then resume.',
    see: ['campaigns.md#what-stops-a-campaign'],
  },
  rollover_rests: {
    remedy: 'Nothing to do: the phase `subject` of a rollover is complete, and the next one begins at `params.until`.',
  },
  older_job_under_way: {
    remedy:
      'A job from before this phase of a rollover is still running and may install an old certificate. If it is frozen, it waits for you: `GET /v1/jobs/{jobId}`.',
  },
  awaits_renewal: {
    remedy:
      "The rollover leaves this cluster's certificates to the automatic renewal. `GET /v1/renewals` says when, and what it waits for.",
  },
  phase_not_reached: {
    remedy:
      "The phase has not reached this cluster or arbiter. Umpire tries again by itself. The member's job says what happened.",
  },
} satisfies Declarations;
