import type { QnetdCluster } from '../corosync/tools/qnetd-tool.ts';
import type { InstanceSight } from './rules/instance-state.ts';
import type { Instant } from '../kernel/time.ts';
import type { NodeSight } from './raw-reading.ts';

export type AnySight = InstanceSight | NodeSight;

/** The stored reading behind a view. */
export interface StoredReading {
  readonly readingId: string;
  readonly digest: string;
  readonly lastAt: Instant;
}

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
  private readonly content: Sight | string;

  private constructor({ readingId, digest, lastAt }: StoredReading, content: Sight | string) {
    this.readingId = readingId;
    this.digest = digest;
    this.lastAt = lastAt;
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

  /** The same view, confirmed by a later reading. */
  confirmedAt(lastAt: Instant): NewestView<Sight> {
    const { readingId, digest } = this;
    return new NewestView<Sight>({ readingId, digest, lastAt }, this.content);
  }
}
