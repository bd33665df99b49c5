import { Injectable } from '@nestjs/common';
import { Job } from '../changes/engine/records/job.entity.ts';
import { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { SshCredential } from '../inventory/hosts/ssh-credential.entity.ts';
import { chunksOf } from '../kernel/chunks.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import { marks, plainRows, rowsWhere } from '../platform/database/rows.ts';
import type { Votes } from '../votes/rules/vote-state.ts';
import { InstanceStateRow, VoteStateRow } from '../votes/store/vote.entity.ts';
import { REFUSALS, type LoginFacts, type Reachability } from './rules/access.ts';

const REFUSES = REFUSALS.map((code) => `findings LIKE '%"${code}"%'`).join(' OR ');
const ANSWERS = `(findings NOT LIKE '%"no_fresh_node_view"%' OR ${REFUSES})`;
const IS_SILENT = `NOT ${ANSWERS} AND findings LIKE '%"node_unreachable"%'`;

const LACKS_TUNNEL = `(findings LIKE '%"tunnel_absent"%' OR findings LIKE '%"tunnel_server_unreachable"%')`;

/** The vote states of the clusters whose nodes all have tunnels. */
const CALLING_IN = `tunnels t JOIN nodes n ON n.via = t.id JOIN vote_states v ON v.cluster_id = n.cluster_id
  WHERE NOT EXISTS (SELECT 1 FROM nodes other LEFT JOIN tunnels its ON its.id = other.via
    WHERE other.cluster_id = n.cluster_id AND its.id IS NULL)`;

/** Limits how many different statements are prepared. */
const AT_ONCE = 50;

const inChunks = async <Row>(ids: readonly string[], read: (some: string[]) => Promise<Row[]>): Promise<Row[]> => {
  const rows: Row[] = [];
  for (const some of chunksOf([...new Set(ids)], AT_ONCE)) rows.push(...(await read(some)));
  return rows;
};

/** A cluster, or all clusters of an arbiter. */
export interface CertificateOwner {
  readonly column: 'id' | 'arbiter_id';
  readonly id: string;
}

/** The methods take no scope, because callers have found the cluster or the arbiter before. */
@Injectable()
export class DiagnosisStore {
  async votes(session: Session, clusterIds: readonly string[]): Promise<Map<string, VoteStateRow>> {
    const rows = await inChunks(clusterIds, (clusterId) => rowsWhere(session, VoteStateRow, { clusterId }));
    return new Map(rows.map((row) => [row.clusterId, row]));
  }

  /** The ids of the clusters whose vote is not ok and has no sighting yet, and of those with one whose vote has changed since then. */
  async unwell(session: Session, since: Instant): Promise<string[]> {
    const sighted = 'EXISTS (SELECT 1 FROM sightings s WHERE s.cluster_id = v.cluster_id AND s.open_key IS NOT NULL)';
    const sql = `SELECT cluster_id FROM vote_states v WHERE state IN ('at-risk', 'lost', 'unknown') AND NOT ${sighted}
      UNION SELECT cluster_id FROM vote_states v WHERE judged_at >= ? AND ${sighted}`;
    return (await plainRows<{ cluster_id: string }>(session, sql, [since])).map((row) => row.cluster_id);
  }

  async instances(session: Session, ids: readonly string[]): Promise<Map<string, QnetdInstance>> {
    const rows = await inChunks(ids, (id) => rowsWhere(session, QnetdInstance, { id }));
    return new Map(rows.map((row) => [row.id, row]));
  }

  failingInstances(session: Session, arbiterId: string): Promise<InstanceStateRow[]> {
    return rowsWhere(session, InstanceStateRow, { arbiterId, state: ['degraded', 'unreachable'] });
  }

  job(session: Session, id: string): Promise<Pick<Job, 'kind' | 'state' | 'finding'> | null> {
    return session.manager.findOne(Job, {
      select: { id: true, kind: true, state: true, finding: true },
      where: { id },
    });
  }

  async login(session: Session, credentialId: string): Promise<LoginFacts | null> {
    const credential = await session.manager.findOneBy(SshCredential, { id: credentialId });
    return credential && { user: credential.user, publicKey: credential.publicKey };
  }

  async isVoteMissingAt(session: Session, arbiterId: string): Promise<boolean> {
    const sql = `SELECT c.id FROM clusters c JOIN vote_states v ON v.cluster_id = c.id
      WHERE c.arbiter_id = ? AND v.presence = 'absent' LIMIT 1`;
    return (await plainRows(session, sql, [arbiterId])).length > 0;
  }

  /** Whether a node uses a certificate that has not expired `now`, but is not valid `at` that time. */
  async hasCertificateInvalidAt(
    session: Session,
    { column, id }: CertificateOwner,
    at: Instant,
    now: Instant,
  ): Promise<boolean> {
    const sql = `SELECT x.id FROM clusters c CROSS JOIN certificates x WHERE c.${column} = ? AND x.cluster_id = c.id
      AND x.state = 'installed' AND x.not_after >= ? AND (x.not_before > ? OR x.not_after < ?) LIMIT 1`;
    return (await plainRows(session, sql, [id, now, at, at])).length > 0;
  }

  /** Whether the nodes of some cluster are known to count no vote of the arbiter, and none are known to count one. */
  async givesNoVotes(session: Session, arbiterId: string): Promise<boolean> {
    const sql = `SELECT v.votes FROM clusters c JOIN vote_states v ON v.cluster_id = c.id WHERE c.arbiter_id = ?`;
    const rows = await plainRows<{ votes: string | null }>(session, sql, [arbiterId]);
    const counted = rows.flatMap(({ votes }) => (JSON.parse(votes ?? 'null') as Votes | null)?.qdevice ?? []);
    return counted.length > 0 && counted.every((votes) => votes === 0);
  }

  /** The names of the standbys whose host key has answered at the address of these arbiters, by the id of the arbiter. */
  async standbysInPlaceOf(session: Session, arbiterIds: readonly string[]): Promise<Map<string, string>> {
    const sql = `SELECT a.id, s.name FROM arbiters a JOIN arbiters s ON s.standby_for = a.id
      JOIN host_keys k ON k.id = a.host_key_id JOIN host_keys sk ON sk.id = s.host_key_id
      WHERE sk.status = 'confirmed' AND sk.fingerprint = k.changed_to`;
    const rows = await inChunks(arbiterIds, (ids) =>
      plainRows<{ id: string; name: string }>(session, `${sql} AND a.id IN (${marks(ids)})`, ids),
    );
    return new Map(rows.map(({ id, name }) => [id, name]));
  }

  /** The names of the jump hosts of these arbiters, by the id of the arbiter. */
  async jumpHostsOf(session: Session, arbiterIds: readonly string[]): Promise<Map<string, string>> {
    const sql = 'SELECT a.id, j.name FROM arbiters a JOIN jump_hosts j ON j.id = a.via';
    const rows = await inChunks(arbiterIds, (ids) =>
      plainRows<{ id: string; name: string }>(session, `${sql} WHERE a.id IN (${marks(ids)})`, ids),
    );
    return new Map(rows.map(({ id, name }) => [id, name]));
  }

  async callsIn(session: Session, clusterId: string): Promise<boolean> {
    const sql = 'SELECT t.id FROM nodes n JOIN tunnels t ON t.id = n.via WHERE n.cluster_id = ? LIMIT 1';
    return (await plainRows(session, sql, [clusterId])).length > 0;
  }

  async isTunnel(session: Session, routeId: string): Promise<boolean> {
    return (await plainRows(session, 'SELECT id FROM tunnels WHERE id = ?', [routeId])).length > 0;
  }

  /** Whether a node answers through its tunnel. */
  async hasWorkingTunnel(session: Session): Promise<boolean> {
    const sql = `SELECT t.id FROM ${CALLING_IN} AND ${ANSWERS} LIMIT 1`;
    return (await plainRows(session, sql, [])).length > 0;
  }

  /** Leaves out the sites that the arbiter has lost too. */
  async countCustomersWithoutTunnels(session: Session): Promise<number> {
    const sql = `SELECT COUNT(DISTINCT v.customer_id) AS customers FROM ${CALLING_IN}
      AND ${LACKS_TUNNEL} AND arbiter_vote <> 'none'`;
    const [row] = await plainRows<{ customers: number | string }>(session, sql, []);
    return Number(row?.customers);
  }

  /** Answered from an index, unlike `reachability`. */
  async hasKnownCluster(session: Session): Promise<boolean> {
    const sql = `SELECT cluster_id FROM vote_states WHERE state IN ('ok', 'at-risk', 'lost') LIMIT 1`;
    return (await plainRows(session, sql, [])).length > 0;
  }

  async reachability(session: Session): Promise<Reachability> {
    const sql = `SELECT COUNT(*) AS clusters,
        COUNT(CASE WHEN state <> 'unknown' THEN 1 END) AS known,
        COUNT(CASE WHEN ${IS_SILENT} THEN 1 END) AS silent,
        COUNT(DISTINCT CASE WHEN ${IS_SILENT} THEN customer_id END) AS customers,
        COUNT(CASE WHEN ${IS_SILENT} AND ${LACKS_TUNNEL} THEN 1 END) AS uncalled,
        COUNT(CASE WHEN ${IS_SILENT} AND ${LACKS_TUNNEL} AND arbiter_vote = 'ack' THEN 1 END) AS voted,
        COUNT(CASE WHEN ${ANSWERS} THEN 1 END) AS answering,
        (SELECT COUNT(DISTINCT arbiter_id) FROM instance_states WHERE state <> 'unreachable' OR ${REFUSES}) AS arbiters
      FROM vote_states`;
    const [row = {}] = await plainRows<Record<string, number | string>>(session, sql, []);
    return {
      clusters: Number(row['clusters']),
      knownClusters: Number(row['known']),
      silentClusters: Number(row['silent']),
      silentCustomers: Number(row['customers']),
      withoutTunnel: Number(row['uncalled']),
      votedWithoutTunnel: Number(row['voted']),
      answeringClusters: Number(row['answering']),
      answeringArbiters: Number(row['arbiters']),
    };
  }
}
