import { Injectable } from '@nestjs/common';
import { IsNull, Not } from 'typeorm';
import { Alert } from '../alerts/alert.entity.ts';
import { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { folded } from '../kernel/folded.ts';
import { customerOf, ownedBy, type Scope } from '../kernel/scope.ts';
import type { Session } from '../platform/database/database.ts';
import { plainRows } from '../platform/database/rows.ts';
import { literally } from '../platform/database/like.ts';
import { MATCHES, type Hit, type SearchQuery } from './search.schema.ts';

const MOST = 20;
/** One thing can match in several ways. */
const ROWS = 5 * MOST;

const cluster = (by: Hit['by'], text: string, join = ''): string =>
  `SELECT 'cluster' AS type, c.id, c.name, c.customer_id AS owner, '${by}' AS way, ${text} AS words FROM clusters c ${join}`;
const customer = (by: Hit['by'], text: string, join = ''): string =>
  `SELECT 'customer' AS type, c.id, c.name, c.id AS owner, '${by}' AS way, ${text} AS words FROM customers c ${join}`;

const NODES = 'JOIN nodes n ON n.cluster_id = c.id';
const REFERENCE = `r.system || ':' || LOWER(r.ref)`;
const REFERENCES = 'JOIN customer_refs r ON r.customer_id =';

const BY_ID = [cluster('id', 'c.id'), customer('id', 'c.id')];
const BY_NAME = [
  cluster('name', 'c.folded_name'),
  cluster('node', 'LOWER(n.name)', NODES),
  cluster('address', 'n.address', NODES),
  customer('name', 'c.folded_name'),
  customer('reference', 'LOWER(r.ref)', `${REFERENCES} c.id`),
];
const byPath = (slash: string): string =>
  cluster('name', `o.folded_name || '${slash}' || c.folded_name`, 'JOIN customers o ON o.id = c.customer_id');
const BY_REFERENCE = [
  cluster('reference', REFERENCE, `${REFERENCES} c.customer_id`),
  customer('reference', REFERENCE, `${REFERENCES} c.id`),
];

/** Only the texts that this one could match. */
const sourcesFor = (text: string): readonly string[] => {
  if (/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text)) return [...BY_ID, ...BY_NAME];
  const paths = ['/', ' / '].filter((slash) => text.includes(slash)).map(byPath);
  return [...BY_NAME, ...paths, ...(text.includes(':') ? BY_REFERENCE : [])];
};

const statementFor = (text: string): string => `SELECT type, id, name, owner, way,
    CASE WHEN words = ? THEN 0 WHEN words LIKE ? ESCAPE '!' THEN 1 ELSE 2 END AS place
  FROM (${sourcesFor(text).join(' UNION ALL ')}) AS texts
  WHERE words LIKE ? ESCAPE '!' AND owner = COALESCE(?, owner) AND type = COALESCE(?, type)
  ORDER BY place, name, id LIMIT ${ROWS}`;

type Row = { type: Hit['type']; id: string; name: string; owner: string; way: Hit['by']; place: number };

const matchOf = (words: string, text: string): Hit['match'] | null =>
  words === text ? 'exact' : words.startsWith(text) ? 'prefix' : words.includes(text) ? 'part' : null;

@Injectable()
export class SearchStore {
  /** The best matches first, and each thing once. */
  async find(session: Session, scope: Scope, { q, type }: SearchQuery): Promise<Hit[]> {
    const text = folded(q);
    if (text === '') return [];
    const hits = await this.matching(session, scope, text, type);
    for (const id of await this.subjectsOfTicket(session, scope, text))
      for (const hit of await this.matching(session, scope, id, type)) hits.push({ ...hit, by: 'ticket' });
    const best = hits
      .filter((hit) => hit.type === (type ?? hit.type))
      .toSorted((a, b) => MATCHES.indexOf(a.match) - MATCHES.indexOf(b.match));
    return best.filter((hit, at) => best.findIndex(({ id }) => id === hit.id) === at).slice(0, MOST);
  }

  private async matching(session: Session, scope: Scope, text: string, type: Hit['type'] | undefined): Promise<Hit[]> {
    const arbiters = scope.kind === 'all' ? await this.arbiters(session, text) : [];
    return [...arbiters, ...(await this.inTables(session, scope, text, type))];
  }

  private async inTables(session: Session, scope: Scope, text: string, type: Hit['type'] | undefined): Promise<Hit[]> {
    // In `customer/cluster`, the customer's name may be shortened too.
    const pattern = `${literally(text).replace(/\/(?=[^/]*$)/, '%/')}%`;
    const values = [text, pattern, `%${pattern}`, customerOf(scope), type ?? null];
    return (await plainRows<Row>(session, statementFor(text), values)).map(({ owner, way, place, ...hit }) => ({
      ...hit,
      customerId: hit.type === 'cluster' ? owner : null,
      match: MATCHES[place] ?? 'part',
      by: way,
    }));
  }

  /** There are few of them. */
  private async arbiters(session: Session, text: string): Promise<Hit[]> {
    return (await session.manager.find(Arbiter, { order: { name: 'ASC' } })).flatMap((arbiter) =>
      (['name', 'address', 'id'] as const).flatMap((by): Hit[] => {
        const match = matchOf(folded(arbiter[by]), text);
        const counts = match !== null && (by !== 'id' || match === 'exact');
        return counts ? [{ type: 'arbiter', id: arbiter.id, name: arbiter.name, customerId: null, match, by }] : [];
      }),
    );
  }

  /** The clusters and arbiters whose open alerts have this ticket. */
  private async subjectsOfTicket(session: Session, scope: Scope, text: string): Promise<string[]> {
    const alerts = await session.manager.find(Alert, {
      select: { id: true, clusterId: true, arbiterId: true, ticket: true },
      where: { state: 'open', ticket: Not(IsNull()), ...ownedBy(scope) },
    });
    const ids = alerts
      .filter(({ ticket }) => ticket && [ticket.id, `${ticket.system}:${ticket.id}`].map(folded).includes(text))
      .flatMap(({ clusterId, arbiterId }) => clusterId ?? arbiterId ?? []);
    return [...new Set(ids)].slice(0, MOST);
  }
}
