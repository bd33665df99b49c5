import type { QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import type { ArbiterViewContent } from '../rules/instance-state.ts';
import { instant, plus, SECOND_MS, type Instant, type Period } from '../../kernel/time.ts';
import type { NodeViewContent } from './raw-reading.ts';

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

const clustersOf = (content: ArbiterViewContent | undefined): readonly QnetdCluster[] =>
  content?.reading.kind === 'known' ? content.reading.value : [];

/** A copy through JSON shares short strings such as `noChange`; `structuredClone` would keep one for each client. */
const copyOf = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;

/**
 * Few clusters of an arbiter change from one reading to the next. The others reuse their old objects: copying all of them every few seconds
 * would cause long garbage collection pauses in large installations.
 */
const copyChanged = (content: ArbiterViewContent, before: ArbiterViewContent | undefined): ArbiterViewContent => {
  const { reading, ...rest } = content;
  if (reading.kind !== 'known') return copyOf(content);
  const known = new Map(clustersOf(before).map((cluster) => [cluster.name, cluster]));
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
