import { Injectable } from '@nestjs/common';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { eachRow } from '../../platform/database/each-row.ts';
import { plainRows } from '../../platform/database/rows.ts';
import type { MeasuredCluster, ClusterLines } from '../rules/lines/line.ts';

export interface WatchedCluster extends Omit<MeasuredCluster, 'nodes'> {
  readonly id: string;
  readonly name: string;
  readonly instanceId: string;
  readonly nodeIds: readonly number[];
}

type NodeRow = Record<'id' | 'name' | 'customer_id' | 'instance_id', string> & {
  readonly lines: string | null;
  readonly node_id: number | string;
  readonly way_in: string | null;
};

const NODES = `SELECT c.id, c.name, c.customer_id, c.instance_id, v.lines, n.node_id, n.way_in
  FROM clusters c JOIN vote_states v ON v.cluster_id = c.id JOIN nodes n ON n.cluster_id = c.id
  WHERE c.arbiter_id = ? AND c.state = 'onboarded' AND n.node_id IS NOT NULL`;

/** The `||` keeps SQLite from going through all jobs of the arbiter. */
const DISTURBED = `SELECT COALESCE(cluster_id, instance_id, arbiter_id) AS id FROM jobs
    WHERE arbiter_id || '' = ? AND (state = 'running' OR ended_at >= ?)
  UNION SELECT instance_id FROM instance_states WHERE arbiter_id = ? AND since >= ?`;

/** The alerts of the cluster are evaluated again. */
const PUT = 'UPDATE vote_states SET lines = ?, evaluate_at = ? WHERE cluster_id = ?';

export const linesFrom = (text: string | null): ClusterLines | null =>
  text === null ? null : (JSON.parse(text) as ClusterLines);

/** The lines of all customers' clusters. They are stored with the state of the vote, and deleted with it. */
@Injectable()
export class LinesStore {
  async clustersAt(session: Session, arbiterId: string): Promise<WatchedCluster[]> {
    const rows = await plainRows<NodeRow>(session, NODES, [arbiterId]);
    return [...Map.groupBy(rows, ({ id }) => id).values()].flatMap((nodes) =>
      nodes.slice(0, 1).map((first) => ({
        id: first.id,
        name: first.name,
        customerId: first.customer_id,
        instanceId: first.instance_id,
        nodeIds: nodes.map((node) => Number(node.node_id)),
        isBehindOneRouter: nodes.every((node) => node.way_in !== null && node.way_in === first.way_in),
        stored: linesFrom(first.lines),
      })),
    );
  }

  /** The ids of the arbiter, its instances and its clusters on which a job has run since then, and of the instances whose state has changed. */
  async disturbedSince(session: Session, arbiterId: string, since: Instant): Promise<ReadonlySet<string>> {
    const rows = await plainRows<{ id: string }>(session, DISTURBED, [arbiterId, since, arbiterId, since]);
    return new Set(rows.map(({ id }) => id));
  }

  put(tx: Transaction, byCluster: ReadonlyMap<string, ClusterLines>, now: Instant): Promise<void> {
    const rows = [...byCluster].map(([clusterId, lines]) => [JSON.stringify(lines), now, clusterId]);
    return eachRow(tx, PUT, rows);
  }
}
