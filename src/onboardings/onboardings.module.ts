import { Module } from '@nestjs/common';
import { JobsModule } from '../changes/jobs.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { TunnelsModule } from '../inventory/tunnels/tunnels.module.ts';
import { ChooseDefaults } from './choose-defaults.ts';
import { ContinueOnboarding } from './continue-onboarding.ts';
import { OnboardingsController } from './onboardings.controller.ts';
import { OnboardingsStore } from './onboardings.store.ts';
import { Onboardings } from './onboardings.ts';
import { PlanOnboarding } from './plan-onboarding.ts';
import { ReadOnboarding } from './read-onboarding.ts';
import { RegisterCluster } from './register-cluster.ts';
import { DropWaitingHosts } from './waiting/drop-waiting-hosts.ts';
import { ReadWaitingHosts } from './waiting/read-waiting-hosts.ts';
import { WaitingClusters } from './waiting/waiting-clusters.ts';
import { WaitingController } from './waiting/waiting.controller.ts';

@Module({
  imports: [CustomersModule, HostsModule, TunnelsModule, ArbitersModule, ClustersModule, JobsModule],
  controllers: [OnboardingsController, WaitingController],
  providers: [
    OnboardingsStore,
    Onboardings,
    ReadOnboarding,
    ChooseDefaults,
    RegisterCluster,
    ContinueOnboarding,
    PlanOnboarding,
    WaitingClusters,
    ReadWaitingHosts,
    DropWaitingHosts,
  ],
  exports: [ReadOnboarding, Onboardings, WaitingClusters],
})
export class OnboardingsModule {}
