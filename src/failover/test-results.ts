import { Injectable } from '@nestjs/common';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { isTestKind } from '../changes/rules/jobs/proof.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { ArbiterTestsStore, type ArbiterTest } from './arbiter-tests.store.ts';
import { testedOn } from './rules/test-result.ts';

/** Records the latest result of each test. */
@Injectable()
export class TestResults {
  private readonly listeners: ((arbiterId: string) => void)[] = [];

  constructor(
    private readonly database: Database,
    private readonly tests: ArbiterTestsStore,
    private readonly arbiters: ArbitersStore,
    private readonly jobs: JobsStore,
    private readonly clock: Clock,
  ) {}

  /** Listeners hear which arbiter has a changed result in this process. */
  listen(listener: (arbiterId: string) => void): void {
    this.listeners.push(listener);
  }

  async recordJob(jobId: string): Promise<void> {
    const job = await this.jobs.find(this.database.read, EVERYTHING, jobId);
    if (job && job.state !== 'cancelled') await this.recordOutcome(job, jobId);
  }

  /** @param jobId null if the job was not stored */
  async recordOutcome({ kind, arbiterId, instanceId, finding, plan }: Job, jobId: string | null): Promise<void> {
    if (instanceId === null || !isTestKind(kind)) return;
    // A test of a host that was promoted since says nothing about the present standby.
    const standby = await this.arbiters.standbyOf(this.database.read, arbiterId);
    if (plan.otherHost && plan.otherHost.address !== standby?.address) return;
    const tested = plan.toArbiterId === undefined ? null : testedOn(plan.toArbiterId, plan.copyOf ?? '');
    await this.record(arbiterId, { instanceId, kind, jobId, finding, tested });
  }

  async record(arbiterId: string, test: Omit<ArbiterTest, 'at'>): Promise<void> {
    const before = await this.tests.of(this.database.read, [{ id: test.instanceId }]);
    const last = before.find(({ kind }) => kind === test.kind);
    await this.database.write((tx) => this.tests.put(tx, { ...test, at: this.clock.now() }));
    if (last?.jobId !== test.jobId || last.finding?.code !== test.finding?.code) this.announce(arbiterId);
  }

  announce(arbiterId: string): void {
    for (const listener of this.listeners) listener(arbiterId);
  }
}
