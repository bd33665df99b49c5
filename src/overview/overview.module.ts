import { Module } from '@nestjs/common';
import { ApprovalsModule } from '../access/approvals/approvals.module.ts';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { BackupsModule } from '../backups/backups.module.ts';
import { AdviceModule } from '../changes/advice/advice.module.ts';
import { FreezeModule } from '../changes/freeze/freeze.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { HealthModule } from '../health/health.module.ts';
import { DiagnosisModule } from '../diagnosis/diagnosis.module.ts';
import { IncidentsModule } from '../incidents/incidents.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { RebootLocksModule } from '../inventory/reboot-locks/reboot-locks.module.ts';
import { NamesModule } from '../names/names.module.ts';
import { OnboardingsModule } from '../onboardings/onboardings.module.ts';
import { ExposureModule } from '../reports/exposure/exposure.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { FleetModule } from '../reports/fleet/fleet.module.ts';
import { ActivityController } from './activity/activity.controller.ts';
import { FleetStatusController } from './attention/fleet-status.controller.ts';
import { BriefingController } from './briefing/briefing.controller.ts';
import { BriefingStore } from './briefing/briefing.store.ts';
import { ChangesStore } from './changes.store.ts';
import { ClusterListStore } from './cluster-list.store.ts';
import { CustomerCountsController } from './customer-counts.controller.ts';
import { DaysController } from './days/days.controller.ts';
import { DaysStore } from './days/days.store.ts';
import { ChecksController } from './monitoring/checks.controller.ts';
import { FollowChanges, ReadThings } from './follow-changes.ts';
import { HistoryController } from './history/history.controller.ts';
import { ListClusters } from './list-clusters.ts';
import { OverviewController } from './overview.controller.ts';
import { SearchStore } from './search.store.ts';
import { StatusPagesStore } from './status/status-pages.store.ts';
import { StatusPages } from './status/status-pages.ts';
import { StatusController } from './status/status.controller.ts';
import { TimelineController } from './timeline/timeline.controller.ts';
import { TimelineStore } from './timeline/timeline.store.ts';

@Module({
  imports: [
    FleetModule,
    CustomersModule,
    ArbitersModule,
    ClustersModule,
    RebootLocksModule,
    NamesModule,
    AdviceModule,
    ApprovalsModule,
    FreezeModule,
    JobsModule,
    AlertsModule,
    IncidentsModule,
    HealthModule,
    BackupsModule,
    DiagnosisModule,
    VotesModule,
    ExposureModule,
    OnboardingsModule,
  ],
  controllers: [
    OverviewController,
    ChecksController,
    DaysController,
    StatusController,
    CustomerCountsController,
    ActivityController,
    BriefingController,
    TimelineController,
    FleetStatusController,
    HistoryController,
  ],
  providers: [
    ClusterListStore,
    ListClusters,
    BriefingStore,
    SearchStore,
    DaysStore,
    ChangesStore,
    ReadThings,
    FollowChanges,
    StatusPagesStore,
    StatusPages,
    TimelineStore,
  ],
  exports: [StatusPages],
})
export class OverviewModule {}
