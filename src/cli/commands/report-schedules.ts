import { Option, type Command } from 'commander';
import type { NewReport, ReportSchedule } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { notFound } from '../exit.ts';
import { customerFilter, idOf, withCustomerFilter } from '../find.ts';
import { localTime } from '../parse-time.ts';
import type { Session } from '../session.ts';
import { reportKind, withContentFlags, type ContentFlags } from './report.ts';

/** Months are those of UTC, so the last one is over by then. */
const MONTHLY = { covers: 'month', timeZone: 'UTC' } as const;

interface AudienceFlags {
  readonly customer?: string;
  readonly eachCustomer?: boolean;
}

const audienceOf = ({ customerName, forEachCustomer }: ReportSchedule): string =>
  customerName ?? (forEachCustomer ? 'each customer' : 'all customers together');

const nameOf = (schedule: ReportSchedule): string => `the ${schedule.kind} report for ${audienceOf(schedule)}`;

const allSchedules = ({ umpire }: Session, whose = {}): Promise<ReportSchedule[]> =>
  Array.fromAsync(umpire.reportSchedules.all({ ...whose, limit: 500 }));

const list = async (session: Session): Promise<void> => {
  const items = await allSchedules(session, await customerFilter(session));
  session.terminal.list(items, {
    columns: {
      kind: ({ kind }) => kind,
      for: audienceOf,
      covers: ({ covers }) => covers,
      format: ({ format }) => format,
      language: ({ language }) => language,
      next: ({ nextAt }) => nextAt,
      problem: ({ warning }) => warning?.message,
    },
    forPeople: { next: ({ nextAt }) => nextAt && localTime(nextAt) },
    none: 'No report is scheduled. Add one with: umpire schedules add summary --each-customer',
  });
};

/** Without a name, a summary says only "We provide this vote". */
const providerFor = async (
  { umpire, terminal, flags }: Session,
  given: string | undefined,
): Promise<string | undefined> => {
  if (given !== undefined || (await umpire.reportSchedules.list({ limit: 1 })).provider !== null) return given;
  const answer = terminal.canAsk && !flags.yes ? await terminal.ask('Your company’s name, for the reports:') : '';
  if (answer === '')
    terminal.say('The reports will name no provider. To add one: sudo umpire set UMPIRE_REPORTS_ISSUER="NAME"');
  return answer || undefined;
};

const add = async (
  session: Session,
  kind: NewReport['kind'],
  flags: AudienceFlags & ContentFlags & { provider?: string },
): Promise<void> => {
  const { language, framework: frameworks, eachCustomer: forEachCustomer = false } = flags;
  const customerId = await idOf(session, flags.customer, 'customer');
  const schedule = await session.umpire.reportSchedules.create({
    ...MONTHLY,
    kind,
    language,
    frameworks,
    customerId,
    forEachCustomer,
    provider: await providerFor(session, flags.provider),
    deliver: ['mail', 'webhook'],
  });
  const lines = [
    `Umpire sends ${nameOf(schedule)} on the first of each month.`,
    ...(schedule.warning ? [schedule.warning.message] : []),
    `To add a recipient: umpire notify ADDRESS --reports-only${customerId || forEachCustomer ? ' --customer NAME' : ''}`,
  ];
  session.terminal.done(lines.join('\n'), schedule);
};

const remove = async (session: Session, kind: NewReport['kind'], flags: AudienceFlags): Promise<void> => {
  const customerId = (await idOf(session, flags.customer, 'customer')) ?? null;
  const items = (await allSchedules(session)).filter(
    (one) => one.kind === kind && one.customerId === customerId && (one.forEachCustomer || !flags.eachCustomer),
  );
  if (items.length === 0) throw notFound('No schedule fits. "umpire schedules" lists them.');
  const names = items.map((one) => `${nameOf(one)} (each ${one.covers})`).join(', and ');
  await session.confirm(`Stop sending ${names}?`);
  for (const schedule of items) await session.umpire.reportSchedules.delete(schedule);
  session.terminal.done(`Umpire no longer sends ${names}.`, { items });
};

const withAudience = (command: Command): Command =>
  command
    .addArgument(reportKind())
    .option('--customer <name>', 'only about this customer')
    .addOption(
      new Option('--each-customer', "one report for each customer, sent only to that customer's recipients").conflicts(
        'customer',
      ),
    );

export const addReportSchedules = (program: Command): void => {
  const schedules = program.command('schedules').description('reports that are sent every month');
  withCustomerFilter(schedules.command('list', { isDefault: true }))
    .description('list them')
    .action(action(list));
  withContentFlags(withAudience(schedules.command('add')))
    .summary('send a report every month')
    .description('Sends a PDF about the last month to the receivers, on the first of each month at 06:00 UTC.')
    .option('--provider <name>', 'your company’s name, for all reports. It is asked for if there is none yet')
    .action(action(add));
  withAudience(schedules.command('remove')).description('stop sending it').action(action(remove));
};
