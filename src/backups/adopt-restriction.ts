import { Injectable } from '@nestjs/common';
import { Restrictions } from '../inventory/clusters/restrictions.ts';
import { Installation } from '../inventory/hosts/installation.ts';
import { PermitsStore } from '../inventory/permits/permits.store.ts';
import { Signers } from '../inventory/permits/signers.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import type { Comparison } from './adopt-arbiters.ts';
import { aboutCluster, adopted } from './rules/differences.ts';
import { droppedAmong, restrictionAmong } from './rules/restriction.ts';
import type { SeenCluster } from './survey-hosts.ts';

/** Makes the record of a cluster say whether its nodes are restricted, and for which signers. Removes the signers that they have dropped (invariant 43). */
@Injectable()
export class AdoptRestriction {
  constructor(
    private readonly restrictions: Restrictions,
    private readonly installation: Installation,
    private readonly permits: PermitsStore,
    private readonly signers: Signers,
  ) {}

  async run(
    { cluster: { id, name, customerId, restriction: recorded }, fullName, access }: SeenCluster,
    { adopt }: Comparison,
  ): Promise<void> {
    const owner = { installation: await this.installation.id(), customerId };
    const restriction = restrictionAmong(access, owner);
    if (restriction === undefined) return;
    const what = restriction
      ? `It is restricted, and its nodes accept access windows from these keys: ${restriction.signers.join(', ')}.`
      : 'Its restriction was lifted.';
    await adopt(fullName, async (tx): Promise<Finding[]> => {
      const dropped = droppedAmong(await this.permits.holdSigners(tx), access, recorded, owner);
      for (const signer of dropped) await this.signers.delete(tx, THE_SERVICE, signer);
      const isChanged = await this.restrictions.store(tx, THE_SERVICE, id, restriction);
      return [
        ...(isChanged ? [adopted(name, what)] : []),
        ...dropped.map((one) => warning('restore_signer_removed', name, { signer: one.name, key: one.fingerprint })),
      ].map((finding) => aboutCluster(fullName, finding));
    });
  }
}
