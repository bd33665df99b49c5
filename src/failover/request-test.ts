import { Injectable } from '@nestjs/common';
import { instanceOptions } from '../changes/engine/plan/instance-of-job.ts';
import { RequestJob, type PlannedJob } from '../changes/engine/plan/request-job.ts';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { theServiceAsCaller } from '../kernel/caller.ts';
import { Refusal } from '../kernel/refusal.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { TestKind } from './rules/test-result.ts';
import { TestResults } from './test-results.ts';

/** Plans a test in the name of the service. A plan that is refused counts as a failed test. */
@Injectable()
export class RequestTest {
  constructor(
    private readonly requestJob: RequestJob,
    private readonly results: TestResults,
  ) {}

  /** @returns whether a job has begun */
  async asJob(kind: TestKind, instance: QnetdInstance): Promise<boolean> {
    return (await this.run(kind, instance, ({ job, steps, store }) => store(job, steps).then(() => true))) === true;
  }

  /** @returns `conflict` during a change freeze, or if the records have changed */
  async run<T>(
    kind: TestKind,
    instance: QnetdInstance,
    carryOut: (planned: PlannedJob) => Promise<T>,
  ): Promise<T | 'refused' | 'conflict'> {
    const { id: instanceId, arbiterId } = instance;
    try {
      const asked = { kind, arbiterId, options: instanceOptions(instance), dryRun: false };
      return await carryOut(await this.requestJob.withoutStoring(theServiceAsCaller(randomUUIDv7()), asked));
    } catch (thrown) {
      if (!(thrown instanceof Refusal)) throw thrown;
      const finding = thrown.findings.find(({ severity }) => severity === 'error');
      if (!finding || thrown.code !== 'refused') return 'conflict';
      await this.results.record(arbiterId, { instanceId, kind, jobId: null, finding, tested: null });
      return 'refused';
    }
  }
}
