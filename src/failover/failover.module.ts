import { Module } from '@nestjs/common';
import { FreezeModule } from '../changes/freeze/freeze.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { CampaignsModule } from '../campaigns/campaigns.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import { CheckStandby } from './check-standby.ts';
import { FailoverController } from './failover.controller.ts';
import { OwnStandby } from './own-standby.ts';
import { PlanReplacement } from './plan-replacement.ts';
import { RecordSuccession, ReplaceHost } from './replace-host.ts';
import { RefuseOldHosts } from './refuse-old-hosts.ts';
import { RunTests } from './run-tests.ts';
import { StandbyCopiesStore } from './standby-copies.store.ts';
import { TestArbiters } from './test-arbiters.ts';
import { TestResults } from './test-results.ts';

@Module({
  imports: [HostsModule, ArbitersModule, ClustersModule, FreezeModule, JobsModule, CampaignsModule, VotesModule],
  controllers: [FailoverController],
  providers: [
    ArbiterTestsStore,
    TestResults,

    RunTests,
    CheckStandby,
    TestArbiters,

    PlanReplacement,
    RecordSuccession,
    ReplaceHost,
    RefuseOldHosts,
    StandbyCopiesStore,
    OwnStandby,
  ],
  exports: [ReplaceHost, ArbiterTestsStore, TestResults, TestArbiters, RefuseOldHosts, StandbyCopiesStore, OwnStandby],
})
export class FailoverModule {}
