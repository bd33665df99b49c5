import { Module } from '@nestjs/common';
import { CustomersModule } from '../../customers/customers.module.ts';
import { HostsModule } from '../hosts/hosts.module.ts';
import { EnrolHosts } from './enrol-hosts.ts';
import { InvitationsController } from './invitations.controller.ts';
import { Invitations } from './invitations.ts';
import { SweepTunnels } from './sweep-tunnels.ts';
import { TunnelAccess } from './tunnel-access.ts';
import { TunnelKeys } from './tunnel-keys.ts';
import { TunnelsController } from './tunnels.controller.ts';
import { TunnelsStore } from './tunnels.store.ts';
import { Tunnels } from './tunnels.ts';

@Module({
  imports: [CustomersModule, HostsModule],
  controllers: [InvitationsController, TunnelsController],
  providers: [TunnelsStore, TunnelKeys, EnrolHosts, TunnelAccess, Tunnels, Invitations, SweepTunnels],
  exports: [TunnelsStore, Tunnels, Invitations],
})
export class TunnelsModule {}
