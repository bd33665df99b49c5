import { Module } from '@nestjs/common';
import { FreezeController } from './freeze.controller.ts';
import { FreezeSwitch } from './freeze-switch.ts';
import { FreezeStore } from './freeze.store.ts';
import { FreezeWatch } from './freeze-watch.ts';

@Module({
  controllers: [FreezeController],
  providers: [FreezeStore, FreezeWatch, FreezeSwitch],
  exports: [FreezeStore, FreezeWatch, FreezeSwitch],
})
export class FreezeModule {}
