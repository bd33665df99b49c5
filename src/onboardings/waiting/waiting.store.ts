import { Injectable } from '@nestjs/common';
import type { Session } from '../../platform/database/database.ts';
import { plainRows } from '../../platform/database/rows.ts';
import type { RecordedNode } from './rules/holds.ts';

const NODES = `SELECT c.id AS "clusterId", c.name AS "clusterName", c.state, n.via, k.fingerprint
  FROM clusters c JOIN nodes n ON n.cluster_id = c.id JOIN host_keys k ON k.id = n.host_key_id WHERE c.customer_id = ?`;

const WITH_VOTE = `SELECT n.via FROM nodes n JOIN clusters c ON c.id = n.cluster_id
  WHERE c.state = 'onboarded' AND n.via IN (SELECT id FROM tunnels WHERE waits_until IS NOT NULL)`;

export type NodeOnRecord = RecordedNode & { readonly state: 'registered' | 'onboarded' };

@Injectable()
export class WaitingStore {
  /** The tunnels that are still marked as waiting, although their clusters have the vote. */
  async withVote(session: Session): Promise<string[]> {
    return (await plainRows<{ via: string }>(session, WITH_VOTE, [])).map(({ via }) => via);
  }

  /** Callers have checked the scope. */
  nodesOf(session: Session, customerId: string): Promise<NodeOnRecord[]> {
    return plainRows<{ [Field in keyof NodeOnRecord]: NodeOnRecord[Field] }>(session, NODES, [customerId]);
  }
}
