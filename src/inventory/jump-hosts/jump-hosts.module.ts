import { Module } from '@nestjs/common';
import { CustomersModule } from '../../customers/customers.module.ts';
import { HostsModule } from '../hosts/hosts.module.ts';
import { JumpHostsController } from './jump-hosts.controller.ts';
import { JumpHostsStore } from './jump-hosts.store.ts';
import { JumpHosts } from './jump-hosts.ts';
import { JumpRoutes } from './jump-route.ts';

@Module({
  imports: [CustomersModule, HostsModule],
  controllers: [JumpHostsController],
  providers: [JumpHostsStore, JumpHosts, JumpRoutes],
  exports: [JumpHostsStore, JumpHosts],
})
export class JumpHostsModule {}
