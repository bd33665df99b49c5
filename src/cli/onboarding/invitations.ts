import { InvalidArgumentError, Option, type Command } from 'commander';
import type { IssuedInvitation, NewInvitation, Onboarding } from '../../../client/umpire.ts';
import { DAY_MS, SECOND_MS } from '../../kernel/time.ts';
import { quoted } from '../find.ts';
import { localTime, parseDuration } from '../parse-time.ts';
import type { Session } from '../session.ts';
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

export interface ReuseFlags {
  readonly hosts?: number;
  /** In seconds. */
  readonly validFor?: number;
  readonly proxy?: string;
  readonly new?: boolean;
}

const aHostCount = (text: string): number => {
  if (!/^\d{1,4}$/.test(text) || Number(text) < 1 || Number(text) > 1_000)
    throw new InvalidArgumentError('Give a number from 1 to 1000.');
  return Number(text);
};

const aValidity = (text: string): number => {
  const ms = parseDuration(text);
  if (ms === null || ms > 365 * DAY_MS) throw new InvalidArgumentError('Write it like 12h or 30d; at most 365d.');
  return Math.ceil(ms / SECOND_MS);
};

export const withReuseFlags = (command: Command): Command =>
  command
    .addOption(new Option('--valid-for <duration>', 'of a reusable command; by default 7d').argParser(aValidity))
    .addOption(new Option('--hosts <count>', 'how many hosts may use it; by default 20').argParser(aHostCount));

export const reusableRequest = ({ hosts, validFor, proxy }: ReuseFlags, arbiterId?: string): NewInvitation => ({
  reusable: { hosts, validSeconds: validFor, arbiterId },
  proxy,
});

/** The command goes to standard output, by itself. */
export const showReusable = (
  { terminal }: Session,
  invitation: IssuedInvitation,
  { hasReplaced, oneWord }: { readonly hasReplaced: boolean; readonly oneWord?: boolean },
): void => {
  const { customerName, nodes, expiresAt } = invitation;
  if (terminal.format === 'json') return terminal.json(invitation);
  const say = (text: string): void => void (terminal.format === 'names' || terminal.say(text));
  if (hasReplaced) say('The earlier reusable command no longer works. To keep it next time, add --new.');
  const limits = `It works for ${counted(nodes, 'host')} until ${localTime(expiresAt)}`;
  say(`${oneLine(`Run this as root on every node of ${customerName}. ${limits}, and gives Umpire root access.`)}\n`);
  terminal.print((oneWord ? invitation.oneWordLines : invitation.lines).join('\n'));
  if (oneWord) say('\nThe script that runs it is at /manual/how-to/many-sites#run-them-on-the-nodes');
  say('\nIt is shown only this once. When the nodes have connected: umpire onboard --waiting');
};
