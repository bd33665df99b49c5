import type { Onboarding } from '../../../client/umpire.ts';
import { quoted } from '../find.ts';
import { age, counted, oneLine } from '../terminal/text.ts';

export const unfinishedInvitations = (onboardings: readonly Onboarding[]): Onboarding[] =>
  onboardings.filter(({ invited, stage }) => invited && stage !== 'done' && stage !== 'removed');

export const invitationText = (onboarding: Onboarding): string => {
  const { name, customerName, missingNodes, invitationState, createdAt } = onboarding;
  const customer = oneLine(customerName ?? '');
  const isDead = invitationState === 'revoked' || invitationState === 'expired';
  const why = isDead ? `its commands are ${invitationState}` : `waits for ${counted(missingNodes, 'node')}`;
  const missing = missingNodes > 0 ? `, and ${why}` : '';
  return [
    `The invitation of ${name === null ? customer : `${oneLine(name)} (${customer})`} has been unfinished for ${age(createdAt)}${missing}.`,
    `To continue: umpire invite --customer ${quoted(customer)}    To give it up, add --cancel.`,
  ].join('\n');
};
