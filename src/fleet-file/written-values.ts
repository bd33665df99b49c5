import { z } from 'zod';
import { closestTo } from '../kernel/closest.ts';
import { nameKey } from '../kernel/folded.ts';
import { usualAddress } from '../kernel/names.ts';
import { flawInName } from '../kernel/one-line.ts';

/* The command sends every value as text, so that YAML cannot turn the reference 0123 into a number, or a customer "NO" into false. */

const missingOr = (message: string) => ({
  error: ({ input }: { readonly input?: unknown }) => (input === undefined ? 'is missing' : message),
});

const fromText = <Schema extends z.ZodType>(convert: (written: string) => unknown, schema: Schema) =>
  z.preprocess((value) => (typeof value === 'string' ? convert(value.trim()) : value), schema);

export const text = z
  .string(missingOr('must be text'))
  .trim()
  .min(1, 'is empty')
  .max(500, 'is longer than 500 characters')
  .normalize();

export const label = text.refine((name) => flawInName(name) === null, {
  error: ({ input }) => flawInName(String(input)) ?? undefined,
});

export const address = text.overwrite(usualAddress);

const writtenFlag = z.stringbool();
export const flag = fromText(
  (written) => writtenFlag.safeParse(written).data ?? written,
  z.boolean('must be true or false'),
);

export const whole = fromText(
  (written) => (/^-?\d+$/.test(written) ? Number(written) : written),
  z.int(missingOr('must be a whole number')).min(0, 'must not be negative'),
);

export const word = <const Word extends string>(words: readonly Word[]) =>
  fromText((written) => written.toLowerCase(), z.enum(words, missingOr(`must be one of ${words.join(', ')}`)));

/** As YAML, `date` and databases write it too: with spaces, without seconds, with UTC, +01 or +0100. */
const WRITTEN_TIME =
  /^(\d{4}-\d\d-\d\d)(?:T| +)(\d\d?):(\d\d)(:\d\d(?:\.\d+)?)? *(?:Z|UTC|GMT|([+-]\d\d)(?::?(\d\d))?)$/i;
const usualTime = (written: string): string => {
  const [, day, hour = '', minute, seconds = ':00', zone, zoneMinutes = '00'] = WRITTEN_TIME.exec(written) ?? [];
  return day ? `${day}T${hour.padStart(2, '0')}:${minute}${seconds}${zone ? `${zone}:${zoneMinutes}` : 'Z'}` : written;
};
export const time = fromText(
  usualTime,
  z.iso.datetime({ offset: true, error: 'must be a time with its zone, such as 2026-12-26T20:00:00+01:00' }),
);

/** @param fileFields those that the command replaces by the content of the file that they name */
export const entry = <Shape extends z.ZodRawShape>(shape: Shape, fileFields: readonly string[] = []) => {
  const fields = [...Object.keys(shape), ...fileFields];
  const adviceFor = (key: string): string => {
    if (fileFields.includes(key))
      return `has "${key}", which only the command can read. Send the file's content as "${key.replace(/File$/, '')}".`;
    const meant = closestTo(key, fields, 3);
    return `has no field "${key.slice(0, 100)}". ${meant ? `Did you mean "${meant}"?` : `It has ${fields.join(', ')}.`}`;
  };
  return z.preprocess(
    (value, context) => {
      const isMap = typeof value === 'object' && value !== null && !Array.isArray(value);
      const unknown = isMap ? Object.keys(value).find((key) => !Object.hasOwn(shape, key)) : undefined;
      if (unknown !== undefined) context.addIssue({ code: 'custom', message: adviceFor(unknown) });
      return value;
    },
    z.strictObject(shape, missingOr(`must have fields, such as ${fields[0]}`)),
  );
};

/** A key without a value is an empty list. */
export const list = <Item extends z.ZodType>(item: Item) =>
  z.preprocess((value) => (value === '' || value === null ? [] : value), z.array(item, missingOr('must be a list')));

/** Namesakes must differ in their customer, their id or their references. */
export const unique = <Item extends z.ZodType<{ name: string; id?: string; customer?: string; refs?: string[] }>>(
  item: Item,
) =>
  list(item)
    .superRefine((items, context) => {
      const seen = new Set<string>();
      for (const [at, { name, id, customer, refs }] of items.entries()) {
        const key = nameKey(JSON.stringify([customer, name, id, refs]));
        if (seen.has(key)) context.addIssue({ code: 'custom', path: [at], message: `repeats the name "${name}"` });
        seen.add(key);
      }
    })
    .optional();
