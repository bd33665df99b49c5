import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.ts';
import { CustomersModule } from '../../customers/customers.module.ts';
import { EraseCustomer } from './erase-customer.ts';
import { ErasureController } from './erasure.controller.ts';
import { ErasureStore } from './erasure.store.ts';

@Module({
  imports: [CustomersModule, BackupsModule],
  controllers: [ErasureController],
  providers: [ErasureStore, EraseCustomer],
})
export class ErasureModule {}
