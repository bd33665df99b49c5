import type { AuditEvent } from '../service/umpire.ts';
import { dayAndTime, duration } from '../words/format.ts';
import { SCOPES, STATES } from '../words/terms.ts';
import { language, LANGUAGES, t } from '../words/translate.ts';
import { CHANNELS, COVERS, REPORT_KINDS } from './reports.tsx';
import { EVENTS } from './settings/notifications.tsx';
import { RECEIVERS } from './settings/receivers.ts';

export const STATE_NAMES = Object.fromEntries(Object.entries(STATES).map(([code, [, word]]) => [code, word]));

/** The words of the forms for the values of the fields that offer a choice. */
const CHOICES: Readonly<Record<string, string>> = {
  ...STATE_NAMES,
  ...SCOPES,
  ...LANGUAGES,
  ...REPORT_KINDS,
  ...COVERS,
  ...CHANNELS,
  ...EVENTS,
  ...Object.fromEntries(Object.entries(RECEIVERS).map(([format, { name }]) => [format, name])),
  ...Object.fromEntries(['pdf', 'csv', 'json', 'zip'].map((format) => [format, format.toUpperCase()])),
};

const textOf = (field: string, value: unknown): string => {
  if (Array.isArray(value)) return value.map((one) => textOf(field, one)).join(', ') || '–';
  if (typeof value === 'boolean') return value ? t('on') : t('off');
  if (typeof value === 'number') return field.endsWith('Minutes') ? duration(60_000 * value, 1) : String(value);
  if (typeof value !== 'string') return '–';
  if (/^(from|to)$|(At|Until)$/.test(field)) return dayAndTime(value);
  return /^(state|status|severity|scopes|language|kind|format|covers|deliver|events)$/.test(field)
    ? (CHOICES[value] ?? value)
    : value;
};

/** What an event has changed. The service names the fields, and only the browser knows the local time. */
export const changesIn = ({ kind, data, details }: AuditEvent): string[] =>
  details.flatMap(({ field, text, label }) => {
    if (!label) return [];
    if (text === null) return `${label[language]}: ${/created|registered/.test(kind) ? t('set') : t('changed')}`;
    const change = (data['values'] as Record<string, Record<string, unknown>>)[field] ?? {};
    const sides = ['from', 'to'].filter((side) => side in change);
    return `${label[language]}: ${sides.map((side) => textOf(field, change[`${side}Name`] ?? change[side])).join(' → ')}`;
  });
