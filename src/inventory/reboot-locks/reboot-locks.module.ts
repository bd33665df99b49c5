import { Module } from '@nestjs/common';
import { ChangeLock } from './change-lock.ts';
import { RebootLocksStore } from './reboot-locks.store.ts';

@Module({
  providers: [RebootLocksStore, ChangeLock],
  exports: [RebootLocksStore, ChangeLock],
})
export class RebootLocksModule {}
