import type { Node } from '../../inventory/clusters/cluster.entity.ts';
import type { Instant } from '../../kernel/time.ts';
import type { RawReading } from './raw-reading.ts';
import type { QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';

/** Where a reading comes from: `arbiter` and `node` are read over SSH, `push` is reported by the agent on a node. */
export type Source = InstanceSource | NodeSource;

export interface InstanceSource {
  readonly kind: 'arbiter';
  readonly instanceId: string;
  readonly arbiterId: string;
}

export interface NodeSource {
  readonly kind: 'node' | 'push';
  readonly nodeId: string;
  readonly clusterId: string;
  readonly customerId: string;
  /** The registered address of the node. */
  readonly address: string;
}

export interface NewReading {
  readonly source: Source;
  /** When it arrived, by the service's clock. */
  readonly at: Instant;
  /** When the service asked for it; missing for the report of an agent. */
  readonly askedAt?: Instant;
  readonly raw: RawReading;
}

export const keyOf = (source: Source): string =>
  source.kind === 'arbiter' ? `arbiter ${source.instanceId}` : `${source.kind} ${source.nodeId}`;

export type NodeAtAddress = Pick<Node, 'id' | 'clusterId' | 'customerId' | 'address'>;

export const nodeSource = (node: NodeAtAddress, kind: NodeSource['kind'] = 'node'): NodeSource => {
  const { id: nodeId, clusterId, customerId, address } = node;
  return { kind, nodeId, clusterId, customerId, address };
};

export const instanceSource = ({ id, arbiterId }: Pick<QnetdInstance, 'id' | 'arbiterId'>): InstanceSource => ({
  kind: 'arbiter',
  instanceId: id,
  arbiterId,
});

/** A qnetd that the stock tools have set up has no record, so its readings are filed under the id of its arbiter. */
export const stockSource = (arbiterId: string): InstanceSource => instanceSource({ id: arbiterId, arbiterId });

export const isStock = ({ instanceId, arbiterId }: InstanceSource): boolean => instanceId === arbiterId;
