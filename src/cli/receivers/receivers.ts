import { hash } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import type { Delivery, FleetSummary, MailRecipient, Webhook } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { ambiguous, EXIT, notFound, type ExitCode } from '../exit.ts';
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

/** Longer than an attempt takes. */
const PATIENCE_MS = 45 * SECOND_MS;
const POLL_MS = 250;
const QUOTED_CHARACTERS = 200;

export interface TestResult {
  readonly exitCode: ExitCode;
  readonly text: string;
  readonly delivery: Delivery;
}

const resultOf = (name: string, delivery: Delivery): TestResult => {
  const { state, attempts, log } = delivery;
  const [attempt] = log;
  if (state === 'delivered') return { exitCode: EXIT.yes, text: `"${name}" has accepted a test message.`, delivery };
  const problem = attempt?.finding?.message;
  // An attempt at a busy receiver does not count.
  if (!attempt || problem === undefined || attempts === 0) {
    const why = problem ?? 'Other messages are ahead of it, or no worker is running.';
    return { exitCode: EXIT.unknown, text: `The test message to "${name}" is still waiting. ${why}`, delivery };
  }
  const answer = oneLine(attempt.answer).trim().slice(0, QUOTED_CHARACTERS);
  const quote = answer === '' || problem.includes(answer.slice(0, 40)) ? '' : `\nIts answer: ${answer}`;
  return { exitCode: EXIT.no, text: `The test message to "${name}" failed. ${problem}${quote}`, delivery };
};

/** Sends a test, and waits for its first attempt. */
export const sendTest = async (session: Session, receiver: ListedReceiver): Promise<TestResult> => {
  const routes = routesOf(session, receiver);
  const until = Date.now() + PATIENCE_MS;
  const { id } = await routes.test(receiver.id);
  for (;;) {
    await wait(POLL_MS);
    const delivery = await routes.delivery(receiver.id, id);
    const hasResult = delivery.state !== 'pending' || delivery.log.length > 0;
    if (hasResult || Date.now() > until) return resultOf(oneLine(nameOf(receiver)), delivery);
  }
};
