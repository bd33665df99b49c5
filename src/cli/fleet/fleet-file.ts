import { z } from 'zod';
import { closestTo } from '../../kernel/closest.ts';
import { usualAddress } from '../../kernel/names.ts';
import { flawInName } from '../../kernel/one-line.ts';
import { nameKey, referenceIn } from '../onboarding/records.ts';
import { parseJson } from '../../kernel/json.ts';
import { readYaml, refusalOf, type YamlFile } from './read-yaml.ts';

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
  credentials: unique(
    entry({
      name: label,
      user: text,
      customer: text.optional(),
      shared: flag.optional(),
      privateKeyFile: text.optional(),
    }),
  ),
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
      url: z.string().trim().optional(),
      urlFile: text.optional(),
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
    }).refine(({ url, urlFile }) => url === undefined || urlFile === undefined, 'has both url and urlFile'),
  ),
});

export type Fleet = z.output<typeof fleet> & Pick<YamlFile, 'lineOf'>;
export type FleetHost = z.output<typeof node>;
export type FleetCluster = z.output<typeof cluster>;

/** @throws Stop with every problem and its line */
export const readFleet = (source: string): Fleet => {
  const { value, lineOf } = readYaml(source);
  const read = fleet.safeParse(value, { error: ({ input }) => (input === undefined ? 'is missing' : undefined) });
  if (read.success) return { ...read.data, lineOf };
  throw refusalOf(read.error.issues, ({ path, message }) => [
    lineOf(...path),
    `${path.join('.') || 'the file'} ${message}`,
  ]);
};
