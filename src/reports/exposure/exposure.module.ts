import { Module } from '@nestjs/common';
import { GuestsModule } from '../../guests/guests.module.ts';
import { ExposureController } from './exposure.controller.ts';
import { ExposureStore } from './exposure.store.ts';
import { FindExposure } from './find-exposure.ts';

@Module({
  imports: [GuestsModule],
  controllers: [ExposureController],
  providers: [ExposureStore, FindExposure],
  exports: [FindExposure],
})
export class ExposureModule {}
