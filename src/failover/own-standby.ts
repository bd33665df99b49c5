import { Injectable } from '@nestjs/common';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { isLoopback } from '../inventory/arbiters/rules/vote-address.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import { Database } from '../platform/database/database.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import { copyStatusOf, noCopy, type CopyStatus } from './rules/copy-status.ts';
import { StandbyCopiesStore, type StandbyCopy } from './standby-copies.store.ts';

/** Umpire's own server as an arbiter, and the standby that has a copy of Umpire. */
export interface ServerPair {
  readonly arbiter: Arbiter;
  readonly standby: Arbiter;
  readonly copy: StandbyCopy;
}

/** Finds the server that can replace the one on which Umpire runs. */
@Injectable()
export class OwnStandby {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly copies: StandbyCopiesStore,
    private readonly tests: ArbiterTestsStore,
    private readonly reach: ReachHosts,
  ) {}

  /** @returns null unless Umpire's own server is an arbiter */
  async localArbiter(): Promise<Arbiter | null> {
    const all = await this.arbiters.all(this.database.read);
    const isLocal = ({ address, via, voteAddress, standbyFor }: Arbiter): boolean =>
      isLoopback(address) && via === null && voteAddress !== null && standbyFor === null;
    return all.find(isLocal) ?? null;
  }

  async pair(): Promise<ServerPair | null> {
    const arbiter = await this.localArbiter();
    const standby = arbiter && (await this.arbiters.standbyOf(this.database.read, arbiter.id));
    const copy = standby && (await this.copies.find(this.database.read, standby.id));
    return copy && { arbiter, standby, copy };
  }

  /** How the standby names this server. Its host key tells it from the servers that had this database before. */
  async serverId(arbiter: Arbiter): Promise<string> {
    return sha256((await this.reach.confirmedKeyOf(arbiter)) ?? '').slice(0, 16);
  }

  qnetdsOf({ id }: Arbiter): Promise<QnetdInstance[]> {
    return this.arbiters.preparedOf(this.database.read, id);
  }

  /** @returns null unless Umpire's own server is an arbiter */
  async status(): Promise<CopyStatus | null> {
    const arbiter = await this.localArbiter();
    if (!arbiter) return null;
    const instances = await this.qnetdsOf(arbiter);
    const pair = await this.pair();
    if (!pair) return noCopy(instances.length);
    const results = (await this.tests.of(this.database.read, instances)).filter(({ kind }) => kind === 'sync-standby');
    const byInstance = new Map(results.map((test) => [test.instanceId, test]));
    return copyStatusOf({ ...pair, tests: instances.map(({ id }) => byInstance.get(id) ?? null) });
  }
}
