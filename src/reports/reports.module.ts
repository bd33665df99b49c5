import { Module } from '@nestjs/common';
import { ProofsStore } from '../changes/engine/proofs/proofs.store.ts';
import { AvailabilityModule } from '../votes/serve/availability/availability.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { AdviceModule } from '../changes/advice/advice.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { ConformanceModule } from '../conformance/conformance.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { DeliveryModule } from '../delivery/delivery.module.ts';
import { GuestsModule } from '../guests/guests.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { RebootLocksModule } from '../inventory/reboot-locks/reboot-locks.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { DeliverReports } from './deliver-reports.ts';
import { ProviderSourcesStore } from './provider-sources.store.ts';
import { JobsOnRecord } from './jobs-on-record.ts';
import { KnownActors } from './known-actors.ts';
import { MakeArchive } from './archive/make-archive.ts';
import { MakeReport } from './make-report.ts';
import { ReportSchedulesController } from './report-schedules.controller.ts';
import { ReportSchedulesStore } from './report-schedules.store.ts';
import { ReportSchedules } from './report-schedules.ts';
import { ReportSourcesStore } from './report-sources.store.ts';
import { ReportsController } from './reports.controller.ts';
import { ReportsStore } from './reports.store.ts';
import { Reports } from './reports.ts';
import { RunReport } from './run-report.ts';
import { SOURCE_PROVIDERS, Sources } from './sources.ts';
import { WorkReports } from './work-reports.ts';
import { ExposureModule } from './exposure/exposure.module.ts';

@Module({
  imports: [
    AvailabilityModule,
    CertificatesModule,
    ConformanceModule,
    CustomersModule,
    AdviceModule,
    JobsModule,
    DeliveryModule,
    VotesModule,
    ClustersModule,
    RebootLocksModule,
    GuestsModule,
    ExposureModule,
  ],
  controllers: [ReportsController, ReportSchedulesController],
  providers: [
    ProofsStore,
    ReportsStore,
    ReportSourcesStore,
    ProviderSourcesStore,
    ReportSchedulesStore,
    KnownActors,
    JobsOnRecord,
    ...SOURCE_PROVIDERS,
    Sources,
    Reports,
    ReportSchedules,
    MakeReport,
    MakeArchive,
    RunReport,
    WorkReports,
    DeliverReports,
  ],
  exports: [ReportSchedules],
})
export class ReportsModule {}
