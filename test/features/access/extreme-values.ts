import { exampleOf } from '../../../src/platform/http/openapi/examples.ts';
import { resolved, type Components, type JsonSchema } from '../../../src/platform/http/openapi/json-schema.ts';

/** A valid value, but for one field. */
export interface Variant {
  readonly field: string;
  readonly value: unknown;
}

type Fields = Readonly<Record<string, unknown>>;

/** The last one is what people send for "never". It stays in the field for the reads that follow. */
const TIMES = [
  '0000-01-01T00:00:00+23:59',
  '0000-01-01T00:00:00Z',
  '1969-12-31T23:59:59.999Z',
  `2026-11-23T10:30:00.${'9'.repeat(30)}Z`,
  '9999-12-31T23:59:59.999Z',
  '9999-12-31T23:59:59-05:00',
];
const HOURS_AT_THE_EDGES = [
  ['0000-01-01T00:00:00+23:59', '0000-01-01T01:00:00Z'],
  ['9999-12-31T23:00:00Z', '9999-12-31T23:59:59-05:00'],
];

const FORMATS: Readonly<Record<string, readonly string[]>> = {
  'date-time': TIMES,
  date: ['0000-01-01', '9999-12-31'],
  uuid: ['ffffffff-ffff-ffff-ffff-ffffffffffff'],
};

const hostName = (length: number): string => `${`${'a'.repeat(62)}.`.repeat(4).slice(0, length - 8)}.example`;

/** For texts with a syntax that the schema does not show, by the name of their field. */
const WITH_SYNTAX: readonly (readonly [RegExp, readonly string[]])[] = [
  [/address$/i, [hostName(253), `${'a'.repeat(64)}@${hostName(189)}`]],
  [/^proxy$/, [`http://${hostName(253)}:65535`]],
  [/^month$/, ['0000-01', '9999-12']],
  [/^cron$/, ['* * * * *', '0 0 29 2 *', '0 0 31 2 *', '0 0 0 1 1 * 9999', '9999-12-31T23:59:59']],
  [/^timeZone$/, ['Etc/GMT-14', '-23:59']],
  [/^cursor$/, ['f', '0', '-'].map((digit) => Buffer.from(digit.repeat(36)).toString('base64url'))],
  [/./, ['9'.repeat(20)]],
];

/** Beyond what PostgreSQL stores in an entry of an index. */
const LONG = 3_000;
/** A longer list would exceed the size of a body. */
const MOST_ITEMS = 2_500;

/** Four bytes each, in an order that does not compress. */
const astral = (count: number): string =>
  Array.from({ length: count }, (_, index) => String.fromCodePoint(0x20_000 + ((index * 7_919) % 40_000))).join('');

const textsFor = (name: string, { maxLength = LONG }: JsonSchema, valid: string): string[] => [
  '',
  'a\0b',
  'a\ud800b',
  `%_\\'"$1?`,
  'constructor',
  ...WITH_SYNTAX.flatMap(([names, texts]) => (names.test(name) ? texts : [])),
  valid.padStart(Math.min(maxLength, 253), 'a'),
  valid.padEnd(maxLength, 'a'),
  astral(Math.floor(maxLength / 2)),
  // Normalised, each of these becomes 18 characters.
  '\ufdfa'.repeat(maxLength),
];

/** A handler may have limits that the schema does not show. */
const numbersFor = ({ minimum = Number.MIN_SAFE_INTEGER, maximum = Number.MAX_SAFE_INTEGER, type }: JsonSchema) =>
  [
    ...new Set([
      minimum,
      0,
      10 ** 4,
      10 ** 5,
      10 ** 6,
      2 ** 31,
      maximum,
      ...(type === 'number' ? [Number.MIN_VALUE] : []),
    ]),
  ].filter((number) => number >= minimum && number <= maximum);

const fieldsOf = ({ properties = {} }: JsonSchema) => Object.entries(properties) as [string, JsonSchema][];

/** Derives requests from the schemas of the OpenAPI document. */
export class ExtremeValues {
  readonly #components: Components;
  readonly #ids: Fields;

  /** @param ids of things that exist, by the name of their field */
  constructor(components: Components, ids: object) {
    this.#components = components;
    this.#ids = { ...ids };
  }

  /** Each extreme value of each field, in what is otherwise `valid`. */
  variantsOf(reference: JsonSchema, valid: unknown, name = ''): Variant[] {
    const schema = resolved(reference, this.#components);
    const choices = schema.anyOf ?? schema.oneOf;
    if (choices) return choices.flatMap((choice) => this.variantsOf(choice, valid, name));
    if (schema.enum || schema.type === 'boolean') return [];
    if (schema.properties) return this.#ofObject(schema, valid);
    if (schema.type === 'array') return this.#ofArray(schema, valid, name);
    return this.#ofScalar(schema, valid, name).map((value) => ({ field: '', value }));
  }

  #ofScalar(schema: JsonSchema, valid: unknown, name: string): readonly unknown[] {
    if (schema.type === 'integer' || schema.type === 'number') return numbersFor(schema);
    if (schema.type === 'string')
      return FORMATS[schema.format ?? ''] ?? textsFor(name, schema, String(this.#validFor(schema, valid, name)));
    return [{}, { [astral(LONG)]: Number.MAX_VALUE }];
  }

  #ofObject(schema: JsonSchema, given: unknown): Variant[] {
    const valid = this.#validFor(schema, given, '') as Fields;
    const single = fieldsOf(schema).flatMap(([name, of]) =>
      this.variantsOf(of, valid[name], name).map(({ field, value }) => ({
        field: `.${name}${field}`,
        value: { ...valid, [name]: value },
      })),
    );
    // One end alone would only make the period too long.
    const isPeriod = fieldsOf(schema).some(([name, { format }]) => name === 'to' && format === 'date-time');
    const periods = HOURS_AT_THE_EDGES.map(([from, to]) => ({ field: '.from+to', value: { ...valid, from, to } }));
    return isPeriod ? [...single, ...periods] : single;
  }

  #ofArray({ items, maxItems = MOST_ITEMS }: JsonSchema, given: unknown, name: string): Variant[] {
    const [first, ...rest] = Array.isArray(given) ? (given as unknown[]) : [];
    const item = this.#validFor(items as JsonSchema, first, name.replace(/s$/, ''));
    const longest = Array.from({ length: Math.min(maxItems, MOST_ITEMS) }, () => item);
    return [
      ...[[], longest].map((value) => ({ field: '', value })),
      ...this.variantsOf(items as JsonSchema, item).map(({ field, value }) => ({
        field: `[0]${field}`,
        value: [value, ...rest],
      })),
    ];
  }

  /** What is given, as far as it fits the schema, and examples for the required fields that it lacks. */
  #validFor(reference: JsonSchema, given: unknown, name: string): unknown {
    const schema = resolved(reference, this.#components);
    if (schema.enum) return schema.enum.find((value) => value === given) ?? schema.enum[0];
    if (!schema.properties) return given ?? this.#ids[name] ?? this.#exampleOf(schema, name);
    const fields = (given ?? {}) as Fields;
    const needed = fieldsOf(schema).filter(([key]) => key in fields || schema.required?.includes(key));
    return Object.fromEntries(needed.map(([key, of]) => [key, this.#validFor(of, fields[key], key)]));
  }

  #exampleOf(schema: JsonSchema, name: string): unknown {
    return (exampleOf({ properties: { [name]: schema } }, this.#components) as Fields)[name] ?? '';
  }
}
