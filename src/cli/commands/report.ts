import { writeFile } from 'node:fs/promises';
import { basename, extname } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Argument, InvalidArgumentError, Option, type Command } from 'commander';
import type { NewReport } from '../../../client/umpire.ts';
import { LANGUAGES } from '../../kernel/language.ts';
import { instant, iso, monthName, monthOf, type Period } from '../../kernel/time.ts';
import { action, several } from '../command.ts';
import { EXIT, Stop } from '../exit.ts';
import { idOf } from '../find.ts';
import { serviceNow } from '../service-time.ts';
import type { Session } from '../session.ts';

const KINDS: readonly NewReport['kind'][] = [
  'summary',
  'availability',
  'exposure',
  'certificates',
  'rotations',
  'conformance',
  'changes',
  'access',
];
const FORMATS: readonly NewReport['format'][] = ['pdf', 'csv', 'json'];

/** `2026-11`, `11/2026` or `11.2026` */
const aMonth = (text: string): Period => {
  const parts = text
    .trim()
    .split(/[-/.]/)
    .toSorted((a, b) => b.length - a.length);
  const month = parts.length === 2 ? monthOf(`${parts[0] ?? ''}-${parts[1]?.padStart(2, '0') ?? ''}`) : null;
  if (!month) throw new InvalidArgumentError('Write it like 2026-11.');
  return month;
};

const monthAt = (time: number): Period => aMonth(monthName(instant(time)));

/** The last month. The command says so, because a new user would not expect an empty report. */
const defaultMonth = ({ terminal }: Session, kind: NewReport['kind'], now: number): Period => {
  const month = monthAt(monthAt(now).from - 1);
  const last = monthName(month.from);
  const current = monthName(instant(now));
  if (kind !== 'exposure') terminal.say(`This report is about ${last}. For this month so far, add --month ${current}.`);
  return month;
};

export const reportKind = (): Argument =>
  new Argument('<kind>', 'what the report is about').choices(KINDS).argParser((text) => {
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

interface ReportFlags extends ContentFlags {
  readonly format?: NewReport['format'];
  readonly customer?: string;
  readonly month?: Period;
  readonly output?: string;
}

const report = async (
  session: Session,
  kind: NewReport['kind'],
  { output, language, framework: frameworks, ...flags }: ReportFlags,
): Promise<void> => {
  const { umpire, terminal } = session;
  const format = flags.format ?? FORMATS.find((one) => `.${one}` === extname(output ?? '').toLowerCase()) ?? 'pdf';
  // The current month ends now, by the clock of the service.
  const now = await serviceNow(session);
  const month = flags.month ?? defaultMonth(session, kind, now);
  const period = { from: iso(month.from), to: iso(month.from < now && now < month.to ? instant(now) : month.to) };
  let made = await umpire.reports.create({
    kind,
    format,
    language,
    frameworks,
    customerId: await idOf(session, flags.customer, 'customer'),
    ...period,
  });
  while (made.state === 'queued' || made.state === 'running')
    made = await pause(500).then(() => umpire.reports.get(made));
  if (made.state === 'failed')
    throw new Stop(EXIT.no, 'report_failed', made.finding?.message ?? 'The report could not be made.');
  const bytes = Buffer.from(await (await umpire.reports.file(made)).arrayBuffer());
  if (output === '-') return void process.stdout.write(bytes);
  const path = output ?? basename(made.fileName ?? `${kind}.${format}`);
  await writeFile(path, bytes);
  terminal.done(path, made);
};

export const addReport = (program: Command): void => {
  withContentFlags(program.command('report'))
    .description('make a report, and download it')
    .addArgument(reportKind())
    .option('--customer <name>', 'only of this customer')
    .option('--month <month>', 'such as 2026-11; by default the last one', aMonth)
    .addOption(new Option('--format <format>', 'by default that of the file name, or pdf').choices(FORMATS))
    .option('-o, --output <file>', 'where to save it; - for standard output')
    .action(action(report));
};
