import { Body, Controller, Delete, Get, Param, Patch, Put, Query } from '@nestjs/common';
import type { z } from 'zod';
import { mapPage } from '../platform/database/page.ts';
import { Answers, IfMatch, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import { RenewalPolicies } from './renewal-policies.ts';
import {
  newPolicy,
  policyChange,
  policyPageQuery,
  policyPageSchema,
  policyParam,
  policyQuery,
  policySchema,
  presentPolicy,
  type PolicyChange,
  type PolicyQuery,
} from './renewal-policies.schema.ts';

type PolicyParam = z.output<typeof policyParam>;

@Controller('v1/renewal-policies')
export class RenewalPoliciesController {
  constructor(private readonly policies: RenewalPolicies) {}

  @Get()
  @Operation(
    'renewalPolicies.list',
    'List renewal policies',
    'There is one for the certificates of nodes, and one for those of arbiters.',
  )
  @Requires('read')
  @Answers(200, 'The policies in force.', policyPageSchema)
  async list(@TheCaller() caller: Caller, @Query({ schema: policyPageQuery }) query: z.output<typeof policyPageQuery>) {
    const owner = await this.policies.owner(caller, query.customerId);
    return presentPage(mapPage(await this.policies.page(owner, pageRequest(query)), presentPolicy));
  }

  @Get(':certificates')
  @Operation(
    'renewalPolicies.get',
    'Get a renewal policy',
    'Says how long certificates last, and when they are renewed.',
  )
  @Requires('read')
  @Answers(200, 'The policy in force.', policySchema)
  async one(
    @TheCaller() caller: Caller,
    @Param({ schema: policyParam }) { certificates }: PolicyParam,
    @Query({ schema: policyQuery }) { customerId }: PolicyQuery,
  ) {
    return this.shown(await this.policies.owner(caller, customerId), certificates);
  }

  @Put(':certificates')
  @Operation('renewalPolicies.set', 'Set a renewal policy', 'Applies to one customer or to everybody.')
  @Requires('admin')
  @Answers(200, 'The policy now in force. Certificates that live longer than it allows are replaced.', policySchema)
  async set(
    @TheCaller() caller: Caller,
    @Param({ schema: policyParam }) { certificates }: PolicyParam,
    @Query({ schema: policyQuery }) { customerId }: PolicyQuery,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: newPolicy }) settings: z.output<typeof newPolicy>,
  ) {
    const owner = await this.policies.owner(caller, customerId);
    await this.policies.set(caller, { kind: certificates, customerId: owner }, settings, ifMatch);
    return this.shown(owner, certificates);
  }

  @Patch(':certificates')
  @Operation('renewalPolicies.update', 'Change a renewal policy', 'Use this to change one of its two durations.')
  @Requires('admin')
  @Answers(200, 'The policy now in force. Settings that you left out keep their values.', policySchema)
  async change(
    @TheCaller() caller: Caller,
    @Param({ schema: policyParam }) { certificates }: PolicyParam,
    @Query({ schema: policyQuery }) { customerId }: PolicyQuery,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: policyChange }) change: PolicyChange,
  ) {
    const owner = await this.policies.owner(caller, customerId);
    await this.policies.change(caller, { kind: certificates, customerId: owner }, change, ifMatch);
    return this.shown(owner, certificates);
  }

  @Delete(':certificates')
  @Operation(
    'renewalPolicies.reset',
    'Reset a renewal policy',
    'Removes the policy of one customer, or that for everybody.',
  )
  @Requires('admin')
  @Answers(204, 'The policy was reset to the default, or for a customer to the policy for everybody.')
  async reset(
    @TheCaller() caller: Caller,
    @Param({ schema: policyParam }) { certificates }: PolicyParam,
    @Query({ schema: policyQuery }) { customerId }: PolicyQuery,
    @IfMatch() ifMatch: string | undefined,
  ): Promise<void> {
    const owner = await this.policies.owner(caller, customerId);
    await this.policies.reset(caller, { kind: certificates, customerId: owner }, ifMatch);
  }

  private async shown(customerId: string | null, kind: PolicyParam['certificates']) {
    return presentPolicy(await this.policies.one({ kind, customerId }));
  }
}
