import { Body, Controller, Get, Post } from '@nestjs/common';
import { z } from 'zod';
import { requireProvider } from '../changes/freeze/freeze-switch.ts';
import type { Caller } from '../kernel/caller.ts';
import { notFound } from '../kernel/refusal.ts';
import { isoOrNull } from '../kernel/time.ts';
import { TOKEN_SCOPES } from '../kernel/token-scopes.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { findingSchema, resource, time, uuid, withNames } from '../platform/http/schemas.ts';
import { NoticeRestore } from './notice-restore.ts';
import { RESTORE_CAUSES, RestoresStore, type Restore } from './restores.store.ts';
import { RestoredAccess } from './restored-access.ts';
import { summarize } from './rules/differences.ts';

const restoreSchema = resource('Restore', {
  id: uuid,
  cause: z
    .enum(RESTORE_CAUSES)
    .describe(
      'backup: the database came from `umpire backup`. hosts: an arbiter knew of later events. request: a person asked.',
    ),
  noticedAt: time,
  comparedAt: time
    .nullable()
    .describe('null while the hosts are being read. The change freeze cannot be ended before.'),
  adopted: z.array(findingSchema).describe('What was changed in the records.'),
  unresolved: z.array(findingSchema).describe('What a person has to look at.'),
  summary: z
    .object({ paragraphs: z.array(z.string()), findings: z.array(findingSchema), recommendation: z.string() })
    .nullable()
    .describe('Both lists in plain words, and whether to end the change freeze. null until `comparedAt` is set.'),
  suspended: z
    .array(
      withNames({ id: uuid, customerId: uuid, hostname: z.string().nullable(), outsideAddress: z.string().nullable() }),
    )
    .describe('The invitations and, with a `hostname`, the tunnels that are refused now. `freeze.release` keeps none.'),
  suspendedTokens: z
    .array(
      withNames({
        id: uuid,
        name: z.string(),
        scopes: z.array(z.enum(TOKEN_SCOPES)),
        customerId: uuid.nullable(),
        clusterId: uuid.nullable(),
      }),
    )
    .describe('The tokens that are refused now. One with a `clusterId` is that of an agent.'),
});

const keptAccess = z
  .strictObject({ ids: z.array(uuid).min(1).describe('From `suspended` and `suspendedTokens`. Others are ignored.') })
  .meta({ id: 'KeptAccess' });

@Controller('v1/restore')
export class RestoreController {
  constructor(
    private readonly database: Database,
    private readonly restores: RestoresStore,
    private readonly notice: NoticeRestore,
    private readonly access: RestoredAccess,
  ) {}

  @Get()
  @Operation('restore.get', 'Get the result of the last restore', 'Read it before you end the change freeze.')
  @Requires('read')
  @Answers(200, 'How the hosts differed from the database after the last restore.', restoreSchema)
  async latest(@TheCaller() { scope }: Caller) {
    const restore = scope.kind === 'all' ? await this.restores.latest(this.database.read) : null;
    if (!restore) throw notFound('restore');
    return this.present(restore);
  }

  @Post()
  @Operation(
    'restore.compare',
    'Compare the hosts with the database',
    'Use it if you know that the database is out of date. It ends all browser sessions, and suspends invitations, waiting hosts and all tokens but the first admin token, including yours. No host is changed.',
  )
  @Requires('admin')
  @Answers(
    202,
    'A change freeze is in force, unfinished jobs are cancelled, and the hosts are being compared with the database.',
    restoreSchema,
  )
  async compare(@TheCaller() caller: Caller) {
    requireProvider(caller);
    return this.present(await this.notice.run('request', caller.actor));
  }

  @Post('keep')
  @Operation(
    'restore.keep',
    'Keep suspended tokens, invitations and tunnels',
    'To drop one instead, revoke or delete it.',
  )
  @Requires('admin')
  @Answers(204, 'They work again.')
  async keep(@TheCaller() caller: Caller, @Body({ schema: keptAccess }) { ids }: z.output<typeof keptAccess>) {
    requireProvider(caller);
    await this.access.keep(caller.actor, ids);
  }

  private async present({ laterAccess: _, ...restore }: Restore) {
    return {
      ...restore,
      noticedAt: isoOrNull(restore.noticedAt),
      comparedAt: isoOrNull(restore.comparedAt),
      summary: restore.comparedAt === null ? null : summarize([...restore.adopted, ...restore.unresolved]),
      suspended: await this.access.suspended(this.database.read),
      suspendedTokens: await this.access.suspendedTokens(this.database.read),
    };
  }
}
