import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ApprovalsStore } from '../access/approvals/approvals.store.ts';
import { SendAlertNotice } from '../alerts/send-alert-notice.ts';
import { AuditStore } from '../audit/audit.store.ts';
import type { AuditEvent } from '../audit/rules/event.ts';
import { CampaignsStore } from '../campaigns/campaigns.store.ts';
import { leftToDo } from '../campaigns/rules/left-to-do.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { RebootLocksStore } from '../inventory/reboot-locks/reboot-locks.store.ts';
import { isJobOfLock } from '../inventory/reboot-locks/rules/jobs.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { ReadOnboarding } from '../onboardings/read-onboarding.ts';
import type { Transaction } from '../platform/database/database.ts';
import { EnqueueNotice } from './enqueue-notice.ts';
import {
  approvalRequested,
  campaignEnded,
  certificateRenewed,
  jobEnded,
  lockChanged,
  noticeOfWork,
  onboardingDone,
  type WorkNews,
} from './rules/work-news.ts';

/** Tells those who have subscribed of finished and waiting work. It follows the audit log, so no way of ending can be forgotten. */
@Injectable()
export class SendWorkNotices implements OnModuleInit {
  constructor(
    private readonly audit: AuditStore,
    private readonly jobs: JobsStore,
    private readonly arbiters: ArbitersStore,
    private readonly onboardings: ReadOnboarding,
    private readonly certificates: CertificatesStore,
    private readonly campaigns: CampaignsStore,
    private readonly approvals: ApprovalsStore,
    private readonly locks: RebootLocksStore,
    private readonly names: SendAlertNotice,
    private readonly outbox: EnqueueNotice,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.audit.follow(async (tx, event) => {
      for (const news of await this.newsIn(tx, event)) {
        const names = await this.names.namesOf(tx, news);
        await this.outbox.run(tx, noticeOfWork(news, names, this.clock.now()));
      }
    });
  }

  private async newsIn(tx: Transaction, { kind, data }: AuditEvent): Promise<WorkNews[]> {
    if (kind === 'job.ended' || kind === 'job.cancelled' || kind === 'job.abandoned') {
      const job = await this.jobs.find(tx, EVERYTHING, data.jobId);
      return job ? this.newsOfJob(tx, { ...job, customerId: await this.customerOf(tx, job) }) : [];
    }
    if (kind === 'campaign.done' || kind === 'campaign.stopped' || kind === 'campaign.aborted') {
      const campaign = await this.campaigns.find(tx, EVERYTHING, data.campaignId);
      const skipped = (await this.campaigns.skipped(tx, [data.campaignId])).get(data.campaignId) ?? 0;
      return campaign ? [campaignEnded(campaign, leftToDo(campaign, skipped))] : [];
    }
    if ('lockId' in data) {
      const lock = await this.locks.find(tx, EVERYTHING, data.lockId);
      return lock ? [lockChanged(lock)] : [];
    }
    if (kind !== 'approval.asked') return [];
    const approval = await this.approvals.find(tx, EVERYTHING, data.approvalId);
    return approval ? [approvalRequested(approval)] : [];
  }

  /** The renewal of a customer's own qnetd is the provider's job, but that customer's news. */
  private async customerOf(tx: Transaction, { kind, customerId, instanceId }: Job): Promise<string | null> {
    if (kind !== 'rotate' || customerId !== null || instanceId === null) return customerId;
    return (await this.arbiters.findInstance(tx, instanceId))?.customerId ?? null;
  }

  private async newsOfJob(tx: Transaction, job: Job): Promise<WorkNews[]> {
    // One that is cancelled while it runs ends later, after its undo.
    if (job.state === 'queued' || job.state === 'running') return [];
    if (isJobOfLock(job) && job.state !== 'frozen') return [];
    if (job.state !== 'done') return [jobEnded(job)];
    if (job.isScheduledTest) return [];
    // Only now, because an undo would bring the old certificates back.
    const renewed = job.kind === 'rotate' ? await this.certificates.allOfJob(tx, EVERYTHING, job.id) : [];
    const onboardingId = await this.onboardings.finishedBy(tx, job);
    const installed = renewed.filter(({ state }) => state === 'installed');
    return [
      jobEnded(job),
      ...installed.map((one) => certificateRenewed({ ...one, customerId: job.customerId })),
      ...(onboardingId === null ? [] : [onboardingDone(onboardingId, job)]),
    ];
  }
}
