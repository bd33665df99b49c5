import { Injectable, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { isTestKind } from '../changes/rules/jobs/proof.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import { TestResults } from './test-results.ts';
import { CampaignsStore } from '../campaigns/campaigns.store.ts';
import { CheckStandby } from './check-standby.ts';
import { RunTests } from './run-tests.ts';

const ARBITERS_AT_ONCE = 8;

/** Begins the proofs and the tests of standbys when they are due, one at a time for each host. */
@Injectable()
export class TestArbiters implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat: Repeat;
  private readonly ended: Job[] = [];

  constructor(
    private readonly database: Database,
    private readonly tests: ArbiterTestsStore,
    private readonly arbiters: ArbitersStore,
    private readonly jobs: JobsStore,
    private readonly runner: RunTests,
    private readonly standbys: CheckStandby,
    private readonly results: TestResults,
    private readonly ends: JobEnds,
    private readonly campaigns: CampaignsStore,
    private readonly freezes: FreezeStore,
    private readonly watchers: Watchers,
    loops: Loops,
  ) {
    this.repeat = loops.add('test-arbiters', (signal) => this.run(signal));
  }

  onApplicationBootstrap(): void {
    if (!this.repeat.runsHere) return;
    this.ends.listen((job) => {
      if (!isTestKind(job.kind)) return;
      this.ended.push(job);
      void this.repeat.again();
    });
  }

  wake(): void {
    void this.repeat.wake();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.runner.ended();
  }

  private async run(stop: AbortSignal): Promise<void> {
    const session = this.database.read;
    // First, because a series that ends may leave a job.
    const series = this.runner.beginRound();
    const open = (await this.jobs.open(session)).filter(({ kind }) => isTestKind(kind));
    const ended = this.ended.splice(0);
    for (const job of ended) await this.results.recordJob(job.id);
    await Promise.all([this.standbys.closeIdle(), this.watchers.refresh()]);
    if ((await this.freezes.find(session)).frozen) return;
    await this.database.write((tx) => this.tests.prune(tx));
    const byArbiter = Map.groupBy(await this.arbiters.preparedInstances(session), ({ arbiterId }) => arbiterId);
    // Its standby may still have the copy of the last qnetd.
    for (const { standbyFor } of await this.arbiters.all(session))
      if (standbyFor !== null && !byArbiter.has(standbyFor)) byArbiter.set(standbyFor, []);
    for (const arbiterId of await this.campaigns.beingRebuilt(session)) byArbiter.delete(arbiterId);
    await this.repeat.each([...byArbiter], ARBITERS_AT_ONCE, async ([arbiterId, instances]) => {
      // The process in which a test has ended begins the next one at once.
      if (!this.watchers.owns(arbiterId) && !ended.some((job) => job.arbiterId === arbiterId)) return;
      const round = { arbiterId, instances, open, series, stop };
      await this.runner.beginNext('prove-arbiter', round, null);
      const standby = await this.arbiters.standbyOf(session, arbiterId);
      const seen = standby && (await this.standbys.look(standby, instances, stop));
      if (!seen) return;
      await this.runner.beginNext('sync-standby', round, standby);
      await this.standbys.deleteRetired(arbiterId, standby, seen, stop);
    });
  }
}
