import { writeFile } from 'node:fs/promises';
import { basename, extname } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Argument, InvalidArgumentError, Option, type Command } from 'commander';
import type { NewReport } from '../../../client/umpire.ts';
import { LANGUAGES } from '../../kernel/language.ts';
import { instant, monthName } from '../../kernel/time.ts';
import { action, several } from '../command.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { find, idOf } from '../find.ts';
import { serviceNow } from '../requests.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';

const KINDS: readonly NewReport['kind'][] = [
  'summary',
  'availability',
  'exposure',
  'certificates',
  'rotations',
  'conformance',
  'changes',
  'access',
  'audit',
];
const FORMATS = ['pdf', 'csv', 'json', 'zip'] as const;

export const reportKind = (): Argument =>
  new Argument('<kind>', 'what the report is about; audit is one archive with all reports and the audit log')
    .choices(KINDS)
    .argParser((text) => {
      const kind = KINDS.find((one) => one === (text === 'digest' ? 'summary' : text));
      if (!kind) throw new InvalidArgumentError(`Allowed choices are ${KINDS.join(', ')}.`);
      return kind;
    });

export interface ContentFlags {
  readonly language?: NewReport['language'];
  readonly framework?: NewReport['frameworks'];
}

export const withContentFlags = (command: Command): Command =>
  command
    .option('--language <code>', `one of ${LANGUAGES.join(', ')}`)
    .option('--framework <names>', 'list the requirements that it supports: iso27001, soc2, nis2', several);

/** Puts the year first, so that `11/2026`, `11.2026` and `Q4/2026` work too. */
const shaped =
  (shape: RegExp, example: string) =>
  (text: string): string => {
    const name = text
      .trim()
      .split(/[-/. ]/)
      .toSorted((a, b) => b.length - a.length)
      .map((part) => part.padStart(2, '0'))
      .join('-');
    if (!shape.test(name)) throw new InvalidArgumentError(`Write it like ${example}.`);
    return name;
  };

const aDay = (text: string): string => {
  if (!/^\d{4}-\d\d-\d\d$/.test(text)) throw new InvalidArgumentError('Write it like 2026-11-05.');
  return text;
};

interface PeriodFlags {
  readonly month?: string;
  readonly quarter?: string;
  readonly year?: string;
  readonly from?: string;
  readonly to?: string;
}

/** By default the last month. The command says so, because a new user would not expect an empty report. */
const periodOf = async (session: Session, kind: NewReport['kind'], flags: PeriodFlags): Promise<string> => {
  const { month, quarter, year, from, to } = flags;
  if ((from === undefined) !== (to === undefined)) throw wrongUsage('Give both --from and --to.');
  const [given, another] = [month, quarter, year, from && `${from}..${to}`].filter((one) => one !== undefined);
  if (another) throw wrongUsage('Give only one of --month, --quarter, --year, and --from with --to.');
  if (given) return given;
  const current = monthName(instant(await serviceNow(session)));
  const last = monthName(instant(Date.parse(current) - 1));
  if (kind !== 'exposure')
    session.terminal.say(`This report is about ${last}. For this month so far, add --month ${current}.`);
  return last;
};

const withPeriodFlags = (command: Command): Command =>
  command
    .option('--month <month>', 'such as 2026-11; by default the last one', shaped(/^\d{4}-\d\d$/, '2026-11'))
    .option('--quarter <quarter>', 'such as 2026-Q4', shaped(/^\d{4}-Q\d$/i, '2026-Q4'))
    .option('--year <year>', 'such as 2026', shaped(/^\d{4}$/, '2026'))
    .option('--from <day>', 'the first day, such as 2026-11-05', aDay)
    .option('--to <day>', 'the last day, which is included', aDay);

interface ReportFlags extends ContentFlags, PeriodFlags {
  readonly format?: NewReport['format'];
  readonly customer?: string;
  readonly output?: string;
}

const report = async (
  session: Session,
  kind: NewReport['kind'],
  { output, language, framework: frameworks, ...flags }: ReportFlags,
): Promise<void> => {
  const { umpire, terminal } = session;
  const format = flags.format ?? FORMATS.find((one) => `.${one}` === extname(output ?? '').toLowerCase());
  const period = await periodOf(session, kind, flags);
  const customerId = await idOf(session, flags.customer, 'customer');
  let made = await umpire.reports.create({ kind, format, language, frameworks, customerId, period });
  terminal.say(`Report ID: ${made.id}`);
  while (made.state === 'queued' || made.state === 'running')
    made = await pause(500).then(() => umpire.reports.get(made));
  if (made.state === 'failed')
    throw new Stop(EXIT.no, 'report_failed', made.finding?.message ?? 'The report could not be made.');
  const bytes = Buffer.from(await (await umpire.reports.file(made)).arrayBuffer());
  if (output === '-') return void process.stdout.write(bytes);
  const path = output ?? basename(made.fileName);
  await writeFile(path, bytes);
  terminal.done(path, made);
};

export const addReport = (program: Command): void => {
  withPeriodFlags(withContentFlags(program.command('report')))
    .description('make a report, and download it')
    .addArgument(reportKind())
    .option('--customer <name>', 'only of this customer')
    .addOption(
      new Option('--format <format>', 'by default that of the file name, or pdf; audit is always zip').choices(FORMATS),
    )
    .option('-o, --output <file>', 'where to save it; - for standard output')
    .action(action(report));
};

const statusPage = async (session: Session, text: string, { off }: { off?: boolean }): Promise<void> => {
  const { umpire, terminal } = session;
  const { id, name } = await find(session, text, 'customer');
  const isShared = (await umpire.customers.statusPage(id)).sharedAt !== null;
  if (isShared) await session.confirm(`The present links of ${oneLine(name)} will stop working. Continue?`);
  if (off) {
    if (isShared) await umpire.customers.withdrawStatus(id, { ifMatch: '*' });
    return terminal.done(`${oneLine(name)} has no status page now.`, { customerId: id });
  }
  const links = await umpire.customers.shareStatus(id);
  terminal.say(`Anyone with these links sees the clusters of ${oneLine(name)}. They are shown only now.`);
  terminal.done(`Page:  ${links.pageUrl}\nBadge: ${links.badgeUrl}`, links);
};

export const addStatusPage = (program: Command): void => {
  program
    .command('status-page <customer>')
    .summary('give a customer a link to the state of its clusters')
    .description("Prints new links to a customer's status page and its badge. Earlier links stop working.")
    .option('--off', 'end the links, and make no new ones')
    .action(action(statusPage));
};
