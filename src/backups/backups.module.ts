import { Module } from '@nestjs/common';
import { AccessModule } from '../access/access.module.ts';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { FreezeModule } from '../changes/freeze/freeze.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { FailoverModule } from '../failover/failover.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { RestrictionsModule } from '../inventory/permits/restrictions.module.ts';
import { TunnelsModule } from '../inventory/tunnels/tunnels.module.ts';
import { CampaignsModule } from '../campaigns/campaigns.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { AdoptArbiters } from './adopt-arbiters.ts';
import { AdoptCertificates } from './adopt-certificates.ts';
import { AdoptCluster } from './adopt-cluster.ts';
import { AdoptFirewall } from './adopt-firewall.ts';
import { AdoptInstances } from './adopt-instances.ts';
import { AdoptHostChange } from './adopt-host-change.ts';
import { AdoptRestriction } from './adopt-restriction.ts';
import { AdoptRevocations } from './adopt-revocations.ts';
import { ApplyLaterAccess } from './apply-later-access.ts';
import { BackupsSource } from './backups-source.ts';
import { BackupsController } from './backups.controller.ts';
import { CompareHosts } from './compare-hosts.ts';
import { HistoryMarks } from './history-marks.ts';
import { NoticeRestore } from './notice-restore.ts';
import { RegularBackups } from './regular-backups.ts';
import { RestoreController } from './restore.controller.ts';
import { RestoredAccess } from './restored-access.ts';
import { RestoresStore } from './restores.store.ts';
import { SurveyHosts } from './survey-hosts.ts';
import { SuspensionsStore } from './suspensions.store.ts';

@Module({
  imports: [
    CustomersModule,
    HostsModule,
    TunnelsModule,
    ArbitersModule,
    ClustersModule,
    RestrictionsModule,
    AccessModule,
    CertificatesModule,
    VotesModule,
    FreezeModule,
    JobsModule,
    CampaignsModule,
    FailoverModule,
    AlertsModule,
  ],
  controllers: [BackupsController, RestoreController],
  providers: [
    RegularBackups,
    BackupsSource,
    RestoresStore,
    SuspensionsStore,
    HistoryMarks,
    NoticeRestore,
    CompareHosts,
    SurveyHosts,

    AdoptCertificates,
    AdoptInstances,
    AdoptCluster,
    AdoptRestriction,
    AdoptRevocations,
    AdoptArbiters,
    AdoptHostChange,

    AdoptFirewall,

    RestoredAccess,
    ApplyLaterAccess,
  ],
  exports: [RegularBackups, RestoresStore],
})
export class BackupsModule {}
