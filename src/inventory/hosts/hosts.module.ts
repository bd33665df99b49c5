import { Module } from '@nestjs/common';
import { CustomersModule } from '../../customers/customers.module.ts';
import { PermitsModule } from '../permits/permits.module.ts';
import { Choosers } from './choosers.ts';
import { SshCredentials } from './ssh-credentials.ts';
import { HostKeysController } from './host-keys.controller.ts';
import { HostsStore } from './hosts.store.ts';
import { Installation } from './installation.ts';
import { ReachHosts } from './reach-hosts.ts';
import { ReadHostKeys } from './read-host-keys.ts';
import { HostKeys } from './host-keys.ts';
import { SshCredentialsController } from './ssh-credentials.controller.ts';
import { Routes } from './routes.ts';
import { ReadHosts } from './read-hosts.ts';

const SERVICES = [
  HostsStore,
  Installation,
  SshCredentials,
  HostKeys,
  ReadHostKeys,
  ReachHosts,
  ReadHosts,
  Routes,
  Choosers,
];

@Module({
  imports: [CustomersModule, PermitsModule],
  controllers: [SshCredentialsController, HostKeysController],
  providers: SERVICES,
  exports: [PermitsModule, ...SERVICES],
})
export class HostsModule {}
