import type { Umpire } from '../../../client/umpire.ts';
import { stillWorks } from '../commands/invitations.ts';

interface Owned {
  readonly id: string;
  readonly customerId: string | null;
}

interface Collection {
  all(): AsyncIterable<Owned>;
  delete(id: string, options: { ifMatch: string }): Promise<void>;
}

/** Something that gives a customer access or information, or gives Umpire access to the customer. */
export interface Access {
  /** In the singular. */
  readonly noun: string;
  remove(): Promise<unknown>;
}

const ANY_VERSION = { ifMatch: '*' };

/** In the order of deletion: an invitation makes tunnels, and tunnels and jump hosts use SSH keys. */
const collectionsOf = (umpire: Umpire, customerId: string): Record<string, Collection> => ({
  token: umpire.tokens,
  'open invitation': { ...umpire.invitations, all: () => openInvitations(umpire, customerId) },
  onboarding: umpire.onboardings,
  tunnel: umpire.tunnels,
  'jump host': umpire.jumpHosts,
  'SSH key': umpire.credentials,
  'report schedule': umpire.reportSchedules,
  'rotation schedule': umpire.rotationSchedules,
  webhook: umpire.webhooks,
  'mail recipient': umpire.mailRecipients,
});

async function* openInvitations(umpire: Umpire, customerId: string): AsyncGenerator<Owned> {
  for await (const invitation of umpire.invitations.all({ customerId })) if (stillWorks(invitation)) yield invitation;
}

/** @returns all that the customer has now, in the order in which it can be removed */
export const accessOf = async (umpire: Umpire, customerId: string): Promise<Access[]> => {
  const access: Access[] = [];
  if ((await umpire.restrictions.get()).windows.some((window) => window.customerId === customerId))
    access.push({ noun: 'access window', remove: () => umpire.restrictions.closeWindows({ customerId }) });
  if ((await umpire.customers.statusPage(customerId)).sharedAt !== null)
    access.push({ noun: 'status page', remove: () => umpire.customers.withdrawStatus(customerId, ANY_VERSION) });
  for (const [noun, collection] of Object.entries(collectionsOf(umpire, customerId)))
    for (const { id, customerId: owner } of await Array.fromAsync(collection.all()))
      if (owner === customerId) access.push({ noun, remove: () => collection.delete(id, ANY_VERSION) });
  return access;
};
