import { Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { theServiceAsCaller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { ContinueOnboarding } from './continue-onboarding.ts';
import { OnboardingsStore } from './onboardings.store.ts';

/**
 * Continues an onboarding that is to end restricted, for the person who approved its plan: they may have closed their terminal. If this
 * fails, the onboarding stays unfinished, and the next call continues it.
 */
@Injectable()
export class RestrictAfterVote implements OnModuleInit {
  private readonly log = new Logger('onboardings');

  constructor(
    private readonly database: Database,
    private readonly onboardings: OnboardingsStore,
    private readonly continuation: ContinueOnboarding,
    private readonly ends: JobEnds,
  ) {}

  onModuleInit(): void {
    this.ends.listen((job) => {
      this.after(job).catch((thrown: unknown) => this.log.warn(`after job ${job.id}: ${String(thrown)}`));
    });
  }

  private async after({ id, kind, state, customerId, askedBy }: Job): Promise<void> {
    if (state !== 'done' || customerId === null || !['onboard', 'reconcile'].includes(kind)) return;
    const onboarding = await this.onboardings.ofJob(this.database.read, customerId, id);
    if (onboarding?.given.restricted) await this.continuation.run(theServiceAsCaller(id, askedBy), onboarding.id, {});
  }
}
