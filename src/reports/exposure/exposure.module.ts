import { Module } from '@nestjs/common';
import { GuestsModule } from '../../guests/guests.module.ts';
import { ExposureController } from './exposure.controller.ts';
import { ExposureStore } from './exposure.store.ts';
import { FindExposed } from './find-exposed.ts';
import { FindGuestExposure } from './find-guest-exposure.ts';
import { GuestExposureController } from './guest-exposure.controller.ts';

@Module({
  imports: [GuestsModule],
  controllers: [ExposureController, GuestExposureController],
  providers: [ExposureStore, FindExposed, FindGuestExposure],
  exports: [FindExposed, FindGuestExposure],
})
export class ExposureModule {}
