import { Module } from '@nestjs/common';
import { AccessModule } from '../../access/access.module.ts';
import { CustomersModule } from '../../customers/customers.module.ts';
import { ArbitersModule } from '../arbiters/arbiters.module.ts';
import { HostsModule } from '../hosts/hosts.module.ts';
import { EnrolHosts } from './enrol-hosts.ts';
import { InvitationsStore } from './invitations.store.ts';
import { Invitations } from './invitations.ts';
import { RecordEnrolment } from './record-enrolment.ts';
import { SetupScripts } from './setup-scripts.ts';
import { TryLogin } from './try-login.ts';
import { TunnelAccess } from './tunnel-access.ts';
import { TunnelKeysStore } from './tunnel-keys.store.ts';
import { TunnelKeys } from './tunnel-keys.ts';
import { TunnelsController } from './tunnels.controller.ts';
import { TunnelsStore } from './tunnels.store.ts';
import { Tunnels } from './tunnels.ts';
import { InvitationsController } from './invitations.controller.ts';

@Module({
  imports: [AccessModule, ArbitersModule, CustomersModule, HostsModule],
  controllers: [InvitationsController, TunnelsController],
  providers: [
    TunnelsStore,
    InvitationsStore,
    TunnelKeysStore,
    TunnelKeys,

    SetupScripts,
    RecordEnrolment,
    TryLogin,
    EnrolHosts,
    TunnelAccess,
    Tunnels,
    Invitations,
  ],
  exports: [TunnelsStore, InvitationsStore, TunnelKeys, TunnelAccess, Tunnels, Invitations],
})
export class TunnelsModule {}
