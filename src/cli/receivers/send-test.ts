import { setTimeout as wait } from 'node:timers/promises';
import type { Delivery } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';
import { nameOf, routesOf, type ListedReceiver } from './receivers.ts';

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
