import { Body, Controller, Get, Inject, Post } from '@nestjs/common';
import type { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { conflict, forbidden } from '../../kernel/refusal.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import type { Endpoint, TunnelConfig } from '../../platform/config/tunnel-config.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { ContinueReplacement } from './continue-replacement.ts';
import { KeyReplacement } from './key-replacement.ts';
import {
  forcedSwitch,
  presentAddress,
  presentProgress,
  tunnelAddressSchema,
  tunnelKeysSchema,
  tunnelMove,
} from './tunnel-server.schema.ts';

@Controller('v1')
export class TunnelServerController {
  constructor(
    private readonly replacement: KeyReplacement,
    private readonly work: ContinueReplacement,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  @Get('tunnel-keys')
  @Operation('tunnelKeys.get', 'Get the keys of the tunnel server', 'Shows what their replacement is waiting for.')
  @Requires('admin')
  @Answers(200, 'The key in use, and how far a replacement is.', tunnelKeysSchema)
  async keys(@TheCaller() caller: Caller) {
    const inUse = this.keyInUse(caller);
    return presentProgress(await this.replacement.progress(), inUse);
  }

  @Post('tunnel-keys/replacement')
  @Operation(
    'tunnelKeys.replace',
    'Replace the keys of the tunnel server',
    'The server switches once every node has the new keys. Until then, this only tries the failed nodes again.',
  )
  @Requires('admin')
  @Answers(202, 'The keys are being replaced. That is done when `phase` is null.', tunnelKeysSchema)
  replace(@TheCaller() caller: Caller) {
    return this.changeKeys(caller, () => this.replacement.begin(caller.actor));
  }

  @Post('tunnel-keys/retry')
  @Operation('tunnelKeys.retry', 'Try the failed nodes again', 'It begins no new replacement.')
  @Requires('admin')
  @Answers(202, 'They are being tried.', tunnelKeysSchema)
  retry(@TheCaller() caller: Caller) {
    return this.changeKeys(caller, () => this.replacement.retry(caller.actor));
  }

  @Post('tunnel-keys/switch')
  @Operation(
    'tunnelKeys.force',
    'Switch to the new keys without some nodes',
    'These cannot connect again until somebody runs a command on them. It is refused if others are missing too.',
  )
  @Requires('admin')
  @Answers(202, 'The old keys are deleted, and are being removed from the nodes.', tunnelKeysSchema)
  force(@TheCaller() caller: Caller, @Body({ schema: forcedSwitch }) { without }: z.output<typeof forcedSwitch>) {
    return this.changeKeys(caller, () => this.replacement.switchKeys(caller.actor, without));
  }

  @Get('tunnel-address')
  @Operation('tunnelAddress.get', 'Get the address of the tunnel server', 'Shows which nodes still use another one.')
  @Requires('admin')
  @Answers(200, 'The address, and the tunnels that have not moved to it.', tunnelAddressSchema)
  async address(@TheCaller() caller: Caller) {
    const server = this.serverFor(caller);
    return presentAddress(server, await this.replacement.unmoved(server));
  }

  @Post('tunnel-address/move')
  @Operation(
    'tunnelAddress.move',
    'Move the tunnels to the address of the tunnel server',
    'Each node keeps its old address unless a test connection to the new one works. Repeat it to try the failed nodes at once.',
  )
  @Requires('admin')
  @Answers(202, 'They are being moved. That is done when `tunnels` is empty.', tunnelAddressSchema)
  async move(@TheCaller() caller: Caller, @Body({ schema: tunnelMove }) { customerId }: z.output<typeof tunnelMove>) {
    await this.replacement.requestMove(caller.actor, this.serverFor(caller), customerId);
    const progress = await this.address(caller);
    void this.work.wake();
    return progress;
  }

  private async changeKeys(caller: Caller, request: () => Promise<void>) {
    const inUse = this.keyInUse(caller);
    await request();
    const progress = await this.replacement.progress();
    void this.work.wake();
    return presentProgress(progress, inUse);
  }

  /** @throws a refusal for a customer's token, or `tunnels_off` */
  private keyInUse({ scope }: Caller): TunnelConfig['key'] {
    if (scope.kind === 'customer')
      throw forbidden('forbidden', {
        detail: 'A customer’s token cannot see or replace the keys of the tunnel server.',
      });
    if (!this.config.tunnels) throw conflict('tunnels_off');
    return this.config.tunnels.key;
  }

  /** @throws a refusal for a customer's token, or `tunnels_off` */
  private serverFor({ scope }: Caller): Endpoint {
    if (scope.kind === 'customer') throw forbidden('forbidden', { detail: 'A customer’s token cannot move tunnels.' });
    if (!this.config.tunnels) throw conflict('tunnels_off');
    return this.config.tunnels.address;
  }
}
