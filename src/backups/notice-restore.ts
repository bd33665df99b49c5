import { Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { AbandonJob } from '../changes/engine/run/abandon-job.ts';
import { FreezeSwitch } from '../changes/freeze/freeze-switch.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { THE_SERVICE, type Actor } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import { conflict } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { CampaignsStore } from '../campaigns/campaigns.store.ts';
import { ApplyLaterAccess } from './apply-later-access.ts';
import { CompareHosts } from './compare-hosts.ts';
import { RestoresStore, type Restore } from './restores.store.ts';
import { RestoredAccess } from './restored-access.ts';
import { campaignFromBackup, jobFromBackup, listed } from './rules/differences.ts';

const REASON = 'the database is older than the hosts; "umpire unfreeze" lists the differences';

/** Makes a restored database harmless (invariant 25): freezes the service, ends or suspends access, and ends the work that the backup describes as unfinished. */
@Injectable()
export class NoticeRestore implements OnModuleInit {
  /** The version of the change freeze in which this process has noticed a restore. Putting a snapshot back takes a new process. */
  private noticedIn?: number;

  constructor(
    private readonly database: Database,
    private readonly restores: RestoresStore,
    private readonly freezes: FreezeSwitch,
    private readonly jobs: JobsStore,
    private readonly abandon: AbandonJob,
    private readonly campaigns: CampaignsStore,
    private readonly comparison: CompareHosts,
    private readonly access: RestoredAccess,
    private readonly laterAccess: ApplyLaterAccess,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.freezes.releaseOnlyIf(async (tx) => {
      if ((await this.restores.latest(tx))?.comparedAt === null) throw conflict('restore_pending');
    });
  }

  async run(cause: Restore['cause'], actor: Actor = THE_SERVICE): Promise<Restore> {
    const noticed = await this.database.write(async (tx) => {
      const { version } = await this.freezes.freezeIn(tx, actor, REASON);
      const mark = await this.restores.unnoticed(tx);
      const { id = randomUUIDv7(), laterAccess = null } = mark ?? {};
      // Another process has been faster with this backup, or a person only repeats the comparison.
      const isRepeated = cause === 'backup' ? !mark : cause === 'request' && version === this.noticedIn;
      if (!isRepeated) await this.laterAccess.run(tx, laterAccess);
      tx.afterCommit(() => (this.noticedIn = version));
      await this.access.suspendUnused(tx);
      const adopted = listed([...(await this.stopCampaigns(tx)), ...(await this.cancelJobs(tx))]);
      const restore = {
        id,
        cause,
        noticedAt: this.clock.now(),
        comparedAt: null,
        adopted,
        unresolved: [],
        laterAccess,
      };
      await this.restores.put(tx, restore);
      await this.audit.record(tx, actor, null, { kind: 'restore.noticed', data: { restoreId: id, cause } });
      return restore;
    });
    new Logger('backups').warn(`change freeze: ${REASON}`);
    this.comparison.wake();
    return noticed;
  }

  /** Their plans describe hosts as they were. Even an undo could delete a database that is in use now. */
  private async cancelJobs(tx: Transaction): Promise<Finding[]> {
    const jobs = await this.jobs.open(tx);
    for (const job of jobs) await this.abandon.withCertificates(tx, THE_SERVICE, job, jobFromBackup(job.kind, job.id));
    return jobs.map(({ kind, id }) => jobFromBackup(kind, id));
  }

  private async stopCampaigns(tx: Transaction): Promise<Finding[]> {
    const running = (await this.campaigns.driven(tx)).filter(({ state }) => state === 'running');
    for (const campaign of running) {
      const { id: campaignId, kind: campaignKind, customerId } = campaign;
      const stoppedBecause = campaignFromBackup(campaignId);
      await this.campaigns.update(tx, campaign, { state: 'stopped', stoppedBecause });
      const data = { campaignId, campaignKind, finding: stoppedBecause.code };
      await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'campaign.stopped', data });
    }
    return running.map(({ id }) => campaignFromBackup(id));
  }
}
