import { count, id, instant, table, text, word, type Row } from '../platform/database/table.ts';

/** The answer to a POST with an Idempotency-Key, which is repeated if the client sends the same request again. */
export const IdempotentAnswer = table('idempotent_answers', {
  tokenId: id().primary(),
  /** Only its digest; see `idempotency-key.ts`. */
  idempotencyKey: word().primary(),
  /** SHA-256 of the key, method, path and body. */
  requestHash: word(),
  /** The id of the resource that the request creates, so that a second attempt finds what the first one created. */
  newResourceId: id().named('made_id'),
  /** null while the first request is still under way. */
  status: count().nullable(),
  /** Status, headers and body; sealed with the Idempotency-Key, and then with the key file. */
  sealedAnswer: text().nullable(),
  /** When the current attempt began. It tells one claim on the key from the next. */
  createdAt: instant().indexed(),
});
export type IdempotentAnswer = Row<typeof IdempotentAnswer>;
