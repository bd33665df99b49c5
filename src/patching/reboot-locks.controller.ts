import { Body, Controller, Get, HttpCode, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { planSchema, presentPlan } from '../changes/engine/records/jobs.schema.ts';
import { RebootLocksStore } from '../inventory/reboot-locks/reboot-locks.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Id, LocatedIn, MayAlsoAnswer, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  lockPageSchema,
  lockQuery,
  lockRelease,
  lockSchema,
  newLock,
  presentLock,
  type LockRelease,
  type NewLock,
} from './reboot-locks.schema.ts';
import { TakeLock } from './take-lock.ts';
import { ContinueLocks } from './continue-locks.ts';

@Controller('v1/reboot-locks')
export class RebootLocksController {
  constructor(
    private readonly database: Database,
    private readonly locks: RebootLocksStore,
    private readonly takeLock: TakeLock,
    private readonly continuation: ContinueLocks,
  ) {}

  @Post()
  @Operation(
    'rebootLocks.create',
    'Take the reboot lock for a node',
    'Umpire drains the node. Wait for `granted` before you upgrade or reboot it. Its owner can repeat the request: once the lock is granted, that reads the hosts again, and is refused if the node must not go now.',
  )
  @Requires('operate')
  @Answers(201, 'The lock, also after a repeat. If it is refused: 409 with every reason.', lockSchema)
  @MayAlsoAnswer(200, 'With dryRun: the plan of the drain; nothing was changed.', planSchema)
  @LocatedIn('/v1/reboot-locks')
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newLock }) asked: NewLock,
    @Res({ passthrough: true }) response: Response,
  ) {
    if (!asked.dryRun) return presentLock(await this.takeLock.run(caller, asked));
    response.status(200);
    return presentPlan(await this.takeLock.plan(caller, asked));
  }

  @Get()
  @Operation('rebootLocks.list', 'List reboot locks', 'Includes those that have ended.')
  @Requires('read')
  @Answers(200, 'The locks, newest first.', lockPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: lockQuery }) query: z.output<typeof lockQuery>) {
    const page = await this.locks.page(this.database.read, scope, query, pageRequest(query));
    return presentPage(mapPage(page, presentLock));
  }

  @Get(':id')
  @Operation(
    'rebootLocks.get',
    'Get a reboot lock',
    'Follow it until it is `granted`, and later `released`. No host is contacted.',
  )
  @Requires('read')
  @Answers(200, 'The lock, with what it waits for.', lockSchema)
  async one(@TheCaller() { scope }: Caller, @Id() id: string) {
    return presentLock(await this.locks.require(this.database.read, scope, id));
  }

  @Post(':id/release')
  @HttpCode(202)
  @Operation(
    'rebootLocks.release',
    'Ask for the release of a reboot lock',
    'Umpire waits for the node, ends its maintenance mode and brings its guests back. Only its owner can ask, and can repeat that.',
  )
  @Requires('operate')
  @Answers(202, 'The lock. The next node may go once it is `released`.', lockSchema)
  async release(@TheCaller() caller: Caller, @Id() id: string, @Body({ schema: lockRelease }) asked: LockRelease) {
    return presentLock(await this.continuation.release(caller, id, asked));
  }

  @Post(':id/break')
  @HttpCode(200)
  @Operation(
    'rebootLocks.break',
    'Break a reboot lock',
    'Ends it without evidence, and changes no host. Make sure first that its owner will not reboot the node any more.',
  )
  @Requires('operate')
  @Answers(200, 'The lock. Its findings say what is left to do.', lockSchema)
  async break(@TheCaller() caller: Caller, @Id() id: string) {
    return presentLock(await this.continuation.break(caller, id));
  }
}
