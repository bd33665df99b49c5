import { Module } from '@nestjs/common';
import { Rekey } from './rekey.ts';
import { SealedStore } from './sealed.store.ts';
import { SealingController } from './sealing.controller.ts';
import { SealingProcessesStore } from './sealing-processes.store.ts';
import { SharedKeys } from './shared-keys.ts';

@Module({
  controllers: [SealingController],
  providers: [SealedStore, SealingProcessesStore, SharedKeys, Rekey],
})
export class SealingModule {}
