import { DAY_MS, HOUR_MS, MINUTE_MS, plus, SECOND_MS, utcTime, type Instant, type Period } from '../../kernel/time.ts';
import { inUnits, unitsFor } from '../../kernel/written-span.ts';
import type { Cell, CellKind } from './document.ts';
import type { ReportLanguage } from './report-kind.ts';

const NO_BREAK = '\u00a0';

interface Conventions {
  readonly thousands: string;
  readonly point: string;
  readonly percent: string;
  readonly months: readonly string[];
  readonly day: string;
  /** The first of a month: `1er`. */
  readonly first: string;
  /** After the number of any other day. */
  readonly ordinal?: string;
}

const CONVENTIONS: Readonly<Record<ReportLanguage, Conventions>> = {
  en: {
    thousands: ',',
    point: '.',
    percent: '%',
    day: 'd',
    first: '1',
    months: ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'],
  },
  fr: {
    thousands: NO_BREAK,
    point: ',',
    percent: `${NO_BREAK}%`,
    day: 'j',
    first: '1er',
    months: ['janv.', 'févr.', 'mars', 'avr.', 'mai', 'juin', 'juil.', 'août', 'sept.', 'oct.', 'nov.', 'déc.'],
  },
  de: {
    thousands: '.',
    point: ',',
    percent: `${NO_BREAK}%`,
    day: 'T',
    first: '1.',
    ordinal: '.',
    months: ['Jan.', 'Feb.', 'März', 'Apr.', 'Mai', 'Juni', 'Juli', 'Aug.', 'Sept.', 'Okt.', 'Nov.', 'Dez.'],
  },
};

const two = (value: number): string => String(value).padStart(2, '0');

/** `12,345`, `12 345` */
export const writtenCount = (value: number, language: ReportLanguage): string => {
  const digits = String(Math.abs(Math.round(value))).replace(/\B(?=(\d{3})+$)/g, CONVENTIONS[language].thousands);
  return value < 0 ? `−${digits}` : digits;
};

const DECIMALS = 3;

/** The share in units of 10^−decimals, rounded down, so that 99.9999 % never becomes 100 %. */
export const roundedDown = (share: number, decimals: number): number =>
  // Compensates for rounding errors: 0.29 * 100000 is 28999.999…
  Math.floor(share * 10 ** decimals + 1e-7);

/** `99.999%`, rounded down. */
export const writtenShare = (share: number, language: ReportLanguage, decimals = DECIMALS): string => {
  const { point, percent } = CONVENTIONS[language];
  const text = String(roundedDown(share, 2 + decimals)).padStart(decimals + 1, '0');
  return decimals === 0 ? `${text}${percent}` : `${text.slice(0, -decimals)}${point}${text.slice(-decimals)}${percent}`;
};

/** `76.2%`, `99.97%`, `100%`: it has further decimals only to show how much is missing. */
export const writtenShortShare = (share: number, language: ReportLanguage): string => {
  const needed = Math.ceil(-Math.log10(100 * (1 - share)) - 1e-7);
  return writtenShare(share, language, share === 1 ? 0 : Math.min(DECIMALS, Math.max(1, needed)));
};

/** `3 d 04:05:06`, `04:05:06`, `0`. Cuts off fractions of a second, but shows durations below a second in milliseconds. */
export const writtenDuration = (ms: number, language: ReportLanguage): string => {
  if (ms === 0) return '0';
  if (ms < 1000) return `${Math.round(ms)}${NO_BREAK}ms`;
  const seconds = Math.floor(ms / 1000);
  const days = Math.floor(seconds / 86_400);
  const clock = [(seconds / 3600) % 24, (seconds / 60) % 60, seconds % 60].map((part) => two(Math.floor(part)));
  const time = clock.join(':');
  return days === 0 ? time : `${writtenCount(days, language)}${NO_BREAK}${CONVENTIONS[language].day}${NO_BREAK}${time}`;
};

/** `2 hours 5 minutes`, `68 seconds`. With two units, the lengths in a list still add up to their total. */
export const writtenLength = (ms: number, language: ReportLanguage, unitDisplay: 'long' | 'short' = 'long'): string => {
  const units = ms < 2 * MINUTE_MS ? (['second'] as const) : unitsFor(ms, 1).slice(0, 2);
  return inUnits(ms && Math.max(SECOND_MS, ms), units, { language, unitDisplay }).replaceAll('\u202f', NO_BREAK);
};

/** `5 Nov 2026`, `5 nov. 2026`, in UTC. */
export const writtenDay = (at: Instant, language: ReportLanguage): string =>
  `${writtenDayOfYear(at, language)}${NO_BREAK}${utcTime(at).year}`;

/** The first and the last day. */
export const writtenDays = ({ from, to }: Period, language: ReportLanguage): string =>
  `${writtenDay(from, language)} – ${writtenDay(plus(to, -1), language)}`;

/** `5 Nov`, for charts. */
export const writtenDayOfYear = (at: Instant, language: ReportLanguage): string =>
  `${dayOfMonth(at, language)}${NO_BREAK}${CONVENTIONS[language].months[utcTime(at).month - 1] ?? ''}`;

/** `5 November`, for sentences. */
export const writtenLongDay = (at: Instant, language: ReportLanguage): string => {
  const month = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' }).format(at);
  return `${dayOfMonth(at, language)}${NO_BREAK}${month}`;
};

const dayOfMonth = (at: Instant, language: ReportLanguage): string => {
  const { day } = utcTime(at);
  const { first, ordinal = '' } = CONVENTIONS[language];
  return day === 1 ? first : `${day}${ordinal}`;
};

/** `14:05`, in UTC. */
export const writtenClock = (at: Instant, { seconds = false } = {}): string => {
  const { hour, minute, second } = utcTime(at);
  return [hour, minute, ...(seconds ? [second] : [])].map(two).join(':');
};

/** Creating one takes much longer than using it. */
const OFFSET_FORMATS = new Map<string, Intl.DateTimeFormat>();

/** Shifts a moment by the offset of a time zone, so that the functions here write its local date and time. */
export const inZone = (at: Instant, timeZone: string): Instant => {
  const format =
    OFFSET_FORMATS.get(timeZone) ?? new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  OFFSET_FORMATS.set(timeZone, format);
  const [, sign = '+', hours = '0', minutes = '0'] = /GMT([+-])(\d\d):(\d\d)/.exec(format.format(at)) ?? [];
  return plus(at, Number(`${sign}1`) * (Number(hours) * HOUR_MS + Number(minutes) * MINUTE_MS));
};

/** A period as people name it: shifted like `inZone` if it consists of that zone's days, and otherwise in UTC. */
export const localPeriod = ({ from, to }: Period, timeZone: string): Period & { readonly timeZone: string } => {
  const local = { from: inZone(from, timeZone), to: inZone(to, timeZone), timeZone };
  // One end is enough, because some zones skip midnight when their clocks go forward.
  const isLocal = [local.from, local.to].some(isMidnight) && ![from, to].every(isMidnight);
  return isLocal ? local : { from, to, timeZone: 'UTC' };
};

const isMidnight = (at: Instant): boolean => at % DAY_MS === 0;

/** `5 Nov 2026 14:05`, in UTC. */
export const writtenTime = (at: Instant, language: ReportLanguage, { seconds = false } = {}): string =>
  `${writtenDay(at, language)} ${writtenClock(at, { seconds })}`;

export const NOTHING = '–';

export const writtenCell = (
  value: Cell,
  column: { readonly kind: CellKind; readonly names?: Readonly<Record<string, string>> },
  language: ReportLanguage,
): string => {
  if (value === null || value === '') return NOTHING;
  if (typeof value === 'string') return column.kind === 'word' ? (column.names?.[value] ?? value) : value;
  switch (column.kind) {
    case 'share':
      return writtenShare(value, language);
    case 'duration':
      return writtenDuration(value, language);
    case 'time':
      return writtenTime(value as Instant, language);
    default:
      return writtenCount(value, language);
  }
};
