import type { z } from 'zod';

type JsonSchema = z.core.JSONSchema.JSONSchema;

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
export const withRoomToGrow = (schema: JsonSchema): JsonSchema => {
  const { enum: values, ...rest } = schema;
  return schema.type === 'string' && values && !isClosed(values) ? { ...rest, [KNOWN_VALUES]: values } : schema;
};

/** The values of a set, whether it is closed or not. */
export const knownValuesOf = (schema: JsonSchema): readonly unknown[] | undefined =>
  schema.enum ?? (schema[KNOWN_VALUES] as readonly unknown[] | undefined);
