import { Module } from '@nestjs/common';
import { DeliveryModule } from '../delivery/delivery.module.ts';
import { Readiness } from './readiness.ts';
import { HealthController } from './health.controller.ts';
import { SendHeartbeat } from './send-heartbeat.ts';
import { WorkersStore } from './workers.store.ts';

@Module({
  imports: [DeliveryModule],
  controllers: [HealthController],
  providers: [WorkersStore, Readiness, SendHeartbeat],
  exports: [Readiness, SendHeartbeat],
})
export class HealthModule {}
