import { serviceNow } from '../service/time.ts';
import type { Actor, Party } from '../service/umpire.ts';
import { locale, t } from './translate.ts';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

type Time = string | number;

const dates = (options: Intl.DateTimeFormatOptions): ((time: Time) => string) => {
  let format: Intl.DateTimeFormat | undefined;
  return (time) => (format ??= new Intl.DateTimeFormat(locale, options)).format(new Date(time));
};

export const day = dates({ dateStyle: 'medium' });
export const utcDay = dates({ dateStyle: 'medium', timeZone: 'UTC' });
export const dayIn = (timeZone: string) => dates({ dateStyle: 'medium', timeZone });
export const shortDay = dates({ day: 'numeric', month: 'short' });
export const weekday = dates({ weekday: 'long', timeZone: 'UTC' });
export const month = dates({ month: 'short' });
export const clock = dates({ timeStyle: 'short' });
export const exactClock = dates({ timeStyle: 'medium' });
export const dayAndTime = dates({ dateStyle: 'medium', timeStyle: 'short' });
export const dayAndSecond = dates({ dateStyle: 'medium', timeStyle: 'medium' });

export const iso = (time: Time): string => new Date(time).toISOString();

const UNITS = { day: DAY_MS, hour: HOUR_MS, minute: 60_000, second: 1_000 };
const formats = new Map<string, Intl.NumberFormat>();

const inUnit = (ms: number, unit: string, size: number, decimals: number): string => {
  const options = { style: 'unit', unit, maximumFractionDigits: decimals } as const;
  const format = formats.get(unit + decimals) ?? new Intl.NumberFormat(locale, options);
  formats.set(unit + decimals, format);
  return format.format(Math.max(0, ms) / size);
};

/** In one unit: "12 min", "0.4 sec". */
export const duration = (ms: number, decimals = 0): string => {
  const [unit, size] = Object.entries(UNITS).find(([, one]) => ms >= 1.5 * one) ?? ['second', 1_000];
  return inUnit(ms, unit, size, decimals);
};

/** Below ten minutes with the seconds, which decide whether HA has reset the nodes: "3 min 58 sec". */
export const exactDuration = (ms: number): string => {
  const seconds = Math.round(ms / UNITS.second);
  if (seconds < 60 || seconds >= 600) return duration(ms);
  const minutes = inUnit(Math.floor(seconds / 60), 'minute', 1, 0);
  return seconds % 60 === 0 ? minutes : `${minutes} ${inUnit(seconds % 60, 'second', 1, 0)}`;
};

export const age = (time: Time): string => duration(serviceNow() - new Date(time).getTime());

export const number = (value: number): string => t('{n}', { n: value });

/** Rounded down, so that only a perfect record reads 100 %. */
export const percent = (share: number): string =>
  share.toLocaleString(locale, { style: 'percent', maximumFractionDigits: 2, roundingMode: 'floor' });

export const listed = (names: readonly string[]): string => new Intl.ListFormat(locale).format(names);

/** A token stands for whoever holds it. The name of the first one, `boot`, would mean nothing to a reader. */
export const tokenLabel = (tokenName: string | null | undefined): string =>
  tokenName === 'boot' ? t('first admin token') : (tokenName ?? t('somebody'));

export const nameOf = (who: Actor | Party | null): string =>
  who && 'tokenId' in who ? (who.userName ?? who.subject ?? tokenLabel(who.tokenName)) : 'Umpire';

/** With the subject, which a lockout needs, and which tells two people of the same name apart. */
export const fullNameOf = (who: Actor | Party): string =>
  'tokenId' in who && who.userName ? `${who.userName} (${who.subject ?? ''})` : nameOf(who);

/** As one word of a POSIX shell command. */
export const quoted = (text: string): string =>
  /^[\p{L}\d_@%+=:,./-]+$/u.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** As OpenSSH writes it. */
export const hostLabel = ({ address, sshPort }: { address: string; sshPort: number }): string =>
  sshPort === 22 ? address : `[${address}]:${sshPort}`;

/** In place of the provider's reason, a customer gets a fixed text, which is translated. */
export const reasonOf = ({ reason }: { reason: string | null }): string =>
  reason === 'Set by the provider' ? t('Set by the provider') : (reason ?? '');
