import type { AlarmStage } from '../kernel/findings/service.ts';
import { flag, id, instant, json, table, type Row } from '../platform/database/table.ts';

/** What a worker tells the other processes that share its database. */
export const Worker = table('workers', {
  id: id().primary(),
  brokenStages: json<readonly AlarmStage[]>(),
  sendsHeartbeat: flag(),
  seenAt: instant(),
});
export type Worker = Row<typeof Worker>;
