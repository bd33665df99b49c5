import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { error } from '../../kernel/finding.ts';
import { QNETD_PORT } from '../../corosync/qnetd/nss.ts';
import type { Clock } from '../../kernel/time.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { isUniqueViolation } from '../../platform/database/constraint.ts';
import { Database } from '../../platform/database/database.ts';
import type { Caller } from '../../kernel/caller.ts';
import { invalid, conflict, forbidden } from '../../kernel/refusal.ts';
import type { Arbiter, QnetdInstance } from './arbiter.entity.ts';
import type { NewArbiter } from './arbiters.schema.ts';
import { ArbitersStore } from './arbiters.store.ts';
import { newInstance } from './ensure-instance.ts';

@Injectable()
export class RegisterArbiter {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** Only adds the entry. A `prepare-arbiter` job sets up the host. */
  async run(caller: Caller, asked: NewArbiter): Promise<{ arbiter: Arbiter; instances: QnetdInstance[] }> {
    if (caller.scope.kind === 'customer')
      throw forbidden(
        'forbidden',
        'Arbiters belong to the provider. Use a token that is not restricted to one customer.',
      );
    const credential = await this.hosts.findCredential(this.database.read, caller.scope, asked.credentialId);
    if (!credential || credential.customerId !== null) throw wrongCredential();
    const hostKey = await this.hostKeys.prepare(null, asked);
    const { name, address, sshPort, credentialId, isolation } = asked;
    const id = randomUUIDv7();
    const arbiter = {
      id,
      name,
      address: address.toLowerCase(),
      sshPort,
      credentialId,
      hostKeyId: hostKey.id,
      isolation,
      version: 1,
      createdAt: this.clock.now(),
    };
    // Each customer's own instance is created with their first cluster.
    const instances = isolation === 'shared' ? [newInstance(id, { customerId: null, port: QNETD_PORT })] : [];
    try {
      await this.database.write(async (tx) => {
        await this.hostKeys.insert(tx, caller.actor, hostKey);
        await this.arbiters.insert(tx, arbiter);
        for (const instance of instances) await this.arbiters.insertInstance(tx, instance);
        await this.audit.record(tx, caller.actor, null, {
          kind: 'arbiter.registered',
          data: { arbiterId: id, name, address: arbiter.address, credentialId },
        });
      });
    } catch (thrown) {
      if (!isUniqueViolation(thrown)) throw thrown;
      throw conflict('name_taken', `An arbiter named "${name}" already exists.`);
    }
    return { arbiter, instances };
  }
}

const wrongCredential = () => {
  const message = 'The provider has no such SSH credential. An arbiter cannot use a customer’s credential.';
  return invalid('credential_not_found', message, [error('credential_not_found', 'credentialId', message)]);
};
