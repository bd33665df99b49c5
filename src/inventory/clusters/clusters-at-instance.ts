import { customerOf, type Scope } from '../../kernel/scope.ts';
import type { Session } from '../../platform/database/database.ts';
import { plainRows, type PlainRow } from '../../platform/database/rows.ts';
import type { Cluster, Node } from './cluster.entity.ts';

/* Plain SQL, because these are read at nearly every check of a qnetd. */

/** The part of a cluster that matters to its qnetd instance. */
export interface ClusterAtInstance {
  readonly id: string;
  readonly name: string;
  readonly nodes: readonly Pick<Node, 'id' | 'clusterId' | 'customerId' | 'nodeId' | 'address' | 'wayIn'>[];
}

interface AtInstanceRow extends PlainRow {
  readonly id: string;
  readonly name: string;
  readonly customer_id: string;
  readonly host_id: string;
  /** PostgreSQL gives a 64-bit number as text. */
  readonly node_id: number | string | null;
  readonly address: string;
  readonly way_in: string | null;
}

const IN_SCOPE = 'c.instance_id = ? AND (CAST(? AS varchar) IS NULL OR c.customer_id = ?)';
const NAMES_AT_INSTANCE = `SELECT c.id, c.name FROM clusters c WHERE ${IN_SCOPE} ORDER BY c.id`;
const AT_INSTANCE = `SELECT c.id, c.name, c.customer_id, n.id AS host_id, n.node_id, n.address, n.way_in
  FROM clusters c JOIN nodes n ON n.cluster_id = c.id WHERE ${IN_SCOPE} ORDER BY c.id, n.position`;

export const clustersAtInstance = async (
  session: Session,
  scope: Scope,
  instanceId: string,
): Promise<ClusterAtInstance[]> => {
  const customerId = customerOf(scope);
  const rows = await plainRows<AtInstanceRow>(session, AT_INSTANCE, [instanceId, customerId, customerId]);
  return [...Map.groupBy(rows, (row) => row.id)].map(([id, ofOne]) => ({
    id,
    name: ofOne[0]?.name ?? '',
    nodes: ofOne.map(({ host_id, customer_id, node_id, address, way_in }) => ({
      id: host_id,
      clusterId: id,
      customerId: customer_id,
      address,
      wayIn: way_in,
      nodeId: node_id === null ? null : Number(node_id),
    })),
  }));
};

export const namesAtInstance = (
  session: Session,
  scope: Scope,
  instanceId: string,
): Promise<Pick<Cluster, 'id' | 'name'>[]> => {
  const customerId = customerOf(scope);
  return plainRows(session, NAMES_AT_INSTANCE, [instanceId, customerId, customerId]);
};
