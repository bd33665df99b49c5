import { Module, Global } from '@nestjs/common';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { CampaignsModule } from '../campaigns/campaigns.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { FreezeModule } from '../changes/freeze/freeze.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { PermitsModule } from '../inventory/permits/permits.module.ts';
import { MaintenanceModule } from '../inventory/maintenance/maintenance.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { RequestRotation } from './request-rotation.ts';
import { CertificatesInUseStore } from './certificates-in-use.store.ts';
import { ConnectedNodes } from './connected-nodes.ts';
import { EvaluateRenewal } from './evaluate-renewal.ts';
import { RenewalMetrics } from './renewal-metrics.ts';
import { RenewalsController } from './renewals.controller.ts';
import { RotationSchedulesController } from './rotation-schedules.controller.ts';
import { RotationSchedules } from './rotation-schedules.ts';
import { RotationSchedulesStore } from './rotation-schedules.store.ts';
import { WatchRenewals } from './watch-renewals.ts';
import { IssuingPolicy } from '../certificates/issue-certificate.ts';
import { RenewalPolicies } from './renewal-policies.ts';
import { RenewalPoliciesController } from './renewal-policies.controller.ts';
import { RenewalPoliciesStore } from './renewal-policies.store.ts';
import { RenewalsStore } from './renewals.store.ts';

/** Global, because `certificates` comes before this room and asks for the policy through its own `IssuingPolicy`. */
@Global()
@Module({
  imports: [CustomersModule],
  controllers: [RenewalPoliciesController],
  providers: [
    RenewalPoliciesStore,
    RenewalsStore,
    RenewalPolicies,
    { provide: IssuingPolicy, useExisting: RenewalPolicies },
  ],
  exports: [IssuingPolicy, RenewalPolicies, RenewalsStore],
})
class RenewalPoliciesModule {}

@Module({
  imports: [
    CustomersModule,
    ArbitersModule,
    ClustersModule,
    CertificatesModule,
    VotesModule,
    MaintenanceModule,
    PermitsModule,
    FreezeModule,
    JobsModule,
    CampaignsModule,
    RenewalPoliciesModule,
  ],
  controllers: [RenewalsController, RotationSchedulesController],
  providers: [
    RotationSchedulesStore,
    RotationSchedules,
    CertificatesInUseStore,
    ConnectedNodes,
    EvaluateRenewal,
    RequestRotation,
    WatchRenewals,
    RenewalMetrics,
  ],
  exports: [ConnectedNodes, RotationSchedules],
})
export class RenewalModule {}
