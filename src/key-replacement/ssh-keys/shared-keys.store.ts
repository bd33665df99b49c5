import { Injectable } from '@nestjs/common';
import { SshCredential } from '../../inventory/hosts/ssh-credential.entity.ts';
import type { Session } from '../../platform/database/database.ts';
import { plainRows } from '../../platform/database/rows.ts';
import { sharedUnasked, type CustomerKeyUse, type KeyUse } from './rules/shared-keys.ts';

const USES = `SELECT h.credential_id AS "credentialId", h.customer_id AS "customerId", c.name AS "customerName"
  FROM (SELECT credential_id, customer_id FROM nodes UNION SELECT credential_id, customer_id FROM jump_hosts
    UNION SELECT credential_id, NULL FROM arbiters) h LEFT JOIN customers c ON c.id = h.customer_id`;

/** Takes no scope, because it compares customers. Only the provider may see the result. */
@Injectable()
export class SharedKeysStore {
  async unasked(session: Session): Promise<CustomerKeyUse[]> {
    const uses = await plainRows<Omit<KeyUse, 'fingerprints' | 'isShared'>>(session, USES, []);
    const select = { id: true, fingerprint: true, rotation: true, isShared: true } as const;
    const byCredential = Map.groupBy(uses, ({ credentialId }) => credentialId);
    return sharedUnasked(
      (await session.manager.find(SshCredential, { select })).flatMap(({ id, fingerprint, rotation, isShared }) => {
        const fingerprints = rotation ? [fingerprint, rotation.fingerprint] : [fingerprint];
        return (byCredential.get(id) ?? []).map((use) => ({ ...use, fingerprints, isShared }));
      }),
    );
  }
}
