import { Body, Controller, Get, Patch, Query } from '@nestjs/common';
import type { z } from 'zod';
import type { Caller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, IfMatch, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  incidentChange,
  incidentPageSchema,
  incidentQuery,
  incidentSchema,
  type IncidentChange,
} from './incidents.schema.ts';
import { IncidentsStore } from './incidents.store.ts';
import { Incidents } from './incidents.ts';

@Controller('v1/incidents')
export class IncidentsController {
  constructor(
    private readonly database: Database,
    private readonly store: IncidentsStore,
    private readonly incidents: Incidents,
  ) {}

  @Get()
  @Operation(
    'incidents.list',
    'List incidents',
    'Alerts with one cause are one incident. Filter by `state=open` to see what needs attention.',
  )
  @Requires('read')
  @Answers(200, 'The incidents, open and resolved, newest first.', incidentPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: incidentQuery }) query: z.output<typeof incidentQuery>) {
    const { items, next } = await this.store.page(this.database.read, scope, query, pageRequest(query));
    const presented = [];
    for (const incident of items) presented.push(await this.incidents.present(scope, incident));
    return presentPage({ items: presented, next });
  }

  @Get(':id')
  @Operation('incidents.get', 'Get an incident', 'A customer’s token sees only that customer’s part.')
  @Requires('read')
  @Answers(200, 'The incident.', incidentSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return await this.incidents.present(caller.scope, await this.incidents.get(caller, id));
  }

  @Patch(':id')
  @Operation(
    'incidents.update',
    'Take, mute or annotate an incident',
    'Fields that you leave out keep their values. No notice is sent for this change.',
  )
  @Requires('operate')
  @Answers(200, 'The changed incident.', incidentSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: incidentChange }) change: IncidentChange,
  ) {
    const changed = await this.incidents.change(caller, id, ifMatch, change);
    return await this.incidents.present(caller.scope, changed);
  }
}
