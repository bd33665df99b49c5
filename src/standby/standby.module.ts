import { Module } from '@nestjs/common';
import { BackupsModule } from '../backups/backups.module.ts';
import { FreezeModule } from '../changes/freeze/freeze.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { FailoverModule } from '../failover/failover.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { AddStandby } from './add-standby.ts';
import { AskStandby } from './ask-standby.ts';
import { BeginCopy } from './begin-copy.ts';
import { RecordTakeOver } from './record-take-over.ts';
import { SendCopy } from './send-copy.ts';
import { SettingsFiles } from './settings-files.ts';
import { StandbyController } from './standby.controller.ts';
import { UpdateCopy } from './update-copy.ts';

@Module({
  imports: [HostsModule, ArbitersModule, VotesModule, FreezeModule, JobsModule, FailoverModule, BackupsModule],
  controllers: [StandbyController],
  providers: [SettingsFiles, SendCopy, AskStandby, UpdateCopy, BeginCopy, AddStandby, RecordTakeOver],
})
export class StandbyModule {}
