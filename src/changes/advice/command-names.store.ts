import { Injectable } from '@nestjs/common';
import { chunksOf } from '../../kernel/chunks.ts';
import { covers, type Scope } from '../../kernel/scope.ts';
import type { Session } from '../../platform/database/database.ts';
import { marks, plainRows } from '../../platform/database/rows.ts';
import type { NamedNode } from './rules/node-names.ts';

/* A name is only offered if the command would find nothing else by it. */
const CUSTOMERS = `SELECT id, name, id AS owner FROM customers AS one
  WHERE NOT EXISTS (SELECT 1 FROM customers WHERE folded_name = one.folded_name AND id <> one.id)`;
const CLUSTERS = `SELECT one.id, customer.name || '/' || one.name AS name, one.customer_id AS owner
  FROM clusters AS one JOIN customers AS customer ON customer.id = one.customer_id
  WHERE NOT EXISTS (SELECT 1 FROM clusters AS other JOIN customers AS its ON its.id = other.customer_id
    WHERE other.folded_name = one.folded_name AND its.folded_name = customer.folded_name AND other.id <> one.id)`;
const ARBITERS = `SELECT id, name, NULL AS owner FROM arbiters AS one
  WHERE NOT EXISTS (SELECT 1 FROM clusters WHERE folded_name = LOWER(one.name))`;

const OPEN = `('queued', 'running', 'frozen')`;
/** A job goes by the name of its target, as long as it is the only open job of that target. */
const JOB_TARGETS = `SELECT id, COALESCE(cluster_id, arbiter_id) AS name, customer_id AS owner FROM jobs AS one
  WHERE state IN ${OPEN} AND NOT EXISTS (SELECT 1 FROM jobs WHERE state IN ${OPEN} AND id <> one.id
    AND COALESCE(cluster_id, arbiter_id) = COALESCE(one.cluster_id, one.arbiter_id))`;

const NODES = `SELECT cluster_id AS id, id AS "hostId", address, node_id AS "nodeId", name, customer_id AS owner FROM nodes`;

type NamedRow = { id: string; name: string; owner: string | null };
type NodeRow = Required<NamedNode> & Omit<NamedRow, 'name'>;

/** Limits how many different statements are prepared. */
const AT_ONCE = 50;

const rowsOf = async <Row extends NamedRow | NodeRow>(
  session: Session,
  scope: Scope,
  query: string,
  ids: readonly string[],
): Promise<Row[]> => {
  const rows: Row[] = [];
  for (const some of chunksOf(ids, AT_ONCE)) {
    rows.push(
      ...(await plainRows<Row>(session, `SELECT * FROM (${query}) AS named WHERE id IN (${marks(some)})`, some)),
    );
  }
  return rows.filter(({ owner }) => covers(scope, owner));
};

/** The names that people use instead of ids and addresses. */
@Injectable()
export class CommandNamesStore {
  /** What to type for each of these customers, clusters, arbiters and jobs, as far as a name will do. */
  async of(session: Session, scope: Scope, ids: readonly string[]): Promise<Map<string, string>> {
    const jobs = await rowsOf<NamedRow>(session, scope, JOB_TARGETS, ids);
    const all = [...new Set([...ids, ...jobs.map(({ name: targetId }) => targetId)])];
    const names = new Map<string, string>();
    for (const query of [CUSTOMERS, CLUSTERS, ARBITERS])
      for (const { id, name } of await rowsOf<NamedRow>(session, scope, query, all)) names.set(id, name);
    for (const { id, name: targetId } of jobs) names.set(id, names.get(targetId) ?? id);
    return names;
  }

  /** By the id of their cluster. */
  async nodesOf(
    session: Session,
    scope: Scope,
    clusterIds: readonly string[],
  ): Promise<ReadonlyMap<string | null, NodeRow[]>> {
    return Map.groupBy(await rowsOf<NodeRow>(session, scope, NODES, clusterIds), ({ id }) => id);
  }
}
