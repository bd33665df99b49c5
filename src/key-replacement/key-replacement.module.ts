import { Module } from '@nestjs/common';
import { ApprovalsModule } from '../access/approvals/approvals.module.ts';
import { FreezeModule } from '../changes/freeze/freeze.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { JumpHostsModule } from '../inventory/jump-hosts/jump-hosts.module.ts';
import { TunnelsModule } from '../inventory/tunnels/tunnels.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { ExchangeKeys } from './ssh-keys/exchange-keys.ts';
import { KeyRotationController } from './ssh-keys/key-rotation.controller.ts';
import { KeyRotations } from './ssh-keys/key-rotations.ts';
import { SeparateKeys } from './ssh-keys/separate-keys.ts';
import { SharedKeysStore } from './ssh-keys/shared-keys.store.ts';
import { ContinueReplacement } from './tunnel-keys/continue-replacement.ts';
import { KeyReplacement } from './tunnel-keys/key-replacement.ts';
import { TrustedKeysStore } from './tunnel-keys/trusted-keys.store.ts';
import { TunnelServerController } from './tunnel-keys/tunnel-server.controller.ts';
import { UpdateNode } from './tunnel-keys/update-node.ts';

@Module({
  imports: [
    ApprovalsModule,
    HostsModule,
    JumpHostsModule,
    TunnelsModule,
    ArbitersModule,
    ClustersModule,
    VotesModule,
    FreezeModule,
    JobsModule,
  ],
  controllers: [KeyRotationController, TunnelServerController],
  providers: [
    ExchangeKeys,
    KeyRotations,
    SharedKeysStore,
    SeparateKeys,
    TrustedKeysStore,
    KeyReplacement,
    UpdateNode,
    ContinueReplacement,
  ],
})
export class KeyReplacementModule {}
