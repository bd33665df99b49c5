import { Injectable, Logger, type BeforeApplicationShutdown } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { instanceOptions } from '../changes/engine/plan/instance-of-job.ts';
import type { NewJob } from '../changes/engine/records/job-requests.schema.ts';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import { isGenerallyMissing } from '../inventory/permits/rules/missing-permits.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { theServiceAsCaller } from '../kernel/caller.ts';
import type { Finding } from '../kernel/finding.ts';
import { Refusal } from '../kernel/refusal.ts';
import { Clock, MINUTE_MS, plus, SECOND_MS, type Instant } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import type { Campaign, CampaignMember, Rollover } from './campaign.entity.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { FlightsStore } from './flights.store.ts';
import { RolloversStore } from './rollovers.store.ts';
import type { MemberPhase, RolloverPhase } from './rules/campaign.ts';
import { withRetry } from './rules/failover.ts';
import { AbandonJob } from '../changes/engine/run/abandon-job.ts';

/** These refusals are temporary, so the target is postponed. */
export const TEMPORARY_REFUSALS = ['change_in_progress', 'lock_held', 'lock_at_qnetd', 'service_frozen'];
export const POSTPONED_MS = MINUTE_MS;
/** Clusters may be waiting for their vote. */
const POSTPONED_URGENT_MS = 2 * SECOND_MS;

/** Which job each phase of a rollover requests, and with which options. */
const JOB_OF_PHASE = {
  trust: ({ toCaId }) => ({ kind: 'trust-ca', options: { caId: toCaId } }),
  clients: (_, { options }) => ({ kind: 'rotate', options }),
  // The campaign's options are meant for nodes. qnetd reads its certificate only when it starts.
  server: () => ({ kind: 'rotate', options: {} }),
  distrust: ({ fromCaId }) => ({ kind: 'distrust-ca', options: { caId: fromCaId } }),
} as const satisfies Record<
  RolloverPhase,
  (rollover: Rollover, campaign: Campaign) => Pick<NewJob, 'kind' | 'options'>
>;

const KIND_OF_PHASE = {
  rotation: 'rotate',
  instances: 'prepare-arbiter',
  clusters: 'reconcile',
  firewalls: 'firewall',
  restriction: 'restrict',
} as const satisfies Record<Exclude<MemberPhase, RolloverPhase>, NewJob['kind']>;

const isOfRollover = (phase: MemberPhase): phase is RolloverPhase => phase in JOB_OF_PHASE;

/** Begins the change of one target: records its turn and the job's id first, then requests the job under that id. */
@Injectable()
export class BeginMember implements BeforeApplicationShutdown {
  private readonly log = new Logger('campaigns');
  /** The requests of failovers that nobody waits for, by the id of their member. */
  private readonly requests = new Map<string, Promise<unknown>>();

  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly rollovers: RolloversStore,
    private readonly flights: FlightsStore,
    private readonly jobs: RequestJob,
    private readonly abandon: AbandonJob,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async beforeApplicationShutdown(): Promise<void> {
    await Promise.all(this.requests.values());
  }

  /** The ids of the members whose job this process is planning in the background. */
  planning(): ReadonlySet<string> {
    return new Set(this.requests.keys());
  }

  /** Does nothing if the campaign was paused, or another process has begun this member or taken the last free place. */
  async run(campaign: Campaign, member: CampaignMember): Promise<void> {
    const jobId = member.jobId ?? randomUUIDv7();
    const begun: CampaignMember = {
      ...member,
      state: 'under-way',
      jobId,
      begunAt: this.clock.now(),
      notBefore: null,
      finding: null,
    };
    const isOurs = await this.database.write(async (tx) => {
      if (!(await this.campaigns.holdRunning(tx, campaign.id))) return false;
      if (!(await this.flights.holdRoom(tx, member, campaign.pace))) return false;
      if (!(await this.campaigns.move(tx, 'waiting', begun))) return false;
      // A postponed member was logged when it began the first time.
      if (member.jobId !== null) return true;
      const { clusterId, arbiterId, phase, wave } = member;
      await this.audit.record(tx, THE_SERVICE, member.customerId, {
        kind: 'campaign.member-begun',
        data: { campaignId: campaign.id, clusterId, arbiterId, jobId, phase, wave },
      });
      return true;
    });
    if (isOurs) await this.requestJob(campaign, begun);
  }

  /** Requests the job of a member that is under way. Repeating the request makes no second job. @returns the updated member */
  async requestJob(campaign: Campaign, member: CampaignMember): Promise<CampaignMember> {
    if (campaign.kind !== 'rebuild') return this.request(campaign, member);
    // A plan may wait a minute for a site that does not answer, and the other clusters of a failover must not.
    const request = this.request(campaign, member)
      .catch((thrown: unknown) => this.log.error(thrown))
      .finally(() => this.requests.delete(member.id));
    this.requests.set(member.id, request);
    return member;
  }

  private async request(campaign: Campaign, member: CampaignMember): Promise<CampaignMember> {
    try {
      // A job that was running when the host was lost may freeze only now. One of this campaign stays until a person resumes that.
      if (campaign.kind === 'rebuild' && member.phase === 'instances')
        await this.database.write((tx) =>
          this.abandon.ofLostHost(tx, THE_SERVICE, member.arbiterId, campaign.lossesSince),
        );
      const job = await this.jobOf(campaign, member);
      await this.jobs.run(theServiceAsCaller(member.jobId ?? '', campaign.askedBy), job);
      return member;
    } catch (thrown) {
      if (!(thrown instanceof Refusal)) throw thrown;
      const now = this.clock.now();
      const isFailover = campaign.kind === 'rebuild';
      const refused = afterRefusal(member, thrown, now, isFailover || member.phase === 'instances');
      const after = isFailover ? withRetry(refused, now) : refused;
      await this.database.write((tx) => this.campaigns.move(tx, 'under-way', after));
      return after;
    }
  }

  private async jobOf(campaign: Campaign, { phase, clusterId, arbiterId, options }: CampaignMember): Promise<NewJob> {
    const about = { ...(clusterId === null ? { arbiterId } : { clusterId }), dryRun: false };
    if (!isOfRollover(phase)) return { kind: KIND_OF_PHASE[phase], options: options ?? campaign.options, ...about };
    const rollover = await this.rollovers.find(this.database.read, campaign.id);
    if (!rollover) throw new Error(`campaign ${campaign.id} has phases but no rollover`);
    const job = JOB_OF_PHASE[phase](rollover, campaign);
    if (clusterId !== null) return { ...job, ...about };
    const instance = await this.rollovers.instance(this.database.read, rollover.instanceId);
    return { ...job, ...about, options: { ...job.options, ...(instance ? instanceOptions(instance) : {}) } };
  }
}

const afterRefusal = (member: CampaignMember, refusal: Refusal, now: Instant, isUrgent: boolean): CampaignMember => {
  const finding = findingOf(member, refusal);
  // `DecideMove` lets it wait for the signature.
  if (isGenerallyMissing(finding)) return { ...member, state: 'waiting', begunAt: null, finding };
  const isBehindFrozenJob = member.clusterId !== null && finding.params['reason'] === 'frozen';
  if (TEMPORARY_REFUSALS.includes(refusal.code))
    return {
      ...member,
      state: 'waiting',
      begunAt: null,
      notBefore: plus(now, isUrgent && !isBehindFrozenJob ? POSTPONED_URGENT_MS : POSTPONED_MS),
      finding,
    };
  const over = { ...member, jobId: null, endedAt: now };
  if (refusal.reason === 'not-found') return { ...over, state: 'dropped' };
  // The gates refuse before anything is changed. Any other refusal means that the job should not have been requested.
  // Nor can clusters follow if their instance is missing.
  const isPassable = refusal.code === 'refused' && member.phase !== 'instances';
  return { ...over, state: isPassable ? 'refused' : 'failed', finding };
};

/** The first error, with the sentences of the other kinds: a timeout alone does not say that a node is offline. */
const findingOf = ({ clusterId, arbiterId }: CampaignMember, refusal: Refusal): Finding => {
  const errors = refusal.findings.filter(({ severity }) => severity === 'error');
  const message = [...Map.groupBy(errors, ({ code }) => code).values()].map(([first]) => first?.message).join(' ');
  return errors[0] ? { ...errors[0], message } : refusal.asFinding(clusterId ?? arbiterId);
};
