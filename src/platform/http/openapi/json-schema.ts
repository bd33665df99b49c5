import { z } from 'zod';

export type JsonSchema = z.core.JSONSchema.JSONSchema;
export type Components = Readonly<Record<string, JsonSchema>>;

/** The schema that a reference leads to, or the schema itself. */
export const resolved = (schema: JsonSchema, components: Components): JsonSchema => {
  const { $ref = schema.allOf?.[0]?.$ref } = schema;
  return $ref === undefined ? schema : resolved(components[nameIn($ref)] ?? {}, components);
};

export const nameIn = (reference: string): string => reference.slice(reference.lastIndexOf('/') + 1);

/** Converts a schema for OpenAPI 3.0. Each part with an id becomes a component. */
export const toJsonSchema = (
  schema: z.ZodType,
  io: 'input' | 'output',
): { schema: JsonSchema; components: Components } => {
  const { definitions, $defs, $schema: _, ...root } = z.toJSONSchema(schema, { target: 'openapi-3.0', io });
  const components = (definitions ?? $defs ?? {}) as Components;
  const tidy = (_key: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && !Array.isArray(value) ? tidied(value as JsonSchema, io) : value;
  return JSON.parse(JSON.stringify({ schema: root, components }, tidy)) as ReturnType<typeof toJsonSchema>;
};

/** Leaves out what only distracts a reader. */
const tidied = (schema: JsonSchema, io: 'input' | 'output'): JsonSchema => {
  const tidy = { ...(io === 'output' ? withRoomToGrow(schema) : schema) };
  if (typeof tidy.$ref === 'string') tidy.$ref = `#/components/schemas/${nameIn(tidy.$ref)}`;
  if (tidy.minimum === Number.MIN_SAFE_INTEGER) delete tidy.minimum;
  if (tidy.maximum === Number.MAX_SAFE_INTEGER) delete tidy.maximum;
  if (typeof tidy.format === 'string') delete tidy.pattern;
  // Later versions may add fields to answers.
  if (io === 'output' && tidy.additionalProperties === false) delete tidy.additionalProperties;
  if (io === 'output' && tidy.default === null) delete tidy.default;
  if (Object.keys(tidy).join() === 'allOf' && tidy.allOf?.length === 1) return tidied(tidy.allOf[0] ?? {}, io);
  if (tidy.nullable === true && tidy.enum?.includes(null) === false) tidy.enum = [...tidy.enum, null];
  if (tidy.nullable !== true || tidy.type !== undefined) return tidy;
  // In OpenAPI 3.0, `nullable` counts only beside a type, and does not reach into a reference.
  const { nullable: _, allOf, anyOf, oneOf, ...rest } = tidy;
  return { ...rest, anyOf: [...(allOf ?? anyOf ?? oneOf ?? []), { type: 'object', nullable: true, enum: [null] }] };
};

/*
 * In OpenAPI, `enum` is the complete list, so a client that validates answers would fail at each new cause, rule or kind. Answers
 * therefore publish a set as a string with its known values, unless it is listed here.
 */

export const KNOWN_VALUES = 'x-extensible-enum';

/** A program may rely on knowing every value of these, and of their subsets. */
const CLOSED_SETS: Readonly<Record<string, readonly unknown[]>> = {
  voteStates: ['ok', 'at-risk', 'lost', 'unknown'],
  checkStatuses: ['ok', 'warning', 'critical', 'unknown'],
  severities: ['critical', 'error', 'warning', 'info'],
  jobStates: ['queued', 'running', 'done', 'undone', 'frozen', 'cancelled'],
};

/** A single value tells the variants of an answer apart. */
const isClosed = (values: readonly unknown[]): boolean =>
  values.length === 1 || Object.values(CLOSED_SETS).some((set) => values.every((value) => set.includes(value)));

/** A part of an answer as it is published. */
const withRoomToGrow = (schema: JsonSchema): JsonSchema => {
  const { enum: values, ...rest } = schema;
  return schema.type === 'string' && values && !isClosed(values) ? { ...rest, [KNOWN_VALUES]: values } : schema;
};

/** The values of a set, whether it is closed or not. */
export const knownValuesOf = (schema: JsonSchema): readonly unknown[] | undefined =>
  schema.enum ?? (schema[KNOWN_VALUES] as readonly unknown[] | undefined);
