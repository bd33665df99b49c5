import { Body, Controller, Get, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { ProofsStore } from '../changes/engine/proofs/proofs.store.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../inventory/arbiters/dependencies.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { notFound } from '../kernel/refusal.ts';
import { Clock, DAY_MS, plus } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { presentPage } from '../platform/http/schemas.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import {
  presentTests,
  promotion,
  rebuild,
  replacementSchema,
  testsSchema,
  cursorOf,
  parseCursor,
  presentProof,
  proofPageSchema,
  proofQuery,
  type Promotion,
  type Rebuild,
  type Replacement,
} from './failover.schema.ts';
import { ReplaceHost } from './replace-host.ts';

@Controller('v1/arbiters/:id')
export class FailoverController {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly tests: ArbiterTestsStore,
    private readonly replace: ReplaceHost,
    private readonly proofs: ProofsStore,
    private readonly clock: Clock,
  ) {}

  @Post('rebuild')
  @Operation(
    'arbiters.rebuild',
    'Rebuild a lost arbiter',
    'Recreates its qnetds on a fresh host. If the address stays the same, the devices reconnect by themselves.',
  )
  @Requires('admin')
  @Answers(202, 'The arbiter has the new host, and a campaign is starting its qnetds there.', replacementSchema)
  @Answers(200, 'With `dryRun`: the plan.', replacementSchema)
  async rebuild(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: rebuild }) body: Rebuild,
    @Res({ passthrough: true }) response: Response,
  ) {
    return answer(response, await this.replace.rebuild(caller, id, body));
  }

  @Post('promote-standby')
  @Operation(
    'arbiters.promoteStandby',
    'Replace an arbiter with its standby',
    'The old host keeps serving until its clusters have left. Refused if the standby has failed its last test.',
  )
  @Requires('admin')
  @Answers(202, 'The standby is the arbiter’s host now, and a campaign is starting its qnetds.', replacementSchema)
  @Answers(200, 'With `dryRun`: the plan.', replacementSchema)
  async promote(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: promotion }) body: Promotion,
    @Res({ passthrough: true }) response: Response,
  ) {
    return answer(response, await this.replace.promote(caller, id, body));
  }

  @Get('tests')
  @Operation(
    'arbiters.tests',
    'Get the test results of an arbiter',
    'Every night each qnetd has to decide the split of a stand-in cluster.',
  )
  @Requires('read')
  @Answers(200, 'The latest proof of each qnetd, and whether the standby would work.', testsSchema)
  async results(@TheCaller() { scope }: Caller, @Id() id: string) {
    const session = this.database.read;
    if (!(await this.arbiters.find(session, scope, id))) throw notFound('arbiter');
    const prepared = await this.arbiters.preparedOf(session, id);
    const standby = await this.arbiters.standbyOf(session, id);
    const needs = standby ? await this.dependencies.needsAt(session, standby) : [];
    const to = plus(this.clock.now(), 1);
    const proofs = await this.proofs.summary(session, id, 'prove-arbiter', { from: plus(to, -365 * DAY_MS), to });
    return presentTests(standby, prepared, await this.tests.of(session, prepared), needs, proofs);
  }

  @Get('proofs')
  @Operation('arbiters.proofs', 'List the proofs of an arbiter', 'A scheduled proof that passes is listed only here.')
  @Requires('read')
  @Answers(200, 'The proofs of its qnetds and the tests of its standby, newest first.', proofPageSchema)
  async listProofs(
    @TheCaller() { scope }: Caller,
    @Id() id: string,
    @Query({ schema: proofQuery }) { limit, cursor, ...period }: z.output<typeof proofQuery>,
  ) {
    const session = this.database.read;
    if (!(await this.arbiters.find(session, scope, id))) throw notFound('arbiter');
    const before = cursor === undefined ? null : parseCursor(cursor);
    const rows = await this.proofs.latest(session, id, before, limit + 1, period);
    const last = rows.length > limit ? rows.at(-2) : undefined;
    return presentPage({ items: rows.slice(0, limit).map(presentProof), next: last ? cursorOf(last) : null });
  }
}

const answer = (response: Response, replacement: Replacement): Replacement => {
  if (replacement.campaignId === null) response.status(200);
  else response.status(202).setHeader('Location', `/v1/campaigns/${replacement.campaignId}`);
  return replacement;
};
