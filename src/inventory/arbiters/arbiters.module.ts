import { Module } from '@nestjs/common';
import { HostsModule } from '../hosts/hosts.module.ts';
import { ArbitersController } from './arbiters.controller.ts';
import { ArbitersStore } from './arbiters.store.ts';
import { EnsureInstance } from './ensure-instance.ts';
import { DependenciesStore } from './dependencies.store.ts';
import { RecordReplacement } from './record-replacement.ts';
import { Arbiters } from './arbiters.ts';
import { CheckVoteAddress } from './check-vote-address.ts';

@Module({
  imports: [HostsModule],
  controllers: [ArbitersController],
  providers: [CheckVoteAddress, ArbitersStore, EnsureInstance, Arbiters, DependenciesStore, RecordReplacement],
  exports: [CheckVoteAddress, ArbitersStore, EnsureInstance, Arbiters, DependenciesStore, RecordReplacement],
})
export class ArbitersModule {}
