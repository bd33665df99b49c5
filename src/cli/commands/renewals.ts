import { Option, type Command } from 'commander';
import type { Renewal } from '../../../client/umpire.ts';
import { DAY_MS } from '../../kernel/time.ts';
import { action, milliseconds } from '../command.ts';
import { yesIf, type ExitCode } from '../exit.ts';
import { idOf } from '../find.ts';
import { localTime } from '../parse-time.ts';
import type { Session } from '../session.ts';
import { duration } from '../terminal/text.ts';
import { addRenewalSettings, settingsText } from './renewal-settings.ts';

const obstacleTo = ({ endsAt, failures, finding }: Renewal, isFrozen: boolean): string | null => {
  if (failures > 0) return finding?.message ?? 'the last attempt failed';
  if (Date.parse(endsAt ?? '') <= Date.now()) return 'it has expired';
  // Such as a missing signature, which does not count as a failure.
  if (finding) return finding.message;
  return isFrozen ? 'a change freeze is in force' : null;
};

const WAITS: Readonly<Record<NonNullable<Renewal['waitsFor']>, (readyAt: string) => string>> = {
  schedule: (readyAt) => `by itself, waits for its hours until ${readyAt}`,
  back_off: (readyAt) => `by itself, tries again at ${readyAt}`,
  turn: () => 'by itself, as soon as no other job is in the way',
  job: () => 'now',
};

const whenOf = ({ waitsFor, readyAt, dueAt, lastCallAt }: Renewal): string => {
  if (!waitsFor) return `by itself${dueAt ? `, from ${dueAt.slice(0, 10)}` : ''}`;
  const time = readyAt ? localTime(readyAt) : '';
  if (waitsFor === 'schedule' && readyAt === lastCallAt)
    return `by itself at ${time}, outside its hours, which come too late`;
  return WAITS[waitsFor](time);
};

const list = async (session: Session, customerId: string | undefined, endsWithin: number): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const [all, { frozen }] = await Promise.all([
    Array.fromAsync(umpire.renewals.all({ customerId, limit: 500 })),
    umpire.freeze.get(),
  ]);
  const items = all
    .filter(({ endsAt }) => Date.parse(endsAt ?? '') <= Date.now() + endsWithin)
    .toSorted((a, b) => Date.parse(a.endsAt ?? '') - Date.parse(b.endsAt ?? ''));
  terminal.list(items, {
    columns: {
      ends: ({ endsAt }) => endsAt?.slice(0, 10),
      name: ({ clusterName, arbiterName }) => clusterName ?? `qnetd on ${arbiterName ?? ''}`,
      customer: ({ customerName }) => customerName,
      renews: (renewal) => {
        const obstacle = obstacleTo(renewal, frozen);
        return obstacle === null ? whenOf(renewal) : `NO: ${obstacle}`;
      },
    },
    none:
      endsWithin === Infinity
        ? 'There are no certificates yet.'
        : `No certificate ends within ${duration(endsWithin)}.`,
  });
  return yesIf(items.every((renewal) => obstacleTo(renewal, frozen) === null));
};

const listWithSettings = async (session: Session, { customer }: { customer?: string }): Promise<ExitCode> => {
  const customerId = await idOf(session, customer, 'customer');
  const exitCode = await list(session, customerId, Infinity);
  if (session.terminal.format === 'text') session.terminal.print(`\n${await settingsText(session, customerId)}`);
  return exitCode;
};

const listEnding = async (session: Session, flags: { endsWithin: number; customer?: string }): Promise<ExitCode> =>
  list(session, await idOf(session, flags.customer, 'customer'), flags.endsWithin);

export const addRenewals = (program: Command): void => {
  const renewals = program.command('renewals').description('what renews when; and set lifetimes and hours');
  renewals
    .command('list', { isDefault: true })
    .summary('what renews when, and why something waits')
    .description('Lists what renews when, and why something waits. Exits with 1 if one will not be renewed by itself.')
    .option('--customer <name>', 'only of this customer')
    .action(action(listWithSettings));
  addRenewalSettings(renewals);
  program
    .command('certificates')
    .summary('what ends soon, and whether it renews by itself')
    .description('Lists the certificates that end soon. Exits with 1 if one will not be renewed by itself.')
    .addOption(
      new Option('--ends-within <duration>', 'how far to look ahead')
        .argParser(milliseconds)
        .default(60 * DAY_MS, '60d'),
    )
    .option('--customer <name>', 'only of this customer')
    .action(action(listEnding));
};
