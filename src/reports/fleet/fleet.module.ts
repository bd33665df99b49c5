import { Module } from '@nestjs/common';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { FreezeModule } from '../../changes/freeze/freeze.module.ts';
import { JobsModule } from '../../changes/jobs.module.ts';
import { DeliveryModule } from '../../delivery/delivery.module.ts';
import { FailoverModule } from '../../failover/failover.module.ts';
import { GuestsModule } from '../../guests/guests.module.ts';
import { IncidentsModule } from '../../incidents/incidents.module.ts';
import { SharedKeysStore } from '../../key-replacement/ssh-keys/shared-keys.store.ts';
import { NamesModule } from '../../names/names.module.ts';
import { ExposureModule } from '../exposure/exposure.module.ts';
import { AnnouncedStore } from './announced.store.ts';
import { FleetController } from './fleet.controller.ts';
import { FleetMetrics } from './fleet-metrics.ts';
import { FleetStore } from './fleet.store.ts';
import { SeriesStore } from './series.store.ts';
import { SummariseFleet } from './summarise-fleet.ts';
import { WorkMetrics } from './work-metrics.ts';

@Module({
  imports: [
    JobsModule,
    FreezeModule,
    FailoverModule,
    AlertsModule,
    IncidentsModule,
    GuestsModule,
    DeliveryModule,
    ExposureModule,
    NamesModule,
  ],
  controllers: [FleetController],
  providers: [AnnouncedStore, FleetStore, SeriesStore, SharedKeysStore, SummariseFleet, FleetMetrics, WorkMetrics],
  exports: [AnnouncedStore, SummariseFleet],
})
export class FleetModule {}
