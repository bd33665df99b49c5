import { Module } from '@nestjs/common';
import { CustomersModule } from '../../customers/customers.module.ts';
import { CreateCredential } from './create-credential.ts';
import { HostKeysController } from './host-keys.controller.ts';
import { HostsStore } from './hosts.store.ts';
import { Installation } from './installation.ts';
import { ReachHosts } from './reach-hosts.ts';
import { ReadHostKeys } from './read-host-keys.ts';
import { HostKeys } from './host-keys.ts';
import { SshCredentialsController } from './ssh-credentials.controller.ts';

@Module({
  imports: [CustomersModule],
  controllers: [SshCredentialsController, HostKeysController],
  providers: [HostsStore, Installation, CreateCredential, HostKeys, ReadHostKeys, ReachHosts],
  exports: [HostsStore, Installation, HostKeys, ReachHosts, ReadHostKeys],
})
export class HostsModule {}
