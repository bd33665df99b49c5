import { Module } from '@nestjs/common';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { GuestsModule } from '../guests/guests.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { RebootLocksModule } from '../inventory/reboot-locks/reboot-locks.module.ts';
import { NamesModule } from '../names/names.module.ts';
import { RiskModule } from '../votes/serve/risk/risk.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { ArbiterClocks } from './arbiter-clocks.ts';
import { Assess } from './assess.ts';
import { DiagnoseVote } from './diagnose-vote.ts';
import { DiagnosisController } from './diagnosis.controller.ts';
import { DiagnosisStore } from './diagnosis.store.ts';

@Module({
  imports: [
    ArbitersModule,
    ClustersModule,
    RebootLocksModule,
    NamesModule,
    CertificatesModule,
    VotesModule,
    RiskModule,
    GuestsModule,
  ],
  controllers: [DiagnosisController],
  providers: [DiagnosisStore, ArbiterClocks, Assess, DiagnoseVote],
  exports: [DiagnosisStore, Assess, DiagnoseVote],
})
export class DiagnosisModule {}
