import { Body, Controller, Delete, Get, Patch, Post, Query } from '@nestjs/common';
import type { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Id, IfMatch, LocatedIn, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import {
  jumpHostChange,
  jumpHostPageSchema,
  jumpHostQuery,
  jumpHostSchema,
  newJumpHost,
  presentJumpHost,
  type JumpHostChange,
  type NewJumpHost,
} from './jump-hosts.schema.ts';
import { JumpHostsStore } from './jump-hosts.store.ts';
import { JumpHosts } from './jump-hosts.ts';

@Controller('v1/jump-hosts')
export class JumpHostsController {
  constructor(
    private readonly database: Database,
    private readonly store: JumpHostsStore,
    private readonly jumpHosts: JumpHosts,
  ) {}

  @Post()
  @Operation('jumpHosts.create', 'Register a jump host', 'Afterwards, give its id as `via` to the hosts behind it.')
  @Requires('admin')
  @Answers(201, 'The jump host. The host was not changed.', jumpHostSchema)
  @LocatedIn('/v1/jump-hosts')
  async create(@TheCaller() caller: Caller, @Body({ schema: newJumpHost }) body: NewJumpHost) {
    return presentJumpHost(await this.jumpHosts.register(caller, body));
  }

  @Get()
  @Operation('jumpHosts.list', 'List jump hosts', 'Each serves one customer, or only arbiters.')
  @Requires('read')
  @Answers(200, 'The jump hosts, newest first.', jumpHostPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: jumpHostQuery }) query: z.output<typeof jumpHostQuery>) {
    const page = await this.store.page(this.database.read, scope, query, pageRequest(query));
    const items = await Array.fromAsync(page.items, async (jumpHost) => ({
      ...presentJumpHost(jumpHost),
      canDelete: (await this.store.anyUser(this.database.read, jumpHost.id)) === null,
    }));
    return presentPage({ ...page, items });
  }

  @Get(':id')
  @Operation('jumpHosts.get', 'Get a jump host', 'For its SSH host key, use `hostKeys.get`.')
  @Requires('read')
  @Answers(200, 'The jump host.', jumpHostSchema)
  async one(@TheCaller() { scope }: Caller, @Id() id: string) {
    return presentJumpHost(await this.jumpHosts.require(this.database.read, scope, id));
  }

  @Patch(':id')
  @Operation('jumpHosts.update', 'Change a jump host', 'The hosts behind it need no change.')
  @Requires('admin')
  @Answers(200, 'The jump host as it is now. No host was changed.', jumpHostSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: jumpHostChange }) change: JumpHostChange,
  ) {
    return presentJumpHost(await this.jumpHosts.change(caller, id, ifMatch, change));
  }

  @Delete(':id')
  @Operation('jumpHosts.delete', 'Delete a jump host', 'Refused while a host is reached through it.')
  @Requires('admin')
  @Answers(204, 'The jump host was deleted here. Umpire’s key is still in its `authorized_keys`.')
  async remove(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined) {
    await this.jumpHosts.delete(caller, id, ifMatch);
  }
}
