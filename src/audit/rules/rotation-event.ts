import { events } from './event-of.ts';

type Campaign = { campaignId: string; campaignKind: string };

/** Events about campaigns, renewal policies, rotation schedules and automatic rotations. */
export const ROTATION_EVENTS = [
  events('campaign.started').with<Campaign & { reason: string; clusters: number }>(),
  events('campaign.member-begun').with<{
    campaignId: string;
    /** null if the target is the arbiter itself. */
    clusterId: string | null;
    arbiterId: string;
    jobId: string;
    phase: string;
    wave: number;
  }>(),
  events('campaign.phase-begun').with<{ campaignId: string; phase: string; targets: number }>(),
  events('campaign.stopped').with<Campaign & { finding: string }>(),
  events('campaign.paused', 'campaign.resumed', 'campaign.aborted', 'campaign.done').with<Campaign>(),
  events('renewal-policy.set').with<{
    certificates: string;
    validityMinutes: number;
    renewBeforeMinutes: number | null;
  }>(),
  events('renewal-policy.reset').with<{ certificates: string }>(),
  events('rotation-schedule.created', 'rotation-schedule.deleted').with<{
    scheduleId: string;
    clusterId: string | null;
    arbiterId: string | null;
    cron: string;
    timeZone: string;
    durationMinutes: number;
  }>(),
  events('rotation.asked').with<{
    jobId: string;
    subjectKind: string;
    subjectId: string;
    reason: string;
    because: string;
    serials: readonly string[];
  }>(),
];
