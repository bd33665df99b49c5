import { Injectable } from '@nestjs/common';
import type { ArbiterViewContent } from '../rules/instance-state.ts';
import { hasElapsed } from '../../kernel/clock-change.ts';
import { Clock, instant, SECOND_MS, plus, type Instant, type Period } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { parseArbiterReading, parseNodeReading, rawOf, type NodeViewContent, type RawReading } from './raw-reading.ts';
import {
  keyOf,
  nodeSource,
  type InstanceSource,
  type NewReading,
  type NodeAtAddress,
  type NodeSource,
  type Source,
} from './source.ts';
import { SharedTimes } from './shared-times/shared-times.ts';
import { VotesStore } from './votes.store.ts';
import { clustersIn } from '../rules/views.ts';

export type ViewContent = ArbiterViewContent | NodeViewContent;

/** The stored reading behind a view. */
export interface StoredReading {
  readonly readingId: string;
  readonly digest: string;
  readonly firstAt: Instant;
  readonly lastAt: Instant;
  /** When the last reading began. It is not stored, and unknown for the report of an agent. */
  readonly askedAt?: Instant | undefined;
}

/** How long a reading is taken to have been under way if its beginning is unknown. */
const TRANSIT_MS = 5 * SECOND_MS;

/** A copy through JSON shares short strings such as `noChange`; `structuredClone` would keep one for each client. */
const copyOf = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;

/**
 * Few clusters of an arbiter change from one reading to the next. The others reuse their old objects: copying all of them every few seconds
 * would cause long garbage collection pauses in large installations.
 */
const copyChanged = (content: ArbiterViewContent, before: ArbiterViewContent | undefined): ArbiterViewContent => {
  const { reading, ...rest } = content;
  if (reading.kind !== 'known') return copyOf(content);
  const known = new Map(clustersIn(before?.reading).map((cluster) => [cluster.name, cluster]));
  const value = reading.value.map((cluster) => {
    const same = known.get(cluster.name);
    return same && JSON.stringify(same) === JSON.stringify(cluster) ? same : copyOf(cluster);
  });
  return { ...copyOf(rest), reading: { kind: 'known', value } };
};

/**
 * The newest reading of a source, parsed. It never refers to the original text, because strings cut out of a text keep all of it in memory.
 * A node's view is kept as JSON: a large fleet has twenty thousand of them, and the garbage collector would have to visit sixty objects in
 * each. Parsing it takes about ten microseconds. An arbiter's view covers hundreds of clusters and is needed for each of them, so it stays
 * parsed.
 */
export class NewestView<Content> {
  readonly readingId: string;
  readonly digest: string;
  readonly lastAt: Instant;
  private readonly firstAt: Instant;
  private readonly askedAt: Instant;
  private readonly stored: Content | string;

  private constructor({ readingId, digest, firstAt, lastAt, askedAt }: StoredReading, content: Content | string) {
    this.readingId = readingId;
    this.digest = digest;
    this.lastAt = lastAt;
    // The clock may have been set back.
    this.firstAt = instant(Math.min(firstAt, lastAt));
    this.askedAt = askedAt ?? plus(lastAt, -TRANSIT_MS);
    this.stored = content;
  }

  /** @param before the view that this one replaces */
  static ofArbiter(
    stored: StoredReading,
    content: ArbiterViewContent,
    before?: ArbiterViewContent,
  ): NewestView<ArbiterViewContent> {
    return new NewestView(stored, copyChanged(content, before));
  }

  static ofNode(stored: StoredReading, content: NodeViewContent): NewestView<NodeViewContent> {
    return new NewestView<NodeViewContent>(stored, JSON.stringify(content));
  }

  get content(): Content {
    return typeof this.stored === 'string' ? (JSON.parse(this.stored) as Content) : this.stored;
  }

  /** From the arrival of the first reading with this content to the beginning of the last. */
  get unchanged(): Period {
    return { from: this.firstAt, to: this.askedAt };
  }

  /** The same view, confirmed by a later reading. */
  confirmedAt(lastAt: Instant, askedAt?: Instant): NewestView<Content> {
    const { readingId, digest, firstAt } = this;
    return new NewestView<Content>({ readingId, digest, firstAt, lastAt, askedAt }, this.content);
  }
}

type AnyView = NewestView<ViewContent>;

/** After a start, two logins on a node can time out before its last reading is replaced. */
const FIRST_READINGS_MS = 30 * SECOND_MS;

export const parseReading = (source: Source, raw: RawReading): ViewContent =>
  source.kind === 'arbiter' ? parseArbiterReading(raw) : parseNodeReading(raw, source.address);

const viewOf = (source: Source, stored: StoredReading, content: ViewContent, before?: ViewContent): AnyView =>
  source.kind === 'arbiter'
    ? NewestView.ofArbiter(stored, content as ArbiterViewContent, before as ArbiterViewContent | undefined)
    : NewestView.ofNode(stored, content as NodeViewContent);

const addressesIn = (content: ViewContent | undefined): readonly string[] =>
  content && 'addresses' in content ? (content.addresses ?? []) : [];

/** A node that does not answer keeps its last known addresses, because its device may still be connected from one of them. */
const withLastAddresses = (before: ViewContent | undefined, content: ViewContent): ViewContent => {
  const addresses = addressesIn(before);
  return 'unreachable' in content && addresses.length > 0 ? { ...content, addresses } : content;
};

/**
 * Caches the newest view of each source, so that each is parsed only once. The database is authoritative: a view that is not cached is
 * loaded from it, and when several processes share a database, it decides which view is the newest.
 */
@Injectable()
export class NewestViews {
  /** null: the source has never been read. */
  private readonly views = new Map<string, AnyView | null>();
  /** Sources whose newest view is not stored yet, so the database only has an older one. */
  private readonly unstored = new Set<string>();
  private readonly startedAt: Instant;

  constructor(
    private readonly database: Database,
    private readonly votes: VotesStore,
    private readonly times: SharedTimes,
    private readonly clock: Clock,
  ) {
    this.startedAt = clock.now();
  }

  /** @returns null if the source has never been read */
  async of(source: InstanceSource): Promise<NewestView<ArbiterViewContent> | null>;
  async of(source: NodeSource): Promise<NewestView<NodeViewContent> | null>;
  async of(source: Source): Promise<AnyView | null>;
  async of(source: Source): Promise<AnyView | null> {
    const key = keyOf(source);
    const known = this.views.get(key);
    if (known !== undefined && (!this.database.isShared || this.unstored.has(key))) return known;
    return this.load(source, known ?? null);
  }

  /** The last known addresses of a node. They rarely change, so the cache is good enough even if other processes read the node too. */
  async addressesOf(node: NodeAtAddress): Promise<readonly string[]> {
    const source = nodeSource(node);
    return addressesIn((this.views.get(keyOf(source)) ?? (await this.of(source)))?.content);
  }

  /** Whether Umpire has just started, and has not yet read one of these nodes again. */
  async hasOldView(nodes: readonly NodeAtAddress[]): Promise<boolean> {
    if (hasElapsed(this.startedAt, FIRST_READINGS_MS, this.clock.now())) return false;
    const views = await Promise.all(nodes.map((node) => this.of(nodeSource(node))));
    return views.some((view) => view !== null && view.lastAt < this.startedAt);
  }

  /** Caches a view whose content has changed. */
  put(source: Source, stored: StoredReading, content: ViewContent): AnyView {
    const key = keyOf(source);
    const before = this.views.get(key)?.content;
    const view = viewOf(source, stored, withLastAddresses(before, content), before);
    this.views.set(key, view);
    this.unstored.add(key);
    return view;
  }

  /** Caches a later reading with unchanged content. */
  putAgain({ source, at, askedAt }: NewReading, view: AnyView): void {
    this.views.set(keyOf(source), view.confirmedAt(at, askedAt));
    this.unstored.add(keyOf(source));
  }

  /** Call this once the view is stored. */
  stored(source: Source): void {
    this.unstored.delete(keyOf(source));
  }

  /** Call this if the view could not be stored; the next access loads the stored one. */
  forget(source: Source): void {
    this.views.delete(keyOf(source));
    this.unstored.delete(keyOf(source));
  }

  /** Drops the reports of agents that were removed. */
  forgetReports(nodeIds: readonly string[]): void {
    for (const nodeId of nodeIds) this.views.delete(`push ${nodeId}`);
  }

  private async load(source: Source, known: AnyView | null): Promise<AnyView | null> {
    const session = this.database.read;
    const head = await this.votes.newestOf(session, source);
    if (!head) return this.cache(source, null, known);
    const lastAt = instant(Math.max(head.lastAt, this.times.lastAtOf(head.id) ?? 0));
    if (known?.readingId === head.id && known.lastAt === lastAt) return this.cache(source, known, known);
    if (known?.readingId === head.id) return this.cache(source, known.confirmedAt(lastAt), known);
    const content = parseReading(source, rawOf(await this.votes.rawOf(session, head.id)));
    const before = source.kind === 'node' && 'unreachable' in content ? await this.lastAnswerOf(source) : undefined;
    const stored = { readingId: head.id, digest: head.digest, firstAt: head.at, lastAt };
    return this.cache(source, viewOf(source, stored, withLastAddresses(before, content)), known);
  }

  private async lastAnswerOf(source: NodeSource): Promise<ViewContent | undefined> {
    const raw = await this.votes.lastAnswerOf(this.database.read, source);
    return raw === null ? undefined : parseReading(source, rawOf(raw));
  }

  /** @param before the cached view when the query began; a view that arrived since then is newer than the row */
  private cache(source: Source, view: AnyView | null, before: AnyView | null): AnyView | null {
    const meanwhile = this.views.get(keyOf(source));
    if (meanwhile && meanwhile !== before && meanwhile.lastAt > (view?.lastAt ?? 0)) return meanwhile;
    this.views.set(keyOf(source), view);
    return view;
  }
}
