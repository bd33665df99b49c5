import { InvalidArgumentError, type Command } from 'commander';
import type { NewReport } from '../../client/umpire.ts';
import { instant, monthName } from '../kernel/time.ts';
import { wrongUsage } from './exit.ts';
import { serviceNow } from './service-time.ts';
import type { Session } from './session.ts';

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

export interface PeriodFlags {
  readonly month?: string;
  readonly quarter?: string;
  readonly year?: string;
  readonly from?: string;
  readonly to?: string;
}

/** By default the last month. The command says so, because a new user would not expect an empty report. */
export const periodOf = async (session: Session, kind: NewReport['kind'], flags: PeriodFlags): Promise<string> => {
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

export const withPeriodFlags = (command: Command): Command =>
  command
    .option('--month <month>', 'such as 2026-11; by default the last one', shaped(/^\d{4}-\d\d$/, '2026-11'))
    .option('--quarter <quarter>', 'such as 2026-Q4', shaped(/^\d{4}-Q\d$/i, '2026-Q4'))
    .option('--year <year>', 'such as 2026', shaped(/^\d{4}$/, '2026'))
    .option('--from <day>', 'the first day, such as 2026-11-05', aDay)
    .option('--to <day>', 'the last day, which is included', aDay);
