import { count, id, instant, table, text, word, type Row } from '../platform/database/table.ts';

/** The newest revocation list of a CA. Its number is recorded before the list is signed, so no number is used twice. */
export const RevocationListRow = table('revocation_lists', {
  caId: id().primary(),
  number: count(),
  thisUpdate: instant(),
  nextUpdate: instant(),
  /** How many certificates it contains. */
  entries: count(),
  /** null until it is signed. */
  pem: text().nullable(),
  sha256: word().nullable(),
  /** Since when it is in the arbiter's NSS database. */
  publishedAt: instant().nullable(),
  createdAt: instant(),
});
export type RevocationListRow = Row<typeof RevocationListRow>;
