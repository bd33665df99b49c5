import type { Campaign } from '../../../client/umpire.ts';
import type { Session } from '../session.ts';
import { canOfferWindow, needsIn, offerAwaitedWindow } from './offer-window.ts';

/** A move that is resumed has not tried a cluster yet, so no finding says what it needs. */
const FOR_A_MOVE = {
  minutes: 30,
  message: 'The campaign has restricted clusters left, and they need an access window.',
};

/** A campaign names only the first cluster that waits, but one signature has to be enough for all that are left. */
export const offerCampaignWindow = async (session: Session, campaign: Campaign, keyFile?: string): Promise<void> => {
  const { campaigns, restrictions } = session.umpire;
  const [need] = [...needsIn(campaign.waitsFor), ...(campaign.kind === 'move' ? [FOR_A_MOVE] : [])];
  if (!need || !canOfferWindow(session)) return;
  const members = await Array.fromAsync(campaigns.allMembers(campaign));
  const left = members.filter(({ state }) => state === 'waiting' || state === 'under-way');
  const needs = (await restrictions.get()).clusters
    .filter(({ clusterId }) => left.some((member) => member.clusterId === clusterId))
    .map(({ customerId }) => ({ ...need, customerId }));
  await offerAwaitedWindow(session, needs, keyFile);
};
