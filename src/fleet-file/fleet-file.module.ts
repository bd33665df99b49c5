import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { DeliveryModule } from '../delivery/delivery.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { JumpHostsModule } from '../inventory/jump-hosts/jump-hosts.module.ts';
import { MaintenanceModule } from '../inventory/maintenance/maintenance.module.ts';
import { RenewalModule } from '../renewal/renewal.module.ts';
import { ReportsModule } from '../reports/reports.module.ts';
import { FleetFileController } from './fleet-file.controller.ts';
import { FleetFiles } from './fleet-files.ts';
import { FleetStateStore } from './fleet-state.store.ts';
import { UseCases } from './use-cases.ts';

@Module({
  imports: [
    CustomersModule,
    HostsModule,
    JumpHostsModule,
    ArbitersModule,
    ClustersModule,
    MaintenanceModule,
    RenewalModule,
    AlertsModule,
    DeliveryModule,
    ReportsModule,
  ],
  controllers: [FleetFileController],
  providers: [FleetStateStore, UseCases, FleetFiles],
})
export class FleetFileModule {}
