import { setImmediate as nextTurn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { GuestsStore, type StoredTally } from '../../guests/guests.store.ts';
import { NO_GUESTS, tallyNow, type Tally } from '../../guests/rules/protection.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { FindExposed } from './find-exposed.ts';

export interface ClusterGuests extends Tally, Omit<StoredTally, 'isProxmox' | 'stored'> {
  /** After the loss of any one node; null if that is unknown. */
  readonly keepsQuorum: boolean | null;
}

/** Whether the guests of each onboarded cluster are protected, by the stored evidence and votes. No host is contacted. */
@Injectable()
export class FindGuestExposure {
  constructor(
    private readonly database: Database,
    private readonly exposed: FindExposed,
    private readonly guests: GuestsStore,
    private readonly clock: Clock,
  ) {}

  /** @returns in the order of their ids */
  async run(scope: Scope): Promise<ClusterGuests[]> {
    const exposures = new Map((await this.exposed.run(scope)).map((one) => [one.clusterId, one.exposure]));
    const all: ClusterGuests[] = [];
    for (;;) {
      const page = await this.guests.tallies(this.database.read, scope, all.at(-1)?.clusterId ?? '');
      if (page.length === 0) return all;
      for (const { isProxmox, stored, ...cluster } of page) {
        const exposure = exposures.get(cluster.clusterId);
        const keepsQuorum = exposure === 'unknown' ? null : exposure === undefined;
        const tally: Tally = isProxmox
          ? tallyNow(stored, keepsQuorum, this.clock.now())
          : { verdict: 'not_applicable', counts: NO_GUESTS };
        all.push({ ...cluster, ...tally, keepsQuorum });
      }
      await nextTurn();
    }
  }
}
