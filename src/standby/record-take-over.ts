import { readFile } from 'node:fs/promises';
import { Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { OwnStandby } from '../failover/own-standby.ts';
import { ReplaceHost } from '../failover/replace-host.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { HostKeys } from '../inventory/hosts/host-keys.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import { TOOK_OVER_MARK } from '../kernel/standby-copy.ts';
import { Database } from '../platform/database/database.ts';

/**
 * At the first start after a take-over, the records still name the first server. This corrects them before any host is read, which would
 * open an incident about that server. The comparison with the hosts then does the rest, as after any promotion.
 */
@Injectable()
export class RecordTakeOver implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly own: OwnStandby,
    private readonly arbiters: ArbitersStore,
    private readonly hostKeys: HostKeys,
    private readonly reach: ReachHosts,
    private readonly replace: ReplaceHost,
  ) {}

  /** If it fails, Umpire must start all the same. The comparison then says what to do. */
  async onModuleInit(): Promise<void> {
    await this.record().catch((thrown: unknown) => new Logger('standby').error(thrown));
  }

  private async record(): Promise<void> {
    const replaced = await readFile(TOOK_OVER_MARK, 'utf8').catch(() => null);
    const arbiter = replaced === null ? null : await this.own.localArbiter();
    if (!arbiter || replaced?.trim() !== (await this.own.serverId(arbiter))) return;
    const standby = await this.arbiters.standbyOf(this.database.read, arbiter.id);
    if (standby) await this.replace.recordPromotion(arbiter, await this.overLoopback(standby, arbiter), true);
  }

  /** A server may not reach itself at its outside address, whose SSH port may also be a forwarded one. */
  private async overLoopback(standby: Arbiter, { address, sshPort }: Arbiter): Promise<Arbiter> {
    const key = await this.reach.confirmedKeyOf(standby);
    for (const port of new Set([standby.sshPort, sshPort, 22]))
      if ((await this.hostKeys.read({ customerId: null, address, port, via: null }, 'provider')) === key)
        return { ...standby, address, sshPort: port, via: null };
    return standby;
  }
}
