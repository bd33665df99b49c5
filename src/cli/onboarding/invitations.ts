import type { Onboarding } from '../../../client/umpire.ts';
import { quoted } from '../find.ts';
import { age, counted, oneLine } from '../terminal/text.ts';

export const unfinishedInvitations = (onboardings: readonly Onboarding[]): Onboarding[] =>
  onboardings.filter(({ invited, stage }) => invited && stage !== 'done' && stage !== 'removed');

export const invitationText = ({ name, customerName, missingNodes, createdAt }: Onboarding): string => {
  const customer = oneLine(customerName ?? '');
  const missing = missingNodes > 0 ? `, and waits for ${counted(missingNodes, 'node')}` : '';
  return [
    `The invitation of ${name === null ? customer : `${oneLine(name)} (${customer})`} has been unfinished for ${age(createdAt)}${missing}.`,
    `To continue: umpire invite --customer ${quoted(customer)}    To give it up, add --cancel.`,
  ].join('\n');
};
