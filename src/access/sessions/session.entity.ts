import type { Person } from '../../kernel/actor.ts';
import { instant, json, table, word, type Row } from '../../platform/database/table.ts';

/** What the identity provider said about a user at sign-in. */
export interface SignedInPerson extends Person {
  readonly groups: unknown;
}

/** A browser that is signed in, either with a token or as a person. It has no rights of its own. */
export const BrowserSession = table('sessions', {
  /** SHA-256 of the cookie, or of the code in its link. */
  secretHash: word().primary(),
  /** SHA-256 of the token's secret, so that rotating the token ends the session too. */
  tokenHash: word().nullable(),
  person: json<SignedInPerson>().nullable(),
  /** Who said that they hold the token. */
  holder: word().nullable(),
  /** Set while the session waits for a browser to open its link. */
  linkUntil: instant().nullable(),
  expiresAt: instant().indexed(),
});
export type BrowserSession = Row<typeof BrowserSession>;
