import { Module } from '@nestjs/common';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { ConformanceModule } from '../conformance/conformance.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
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
import { CertificatesSource } from './sources/certificates.ts';
import { ConformanceSource } from './sources/conformance.ts';
import { InstancesSource } from './sources/instances.ts';
import { JobsSource } from './sources/jobs.ts';
import { RegisteredClustersSource } from './sources/registered-clusters.ts';
import { UnwatchedSource } from './sources/unwatched.ts';
import { VotesSource } from './sources/votes.ts';
import { SendAlertNotice } from './send-alert-notice.ts';
import { FindSilence } from './silence/find-silence.ts';
import { SilenceStore } from './silence/silence.store.ts';
import { WatchAlerts } from './watch-alerts.ts';
import { WatchedStore } from './watched.store.ts';
import { RepeatAlerts } from './repeat-alerts.ts';
import { SendHeartbeat } from './send-heartbeat.ts';
import { HearTickets } from './tickets/hear-tickets.ts';
import { TicketsController } from './tickets/tickets.controller.ts';

@Module({
  imports: [
    CustomersModule,
    ArbitersModule,
    ClustersModule,
    CertificatesModule,
    VotesModule,
    MaintenanceModule,
    RenewalModule,
    NotificationsModule,
    ConformanceModule,
  ],
  controllers: [AlertsController, AlertRulesController, TicketsController],
  providers: [
    ...[AlertsStore, Alerts, AlertRulesStore, AlertRules, WatchedStore],
    ...[SilenceStore, FindSilence],
    ...[VotesSource, RegisteredClustersSource, InstancesSource],
    ...[JobsSource, CertificatesSource, ConformanceSource, UnwatchedSource],
    ...[KeepAlerts, SendAlertNotice, EvaluateSubject, WatchAlerts, RepeatAlerts, SendHeartbeat, HearTickets],
  ],
  exports: [FindSilence, AlertsStore, KeepAlerts],
})
export class AlertsModule {}
