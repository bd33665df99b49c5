import type { QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import type { InstanceSight } from '../rules/instance-state.ts';
import { instant, plus, SECOND_MS, type Instant, type Period } from '../../kernel/time.ts';
import type { NodeSight } from './raw-reading.ts';

export type AnySight = InstanceSight | NodeSight;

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

const clustersOf = (sight: InstanceSight | undefined): readonly QnetdCluster[] =>
  sight?.reading.kind === 'known' ? sight.reading.value : [];

/** A copy through JSON shares short strings such as `noChange`; `structuredClone` would keep one for each client. */
const copyOf = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;

/**
 * Few clusters of an arbiter change from one reading to the next. The others reuse their old objects: copying all of them every few seconds
 * would cause long garbage collection pauses in large installations.
 */
const copyChanged = (sight: InstanceSight, before: InstanceSight | undefined): InstanceSight => {
  const { reading, ...rest } = sight;
  if (reading.kind !== 'known') return copyOf(sight);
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
export class NewestView<Sight> {
  readonly readingId: string;
  readonly digest: string;
  readonly lastAt: Instant;
  private readonly firstAt: Instant;
  private readonly askedAt: Instant;
  private readonly content: Sight | string;

  private constructor({ readingId, digest, firstAt, lastAt, askedAt }: StoredReading, content: Sight | string) {
    this.readingId = readingId;
    this.digest = digest;
    this.lastAt = lastAt;
    // The clock may have been set back.
    this.firstAt = instant(Math.min(firstAt, lastAt));
    this.askedAt = askedAt ?? plus(lastAt, -TRANSIT_MS);
    this.content = content;
  }

  /** @param before the view that this one replaces */
  static ofArbiter(stored: StoredReading, sight: InstanceSight, before?: InstanceSight): NewestView<InstanceSight> {
    return new NewestView(stored, copyChanged(sight, before));
  }

  static ofNode(stored: StoredReading, sight: NodeSight): NewestView<NodeSight> {
    return new NewestView<NodeSight>(stored, JSON.stringify(sight));
  }

  get sight(): Sight {
    return typeof this.content === 'string' ? (JSON.parse(this.content) as Sight) : this.content;
  }

  /** From the arrival of the first reading with this content to the beginning of the last. */
  get unchanged(): Period {
    return { from: this.firstAt, to: this.askedAt };
  }

  /** The same view, confirmed by a later reading. */
  confirmedAt(lastAt: Instant, askedAt?: Instant): NewestView<Sight> {
    const { readingId, digest, firstAt } = this;
    return new NewestView<Sight>({ readingId, digest, firstAt, lastAt, askedAt }, this.content);
  }
}
