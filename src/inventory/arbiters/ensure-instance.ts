import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import { freePort, type InstanceIdentity } from '../../corosync/qnetd/instance-place.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { conflict } from '../../kernel/refusal.ts';
import type { Arbiter, QnetdInstance } from './arbiter.entity.ts';
import { ArbitersStore } from './arbiters.store.ts';

/** A new instance that is not running yet. */
export const newInstance = (arbiterId: string, { customerId, port }: InstanceIdentity): QnetdInstance => ({
  id: randomUUIDv7(),
  arbiterId,
  customerId,
  name: customerId === null ? 'shared' : String(port),
  port,
  state: 'unprepared',
  firewalled: false,
  admit: [],
  serviceAddresses: [],
  redirect: null,
  caId: null,
  serverCertificateId: null,
  formerHosts: [],
  jobId: null,
});

/** Creates qnetd instances for single customers. A `prepare-arbiter` job sets them up on the host. */
@Injectable()
export class EnsureInstance {
  constructor(
    private readonly arbiters: ArbitersStore,
    private readonly audit: AuditStore,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /**
   * The customer's own instance. If there is none yet, it is created with a free port.
   * @throws a problem: 409 `no_port_left`
   */
  async run(tx: Transaction, actor: Actor, arbiter: Arbiter, customerId: string): Promise<QnetdInstance> {
    // On PostgreSQL, where writers run in parallel, two requests could otherwise choose the same port.
    await this.arbiters.hold(tx, arbiter.id);
    const existing = await this.arbiters.instanceFor(tx, arbiter.id, customerId);
    if (existing) return existing;
    const instance = await this.draft(tx, arbiter, customerId);
    const { port } = instance;
    await this.arbiters.insertInstance(tx, instance);
    await this.audit.record(tx, actor, customerId, {
      kind: 'instance.created',
      data: { instanceId: instance.id, arbiterId: arbiter.id, port },
    });
    return instance;
  }

  /** The instance that `run` would create. @throws as `run` does */
  async draft(session: Session, arbiter: Arbiter, customerId: string): Promise<QnetdInstance> {
    if (arbiter.standbyFor !== null) throw isStandby(arbiter.name);
    const instances = await this.arbiters.instancesOf(session, EVERYTHING, arbiter.id);
    const taken = instances.map(({ port }) => port);
    const [first, last] = this.config.qnetdPorts;
    const port = freePort(this.config.qnetdPorts, taken);
    if (port === null) throw conflict('no_port_left', { arbiter: arbiter.name, first, last });
    return newInstance(arbiter.id, { customerId, port });
  }
}

export const isStandby = (name: string) => conflict('arbiter_is_standby', { name });
