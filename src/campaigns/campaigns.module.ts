import { Module } from '@nestjs/common';
import { ApprovalsModule } from '../access/approvals/approvals.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { AuditModule } from '../audit/audit.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { FreezeModule } from '../changes/freeze/freeze.module.ts';
import { PermitsModule } from '../inventory/permits/permits.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { AdvanceRollover, DriveCampaigns } from './drive-campaigns.ts';
import { RequestCampaign } from './request-campaign.ts';
import { BeginMember } from './begin-member.ts';
import { CampaignsController } from './campaigns.controller.ts';
import { CampaignsStore } from './campaigns.store.ts';
import { ChangeCampaign } from './change-campaign.ts';
import { DecideMove } from './decide-move.ts';
import { FlightsStore } from './flights.store.ts';
import { RolloversStore } from './rollovers.store.ts';
import { StartCampaign } from './start-campaign.ts';
import { PlanMove } from './plan-move.ts';

@Module({
  imports: [
    ApprovalsModule,
    AuditModule,
    ArbitersModule,
    CertificatesModule,
    ClustersModule,
    FreezeModule,
    JobsModule,
    PermitsModule,
  ],
  controllers: [CampaignsController],
  providers: [
    CampaignsStore,
    StartCampaign,
    RequestCampaign,
    ChangeCampaign,
    RolloversStore,
    AdvanceRollover,
    FlightsStore,
    DecideMove,
    BeginMember,
    DriveCampaigns,
    PlanMove,
  ],
  exports: [RolloversStore, FlightsStore, ChangeCampaign, StartCampaign, CampaignsStore],
})
export class CampaignsModule {}
