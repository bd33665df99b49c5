import { setImmediate as turn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { printLine } from './rules/export-line.ts';
import { leavesOf, subtreesOf, type LeafRange } from './rules/merkle.ts';
import { Database } from '../platform/database/database.ts';
import { narrowed, type Scope } from '../kernel/scope.ts';
import { notFound } from '../kernel/refusal.ts';
import type { AuditCheckpointRow } from './audit-checkpoint.entity.ts';
import { isByAPerson } from './audit-event.entity.ts';
import { AuditTreeStore, type HeadOf, type InTurn } from './audit-tree.store.ts';
import { AuditStore, type StoredEvent } from './audit.store.ts';
import { AuditCheckpoints, type SignedHead } from './checkpoints.ts';
import { CheckpointsStore } from './checkpoints.store.ts';
import { cefEvent, csvEvent, CSV_HEAD, leafOf, storedEventFor, type NamedEvent } from './export-rows.ts';
import { positionsBetween, type AuditFilter } from './event-pages.store.ts';
import { NamedEvents } from './named-events.ts';

export const EXPORT_FORMATS = ['ndjson', 'csv', 'cef'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

export interface ExportAsked extends Omit<AuditFilter, 'jobId' | 'clusterId'> {
  readonly format: ExportFormat;
  /** Only the events with a higher `seq`. */
  readonly after?: number | undefined;
}

export interface Export {
  /** How many events the log had when the export began. */
  readonly size: number;
  readonly chunks: AsyncGenerator<string>;
}

/** At most this many rows are in memory at once, from at most this many positions of the log. */
const ROWS = 500;
const PLACES = 16_384;

/** Which events are included. */
interface Shown {
  readonly reader: Scope;
  readonly scope: Scope;
  /** No event outside it is included. */
  readonly range: LeafRange;
  readonly includes: (event: StoredEvent) => boolean;
}

/** The included events from a range of the log. */
interface Page extends LeafRange {
  readonly events: readonly StoredEvent[];
}

/** A line of an export. `after` events come before it, and it contains one event or none. */
interface Stop {
  readonly after: number;
  readonly shows: 0 | 1;
  readonly line: string;
}

/** Exports the log as it was when the export began. Later events are not included. */
@Injectable()
export class ExportAudit {
  private line: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly tree: AuditTreeStore,
    private readonly kept: CheckpointsStore,
    private readonly checkpoints: AuditCheckpoints,
    private readonly named: NamedEvents,
  ) {}

  /** @throws a problem: 404 for a customer outside of the scope, or as `AuditCheckpoints.at` does */
  async begin(scope: Scope, asked: ExportAsked): Promise<Export> {
    const visible = narrowed(scope, asked.customerId);
    if (visible === null) throw notFound('customer');
    const head = await this.checkpoints.current();
    const shown = {
      reader: scope,
      scope: visible,
      range: await this.rangeOf(asked, head),
      includes: matches(asked),
    };
    return { size: head.size, chunks: this.chunks(asked.format, head, shown) };
  }

  private async rangeOf({ from, to, after = -1 }: ExportAsked, { size }: SignedHead): Promise<LeafRange> {
    const inPeriod =
      (from ?? to) === undefined
        ? { from: 0, to: size }
        : await positionsBetween(this.database.read, from, to, this.inTurn);
    const end = Math.min(size, inPeriod?.to ?? size);
    return { from: Math.min(end, Math.max(after + 1, inPeriod?.from ?? size)), to: end };
  }

  private chunks(format: ExportFormat, head: SignedHead, shown: Shown): AsyncGenerator<string> {
    if (format === 'ndjson') return this.ndjson(head, shown);
    return format === 'csv' ? this.rows(shown, csvEvent, CSV_HEAD) : this.rows(shown, cefEvent, '');
  }

  private async *rows(shown: Shown, print: (event: NamedEvent) => string, first: string) {
    yield first;
    for await (const { events } of this.pages(shown)) {
      const readable = events.map((event) => storedEventFor(shown.scope, event));
      yield (await this.named.of(shown.reader, readable)).map(print).join('');
    }
  }

  /** The stored checkpoints start with the last one before the first exported event: a verifier cannot compare earlier ones. */
  private async *ndjson({ size, text }: SignedHead, shown: Shown): AsyncGenerator<string> {
    const headOf = this.tree.heads(this.database.read, this.inTurn);
    let done = 0;
    let kept = 0;
    const since = await this.kept.sizeUpTo(this.database.read, shown.range.from);
    for await (const page of this.pagesUpTo(size, Math.max(0, since - 1), shown)) {
      const checkpoints = await this.inTurn(() => this.kept.between(this.database.read, page.from + 1, page.to));
      kept += checkpoints.length;
      // A changed leaf would not verify, so such an event appears as its hash.
      const events = page.events.filter((event) => storedEventFor(shown.scope, event) === event);
      const lines: string[] = [];
      for (const { after, shows, line } of stopsOf(events, checkpoints)) {
        lines.push(...(await hiddenLines(headOf, { from: done, to: after })), line);
        done = after + shows;
      }
      yield textOf(lines);
    }
    const last = printLine({ kind: 'checkpoint', text, kept });
    yield textOf([...(await hiddenLines(headOf, { from: done, to: size })), last]);
  }

  /** With empty pages before and after those that have events. */
  private async *pagesUpTo(size: number, first: number, shown: Shown): AsyncGenerator<Page> {
    yield { from: first, to: shown.range.from, events: [] };
    yield* this.pages(shown);
    for (let from = shown.range.to; from < size; from += PLACES)
      yield { from, to: Math.min(size, from + PLACES), events: [] };
  }

  private async *pages({ scope, range: all, includes }: Shown): AsyncGenerator<Page> {
    for (let { from } = all; from < all.to;) {
      const range = { from, to: Math.min(all.to, from + PLACES) };
      const events = await this.inTurn(() => this.audit.between(this.database.read, scope, range, ROWS));
      const last = events.length < ROWS ? undefined : events.at(-1);
      const to = last ? Number(last.seq) + 1 : range.to;
      yield { from, to, events: events.filter(includes) };
      from = to;
    }
  }

  /** All exports together do one part of work per turn of the event loop, so that other requests get the thread in between. */
  private readonly inTurn: InTurn = (piece) => {
    const done = this.line.then(() => turn()).then(piece);
    this.line = done.catch(() => undefined);
    return done;
  };
}

const matches =
  ({ from, to, kind, tokenId, onlyPeople }: ExportAsked) =>
  (event: StoredEvent): boolean =>
    Number(event.at) >= (from ?? -Infinity) &&
    Number(event.at) <= (to ?? Infinity) &&
    event.kind === (kind ?? event.kind) &&
    (!onlyPeople || isByAPerson(event.actor)) &&
    (tokenId === undefined || event.actor.includes(`"tokenId":"${tokenId}"`));

const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

/** Events and checkpoints in the order of the log. A checkpoint comes before the first event that it does not cover. */
const stopsOf = (events: readonly StoredEvent[], checkpoints: readonly AuditCheckpointRow[]): Stop[] => {
  const stops: Stop[] = [
    ...checkpoints.map(({ size, text }) => ({
      after: size,
      shows: 0 as const,
      line: printLine({ kind: 'checkpoint', text, kept: null }),
    })),
    ...events.map((event) => ({ after: Number(event.seq), shows: 1 as const, line: eventLine(event) })),
  ];
  return stops.sort((one, other) => one.after - other.after);
};

const eventLine = (event: StoredEvent): string =>
  printLine({ kind: 'event', seq: Number(event.seq), leaf: leafOf(event), leafHash: event.leaf_hash });

/** One line for each perfect subtree of a range that is left out. */
const hiddenLines = async (headOf: HeadOf, range: LeafRange): Promise<string[]> => {
  const lines: string[] = [];
  for (const { level, index } of subtreesOf(range)) {
    const hash = (await headOf({ level, index })).toBase64();
    lines.push(printLine({ kind: 'hidden', seq: index * leavesOf(level), level, hash }));
  }
  return lines;
};
