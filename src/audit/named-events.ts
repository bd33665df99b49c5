import { Injectable } from '@nestjs/common';
import { nameWithSubject, type Actor } from '../kernel/actor.ts';
import { tokenLabel } from '../kernel/bearer.ts';
import type { Scope } from '../kernel/scope.ts';
import { NamesStore, type Nameable } from '../names/names.store.ts';
import { Database } from '../platform/database/database.ts';
import type { StoredEvent } from './audit.store.ts';
import type { NamedEvent } from './export-rows.ts';

/** Adds the names of people and customers to events, for readers who cannot look up an id. */
@Injectable()
export class NamedEvents {
  constructor(
    private readonly database: Database,
    private readonly names: NamesStore,
  ) {}

  /** @param reader gets only the names that the API would show to it */
  async of(reader: Scope, events: readonly StoredEvent[]): Promise<NamedEvent[]> {
    const namesOf = (kind: Nameable, ids: readonly string[]): Promise<Map<string, string>> =>
      this.names.of(this.database.read, reader, kind, [...new Set(ids)]);
    const parsed = events.map((event) => ({ ...event, by: JSON.parse(event.actor) as Actor }));
    const tokenIds = parsed.flatMap(({ by }) => (by.kind === 'token' ? by.tokenId : []));
    const customerIds = events.flatMap(({ customer_id: id }) => id ?? []);
    const [tokens, customers] = [await namesOf('token', tokenIds), await namesOf('customer', customerIds)];
    const nameOf = (actor: Actor): string | null => {
      if (actor.kind !== 'token') return null;
      if (actor.subject !== undefined) return nameWithSubject(actor.subject, actor.userName);
      return tokenLabel(tokens.get(actor.tokenId) ?? null);
    };
    return parsed.map((event) => ({
      ...event,
      actorName: nameOf(event.by),
      customerName: customers.get(event.customer_id ?? '') ?? null,
    }));
  }
}
