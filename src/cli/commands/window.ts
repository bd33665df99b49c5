import { InvalidArgumentError, Option, type Command } from 'commander';
import type { ClosedWindows } from '../../../client/umpire.ts';
import { LONGEST_WINDOW_MS } from '../../kernel/permit.ts';
import { MINUTE_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { wrongUsage, yesIf, type ExitCode } from '../exit.ts';
import { find } from '../find.ts';
import { parseDuration } from '../parse-time.ts';
import { signingKeyOption } from '../permits/choose-key.ts';
import { openedText, openWindow, USUAL_WINDOW_MS } from '../permits/open-window.ts';
import { WINDOW_COLUMNS } from '../permits/restrictions-text.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, fullName } from '../terminal/text.ts';

interface WindowFlags {
  readonly customer?: string;
  readonly all?: true;
  readonly for?: number;
  readonly close?: true;
  readonly key?: string;
}

const aLength = (text: string): number => {
  const ms = parseDuration(text) ?? 0;
  if (ms < MINUTE_MS || ms > LONGEST_WINDOW_MS)
    throw new InvalidArgumentError('Give a number with its unit, from 1m to 24h.');
  return ms;
};

const list = async ({ umpire, terminal }: Session): Promise<void> => {
  const { windows } = await umpire.restrictions.get();
  terminal.list(windows, { columns: WINDOW_COLUMNS, none: 'No access window is open.' });
};

const closingText = ({ closed, confirmed, unconfirmed }: ClosedWindows): string => {
  const summary = closed === 0 ? 'No access window was open.' : `Closed ${counted(closed, 'access window')}.`;
  const confirmations = confirmed === 0 ? summary : `${summary} Confirmed by ${counted(confirmed, 'node')}.`;
  if (unconfirmed.length === 0) return confirmations;
  return [
    confirmations,
    `Not confirmed by ${counted(unconfirmed.length, 'node')}:`,
    ...unconfirmed.map(
      ({ address, clusterName, customerName, finding }) =>
        `  ${address} of ${fullName({ name: clusterName ?? '', customerName })}: ${finding.message} [${finding.code}]`,
    ),
    'Each is told again with its next reading. To check, repeat this command.',
  ].join('\n');
};

const run = async (session: Session, flags: WindowFlags): Promise<ExitCode | void> => {
  const { umpire, terminal } = session;
  if (flags.customer === undefined && !flags.all) {
    if (flags.close || flags.for || flags.key) throw wrongUsage('Add --customer NAME or --all.');
    return list(session);
  }
  const customer = flags.customer === undefined ? undefined : await find(session, flags.customer, 'customer');
  if (flags.close) {
    const closing = await umpire.restrictions.closeWindows({ customerId: customer?.id });
    terminal.done([closingText(closing), findingsText(closing.findings)].join('\n').trimEnd(), closing);
    return yesIf(closing.unconfirmed.length === 0);
  }
  const durationMs = flags.for ?? USUAL_WINDOW_MS;
  const window = await openWindow(session, { customerId: customer?.id, durationMs, keyFile: flags.key });
  terminal.done(openedText(window), window);
};

export const addWindow = (program: Command): void => {
  program
    .command('window')
    .summary('open or close an access window for restricted nodes')
    .description(
      'Lets Umpire run any job on restricted nodes for a while. You sign that with your own SSH key. Without options, it lists the open access windows.',
    )
    .option('--customer <name>', 'for the nodes of this customer')
    .addOption(new Option('--all', 'for the nodes of all customers').conflicts('customer'))
    .option('--for <duration>', 'how long, up to 24h; by default 2h', aLength)
    .addOption(new Option('--close', 'close it now; needs no key').conflicts(['for', 'key']))
    .addOption(signingKeyOption())
    .action(action(run));
};
