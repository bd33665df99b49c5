import { Body, Controller, Get, Patch, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { Database } from '../../platform/database/database.ts';
import {
  Answers,
  AnswersRepeat,
  Id,
  IfMatch,
  LocatedIn,
  Operation,
  Requires,
  statusOf,
  TheCaller,
} from '../../platform/http/decorators.ts';
import type { Caller } from '../../kernel/caller.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { Arbiter } from './arbiter.entity.ts';
import {
  arbiterChange,
  arbiterPageSchema,
  arbiterSchema,
  changedArbiterSchema,
  newArbiter,
  presentArbiter,
  arbiterQuery,
  type ArbiterChange,
  type NewArbiter,
} from './arbiters.schema.ts';
import { ArbitersStore } from './arbiters.store.ts';
import { Arbiters } from './arbiters.ts';

@Controller('v1/arbiters')
export class ArbitersController {
  constructor(
    private readonly database: Database,
    private readonly store: ArbitersStore,
    private readonly arbiters: Arbiters,
  ) {}

  @Post()
  @Operation(
    'arbiters.create',
    'Register an arbiter',
    'Afterwards, a `prepare-arbiter` job starts a qnetd on it. An onboarding starts that job by itself.',
  )
  @Requires('admin')
  @Answers(201, 'The arbiter. The host was not changed.', arbiterSchema)
  @AnswersRepeat('name', arbiterSchema)
  @LocatedIn('/v1/arbiters')
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newArbiter }) body: NewArbiter,
    @Res({ passthrough: true }) response: Response,
  ) {
    const { arbiter } = await this.arbiters.register(caller, body);
    response.status(statusOf(arbiter));
    return this.present(caller.scope, arbiter);
  }

  @Get()
  @Operation('arbiters.list', 'List arbiters', "A customer's token sees none.")
  @Requires('read')
  @Answers(200, 'The arbiters, newest first.', arbiterPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: arbiterQuery }) query: z.output<typeof arbiterQuery>) {
    const page = await this.store.page(this.database.read, scope, query, pageRequest(query));
    const items = await Promise.all(page.items.map((arbiter) => this.present(scope, arbiter)));
    return presentPage({ items, next: page.next });
  }

  @Get(':id')
  @Operation('arbiters.get', 'Get an arbiter', 'Includes its qnetds and their ports.')
  @Requires('read')
  @Answers(200, 'The arbiter.', arbiterSchema)
  async one(@TheCaller() { scope }: Caller, @Id() id: string) {
    return this.present(scope, await this.store.require(this.database.read, scope, id));
  }

  @Patch(':id')
  @Operation(
    'arbiters.update',
    'Change an arbiter',
    'After a change of the address that nodes dial, a `move` campaign tells the clusters.',
  )
  @Requires('admin')
  @Answers(200, 'The arbiter as it is now, and what is left to do. No host was changed.', changedArbiterSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: arbiterChange }) change: ArbiterChange,
  ) {
    const { arbiter, findings } = await this.arbiters.change(caller, id, ifMatch, change);
    return { ...(await this.present(caller.scope, arbiter)), findings };
  }

  private async present(scope: Scope, arbiter: Arbiter) {
    const instances = await this.store.instancesOf(this.database.read, scope, arbiter.id);
    const canDelete = !(await this.store.isInUse(this.database.read, arbiter.id));
    return { ...presentArbiter(arbiter, instances), canDelete };
  }
}
