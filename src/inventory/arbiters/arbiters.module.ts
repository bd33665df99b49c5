import { Module } from '@nestjs/common';
import { HostsModule } from '../hosts/hosts.module.ts';
import { ArbitersController } from './arbiters.controller.ts';
import { ArbitersStore } from './arbiters.store.ts';
import { EnsureInstance } from './ensure-instance.ts';
import { Arbiters } from './arbiters.ts';

@Module({
  imports: [HostsModule],
  controllers: [ArbitersController],
  providers: [ArbitersStore, EnsureInstance, Arbiters],
  exports: [ArbitersStore, EnsureInstance, Arbiters],
})
export class ArbitersModule {}
