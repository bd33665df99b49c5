import { Controller, Get, Query } from '@nestjs/common';
import { z } from 'zod';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import type { Caller } from '../kernel/caller.ts';
import {
  pageRequest,
  presentPage,
  findingSchema,
  pageOf,
  pageQuery,
  resource,
  time,
  uuid,
} from '../platform/http/schemas.ts';
import { notFound } from '../kernel/refusal.ts';
import { RenewalsStore } from './renewals.store.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { RENEWAL_REASONS } from './rules/reasons.ts';
import type { Renewal } from './renewal.entity.ts';
import { by } from '../platform/http/filters.ts';

const reason = z.enum(RENEWAL_REASONS);
const state = z.enum(['resting', 'due', 'asked']);

const renewalQuery = pageQuery.extend({
  ...by.customer,
  ...by.cluster,
  arbiterId: uuid.optional().describe('The qnetds of this arbiter, and every cluster that they serve.'),
  reason: reason.optional(),
  ...by.state(
    state.describe('resting: no certificate needs replacing; due: at least one does; asked: a job was requested.'),
  ),
  failing: z
    .enum(['true'])
    .optional()
    .describe('Only those that are due, and whose last rotation was refused or undone.'),
  week: z.iso.date().optional().describe('Only those that are due in the seven days from this day (UTC).'),
});

const weeksQuery = z.strictObject({ clusterId: uuid.optional() });

const weeksSchema = resource('RenewalWeeks', {
  items: z.array(z.object({ week: z.iso.date().describe('Its Monday.'), renewals: z.int() })),
});

const renewalSchema = resource('Renewal', {
  id: uuid.describe('The id of the cluster or of the qnetd.'),
  subject: z.object({ kind: z.enum(['cluster', 'instance']), id: uuid }),
  clusterId: uuid.nullable().describe('null for a qnetd.'),
  customerId: uuid.nullable().describe('null for a shared qnetd.'),
  arbiterId: uuid,
  state,
  reason: reason.nullable().describe('Why it is due; while it rests, why it will be.'),
  message: z.string().nullable().describe('The reason in words, with the host.'),
  since: time.nullable().describe('Since when the reason has applied; null while it rests.'),
  dueAt: time.nullable().describe('When it became due; while it rests, when it will be due.'),
  serials: z.array(z.string()).describe('Serial numbers of the certificates that are due.'),
  endsAt: time.nullable().describe('When the first of its certificates expires.'),
  lastCallAt: time.nullable().describe('After this, it no longer waits for a schedule.'),
  waitsFor: z
    .enum(['schedule', 'back_off', 'turn', 'job'])
    .nullable()
    .describe(
      'schedule: for its schedule to open, or a maintenance window to end; back_off: for the pause after a failure; turn: for other rotations on its arbiter or of its customer; job: for its job to end.',
    ),
  readyAt: time.nullable().describe('The earliest time at which a rotation can be requested.'),
  failures: z.int().describe('Consecutive rotations that were refused or undone.'),
  finding: findingSchema.nullable().describe('Why the last of them failed.'),
  jobId: uuid.nullable().describe('The last automatic rotation. One that was refused has no job.'),
  updatedAt: time,
});
const renewalPageSchema = pageOf(renewalSchema);

const presentRenewal = (row: Renewal) => ({
  ...withIsoTimes(row, 'since', 'dueAt', 'endsAt', 'lastCallAt', 'readyAt', 'updatedAt'),
  subject: { kind: row.kind, id: row.id },
  clusterId: row.kind === 'cluster' ? row.id : null,
});

@Controller('v1/renewals')
export class RenewalsController {
  constructor(
    private readonly database: Database,
    private readonly renewals: RenewalsStore,
  ) {}

  @Get()
  @Operation('renewals.list', 'List renewals', 'An entry with `failures` needs attention before `endsAt`.')
  @Requires('read')
  @Answers(
    200,
    'Which certificates will be renewed, when and why, and what that waits for: one entry per cluster and qnetd.',
    renewalPageSchema,
  )
  async list(@TheCaller() { scope }: Caller, @Query({ schema: renewalQuery }) query: z.output<typeof renewalQuery>) {
    const { limit, cursor, ...filter } = query;
    const page = await this.renewals.page(this.database.read, scope, filter, pageRequest({ limit, cursor }));
    return presentPage(mapPage(page, presentRenewal));
  }

  @Get('weeks')
  @Operation(
    'renewals.weeks',
    'Count renewals by week',
    'To list those of one week, pass its `week` to `renewals.list`.',
  )
  @Requires('read')
  @Answers(200, 'The weeks in which a renewal is or was due, earliest first.', weeksSchema)
  async weeks(@TheCaller() { scope }: Caller, @Query({ schema: weeksQuery }) query: z.output<typeof weeksQuery>) {
    return { items: await this.renewals.weeks(this.database.read, scope, query.clusterId ?? null) };
  }

  @Get(':id')
  @Operation('renewals.get', 'Get a renewal', 'Says what the renewal waits for, if it is due.')
  @Requires('read')
  @Answers(200, 'The renewal of one cluster or qnetd.', renewalSchema)
  async one(@TheCaller() { scope }: Caller, @Id() id: string) {
    const renewal = await this.renewals.find(this.database.read, scope, id);
    if (!renewal) throw notFound('renewal');
    return presentRenewal(renewal);
  }
}
