import { Module } from '@nestjs/common';
import { JobsModule } from '../changes/jobs.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { MaintenanceModule } from '../inventory/maintenance/maintenance.module.ts';
import { PermitsModule } from '../inventory/permits/permits.module.ts';
import { RebootLocksModule } from '../inventory/reboot-locks/reboot-locks.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { ContinueLocks } from './continue-locks.ts';
import { RebootLocksController } from './reboot-locks.controller.ts';
import { TakeLock } from './take-lock.ts';

@Module({
  imports: [ClustersModule, MaintenanceModule, PermitsModule, RebootLocksModule, VotesModule, JobsModule],
  controllers: [RebootLocksController],
  providers: [TakeLock, ContinueLocks],
})
export class PatchingModule {}
