import { Module } from '@nestjs/common';
import { AccessModule } from '../access/access.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { PortFirewalls } from './firewall/port-firewalls.ts';
import { TraceFirewall } from './firewall/trace-firewall.ts';
import { WatchFirewalls } from './firewall/watch-firewalls.ts';
import { ExtendStates } from './extend-states.ts';
import { FreshnessStore } from './freshness.store.ts';
import { JudgeInstances } from './judge-instances.ts';
import { JudgeVotes } from './judge-votes.ts';
import { JudgedClusters } from './judged-clusters.ts';
import { KeepReadings } from './keep-readings.ts';
import { KeepStates } from './keep-states.ts';
import { LinesStore } from './lines/lines.store.ts';
import { MeasureLines } from './lines/measure-lines.ts';
import { ReadLines } from './lines/read-lines.ts';
import { NewestViews } from './newest-views.ts';
import { OutagesStore } from './outages/outages.store.ts';
import { PruneHistory } from './prune-history.ts';
import { ReadVotes } from './read-votes.ts';
import { ReadingSessions } from './reading-sessions.ts';
import { RecordClientAddresses } from './record-client-addresses.ts';
import { ReportPace } from './report-pace.ts';
import { ReportSequences } from './report-sequences.ts';
import { ReportsController } from './reports.controller.ts';
import { SharedTimesStore } from './shared-times/shared-times.store.ts';
import { SharedTimes } from './shared-times/shared-times.ts';
import { TakeReport } from './take-report.ts';
import { VotesController } from './votes.controller.ts';
import { StoppedUnits } from './stopped-units.ts';
import { VotesStore } from './votes.store.ts';
import { WatchClosely } from './watch-closely.ts';
import { WatchOverdue } from './watch-overdue.ts';
import { WatchFreshness } from './watch-freshness.ts';
import { WatchRegistered } from './watch-registered.ts';
import { WatchVotes } from './watch-votes.ts';
import { WatchersStore } from './watchers/watchers.store.ts';
import { Watchers } from './watchers/watchers.ts';

@Module({
  imports: [AccessModule, CustomersModule, HostsModule, ArbitersModule, ClustersModule],
  controllers: [VotesController, ReportsController],
  providers: [
    StoppedUnits,
    WatchersStore,
    Watchers,
    VotesStore,
    FreshnessStore,
    OutagesStore,
    NewestViews,
    JudgedClusters,
    JudgeVotes,
    JudgeInstances,
    KeepStates,
    ReportPace,
    RecordClientAddresses,
    KeepReadings,
    ReadingSessions,
    ReadVotes,
    SharedTimesStore,
    SharedTimes,
    ExtendStates,
    PortFirewalls,
    TraceFirewall,
    WatchFirewalls,
    LinesStore,
    ReadLines,
    MeasureLines,
    WatchVotes,
    WatchRegistered,
    WatchClosely,
    WatchOverdue,
    WatchFreshness,
    PruneHistory,
    ReportSequences,
    TakeReport,
  ],
  exports: [
    ReadVotes,
    Watchers,
    WatchVotes,
    WatchRegistered,
    WatchClosely,
    VotesStore,
    PruneHistory,
    KeepReadings,
    KeepStates,
    NewestViews,
    JudgeVotes,
    PortFirewalls,
    TraceFirewall,
  ],
})
export class VotesModule {}
