import { Controller, Get, Param, Query } from '@nestjs/common';
import type { z } from 'zod';
import { ProofsStore } from '../changes/engine/proofs/proofs.store.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { notFound } from '../kernel/refusal.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { idParam, pageQuery, presentPage } from '../platform/http/schemas.ts';
import { cursorOf, parseCursor, presentProof, proofPageSchema } from './proofs.schema.ts';

@Controller('v1/arbiters/:id/proofs')
export class ProofsController {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly proofs: ProofsStore,
  ) {}

  @Get()
  @Operation('arbiters.proofs', 'List the proofs of an arbiter', 'A scheduled proof that passes is listed only here.')
  @Requires('read')
  @Answers(200, 'The proofs of its qnetds and the tests of its standby, newest first.', proofPageSchema)
  async list(
    @TheCaller() { scope }: Caller,
    @Param({ schema: idParam }) { id }: { id: string },
    @Query({ schema: pageQuery }) { limit, cursor }: z.output<typeof pageQuery>,
  ) {
    const session = this.database.read;
    if (!(await this.arbiters.find(session, scope, id))) throw notFound('arbiter');
    const rows = await this.proofs.latest(session, id, cursor === undefined ? null : parseCursor(cursor), limit + 1);
    const last = rows.length > limit ? rows.at(-2) : undefined;
    return presentPage({ items: rows.slice(0, limit).map(presentProof), next: last ? cursorOf(last) : null });
  }
}
