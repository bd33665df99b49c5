import { Injectable } from '@nestjs/common';
import { warning, type Finding } from '../../kernel/finding.ts';
import { customerOf, type Scope } from '../../kernel/scope.ts';
import type { Session } from '../../platform/database/database.ts';
import { marks, plainRows } from '../../platform/database/rows.ts';

type Sighting = { readonly address: string; readonly fingerprint: string | null; readonly cluster_id: string | null };

type HostSeen = Omit<Sighting, 'cluster_id'>;

type Pair = Readonly<Record<'fingerprint' | 'cluster_id', string>>;

/** A host that is also a node of another cluster. */
type SharedHost = Readonly<Record<'address' | 'clusterId' | 'clusterName' | 'customerId' | 'customerName', string>>;

const SPARE_ROWS = 20;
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

  /** The same for a cluster that is about to be registered. The warnings name another cluster only if it seems to be this one. */
  async ofHosts(session: Session, scope: Scope, keys: readonly HostSeen[], name: string): Promise<Finding[]> {
    const nodes = keys.map((key) => ({ ...key, cluster_id: null }));
    const shared = nodes.flatMap(await this.lookUp(session, scope, nodes));
    if (shared.length === 0) return [];
    const clusterId = await this.sameCluster(session, scope, keys, name);
    return shared.map(({ subject }) =>
      warning(
        'node_in_two_clusters',
        subject,
        clusterId ? { reason: 'same-host-key', clusterId } : { reason: 'clone' },
      ),
    );
  }

  /**
   * The hosts of this cluster that an onboarded one of any customer has too. The address counts as well, because clones share keys. The
   * route does not, because several can lead to one host.
   */
  onboardedElsewhere(session: Session, clusterId: string): Promise<SharedHost[]> {
    const sql = `SELECT n.address, c.id AS "clusterId", c.name AS "clusterName", u.id AS "customerId", u.name AS "customerName"
      FROM ${NODE_KEYS}
      JOIN host_keys ok ON ok.fingerprint = k.fingerprint AND ok.address = k.address AND ok.port = k.port
      JOIN nodes o ON o.host_key_id = ok.id AND o.cluster_id <> n.cluster_id
      JOIN clusters c ON c.id = o.cluster_id AND c.state = 'onboarded'
      JOIN customers u ON u.id = c.customer_id
      WHERE n.cluster_id = ? ORDER BY n.position`;
    return plainRows<SharedHost>(session, sql, [clusterId]);
  }

  /** Clones share keys, so the cluster also needs this name, or a node with the key at the same address. */
  private async sameCluster(session: Session, scope: Scope, keys: readonly HostSeen[], name: string) {
    const sql = `SELECT n.cluster_id FROM ${NODE_KEYS} JOIN clusters c ON c.id = n.cluster_id
      WHERE (CAST(? AS varchar) IS NULL OR n.customer_id = ?)
      AND (${keys.map(() => '(k.fingerprint = ? AND (n.address = ? OR c.name = ?))').join(' OR ')})
      ORDER BY n.cluster_id LIMIT 1`;
    const values = keys.flatMap(({ fingerprint, address }) => [fingerprint ?? '', address, name]);
    const [row] = await plainRows<Pick<Pair, 'cluster_id'>>(session, sql, [
      customerOf(scope),
      customerOf(scope),
      ...values,
    ]);
    return row?.cluster_id;
  }

  /** At least two clusters for each key that several share, but not all: thousands of cloned hosts may share one. */
  private async clustersWith(session: Session, scope: Scope, keys: readonly string[]): Promise<Map<string, Pair[]>> {
    if (keys.length === 0) return new Map();
    const sql = `SELECT DISTINCT k.fingerprint, n.cluster_id FROM ${NODE_KEYS}
      WHERE (CAST(? AS varchar) IS NULL OR n.customer_id = ?) AND k.fingerprint IN (${marks(keys)}) LIMIT ?`;
    const limit = 2 * keys.length + SPARE_ROWS;
    const rows = await plainRows<Pair>(session, sql, [customerOf(scope), customerOf(scope), ...keys, limit]);
    const found = Map.groupBy(
      rows.toSorted((a, b) => a.cluster_id.localeCompare(b.cluster_id)),
      (row) => row.fingerprint,
    );
    if (rows.length < limit) return found;
    const open = keys.filter((key) => (found.get(key)?.length ?? 0) < 2);
    return new Map([...found, ...(await this.clustersWith(session, scope, open))]);
  }

  private async lookUp(session: Session, scope: Scope, nodes: readonly Sighting[]) {
    const keys = [...new Set(nodes.map(({ fingerprint }) => fingerprint ?? ''))];
    const clustersOf = await this.clustersWith(session, scope, keys);
    return ({ address, fingerprint, cluster_id }: Sighting): Finding[] => {
      const clusterId = clustersOf.get(fingerprint ?? '')?.find((other) => other.cluster_id !== cluster_id)?.cluster_id;
      if (clusterId === undefined) return [];
      return [warning('node_in_two_clusters', address, { reason: 'same-host-key', clusterId })];
    };
  }
}
