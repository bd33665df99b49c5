import { Body, Controller, Get, Inject, Post } from '@nestjs/common';
import type { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { conflict, forbidden } from '../../kernel/refusal.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import type { Endpoint } from '../../platform/config/tunnel-config.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { AddressChange } from './address-change.ts';
import { ContinueReplacement } from './continue-replacement.ts';
import { presentAddress, tunnelAddressSchema, tunnelMove } from './tunnel-address.schema.ts';

@Controller('v1/tunnel-address')
export class TunnelAddressController {
  constructor(
    private readonly addresses: AddressChange,
    private readonly work: ContinueReplacement,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  @Get()
  @Operation('tunnelAddress.get', 'Get the address of the tunnel server', 'Shows which nodes still use another one.')
  @Requires('admin')
  @Answers(200, 'The address, and the tunnels that have not moved to it.', tunnelAddressSchema)
  async get(@TheCaller() caller: Caller) {
    const server = this.serverFor(caller);
    return presentAddress(server, await this.addresses.outdated(server));
  }

  @Post('move')
  @Operation(
    'tunnelAddress.move',
    'Move the tunnels to the address of the tunnel server',
    'Each node keeps its old address unless a test connection to the new one works. Repeat it to try the failed nodes at once.',
  )
  @Requires('admin')
  @Answers(202, 'They are being moved. That is done when `tunnels` is empty.', tunnelAddressSchema)
  async move(@TheCaller() caller: Caller, @Body({ schema: tunnelMove }) { customerId }: z.output<typeof tunnelMove>) {
    await this.addresses.request(caller.actor, this.serverFor(caller), customerId);
    const progress = await this.get(caller);
    void this.work.wake();
    return progress;
  }

  /** @throws a refusal for a customer's token, or `tunnels_off` */
  private serverFor({ scope }: Caller): Endpoint {
    if (scope.kind === 'customer') throw forbidden('forbidden', { detail: 'A customer’s token cannot move tunnels.' });
    if (!this.config.tunnels) throw conflict('tunnels_off');
    return this.config.tunnels.address;
  }
}
