import { isNode, isScalar, LineCounter, parseDocument, visit, type Document } from 'yaml';
import { z } from 'zod';
import { closestTo } from '../../kernel/closest.ts';
import { usualAddress } from '../../kernel/names.ts';
import { flawInName } from '../../kernel/one-line.ts';
import { wrongUsage } from '../exit.ts';
import { nameKey, referenceIn } from '../onboarding/records.ts';
import { parseJson } from '../../kernel/json.ts';

/* Every value is read as text first, so that YAML cannot turn the reference 0123 into a number, or a customer "NO" into false. */

const text = z.string().trim().min(1, 'is empty').max(500, 'is longer than 500 characters').normalize();
const label = text.refine((name) => flawInName(name) === null, {
  error: ({ input }) => flawInName(String(input)) ?? undefined,
});
const flag = z.stringbool({ error: 'must be true or false' });
const NOT_A_TIME = 'must be a time with its zone, such as 2026-12-26T20:00:00+01:00';
/** As YAML, `date` and databases write it too: with spaces, without seconds, with UTC, +01 or +0100. */
const WRITTEN_TIME =
  /^(\d{4}-\d\d-\d\d)(?:T| +)(\d\d?):(\d\d)(:\d\d(?:\.\d+)?)? *(?:Z|UTC|GMT|([+-]\d\d)(?::?(\d\d))?)$/i;
const usualTime = (written: string): string => {
  const [, day, hour = '', minute, seconds = ':00', zone, zoneMinutes = '00'] = WRITTEN_TIME.exec(written.trim()) ?? [];
  return day ? `${day}T${hour.padStart(2, '0')}:${minute}${seconds}${zone ? `${zone}:${zoneMinutes}` : 'Z'}` : written;
};
const time = z
  .string(NOT_A_TIME)
  .overwrite(usualTime)
  .pipe(z.iso.datetime({ offset: true, error: NOT_A_TIME }));
/** As text, because numbers and booleans in YAML would lose their type here. */
const json = z
  .string('must be JSON in quotes')
  .transform(parseJson)
  .refine((value) => value !== undefined, 'is not valid JSON');
const word = <const Words extends readonly string[]>(words: Words) =>
  text.toLowerCase().pipe(z.enum(words as unknown as [Words[number]]));

const entry = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.strictObject(shape, {
    error: (issue) => {
      if (issue.code !== 'unrecognized_keys') return undefined;
      const [key = ''] = issue.keys;
      const meant = closestTo(key, Object.keys(shape), 3);
      return `has no field "${key}". ${meant ? `Did you mean "${meant}"?` : `It has ${Object.keys(shape).join(', ')}.`}`;
    },
  });

/** A key without a value is an empty list. */
const list = <Item extends z.ZodType>(item: Item) =>
  z.preprocess((value) => (value === '' ? [] : value), z.array(item));

const unique = <Item extends z.ZodType<{ name: string; customer?: string }>>(item: Item) =>
  list(item)
    .superRefine((items, context) => {
      const seen = new Set<string>();
      for (const [at, { name, customer = '' }] of items.entries()) {
        const key = nameKey(`${customer}/${name}`);
        if (seen.has(key)) context.addIssue({ code: 'custom', path: [at], message: `repeats the name "${name}"` });
        seen.add(key);
      }
    })
    .default([]);

const host = {
  address: text.overwrite(usualAddress),
  sshPort: text
    .regex(/^\d{1,5}$/, 'must be a port')
    .transform(Number)
    .optional(),
  credential: text.optional(),
  hostKey: text.regex(/^SHA256:[A-Za-z0-9+/]{43}$/, 'must be a fingerprint, as ssh-keygen -lf prints it').optional(),
};
/** The name of a jump host, the id of a tunnel, or `direct`. */
const via = text.optional();
const node = z.preprocess((value) => (typeof value === 'string' ? { address: value } : value), entry({ ...host, via }));

const cluster = entry({
  name: label,
  arbiter: text,
  kind: word(['pve', 'corosync']),
  onboarded: flag.optional(),
  nodes: z.array(node).min(2, 'must list all nodes, at least two'),
});

const fleet = entry({
  credentials: unique(entry({ name: label, user: text, customer: text.optional(), privateKeyFile: text.optional() })),
  jumpHosts: unique(entry({ name: label, customer: text.optional(), ...host })),
  arbiters: unique(
    entry({
      name: label,
      ...host,
      voteAddress: host.address.optional(),
      via,
      isolation: word(['shared', 'per-customer']).optional(),
      standbyFor: text.optional(),
    }),
  ),
  customers: unique(
    entry({
      name: label,
      refs: list(label.regex(/^[a-z0-9][a-z0-9-]*:./i, 'must look like psa:4711').transform(referenceIn)).optional(),
      requiresApproval: flag.optional(),
      clusters: unique(cluster),
    }),
  ),
  maintenanceWindows: list(
    entry({
      customer: text.optional(),
      cluster: text.optional(),
      arbiter: text.optional(),
      from: time,
      to: time,
      reason: text,
    }).refine(
      (window) => [window.customer, window.cluster, window.arbiter].filter(Boolean).length === 1,
      'must name one customer, cluster or arbiter',
    ),
  ).default([]),
  webhooks: unique(
    entry({
      name: label,
      url: z.string().trim(),
      format: text.toLowerCase().optional(),
      credentialFile: text.optional(),
      options: entry({
        template: json.optional(),
        header: text.optional(),
        group: text.optional(),
        requester: text.optional(),
      }).optional(),
      customer: text.optional(),
      events: list(text).optional(),
      enabled: flag.optional(),
      monthlyTest: flag.optional(),
    }),
  ),
});

export type Fleet = z.output<typeof fleet> & {
  /** For messages: `lineOf('customers', 2)`. */
  readonly lineOf: (...path: readonly PropertyKey[]) => number;
};
export type FleetHost = z.output<typeof node>;
export type FleetCluster = z.output<typeof cluster>;

const MAX_CHARACTERS = 20 * 1024 * 1024;

const offsetOf = (document: Document, path: readonly PropertyKey[]): number => {
  const found: unknown = document.getIn(path, true);
  return isNode(found) ? (found.range?.[0] ?? 0) : path.length > 0 ? offsetOf(document, path.slice(0, -1)) : 0;
};

/** In `reason: Ticket #4711`, YAML takes the number for a comment. */
const numbersInComments = (document: Document): [offset: number, problem: string][] => {
  const found: [number, string][] = [];
  visit(document, {
    Pair: (_, { key, value }) => {
      const isText = isScalar(key) && (key.value === 'name' || key.value === 'reason');
      if (isText && isScalar(value) && value.type === 'PLAIN' && /^\S*\d/.test(value.comment ?? ''))
        found.push([
          value.range?.[0] ?? 0,
          'YAML ignores the # and what follows. Put the text in quotes, or a space after the #.',
        ]);
    },
  });
  return found;
};

/** Undoes what copying from a web page or a chat adds: a code fence, and no-break spaces where YAML needs plain ones. */
const asTyped = (source: string): string =>
  source
    .replace(/\r\n?/g, '\n')
    .replace(/^```\w*$/gm, '')
    .replace(/^[\u00A0 -]*(?:\w+:[\u00A0 ]*)?/gm, (start) => start.replaceAll('\u00A0', ' '));

/** @throws Stop with every problem and its line. No line is quoted, because the URL of a webhook can be secret. */
export const readFleet = (source: string): Fleet => {
  if (source.length > MAX_CHARACTERS) throw wrongUsage('The file is larger than 20 MiB. Split it.');
  const yaml = asTyped(source);
  const lines = new LineCounter();
  const document = parseDocument(yaml, {
    schema: 'failsafe',
    merge: true,
    stringKeys: true,
    lineCounter: lines,
    prettyErrors: false,
  });
  const refuse = (problems: readonly (readonly [number, string])[]) =>
    wrongUsage(
      problems
        .slice(0, 20)
        .map(([offset, what]) => `line ${lines.linePos(offset).line}: ${what}`)
        .join('\n'),
    );
  // The parser's own words for a tab do not mention it.
  const tab = document.errors.length > 0 ? yaml.search(/^ *\t/m) : -1;
  if (tab >= 0) throw refuse([[tab, 'is indented with a tab. YAML allows only spaces there.']]);
  if (document.errors.length > 0) throw refuse(document.errors.map(({ pos, message }) => [pos[0], message]));
  if (document.contents === null) throw wrongUsage('The file is empty. "umpire export" shows the format.');
  const cutOff = numbersInComments(document);
  if (cutOff.length > 0) throw refuse(cutOff);
  let value: unknown;
  try {
    value = document.toJS({ maxAliasCount: 100_000 });
  } catch (thrown) {
    throw wrongUsage((thrown as Error).message);
  }
  const read = fleet.safeParse(value, { error: ({ input }) => (input === undefined ? 'is missing' : undefined) });
  if (read.success) return { ...read.data, lineOf: (...path) => lines.linePos(offsetOf(document, path)).line };
  throw refuse(
    read.error.issues.map(({ path, message }) => [
      offsetOf(document, path),
      `${path.join('.') || 'the file'} ${message}`,
    ]),
  );
};
