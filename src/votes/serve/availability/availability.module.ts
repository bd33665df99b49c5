import { Module } from '@nestjs/common';
import { ClustersModule } from '../../../inventory/clusters/clusters.module.ts';
import { MaintenanceModule } from '../../../inventory/maintenance/maintenance.module.ts';
import { VotesModule } from '../../votes.module.ts';
import { AvailabilityController } from './availability.controller.ts';
import { ReportAvailability } from './report-availability.ts';

@Module({
  imports: [ClustersModule, VotesModule, MaintenanceModule],
  controllers: [AvailabilityController],
  providers: [ReportAvailability],
  exports: [ReportAvailability],
})
export class AvailabilityModule {}
