import { Module } from '@nestjs/common';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { AdviceModule } from '../changes/advice/advice.module.ts';
import { ConformanceModule } from '../conformance/conformance.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { DiagnosisModule } from '../diagnosis/diagnosis.module.ts';
import { GuestsModule } from '../guests/guests.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { MaintenanceModule } from '../inventory/maintenance/maintenance.module.ts';
import { RebootLocksModule } from '../inventory/reboot-locks/reboot-locks.module.ts';
import { NamesModule } from '../names/names.module.ts';
import { RenewalModule } from '../renewal/renewal.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { AlertRulesController } from './alert-rules.controller.ts';
import { AlertRulesStore } from './alert-rules.store.ts';
import { AlertRules } from './alert-rules.ts';
import { ALERT_SOURCES, type AlertSource } from './alert-source.ts';
import { AlertsController } from './alerts.controller.ts';
import { AlertsStore } from './alerts.store.ts';
import { Alerts } from './alerts.ts';
import { KeepAlerts } from './keep-alerts.ts';
import { Outbox } from './outbox.ts';
import { SendAlertNotice } from './send-alert-notice.ts';
import { CertificatesSource } from './sources/certificates.ts';
import { ConformanceSource } from './sources/conformance.ts';
import { GuestsSource } from './sources/guests.ts';
import { DisksSource, OwnTlsSource, SignatureSource } from './sources/service.ts';
import { InstancesSource, RegisteredClustersSource, UnwatchedSource, VotesSource } from './sources/votes.ts';
import { JobsSource, RebootLocksSource } from './sources/work.ts';
import { WatchAlerts } from './watch-alerts.ts';
import { WatchedStore } from './watched.store.ts';

const SOURCES = [
  VotesSource,
  RegisteredClustersSource,
  InstancesSource,
  JobsSource,
  RebootLocksSource,
  CertificatesSource,
  ConformanceSource,
  GuestsSource,
  DisksSource,
  OwnTlsSource,
  SignatureSource,
  UnwatchedSource,
];

@Module({
  imports: [
    CustomersModule,
    HostsModule,
    ArbitersModule,
    ClustersModule,
    RebootLocksModule,
    CertificatesModule,
    VotesModule,
    GuestsModule,
    MaintenanceModule,
    RenewalModule,
    ConformanceModule,
    DiagnosisModule,
    NamesModule,
    AdviceModule,
  ],
  controllers: [AlertsController, AlertRulesController],
  providers: [
    AlertsStore,
    Alerts,
    AlertRulesStore,
    AlertRules,
    WatchedStore,
    ...SOURCES,
    { provide: ALERT_SOURCES, useFactory: (...sources: AlertSource[]) => sources, inject: SOURCES },
    KeepAlerts,
    SendAlertNotice,
    WatchAlerts,
    Outbox,
  ],
  exports: [AlertsStore, Alerts, AlertRulesStore, AlertRules, KeepAlerts, SendAlertNotice, WatchAlerts, Outbox],
})
export class AlertsModule {}
