import { Module, type DynamicModule } from '@nestjs/common';
import { AccessModule } from './access/access.module.ts';
import { AlertsModule } from './alerts/alerts.module.ts';
import { ApprovalsModule } from './access/approvals/approvals.module.ts';
import { IncidentsModule } from './incidents/incidents.module.ts';
import { JumpHostsModule } from './inventory/jump-hosts/jump-hosts.module.ts';
import { ArbitersModule } from './inventory/arbiters/arbiters.module.ts';
import { AuditModule } from './audit/audit.module.ts';
import { KeyReplacementModule } from './key-replacement/key-replacement.module.ts';
import { RemovalModule } from './removal/removal.module.ts';
import { AvailabilityModule } from './votes/serve/availability/availability.module.ts';
import { CampaignsModule } from './campaigns/campaigns.module.ts';
import { CertificatesModule } from './certificates/certificates.module.ts';
import { ClustersModule } from './inventory/clusters/clusters.module.ts';
import { ConformanceModule } from './conformance/conformance.module.ts';
import { CustomersModule } from './customers/customers.module.ts';
import { PatchingModule } from './patching/patching.module.ts';
import { CustomerRemovalModule } from './customer-removal/customer-removal.module.ts';
import { ErasureModule } from './reports/erasure/erasure.module.ts';
import { FleetModule } from './reports/fleet/fleet.module.ts';
import { FleetFileModule } from './fleet-file/fleet-file.module.ts';
import { FreezeModule } from './changes/freeze/freeze.module.ts';
import { GuestsModule } from './guests/guests.module.ts';
import { HealthModule } from './health/health.module.ts';
import { HostsModule } from './inventory/hosts/hosts.module.ts';
import { JobsModule } from './changes/jobs.module.ts';
import { DeliveryModule } from './delivery/delivery.module.ts';
import { MaintenanceModule } from './inventory/maintenance/maintenance.module.ts';
import { PlatformModule, type PlatformDependencies } from './platform/platform.module.ts';
import { QueueModule } from './platform/queue/queue.module.ts';
import { ReportsModule } from './reports/reports.module.ts';
import { RenewalModule } from './renewal/renewal.module.ts';
import { RestrictionsModule } from './inventory/permits/restrictions.module.ts';
import { RiskModule } from './votes/serve/risk/risk.module.ts';
import { SealingModule } from './access/sealing/sealing.module.ts';
import { TimekeepingModule } from './timekeeping/timekeeping.module.ts';
import { TunnelsModule } from './inventory/tunnels/tunnels.module.ts';
import { VotesModule } from './votes/votes.module.ts';
import { DiagnosisModule } from './diagnosis/diagnosis.module.ts';
import { FailoverModule } from './failover/failover.module.ts';
import { BackupsModule } from './backups/backups.module.ts';
import { StandbyModule } from './standby/standby.module.ts';
import { OnboardingsModule } from './onboardings/onboardings.module.ts';
import { OverviewModule } from './overview/overview.module.ts';

/** The rooms, in dependency order. */
const ROOMS = [
  AuditModule,
  CustomersModule,
  AccessModule,
  SealingModule,
  HostsModule,
  ArbitersModule,
  JumpHostsModule,
  TunnelsModule,
  ClustersModule,
  RestrictionsModule,
  CertificatesModule,
  VotesModule,
  MaintenanceModule,
  RiskModule,
  AvailabilityModule,
  GuestsModule,
  FreezeModule,
  ApprovalsModule,
  JobsModule,
  OnboardingsModule,
  PatchingModule,
  CampaignsModule,
  RenewalModule,
  FailoverModule,
  ConformanceModule,
  DiagnosisModule,
  AlertsModule,
  IncidentsModule,
  DeliveryModule,
  HealthModule,
  RemovalModule,
  KeyReplacementModule,
  BackupsModule,
  StandbyModule,
  FleetModule,
  ReportsModule,
  ErasureModule,
  FleetFileModule,
  TimekeepingModule,
  OverviewModule,
  CustomerRemovalModule,
];

/** How long a shutdown waits for jobs: a running step is aborted after 20 s (`src/changes/engine/hosts/interruption.ts`) and needs a moment to stop. */
const SHUTDOWN_MS = 22_000;

/** The whole service. */
@Module({})
export class AppModule {
  static for(surroundings: PlatformDependencies): DynamicModule {
    const { config, clock } = surroundings;
    return {
      module: AppModule,
      imports: [
        PlatformModule.for(surroundings),
        QueueModule.forRoot({
          redisUrl: config.redisUrl,
          databaseUrl: config.databaseUrl,
          isShared: config.role !== 'all',
          clock,
          works: config.role !== 'api',
          shutdownMs: SHUTDOWN_MS,
        }),
        ...ROOMS,
      ],
    };
  }
}
