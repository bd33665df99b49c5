import { Injectable } from '@nestjs/common';
import { conflict } from '../../kernel/refusal.ts';
import type { Session } from '../../platform/database/database.ts';
import type { Arbiter } from './arbiter.entity.ts';
import { ArbitersStore } from './arbiters.store.ts';
import { DependenciesStore } from './dependencies.store.ts';
import { hasSeparateVoteAddress, voteAddressOf } from './rules/vote-address.ts';

/**
 * Keeps two machines from being recorded for one vote address, because nodes could not tell their qnetds apart (invariant 32). At an SSH
 * address, the host key shows that.
 */
@Injectable()
export class CheckVoteAddress {
  constructor(
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
  ) {}

  /** @throws a refusal if another entry has the same vote address */
  async requireUnshared(session: Session, entry: Arbiter): Promise<void> {
    const address = voteAddressOf(entry);
    const isSeparate = hasSeparateVoteAddress(entry);
    const other = (await this.arbiters.all(session)).find(
      (one) => one.id !== entry.id && voteAddressOf(one) === address && (isSeparate || hasSeparateVoteAddress(one)),
    );
    if (other) throw conflict('vote_address_taken', { address, holder: `the arbiter "${other.name}"` });
  }

  /** @throws a refusal also if a cluster has that address for a former host */
  async requireFree(session: Session, entry: Arbiter): Promise<void> {
    await this.requireUnshared(session, entry);
    if (!hasSeparateVoteAddress(entry)) return;
    const { address, hostKey } = await this.dependencies.machineOf(session, entry);
    const need = (await this.dependencies.needs(session)).find(
      ({ dependency }) => dependency.address === address && dependency.hostKey !== hostKey,
    );
    if (need)
      throw conflict('vote_address_taken', { address, holder: `a host that "${need.cluster.name}" still needs` });
  }
}
