import { id, instant, table, type Row } from '../../../platform/database/table.ts';

/** The time of each row that refers to this one is at least `at`. Only the process that created it moves it. */
export const SharedTimeRow = table('shared_times', {
  id: id().primary(),
  at: instant(),
});
export type SharedTimeRow = Row<typeof SharedTimeRow>;

/** SQL for when a row of `readings` was last read. */
export const lastAtOf = (alias: string): string =>
  `latest_time(${alias}.last_at, ${alias}.shared_time_id, ${alias}.id)`;

/** SQL for when the first view behind a row of `vote_states` expires. */
export const freshUntilOf = (alias: string): string =>
  `latest_time(${alias}.fresh_until, ${alias}.shared_time_id, ${alias}.cluster_id)`;
