import { hash } from 'node:crypto';
import type { FleetSummary, MailRecipient, Webhook } from '../../../client/umpire.ts';
import { ambiguous, notFound } from '../exit.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';

export type ListedReceiver = Webhook | MailRecipient;

export const isWebhook = (receiver: ListedReceiver): receiver is Webhook => 'url' in receiver;

/** The service shows only the host of a URL. */
export const hasUrl = ({ urlDigest }: Webhook, url: string): boolean =>
  urlDigest === hash('sha256', URL.parse(url)?.href ?? url);

export const nameOf = (receiver: ListedReceiver): string => (isWebhook(receiver) ? receiver.name : receiver.address);

export const routesOf = ({ umpire }: Session, receiver: ListedReceiver) =>
  isWebhook(receiver) ? umpire.webhooks : umpire.mailRecipients;

export const allReceivers = async ({ umpire }: Session, whose = {}): Promise<ListedReceiver[]> => [
  ...(await Array.fromAsync(umpire.webhooks.all({ ...whose, limit: 500 }))),
  ...(await Array.fromAsync(umpire.mailRecipients.all({ ...whose, limit: 500 }))),
];

/** By its name, its mail address or its id. */
export const findReceiver = async (session: Session, text: string): Promise<ListedReceiver> => {
  const all = await allReceivers(session);
  const [one, ...others] = all.filter((each) => each.id === text || nameOf(each).toLowerCase() === text.toLowerCase());
  // The text is not quoted, because it may be a URL with a secret.
  if (!one) throw notFound('No receiver has this name. "umpire notify list" shows them.');
  if (others.length === 0) return one;
  const lines = [one, ...others].map(({ id, customerName }) => `${id}  ${oneLine(customerName ?? 'all customers')}`);
  throw ambiguous('Several receivers have this name. Give the id of one:', lines);
};

/** The warning that nobody would hear of a lost vote, if that is so. */
export const silenceLines = ({ notifications }: FleetSummary): string[] => {
  const silence = notifications?.silence;
  return silence ? [`${oneLine(silence.message)}\nTo change that: ${silence.action.command}`] : [];
};

export const warnOfSilence = async (session: Session): Promise<void> => {
  // What the command has done stays a success, even if this cannot be read.
  const lines = await session.umpire.fleet.summary().then(silenceLines, () => []);
  for (const line of lines) session.terminal.say(line);
};
