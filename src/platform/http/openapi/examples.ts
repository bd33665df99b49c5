import { REQUESTS } from './example-requests.ts';
import { ANSWER_VALUES } from './example-values.ts';
import { knownValuesOf } from './growing-sets.ts';
import { nameIn, resolved, type Components, type JsonSchema } from './json-schema.ts';

/** Stands for a text that has no example yet. A test looks for it. */
export const MISSING = 'string';

/**
 * An example for a schema. That of a request is written out. That of an answer is put together from a value for each
 * field, so it cannot lack a field that was added later.
 */
export const exampleOf = (whole: JsonSchema, components: Components): unknown => {
  const valueOf = (part: JsonSchema, owner: string, field: string): unknown => {
    const known = [`${owner}.${field}`, field].find((key) => key in ANSWER_VALUES);
    const { $ref = part.allOf?.[0]?.$ref } = part;
    const schema = resolved(part, components);
    const { type, properties, required, items, format, minimum, oneOf, anyOf = oneOf } = schema;
    const values = knownValuesOf(schema);
    const name = $ref === undefined ? owner : nameIn($ref);
    const value = ANSWER_VALUES[known ?? ''];
    if (known !== undefined && fits(value, { ...schema, ...part })) return value;
    if (anyOf?.[0]) return valueOf(anyOf[0], name, field);
    if (values) return values[0];
    if (format !== undefined) return ANSWER_VALUES[format];
    if (type === 'array') return [valueOf(items as JsonSchema, name, field)];
    if (type === 'boolean') return false;
    if (type === 'integer' || type === 'number') return minimum ?? 0;
    if (type === 'string') return part.nullable === true ? null : MISSING;
    if (required && !properties) return Object.fromEntries(required.map((key) => [key, 0]));
    const fields = Object.entries(properties ?? {}) as [string, JsonSchema][];
    return Object.fromEntries(fields.map(([key, of]) => [key, valueOf(of, name, key)]));
  };
  return REQUESTS[nameIn(whole.$ref ?? '')] ?? valueOf(whole, '', '');
};

/** Fields of different schemas can have the same name and another type. */
const fits = (value: unknown, schema: JsonSchema): boolean => {
  const { nullable, type, anyOf = [] } = schema;
  const allowed = knownValuesOf(schema);
  if (value === null) return nullable === true || anyOf.some((one) => one.nullable === true);
  if (allowed) return allowed.includes(value);
  return (Array.isArray(value) ? 'array' : typeof value) === (type === 'integer' ? 'number' : type);
};
