import { Injectable } from '@nestjs/common';
import type { Token } from '../access/token.entity.ts';
import { nameWithSubject, type Actor, type Person, type TokenActor } from '../kernel/actor.ts';
import { FIRST_ADMIN_TOKEN } from '../kernel/bearer.ts';
import type { ReportQuestion } from './report-source.ts';
import type { Words } from './rules/words/words.ts';
import { parseInstant } from '../kernel/time.ts';
import { ReportSourcesStore, type TokenCreated } from './report-sources.store.ts';

export interface KnownToken extends Pick<
  Token,
  'id' | 'name' | 'customerId' | 'createdAt' | 'expiresAt' | 'lastUsedAt'
> {
  readonly scopes: readonly string[];
  readonly isDeleted: boolean;
}

type ActorName = (actor: Actor | undefined) => string;

/** Names of actors. Those of deleted tokens come from the audit log. */
@Injectable()
export class KnownActors {
  constructor(private readonly sources: ReportSourcesStore) {}

  /** The tokens within the scope, and the ones with these ids. */
  async tokens({ session, scope }: ReportQuestion, ids: Iterable<string>): Promise<KnownToken[]> {
    const wanted = new Set(ids);
    const existing = await this.sources.tokens(session, scope, [...wanted]);
    for (const { id } of existing) wanted.delete(id);
    const known = existing.map((token): KnownToken => ({ ...token, isDeleted: false }));
    for (const id of wanted) {
      const created = await this.sources.creationOfToken(session, id);
      if (created) known.push(deleted(id, created));
    }
    return known;
  }

  async namesOf(question: ReportQuestion, actors: readonly Actor[]): Promise<ActorName> {
    const { words } = question;
    const ids = actors.filter(isToken).map(({ tokenId }) => tokenId);
    const tokens = await this.tokens(question, ids);
    const names = new Map(tokens.map((token) => [token.id, nameOf(token, words)]));
    return (actor) => {
      if (actor?.kind !== 'token') return words.access.theService;
      if (isPerson(actor)) return `${nameWithSubject(actor.subject, actor.userName)} (${actor.issuer})`;
      return actor.subject ?? names.get(actor.tokenId) ?? actor.tokenId;
    };
  }
}

export const isPerson = (actor: TokenActor): actor is TokenActor & Person => actor.issuer !== undefined;

const isToken = (actor: Actor): actor is TokenActor => actor.kind === 'token' && !isPerson(actor);

export const nameOf = ({ name, isDeleted }: KnownToken, { access }: Words): string => {
  const shown = name === FIRST_ADMIN_TOKEN ? access.firstAdminToken : name;
  return isDeleted ? access.deletedToken(shown) : shown;
};

const deleted = (id: string, { at, customerId, data }: TokenCreated): KnownToken => ({
  id,
  name: data.name,
  scopes: data.scopes,
  customerId,
  createdAt: at,
  lastUsedAt: null,
  isDeleted: true,
  expiresAt: data.expiresAt === null ? null : parseInstant(data.expiresAt),
});
