import { Global, Module } from '@nestjs/common';
import { IssuingPolicy } from '../certificates/issuing-policy.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { RenewalPolicies } from './renewal-policies.ts';
import { RenewalPoliciesController } from './renewal-policies.controller.ts';
import { RenewalPoliciesStore } from './renewal-policies.store.ts';
import { RenewalsStore } from './renewals.store.ts';

/** Global, because `certificates` comes before this room and asks for the policy through its own `IssuingPolicy`. */
@Global()
@Module({
  imports: [CustomersModule],
  controllers: [RenewalPoliciesController],
  providers: [
    RenewalPoliciesStore,
    RenewalsStore,
    RenewalPolicies,
    { provide: IssuingPolicy, useExisting: RenewalPolicies },
  ],
  exports: [IssuingPolicy, RenewalPolicies, RenewalsStore],
})
export class RenewalPoliciesModule {}
