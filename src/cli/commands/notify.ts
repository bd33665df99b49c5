import { isDeepStrictEqual } from 'node:util';
import { Argument, Option, type Command } from 'commander';
import type { AlertRule, AlertRuleSettings } from '../../../client/umpire.ts';
import { LANGUAGES } from '../../kernel/language.ts';
import { action } from '../command.ts';
import type { ExitCode } from '../exit.ts';
import { customerFilter, idOf, withCustomerFilter } from '../find.ts';
import { addReceiver } from '../receivers/add-receiver.ts';
import { FORMATS } from '../receivers/prepare-receiver.ts';
import {
  allReceivers,
  findReceiver,
  isWebhook,
  nameOf,
  routesOf,
  sendTest,
  warnOfSilence,
  type ListedReceiver,
} from '../receivers/receivers.ts';
import type { Session } from '../session.ts';
import type { Columns } from '../terminal/terminal.ts';

const COLUMNS: Columns<ListedReceiver> = {
  name: nameOf,
  format: (one) => (isWebhook(one) ? one.format : 'mail'),
  host: (one) => (isWebhook(one) && URL.canParse(one.url) ? new URL(one.url).host : ''),
  customer: ({ customerName }) => customerName ?? 'all',
  state: (one) => (isWebhook(one) ? one.state : 'active'),
  problem: (one) => ((isWebhook(one) ? one.disabledBy : null) ?? one.lastFailure)?.message,
  'monthly test': ({ monthlyTest }) => (monthlyTest ? 'on' : ''),
};

const list = async (session: Session): Promise<void> => {
  const items = await allReceivers(session, await customerFilter(session));
  const none = 'There are no receivers. Add one with: umpire notify';
  session.terminal.list(items, { columns: COLUMNS, none });
  if (items.length > 0) await warnOfSilence(session);
};

const test = async (session: Session, receiver: ListedReceiver): Promise<ExitCode> => {
  const { exitCode, text, delivery } = await sendTest(session, receiver);
  return session.terminal.conclude(text, delivery, exitCode);
};

const enable = async (session: Session, name: string): Promise<ExitCode> => {
  const receiver = await findReceiver(session, name);
  if (isWebhook(receiver)) await session.umpire.webhooks.update(receiver, { state: 'active' });
  return test(session, receiver);
};

const switchMonthlyTest = async (session: Session, name: string, state: string): Promise<void> => {
  const receiver = await findReceiver(session, name);
  const changed = await routesOf(session, receiver).update(receiver, { monthlyTest: state === 'on' });
  session.terminal.done(`The monthly test message to "${nameOf(receiver)}" is ${state}.`, changed);
};

const remove = async (session: Session, name: string): Promise<void> => {
  const receiver = await findReceiver(session, name);
  await session.confirm(`Remove "${nameOf(receiver)}"?`);
  await routesOf(session, receiver).delete(receiver);
  session.terminal.done(`Removed "${nameOf(receiver)}".`, { id: receiver.id });
  await warnOfSilence(session);
};

const settingsIn = ({ enabled, severity, afterSeconds, resolveAfterSeconds }: AlertRule): AlertRuleSettings => ({
  enabled,
  severity,
  afterSeconds,
  resolveAfterSeconds,
});

const switchRule = async (
  session: Session,
  name: string,
  state: string,
  flags: { customer?: string },
): Promise<void> => {
  const { alertRules } = session.umpire;
  const owner = { customerId: await idOf(session, flags.customer, 'customer') };
  const current = await alertRules.get(name, owner);
  const wanted = { ...settingsIn(current), enabled: state === 'on' };
  if (wanted.enabled !== current.enabled) {
    const inherited = owner.customerId ? settingsIn(await alertRules.get(name)) : current.default;
    // A stored rule has no grace period, so one that is only switched on again must not stay stored.
    if (isDeepStrictEqual(wanted, inherited)) await alertRules.reset(name, owner, { ifMatch: '*' });
    else await alertRules.set(name, wanted, owner);
  }
  const rule = await alertRules.get(name, owner);
  session.terminal.done(`The alert rule ${name} is ${state}.`, rule);
  await warnOfSilence(session);
};

const DESCRIPTION = `Sets up a receiver for incidents, and sends it a test.
Without an argument it asks for the URL, so that a secret in it stays out of your shell's history. It asks for a key in the same way. Without a terminal, it reads each from a line of standard input.
With sudo on Umpire's server, it also offers to allow a private address, and sets up the mail server. That restarts Umpire. If the test fails, the earlier settings come back.`;

export const addNotify = (program: Command): void => {
  const notify = program
    .command('notify [url-or-address]')
    .summary('set up who hears of incidents')
    .description(DESCRIPTION)
    .option('--name <name>', 'what to call it')
    .option('--customer <name>', 'only incidents of this customer')
    .addOption(
      new Option('--language <code>', 'for a new e-mail address: the language of its mails').choices(LANGUAGES),
    )
    .option('--reports-only', 'for a new e-mail address: send it scheduled reports, and no incidents')
    .option('--audit-log', 'for a SIEM: send this URL every event of the audit log, and no incidents')
    .addOption(new Option('--format <format>', 'if the URL does not show it').choices(FORMATS))
    .option('--credential-file <file>', 'its key or token; - to be asked')
    .option('--requester <address>', 'for Zammad: whom the tickets belong to')
    .option('--group <name>', 'for Zammad: the group of new tickets; by default Users')
    .option('--smtp <url>', 'with sudo: the mail server, as smtp://USER@HOST:PORT or smtps://…; asks for the password')
    .option('--from <address>', 'with --smtp: the sender of all mails')
    .option('--ca-file <file>', 'with sudo: trust this CA, in PEM, if the test fails without it')
    .addHelpText(
      'after',
      '\nExamples:\n  sudo umpire notify noc@msp.example\n  umpire notify https://events.pagerduty.com',
    )
    .action(action(addReceiver));
  withCustomerFilter(notify.command('list')).description('list the receivers').action(action(list));
  notify
    .command('test <receiver>')
    .description('send a test, and show its result')
    .action(action(async (session, name: string) => test(session, await findReceiver(session, name))));
  notify
    .command('monthly-test <receiver>')
    .addArgument(new Argument('<state>').choices(['on', 'off']))
    .description('send it a test every 30 days, so that it does not switch itself off')
    .action(action(switchMonthlyTest));
  notify.command('enable <receiver>').description('enable it again, and send a test').action(action(enable));
  notify.command('remove <receiver>').description('remove it').action(action(remove));

  program
    .command('rule <name>')
    .addArgument(new Argument('<state>').choices(['on', 'off']))
    .description('switch an alert rule on or off')
    .option('--customer <name>', 'only for this customer')
    .action(action(switchRule));
};
