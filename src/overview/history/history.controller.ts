import { Controller, Get, Query } from '@nestjs/common';
import type { Caller } from '../../kernel/caller.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { historyPageSchema, historyQuery, type HistoryQuery } from './history.schema.ts';
import { ListHistory } from './list-history.ts';

@Controller('v1/history')
export class HistoryController {
  constructor(private readonly history: ListHistory) {}

  @Get()
  @Operation(
    'history.list',
    'List what has happened',
    'Events, incidents and reboot locks as one list, in which each fault appears once. `umpire history` and the dashboard show it.',
  )
  @Requires('read')
  @Answers(200, 'The rows. The latest to begin comes first.', historyPageSchema)
  list(@TheCaller() { scope }: Caller, @Query({ schema: historyQuery }) query: HistoryQuery) {
    return this.history.page(scope, query);
  }
}
