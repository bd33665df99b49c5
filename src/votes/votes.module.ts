import { Module } from '@nestjs/common';
import { AccessModule } from '../access/access.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { MaintenanceModule } from '../inventory/maintenance/maintenance.module.ts';
import { RebootLocksModule } from '../inventory/reboot-locks/reboot-locks.module.ts';
import { RestrictionsModule } from '../inventory/permits/restrictions.module.ts';
import { PortFirewalls } from './evaluate/port-firewalls.ts';
import { TraceFirewall } from './read/trace-firewall.ts';
import { WatchFirewalls } from './watch/watch-firewalls.ts';
import { SharedTimes } from './store/shared-times/shared-times.ts';
import { FreshnessStore } from './store/freshness.store.ts';
import { EvaluateInstances } from './evaluate/evaluate-instances.ts';
import { EvaluateVotes } from './evaluate/evaluate-votes.ts';
import { EvaluatedClusters } from './evaluate/evaluated-clusters.ts';
import { FollowHaMaintenance } from './evaluate/follow-ha-maintenance.ts';
import { ProcessReadings } from './evaluate/process-readings.ts';
import { StoreStates } from './evaluate/store-states.ts';
import { LinesStore } from './store/lines.store.ts';
import { MeasureLines } from './watch/measure-lines.ts';
import { NewestViews } from './store/newest-views.ts';
import { ClusterEventsStore } from './store/events/cluster-events.store.ts';
import { ClusterEventsController } from './serve/events/cluster-events.controller.ts';
import { RecordHistory } from './evaluate/record-history.ts';
import { CorrectRecord } from './evaluate/correct-record.ts';
import { ReadJournals } from './read/read-journals.ts';
import { JournalCursorsStore } from './store/events/journal-cursors.store.ts';
import { RecordEvents } from './evaluate/record-events.ts';
import { PruneHistory } from './store/prune-history.ts';
import { ReadVotes } from './read/read-votes.ts';
import { ReadingSessions } from './read/reading-sessions.ts';
import { RecordReasons } from './evaluate/record-reasons.ts';
import { HistoryStore } from './store/history.store.ts';
import { ReportPace } from './evaluate/report-pace.ts';
import { AcceptReport } from './serve/accept-report.ts';
import { ReportsController } from './serve/reports.controller.ts';
import { SharedTimesStore } from './store/shared-times/shared-times.store.ts';
import { VotesController } from './serve/votes.controller.ts';
import { KeptConnections } from './read/kept-connections.ts';
import { VotesStore } from './store/votes.store.ts';
import { WatchClosely } from './watch/watch-closely.ts';
import { WatchFreshness } from './watch/watch-freshness.ts';
import { RefreshNodes } from './watch/refresh-nodes.ts';
import { WatchRegistered } from './watch/watch-registered.ts';
import { WatchVotes, CheckNodes } from './watch/watch-votes.ts';
import { WatchersStore } from './store/watchers/watchers.store.ts';
import { Watchers } from './store/watchers/watchers.ts';

@Module({
  imports: [
    AccessModule,
    CustomersModule,
    HostsModule,
    ArbitersModule,
    ClustersModule,
    MaintenanceModule,
    RebootLocksModule,
    RestrictionsModule,
  ],
  controllers: [VotesController, ClusterEventsController, ReportsController],
  providers: [
    WatchersStore,
    Watchers,
    VotesStore,
    FreshnessStore,
    ClusterEventsStore,
    RecordEvents,
    RecordReasons,
    JournalCursorsStore,
    CorrectRecord,
    ReadJournals,
    NewestViews,
    EvaluatedClusters,
    EvaluateVotes,
    EvaluateInstances,
    StoreStates,
    FollowHaMaintenance,
    RecordHistory,
    HistoryStore,
    ReportPace,
    ProcessReadings,
    ReadingSessions,
    KeptConnections,
    ReadVotes,
    SharedTimesStore,
    SharedTimes,
    PortFirewalls,
    TraceFirewall,
    WatchFirewalls,
    LinesStore,
    MeasureLines,
    CheckNodes,
    WatchVotes,
    WatchRegistered,
    RefreshNodes,
    WatchClosely,
    WatchFreshness,
    PruneHistory,
    AcceptReport,
  ],
  exports: [
    ReadVotes,
    KeptConnections,
    ReadingSessions,
    Watchers,
    WatchVotes,
    WatchRegistered,
    RefreshNodes,
    WatchClosely,
    VotesStore,
    HistoryStore,
    ClusterEventsStore,
    JournalCursorsStore,
    RecordReasons,
    PruneHistory,
    ProcessReadings,
    StoreStates,
    FollowHaMaintenance,
    NewestViews,
    EvaluateVotes,
    PortFirewalls,
    TraceFirewall,
  ],
})
export class VotesModule {}
