import { Controller, Delete, Get, Query } from '@nestjs/common';
import type { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Id, IfMatch, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import { presentTunnel, tunnelPageSchema, tunnelQuery, tunnelSchema } from './tunnels.schema.ts';
import { TunnelsStore } from './tunnels.store.ts';
import { Tunnels } from './tunnels.ts';
import { pageMatching } from '../../platform/database/list.ts';

@Controller('v1/tunnels')
export class TunnelsController {
  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly tunnels: Tunnels,
  ) {}

  @Get()
  @Operation('tunnels.list', 'List tunnels', 'Shows which nodes are connected now.')
  @Requires('read')
  @Answers(200, 'The tunnels, newest first.', tunnelPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: tunnelQuery }) query: z.output<typeof tunnelQuery>) {
    const { state, ...filter } = query;
    const page = await pageMatching({ state }, pageRequest(query), async (request) => {
      const { items, next } = await this.store.page(this.database.read, scope, filter, request);
      return { items: await this.tunnels.withStates(items), next };
    });
    const items = await Array.fromAsync(page.items, async (tunnel) => ({
      ...presentTunnel(tunnel),
      canDelete: !(await this.store.isInUse(this.database.read, tunnel.id)),
    }));
    return presentPage({ ...page, items });
  }

  @Get(':id')
  @Operation('tunnels.get', 'Get a tunnel', 'It leads to one node, whatever its address.')
  @Requires('read')
  @Answers(200, 'The tunnel.', tunnelSchema)
  async one(@TheCaller() { scope }: Caller, @Id() id: string) {
    return presentTunnel(await this.tunnels.get(scope, id));
  }

  @Delete(':id')
  @Operation('tunnels.delete', 'Delete a tunnel', 'Only if no node uses it. Nothing is changed on the host.')
  @Requires('operate')
  @Answers(204, 'The host can no longer connect.')
  async delete(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.tunnels.delete(caller, id, ifMatch);
  }
}
