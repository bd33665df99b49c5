import { Body, Controller, Get, Patch, Post, Query } from '@nestjs/common';
import type { z } from 'zod';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Id, IfMatch, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  alertPageSchema,
  alertQuery,
  alertSchema,
  presentAlert,
  alertNotes,
  type AlertNotes,
} from './alerts.schema.ts';
import { AlertsStore } from './alerts.store.ts';
import { Alerts } from './alerts.ts';

@Controller('v1/alerts')
export class AlertsController {
  constructor(
    private readonly database: Database,
    private readonly store: AlertsStore,
    private readonly alerts: Alerts,
  ) {}

  @Get()
  @Operation('alerts.list', 'List alerts', 'Filter by `state=open` to see what needs attention.')
  @Requires('read')
  @Answers(200, 'The alerts, open and resolved, newest first.', alertPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: alertQuery }) query: z.output<typeof alertQuery>) {
    const page = await this.store.page(this.database.read, scope, query, pageRequest(query));
    return presentPage(mapPage(page, (alert) => presentAlert(scope, alert)));
  }

  @Get(':id')
  @Operation('alerts.get', 'Get an alert', 'Its findings say what is wrong and what to do.')
  @Requires('read')
  @Answers(200, 'The alert.', alertSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return presentAlert(caller.scope, await this.alerts.get(caller, id));
  }

  @Patch(':id')
  @Operation(
    'alerts.update',
    'Take, mute or annotate an alert',
    'Fields that you leave out keep their values. No notice is sent for this change.',
  )
  @Requires('operate')
  @Answers(200, 'The changed alert.', alertSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: alertNotes }) change: AlertNotes,
  ) {
    return presentAlert(caller.scope, await this.alerts.change(caller, id, ifMatch, change));
  }

  @Post(':id/resolve')
  @Operation(
    'alerts.resolve',
    'Confirm that no guest runs twice after a split brain',
    'Only for the rule `split_brain_unchecked`. All other alerts end by themselves.',
  )
  @Requires('operate')
  @Answers(200, 'The resolved alert.', alertSchema)
  async resolve(@TheCaller() caller: Caller, @Id() id: string) {
    return presentAlert(caller.scope, await this.alerts.resolve(caller, id));
  }
}
