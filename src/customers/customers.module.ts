import { Module } from '@nestjs/common';
import { CustomersController } from './customers.controller.ts';
import { CustomersStore } from './customers.store.ts';
import { Customers } from './customers.ts';

@Module({
  controllers: [CustomersController],
  providers: [CustomersStore, Customers],
  exports: [CustomersStore, Customers],
})
export class CustomersModule {}
