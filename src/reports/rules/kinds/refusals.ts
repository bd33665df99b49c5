import type { Instant } from '../../../kernel/time.ts';
import type { Table } from '../document.ts';
import { tableOf } from '../tables.ts';
import type { Words } from '../words/words.ts';

interface RefusedRequest {
  readonly name: string | null;
  readonly address: string | null;
  readonly route: string;
  readonly code: string;
}

/** Strangers decide how many different refusals there are, and must not be able to make the report too large. */
const MOST_ROWS_OF_STRANGERS = 500;

/** Refused requests, with one row for those that differ only in their time. */
export class Refusals {
  total = 0;
  unlisted = 0;
  private readonly rows = new Map<string, RefusedRequest & { from: Instant; to: Instant; count: number }>();

  /** @param at not before that of the previous one */
  add(request: RefusedRequest, at: Instant): void {
    const key = JSON.stringify(request);
    if (request.name === null && this.rows.size >= MOST_ROWS_OF_STRANGERS && !this.rows.has(key)) return this.count(1);
    const { from = at, count = 0 } = this.rows.get(key) ?? {};
    this.rows.set(key, { ...request, from, to: at, count: count + 1 });
    this.total += 1;
  }

  count(unlisted: number): void {
    this.total += unlisted;
    this.unlisted += unlisted;
  }

  table(words: Words): Table {
    const { refusals: title, refusalsAbout: about, noRefusals: empty } = words.access;
    return tableOf({ key: 'refusals', title, about, empty }, [...this.rows.values()], words, (field) => [
      field('from', 'time', ({ from }) => from),
      field('to', 'time', ({ to }) => to),
      field('token', 'text', ({ name }) => name),
      field('address', 'text', ({ address }) => address, { width: 17 }),
      field('route', 'text', ({ route }) => route, { width: 34 }),
      field('reason', 'text', ({ code }) => code, { width: 18 }),
      field('count', 'count', ({ count }) => count, { width: 12 }),
    ]);
  }
}
