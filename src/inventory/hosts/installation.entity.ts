import { id, instant, table, word, type Row } from '../../platform/database/table.ts';

/** The identity of this installation: one row, shared by all processes that use the database. */
export const InstallationRow = table('installation', {
  /** Always the same value, so that there can be no second row. */
  key: word<'this'>().primary(),
  id: id(),
  createdAt: instant(),
});
export type InstallationRow = Row<typeof InstallationRow>;
