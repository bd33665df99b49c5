import { Module } from '@nestjs/common';
import { CustomersModule } from '../../customers/customers.module.ts';
import { ClustersModule } from '../clusters/clusters.module.ts';
import { HostsModule } from '../hosts/hosts.module.ts';
import { CloseWindows } from './close-windows.ts';
import { ReadRestrictions } from './read-restrictions.ts';
import { RestrictionsController } from './restrictions.controller.ts';
import { Signers } from './signers.ts';
import { StorePermit } from './store-permit.ts';

/** Apart from `PermitsModule`, because it reaches hosts, and reaching a host needs that module. */
@Module({
  imports: [CustomersModule, HostsModule, ClustersModule],
  controllers: [RestrictionsController],
  providers: [ReadRestrictions, Signers, StorePermit, CloseWindows],
  exports: [Signers, CloseWindows, StorePermit],
})
export class RestrictionsModule {}
