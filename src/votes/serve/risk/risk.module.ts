import { Module } from '@nestjs/common';
import { RebootLocksModule } from '../../../inventory/reboot-locks/reboot-locks.module.ts';
import { ArbitersModule } from '../../../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../../../inventory/clusters/clusters.module.ts';
import { VotesModule } from '../../votes.module.ts';
import { AnswerWhatIf } from './answer-what-if.ts';
import { ArbiterRiskController } from './arbiter-risk.controller.ts';
import { ArbiterRisk } from './arbiter-risk.ts';
import { RiskStore } from './risk.store.ts';

@Module({
  imports: [RebootLocksModule, ArbitersModule, ClustersModule, VotesModule],
  controllers: [ArbiterRiskController],
  providers: [RiskStore, AnswerWhatIf, ArbiterRisk],
  exports: [AnswerWhatIf, ArbiterRisk],
})
export class RiskModule {}
