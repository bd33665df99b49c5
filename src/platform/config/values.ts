import { z } from 'zod';
import { SECOND_MS } from '../../kernel/time.ts';
import { localRecurrence } from '../clock/cron.ts';
import { isCidr } from '../outgoing/addresses.ts';
import { APPROVAL_TOPICS, type ApprovalTopic } from '../../kernel/approval.ts';

/* The kinds of value that settings have. */

/** @param read returns null for a text that it does not accept */
export const readBy = <Value>(read: (text: string) => Value | null, message: string) =>
  z.string().transform((text, context) => {
    const value = read(text);
    if (value !== null) return value;
    context.addIssue({ code: 'custom', message });
    return z.NEVER;
  });

export const MAX_PORT = 65_535;

const listenAddress = (text: string): { host: string; port: number } | null => {
  const [, v6, host = v6, digits] = /^(?:\[([0-9a-fA-F:]+)\]|([^:\s]+)):(\d{1,5})$/.exec(text) ?? [];
  return host && Number(digits) <= MAX_PORT ? { host, port: Number(digits) } : null;
};

export const listen = readBy(listenAddress, 'must be ADDRESS:PORT, for example 127.0.0.1:8750 or [::1]:8750');

export const tlsListen = readBy((text) => {
  const place = /^\d{1,5}$/.test(text) ? { port: Number(text) } : listenAddress(text);
  return place && place.port <= MAX_PORT ? place : null;
}, 'must be PORT or ADDRESS:PORT, for example 8443');

export const tunnelServerHost = readBy(
  (text) => listenAddress(`${text}:0`)?.host ?? null,
  'must be a name or an address without a port, for example api or [fd00::1]',
);

const topicsIn = (text: string): readonly ApprovalTopic[] | null => {
  const named = text.split(',').map((topic) => topic.trim());
  const known = APPROVAL_TOPICS.filter((topic) => named.includes(topic));
  return known.length === named.length ? known : null;
};

export const approvalTopics = readBy(topicsIn, `must be a comma-separated list of ${APPROVAL_TOPICS.join(', ')}`);

export const url = (schemes: readonly string[]) =>
  z
    .string()
    .refine(
      (text) => URL.canParse(text) && schemes.includes(new URL(text).protocol),
      `must be a URL that begins with ${schemes.join('// or ')}//`,
    );

export const cidrs = z
  .string()
  .transform((text) => text.split(',').map((range) => range.trim()))
  .refine((ranges) => ranges.every(isCidr), 'must be ranges separated by commas, such as 10.20.0.0/16,fd00::/8');
/** By default corosync's totem uses UDP ports 5404 and 5405, and the shared qnetd uses 5403. */
const MIN_PORT = 1024;
export const ports = readBy((text): readonly [number, number] | null => {
  const [, first = NaN, last = NaN] = (/^(\d{4,5})-(\d{4,5})$/.exec(text) ?? []).map(Number);
  return MIN_PORT <= first && first <= last && last <= MAX_PORT ? [first, last] : null;
}, `must be FIRST-LAST, two ports from ${MIN_PORT} to ${MAX_PORT}`);
/** Whole seconds within bounds, in milliseconds. */
export const seconds = (least: number, most: number) =>
  readBy((text) => {
    const value = /^[0-9]{1,5}$/.test(text) ? Number(text) : NaN;
    return value >= least && value <= most ? value * SECOND_MS : null;
  }, `must be a whole number of seconds from ${least} to ${most}`);
/** @param unit for the messages, such as "days" */
export const whole = (least: number, most: number, unit?: string) =>
  z
    .string()
    .regex(/^\d{1,7}$/, unit ? `must be a whole number of ${unit}` : 'must be a whole number')
    .transform(Number)
    .refine(
      (count) => count >= least && count <= most,
      `must be between ${least} and ${most}${unit ? ` ${unit}` : ''}`,
    );

export const isCronOrOff = (text: string): boolean => text === 'off' || localRecurrence(text) !== null;

/** With or without `#`, which some files take for the start of a comment. */
export const color = z
  .string()
  .regex(/^#?([0-9a-f]{3}){1,2}$/i, 'must be a colour such as 1d5c7c')
  .transform((text) => text.replace('#', '').toLowerCase())
  .transform((digits) => `#${digits.length === 3 ? digits.replace(/./g, '$&$&') : digits}`);

/** `psa=https://psa.example/{id}`, several separated by spaces or commas. @returns the addresses by the name of their system */
export const referenceLinks = z
  .string()
  .transform((text) => text.trim().split(/\s*,\s*(?=[\w-]+=)|\s+/))
  .refine(
    (links) => links.every((link) => /^[\w-]+=https?:\/\/[^/{]+\/\S*\{id\}\S*$/.test(link)),
    'must be SYSTEM=URL with {id} in the path or query, such as psa=https://psa.example/customers/{id}',
  )
  .transform((links): Readonly<Record<string, string>> =>
    Object.fromEntries(links.map((link) => [link.replace(/=.*/, '').toLowerCase(), link.replace(/^.*?=/, '')])),
  );
