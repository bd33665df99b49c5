import { Body, Controller, Delete, Get, Post, Query } from '@nestjs/common';
import { z } from 'zod';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Id, IfMatch, LocatedIn, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import type { Caller } from '../kernel/caller.ts';
import { pageQuery, pageRequest, presentPage, pageOf, resource, time, uuid } from '../platform/http/schemas.ts';
import { forbidden, notFound } from '../kernel/refusal.ts';
import { RefuseSubjects } from './refuse-subjects.ts';
import { RefusedSubjectsStore } from './refused-subjects.store.ts';
import type { RefusedSubject } from './refused-subject.entity.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';

const newRefusal = z
  .strictObject({
    subject: z
      .string()
      .min(1)
      .max(255)
      .describe('The `sub` claim of their tokens, exactly as written. The audit log shows it for everything they did.'),
    reason: z.string().trim().min(1).max(500).describe('Why, for other administrators.'),
  })
  .meta({ id: 'NewRefusedSubject' });
type NewRefusal = z.output<typeof newRefusal>;

const refusedSubjectSchema = resource('RefusedSubject', {
  id: uuid,
  tokenId: z.string().describe('The id of all their tokens in the audit log and in approvals.'),
  issuer: z.string(),
  subject: z.string(),
  reason: z.string(),
  version: z.int(),
  createdAt: time,
});
const refusedSubjectPageSchema = pageOf(refusedSubjectSchema);

const presentRefusedSubject = (refused: RefusedSubject) => withIsoTimes(refused, 'createdAt');

@Controller('v1/refused-subjects')
export class RefusedSubjectsController {
  constructor(
    private readonly database: Database,
    private readonly refusedSubjects: RefusedSubjectsStore,
    private readonly refuseSubjects: RefuseSubjects,
  ) {}

  @Post()
  @Operation(
    'refusedSubjects.create',
    'Block a user of the identity provider',
    "Takes effect at once, even if the user's token is still valid.",
  )
  @Requires('admin')
  @Answers(
    201,
    'The user is blocked: all their tokens from the identity provider are refused. Nothing changes if they were already blocked.',
    refusedSubjectSchema,
  )
  @LocatedIn('/v1/refused-subjects')
  async refuse(@TheCaller() caller: Caller, @Body({ schema: newRefusal }) body: NewRefusal) {
    requireProvider(caller);
    return presentRefusedSubject(await this.refuseSubjects.refuse(caller, body));
  }

  @Get()
  @Operation('refusedSubjects.list', 'List blocked users', 'Needs a token that is not restricted to a customer.')
  @Requires('admin')
  @Answers(200, 'The blocked users of the identity provider, newest first.', refusedSubjectPageSchema)
  async list(@TheCaller() caller: Caller, @Query({ schema: pageQuery }) query: z.output<typeof pageQuery>) {
    requireProvider(caller);
    const page = await this.refusedSubjects.page(this.database.read, pageRequest(query));
    return presentPage(mapPage(page, presentRefusedSubject));
  }

  @Get(':id')
  @Operation('refusedSubjects.get', 'Get a blocked user', 'Shows the reason that was given.')
  @Requires('admin')
  @Answers(200, 'The blocked user, and why they are blocked.', refusedSubjectSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    requireProvider(caller);
    const refused = await this.refusedSubjects.find(this.database.read, id);
    if (!refused) throw notFound('refused subject');
    return presentRefusedSubject(refused);
  }

  @Delete(':id')
  @Operation('refusedSubjects.delete', 'Unblock a user', 'Their groups decide again what they may do.')
  @Requires('admin')
  @Answers(204, 'The user is no longer blocked.')
  async takeBack(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    requireProvider(caller);
    await this.refuseSubjects.takeBack(caller, id, ifMatch);
  }
}

/** @throws a problem: 403 for a customer's token */
const requireProvider = ({ scope }: Caller): void => {
  if (scope.kind === 'customer')
    throw forbidden('forbidden', {
      detail: 'Only the provider can manage blocked users. Use a token that is not restricted to one customer.',
    });
};
