import { Injectable } from '@nestjs/common';
import { warning, type Finding } from '../../kernel/finding.ts';
import { customerOf, type Scope } from '../../kernel/scope.ts';
import type { Session } from '../../platform/database/database.ts';
import { marks } from '../../platform/database/entity-rows.ts';
import { plainRows } from '../../platform/database/plain-rows.ts';
import { rowsAside } from '../../platform/database/reads-aside.ts';

type Sighting = { readonly address: string; readonly fingerprint: string | null; readonly cluster_id: string | null };

const NODE_KEYS = 'nodes n JOIN host_keys k ON k.id = n.host_key_id';

/** Finds nodes that are in more than one cluster. It compares host keys, because different customers use the same private addresses. */
@Injectable()
export class DuplicatesStore {
  /** @returns the warnings for each of these clusters; they mention only clusters within the scope */
  async ofClusters(session: Session, scope: Scope, ids: readonly string[]): Promise<(id: string) => Finding[]> {
    const sql = `SELECT n.cluster_id, n.address, k.fingerprint FROM ${NODE_KEYS} WHERE n.cluster_id IN (${marks(ids)}) ORDER BY n.position`;
    const nodes = ids.length > 0 ? await plainRows<Sighting>(session, sql, ids) : [];
    const warn = await this.lookUp(session, scope, nodes);
    return (id) => nodes.filter(({ cluster_id }) => cluster_id === id).flatMap(warn);
  }

  /** The same for hosts that are about to be registered. */
  async ofHosts(session: Session, scope: Scope, keys: readonly Omit<Sighting, 'cluster_id'>[]): Promise<Finding[]> {
    const nodes = keys.map((key) => ({ ...key, cluster_id: null }));
    return nodes.flatMap(await this.lookUp(session, scope, nodes));
  }

  /** Reads only the first and the last cluster of each key, because thousands of cloned hosts may share one. */
  private async lookUp(session: Session, scope: Scope, nodes: readonly Sighting[]) {
    const keys = [...new Set(nodes.map(({ fingerprint }) => fingerprint ?? ''))];
    const sql = `SELECT k.fingerprint, MIN(n.cluster_id) AS oldest, MAX(n.cluster_id) AS newest FROM ${NODE_KEYS}
      WHERE (CAST(? AS varchar) IS NULL OR n.customer_id = ?) AND k.fingerprint IN (${marks(keys)}) GROUP BY k.fingerprint`;
    const values = [customerOf(scope), customerOf(scope), ...keys];
    const rows =
      keys.length > 0 ? await rowsAside<Record<'fingerprint' | 'oldest' | 'newest', string>>(session, sql, values) : [];
    const clustersOf = new Map(rows.map(({ fingerprint, oldest, newest }) => [fingerprint, [oldest, newest]]));
    return ({ address, fingerprint, cluster_id }: Sighting): Finding[] => {
      const clusterId = clustersOf.get(fingerprint ?? '')?.find((id) => id !== cluster_id);
      if (clusterId === undefined) return [];
      const message = `${address} has the same SSH host key as a node of cluster ${clusterId}. If it is the same machine, keep only one entry. If it is a clone, give it a host key of its own.`;
      return [warning('node_in_two_clusters', address, message, { clusterId })];
    };
  }
}
