import { Injectable } from '@nestjs/common';
import { IsNull, Not } from 'typeorm';
import { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import type { Session } from '../../../platform/database/database.ts';
import { plainRows } from '../../../platform/database/rows.ts';

/** A host that a credential logs in to. */
export interface KeyUser extends HostRef {
  readonly kind: 'node' | 'arbiter' | 'jump-host';
  /** Its cluster, or else the host itself. The hosts of one group may share their authorized_keys. */
  readonly groupId: string;
}

const HOSTS = `WITH hosts AS (
  SELECT 'node' AS kind, id, cluster_id AS group_id, customer_id, address, ssh_port, via, credential_id, host_key_id FROM nodes
  UNION ALL SELECT 'arbiter', id, id, NULL, address, ssh_port, via, credential_id, host_key_id FROM arbiters
  UNION ALL SELECT 'jump-host', id, id, customer_id, address, ssh_port, NULL, credential_id, host_key_id FROM jump_hosts)`;

const USERS = `${HOSTS} SELECT kind, id, group_id AS "groupId", customer_id AS "customerId", address, via,
  CAST(ssh_port AS integer) AS "sshPort", credential_id AS "credentialId", host_key_id AS "hostKeyId" FROM hosts WHERE credential_id = ? ORDER BY id`;

/** Machines are compared by host key, because one may be registered twice. */
const MACHINES = `${HOSTS}, machines AS (SELECT h.*, k.fingerprint FROM hosts h JOIN host_keys k ON k.id = h.host_key_id)`;

const NEEDING = `${MACHINES} SELECT DISTINCT group_id AS id FROM machines WHERE fingerprint IN (SELECT fingerprint FROM machines
    WHERE credential_id IN (SELECT id FROM ssh_credentials WHERE fingerprint = ? AND login_user = ?))`;

const OTHERS = `${MACHINES} SELECT id FROM machines WHERE credential_id = ? AND group_id <> ?
  AND fingerprint IN (SELECT fingerprint FROM machines WHERE group_id = ?) LIMIT 1`;

const LAST_EVENT = `SELECT e.kind FROM nodes n JOIN clusters c ON c.id = n.cluster_id JOIN audit_events e ON e.customer_id = n.customer_id
  WHERE n.id = ? AND c.state = 'registered' AND (e.kind = 'node.key-removed' AND e.data LIKE '%' || n.id || '%'
    OR e.kind IN ('cluster.offboarded', 'cluster.device-removed') AND e.data LIKE '%' || c.id || '%')
  ORDER BY e.seq DESC LIMIT 1`;

@Injectable()
export class KeyUsersStore {
  of(session: Session, credentialId: string): Promise<KeyUser[]> {
    return plainRows<Omit<KeyUser, 'confirmedKey' | 'withOtherKey' | 'withNewLogin' | 'onMethods'>>(session, USERS, [
      credentialId,
    ]);
  }

  /** Whether the service logs in with this credential to a machine of the cluster on behalf of something else. */
  async isNeededByOthers(session: Session, credentialId: string, clusterId: string): Promise<boolean> {
    return (await plainRows(session, OTHERS, [credentialId, clusterId, clusterId])).length > 0;
  }

  isRestricted(session: Session, clusterId: string): Promise<boolean> {
    return session.manager.existsBy(Cluster, { id: clusterId, restriction: Not(IsNull()) });
  }

  /** Whether an off-boarding has removed the key from this node, and its cluster has not been onboarded since. */
  async wasLeft(session: Session, hostId: string): Promise<boolean> {
    const [last] = await plainRows<{ kind: string }>(session, LAST_EVENT, [hostId]);
    return last?.kind === 'node.key-removed';
  }

  /** The groups in which some credential logs in with this key. */
  async groupsNeeding(session: Session, fingerprint: string, user: string): Promise<Set<string>> {
    const rows = await plainRows<{ id: string }>(session, NEEDING, [fingerprint, user]);
    return new Set(rows.map(({ id }) => id));
  }
}
