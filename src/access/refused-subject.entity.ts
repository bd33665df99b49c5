import { count, id, instant, table, text, word, type Row } from '../platform/database/table.ts';

/** A user of the identity provider who is blocked here. */
export const RefusedSubject = table('refused_subjects', {
  id: id().primary(),
  /** The id that all of their tokens have here, derived from issuer and subject. */
  tokenId: id().indexed({ unique: true }),
  issuer: text(),
  subject: word(),
  reason: text(),
  version: count(),
  createdAt: instant(),
});
export type RefusedSubject = Row<typeof RefusedSubject>;
