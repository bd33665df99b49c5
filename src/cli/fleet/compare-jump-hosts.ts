import { nameKey } from '../onboarding/records.ts';
import type { Comparison } from './comparison.ts';
import type { Fleet } from './fleet-file.ts';

export const compareJumpHost = (fleet: Comparison, { name, customer, ...host }: Fleet['jumpHosts'][number]): void => {
  const { jumpHosts } = fleet.session.umpire;
  const what = `jump host ${name}`;
  const owner = customer === undefined ? undefined : fleet.named('customer', customer);
  const present = fleet.state.jumpHosts.find(
    (one) => nameKey(one.name) === nameKey(name) && one.customerId === (owner?.id ?? null),
  );
  if (present) {
    const change = fleet.hostChange(host, present, customer);
    return fleet.change(what, change, () => jumpHosts.update(present, change.body()));
  }
  const credential = fleet.credentialOfNew(host.credential, customer);
  const { address, sshPort, hostKey: hostKeyFingerprint } = host;
  fleet.add(
    what,
    async () =>
      jumpHosts.create({
        name,
        customerId: owner?.id,
        address,
        sshPort,
        hostKeyFingerprint,
        credentialId: await credential(),
      }),
    `jump host ${customer ?? ''}/${name}`,
  );
};
