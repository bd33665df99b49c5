import { Module } from '@nestjs/common';
import { ArbitersModule } from '../arbiters/arbiters.module.ts';
import { ClustersModule } from '../clusters/clusters.module.ts';
import { CustomersModule } from '../../customers/customers.module.ts';
import { FindSubject } from './find-subject.ts';
import { HaWindowsStore, MaintenanceStore } from './maintenance.store.ts';
import { MaintenanceController } from './maintenance.controller.ts';
import { MaintenanceWindows } from './maintenance-windows.ts';

@Module({
  imports: [CustomersModule, ArbitersModule, ClustersModule],
  controllers: [MaintenanceController],
  providers: [MaintenanceStore, HaWindowsStore, FindSubject, MaintenanceWindows],
  exports: [MaintenanceStore, HaWindowsStore, FindSubject, MaintenanceWindows],
})
export class MaintenanceModule {}
