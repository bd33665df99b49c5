import { Module } from '@nestjs/common';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { AdviceModule } from '../changes/advice/advice.module.ts';
import { ConformanceModule } from '../conformance/conformance.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { DiagnosisModule } from '../diagnosis/diagnosis.module.ts';
import { NamesModule } from '../inventory/names/names.module.ts';
import { MaintenanceModule } from '../inventory/maintenance/maintenance.module.ts';
import { NotificationsModule } from './delivery/notifications.module.ts';
import { RenewalModule } from '../renewal/renewal.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { AlertRulesController } from './alert-rules.controller.ts';
import { AlertRulesStore } from './alert-rules.store.ts';
import { AlertRules } from './alert-rules.ts';
import { AlertsController } from './alerts.controller.ts';
import { AlertsStore } from './alerts.store.ts';
import { Alerts } from './alerts.ts';
import { EvaluateSubject } from './evaluate-subject.ts';
import { KeepAlerts } from './keep-alerts.ts';
import { BreaksSource } from './sources/breaks.ts';
import { CertificatesSource } from './sources/certificates.ts';
import { ConformanceSource } from './sources/conformance.ts';
import { DisksSource } from './sources/disks.ts';
import { InstancesSource } from './sources/instances.ts';
import { JobsSource } from './sources/jobs.ts';
import { OwnTlsSource } from './sources/own-tls.ts';
import { RegisteredClustersSource } from './sources/registered-clusters.ts';
import { SignatureSource } from './sources/signature.ts';
import { UnwatchedSource } from './sources/unwatched.ts';
import { VotesSource } from './sources/votes.ts';
import { SendAlertNotice } from './send-alert-notice.ts';
import { FindSilence } from './silence/find-silence.ts';
import { TestReceivers } from './silence/test-receivers.ts';
import { SilenceStore } from './silence/silence.store.ts';
import { WatchAlerts } from './watch-alerts.ts';
import { WatchedStore } from './watched.store.ts';
import { GatherEvidence } from './incidents/gather-evidence.ts';
import { IncidentsController } from './incidents/incidents.controller.ts';
import { IncidentsStore } from './incidents/incidents.store.ts';
import { Incidents } from './incidents/incidents.ts';
import { MembersStore } from './incidents/members.store.ts';
import { PlanRound } from './incidents/plan-round.ts';
import { RepeatIncidents } from './incidents/repeat-incidents.ts';
import { SendIncidentNotice } from './incidents/send-incident-notice.ts';
import { UpdateIncidents } from './incidents/update-incidents.ts';
import { ResolveAlert } from './resolve-alert.ts';
import { SendHeartbeat } from './send-heartbeat.ts';
import { HearTickets } from './tickets/hear-tickets.ts';
import { TicketsController } from './tickets/tickets.controller.ts';

@Module({
  imports: [
    CustomersModule,
    HostsModule,
    ArbitersModule,
    ClustersModule,
    CertificatesModule,
    VotesModule,
    MaintenanceModule,
    RenewalModule,
    NotificationsModule,
    ConformanceModule,
    DiagnosisModule,
    NamesModule,
    AdviceModule,
  ],
  controllers: [AlertsController, IncidentsController, AlertRulesController, TicketsController],
  providers: [
    AlertsStore,
    Alerts,
    AlertRulesStore,
    AlertRules,
    WatchedStore,
    SilenceStore,
    FindSilence,
    VotesSource,
    RegisteredClustersSource,
    InstancesSource,
    JobsSource,
    CertificatesSource,
    ConformanceSource,
    DisksSource,
    OwnTlsSource,
    SignatureSource,
    BreaksSource,
    UnwatchedSource,
    KeepAlerts,
    ResolveAlert,
    SendAlertNotice,
    EvaluateSubject,
    WatchAlerts,
    SendHeartbeat,
    TestReceivers,
    HearTickets,
    IncidentsStore,
    MembersStore,
    Incidents,
    GatherEvidence,
    PlanRound,
    UpdateIncidents,
    SendIncidentNotice,
    RepeatIncidents,
  ],
  exports: [FindSilence, AlertsStore, IncidentsStore, Incidents, KeepAlerts, SendHeartbeat],
})
export class AlertsModule {}
