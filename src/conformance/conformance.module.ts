import { Module } from '@nestjs/common';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { RiskModule } from '../votes/serve/risk/risk.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { ConformanceChecks } from './conformance-checks.ts';
import { ConformanceController } from './conformance.controller.ts';
import { ConformanceStore } from './conformance.store.ts';
import { InstalledCertificates } from './installed-certificates.ts';
import { CheckArbiter } from './check-arbiter.ts';
import { CheckCluster } from './check-cluster.ts';
import { CompareRevocations } from './compare-revocations.ts';
import { RestartImpactController } from './restart-impact.controller.ts';
import { RestoreRevocations } from './restore-revocations.ts';
import { ServingQnetd } from './serving-qnetd.ts';
import { WatchConformance, EarlyChecks } from './watch-conformance.ts';
import { FailoverModule } from '../failover/failover.module.ts';
import { CheckInstance } from './check-instance.ts';

@Module({
  imports: [
    HostsModule,
    ArbitersModule,
    ClustersModule,
    CertificatesModule,
    VotesModule,
    RiskModule,
    JobsModule,
    FailoverModule,
  ],
  controllers: [ConformanceController, RestartImpactController],
  providers: [
    ConformanceStore,
    ServingQnetd,
    InstalledCertificates,
    CheckArbiter,
    CheckCluster,

    CheckInstance,
    ConformanceChecks,
    EarlyChecks,
    WatchConformance,
    CompareRevocations,
    RestoreRevocations,
  ],
  exports: [ConformanceStore, ServingQnetd],
})
export class ConformanceModule {}
