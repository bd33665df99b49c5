import { Injectable } from '@nestjs/common';
import type { HostRef } from '../../inventory/hosts/reach-hosts.ts';
import type { Session } from '../../platform/database/database.ts';
import { plainRows } from '../../platform/database/plain-rows.ts';

/** A node or an arbiter that a credential logs in to. */
export interface KeyUser extends HostRef {
  /** Its cluster, or the arbiter itself. The hosts of one group may share their authorized_keys. */
  readonly groupId: string;
}

const HOSTS = `WITH hosts AS (
  SELECT id, cluster_id AS group_id, customer_id, address, ssh_port, via, credential_id, host_key_id FROM nodes
  UNION ALL SELECT id, id, NULL, address, ssh_port, via, credential_id, host_key_id FROM arbiters)`;

const USERS = `${HOSTS} SELECT id, group_id AS "groupId", customer_id AS "customerId", address, via,
  CAST(ssh_port AS integer) AS "sshPort", credential_id AS "credentialId", host_key_id AS "hostKeyId" FROM hosts WHERE credential_id = ? ORDER BY id`;

/** Machines are compared by host key, because one may be registered twice. */
const NEEDING = `${HOSTS}, machines AS (SELECT h.*, k.fingerprint FROM hosts h JOIN host_keys k ON k.id = h.host_key_id)
  SELECT DISTINCT group_id AS id FROM machines WHERE fingerprint IN (SELECT fingerprint FROM machines
    WHERE credential_id IN (SELECT id FROM ssh_credentials WHERE fingerprint = ? AND login_user = ?))`;

@Injectable()
export class KeyUsersStore {
  of(session: Session, credentialId: string): Promise<KeyUser[]> {
    return plainRows<Omit<KeyUser, 'confirmedKey' | 'withOtherKey'>>(session, USERS, [credentialId]);
  }

  /** The groups in which some credential logs in with this key. */
  async groupsNeeding(session: Session, fingerprint: string, user: string): Promise<Set<string>> {
    const rows = await plainRows<{ id: string }>(session, NEEDING, [fingerprint, user]);
    return new Set(rows.map(({ id }) => id));
  }
}
