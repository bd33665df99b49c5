import { Module } from '@nestjs/common';
import { AccessModule } from '../access/access.module.ts';
import { ApprovalsModule } from '../access/approvals/approvals.module.ts';
import { FreezeModule } from '../changes/freeze/freeze.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { DeliveryModule } from '../delivery/delivery.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { JumpHostsModule } from '../inventory/jump-hosts/jump-hosts.module.ts';
import { RestrictionsModule } from '../inventory/permits/restrictions.module.ts';
import { TunnelsModule } from '../inventory/tunnels/tunnels.module.ts';
import { OnboardingsModule } from '../onboardings/onboardings.module.ts';
import { OverviewModule } from '../overview/overview.module.ts';
import { RemovalModule } from '../removal/removal.module.ts';
import { RenewalModule } from '../renewal/renewal.module.ts';
import { ReportsModule } from '../reports/reports.module.ts';
import { ContinueRemoval } from './continue-removal.ts';
import { CustomerAccess } from './customer-access.ts';
import { CustomerRemovalController } from './customer-removal.controller.ts';
import { CustomerRemovalsStore } from './customer-removals.store.ts';
import { HostAccess } from './host-access.ts';
import { RequestRemoval } from './request-removal.ts';
import { WatchRemovals } from './watch-removals.ts';

@Module({
  imports: [
    CustomersModule,
    AccessModule,
    ApprovalsModule,
    HostsModule,
    JumpHostsModule,
    TunnelsModule,
    ClustersModule,
    RestrictionsModule,
    FreezeModule,
    JobsModule,
    OnboardingsModule,
    RenewalModule,
    DeliveryModule,
    RemovalModule,
    ReportsModule,
    OverviewModule,
  ],
  controllers: [CustomerRemovalController],
  providers: [CustomerRemovalsStore, HostAccess, CustomerAccess, RequestRemoval, ContinueRemoval, WatchRemovals],
})
export class CustomerRemovalModule {}
