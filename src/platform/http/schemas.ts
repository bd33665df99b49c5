import { z } from 'zod';
import { FINDING_CODES, remedyFor } from '../../kernel/findings/catalogue.ts';
import { flawInName } from '../../kernel/one-line.ts';
import type { Page, PageRequest } from '../database/page.ts';
import { invalid, type Refusal } from '../../kernel/refusal.ts';
import { KNOWN_VALUES } from './openapi/json-schema.ts';

/* What the schemas of all resources are built from: common fields, names beside ids, and pages. */

export const uuid = z.uuid().toLowerCase();
/** In a query. Parses to an array. */
export const idList = z
  .string()
  .transform((text) => text.split(','))
  .pipe(z.array(uuid).max(100, 'can have at most 100 ids'))
  .describe('Up to 100 ids, separated by commas.');
export const idParam = z.strictObject({ id: uuid });
export const time = z.iso.datetime({
  offset: true,
  error: 'must be a date and a time with its zone, such as 2026-11-22T10:00:00Z or 2026-11-22T11:00:00+01:00',
});
/** Every name that people choose freely. */
export const label = z
  .string()
  .trim()
  .min(1)
  .max(200)
  .refine((name) => flawInName(name) === null, { error: ({ input }) => flawInName(String(input)) ?? undefined });

export const actionSchema = z
  .object({
    command: z.string().describe('Can be pasted into a shell as it is.'),
    hosts: z.array(z.string()).describe('The hosts on which root runs the command. Empty for the `umpire` command.'),
    request: z
      .object({
        method: z.enum(['POST', 'PATCH', 'DELETE']),
        path: z.string(),
        body: z.record(z.string(), z.unknown()),
      })
      .nullable()
      .describe('Does the same as the command. null if Umpire cannot do it, or needs more from the user.'),
  })
  .meta({ id: 'Action', description: 'A remedy with its real values.' });

/** No enum, because a stored finding can have a code that is no longer declared. */
const code = z
  .string()
  .meta({ id: 'FindingCode', description: 'Stable. Programs can rely on it.', [KNOWN_VALUES]: FINDING_CODES });
const remedy = z.string().nullable().default(null).describe('What to do about it.');
const withRemedy = <T extends { code: string }>(found: T): T => ({ ...found, remedy: remedyFor(found.code) });

export const subjectName = z
  .string()
  .nullable()
  .default(null)
  .describe('The name of the node, if the subject is its address.');

export const findingSchema = z
  .object({
    code,
    severity: z.enum(['error', 'warning', 'info']),
    subject: z.string().describe('What it is about: a host, a cluster or a field.'),
    subjectName,
    message: z.string().describe('What was found.'),
    remedy,
    action: actionSchema.nullable().default(null).describe('null if the remedy is not one thing to run.'),
    params: z.record(z.string(), z.unknown()),
  })
  .overwrite(withRemedy)
  .meta({ id: 'Finding' });

export const problemSchema = z
  .object({
    type: z.string(),
    title: z.string(),
    status: z.int(),
    detail: z.string(),
    code,
    remedy,
    requestId: z.string().describe('Also appears in Umpire’s log.'),
    findings: z.array(findingSchema).optional(),
  })
  .overwrite(withRemedy)
  .meta({ id: 'Problem', description: 'Why a request failed (RFC 9457).' });

export const outline = z
  .array(z.string())
  .describe('What the plan says, one statement a line. Send it back unchanged as `confirmed`; its wording may change.');
export const confirmed = z
  .array(z.string().max(10_000))
  .max(10_000)
  .optional()
  .describe(
    'The `outline` of the plan that was shown. If the plan is now different, the answer is 409 `plan_changed`, and nothing starts.',
  );

/** The fields that hold the id of something with a name, each with the field for that name. */
export const NAME_FIELDS = {
  customerId: 'customerName',
  clusterId: 'clusterName',
  arbiterId: 'arbiterName',
  standbyFor: 'standbyForName',
  credentialId: 'credentialName',
  tokenId: 'tokenName',
} as const;
export type IdField = keyof typeof NAME_FIELDS;

const name = z.string().nullable().default(null).describe('null if it no longer exists, or the token may not see it.');

/** An object in an answer. Each id gets a field for its name, which is filled in just before the answer is sent. */
export const withNames = <Shape extends z.ZodRawShape>(shape: Shape): z.ZodObject<Shape> => {
  const fields = Object.entries(shape).flatMap((field) => {
    const nameField = NAME_FIELDS[field[0] as IdField] as string | undefined;
    return nameField === undefined || nameField in shape ? [field] : [field, [nameField, name]];
  });
  return z.object(Object.fromEntries(fields) as Shape);
};

/** The same, with a name of its own in the API document and in generated clients. */
export const resource = <Shape extends z.ZodRawShape>(id: string, shape: Shape): z.ZodObject<Shape> =>
  withNames(shape).meta({ id });

/** The query fields of every list; a route adds its filters with `.extend`. */
export const pageQuery = z.strictObject({
  limit: z.coerce.number().int().min(1).max(500).default(50).describe('How many items, at most 500.'),
  cursor: z.string().max(200).optional().describe('`nextCursor` from the previous page.'),
});

/** @param more further fields of the page */
export const pageOf = <T extends z.ZodType>(item: T, more: z.ZodRawShape = {}) =>
  z
    .object({
      items: z.array(item),
      nextCursor: z.string().nullable().describe('Pass it as `cursor` to get the next page; null on the last page.'),
      ...more,
    })
    .meta({ id: `${item.meta()?.id ?? ''}Page` });

const CURSOR = /^[0-9a-f-]{36}$/;

export const invalidCursor = (): Refusal => invalid('invalid_cursor');

/** @throws Refusal `invalid_cursor` */
export const pageRequest = (query: { limit: number; cursor?: string | undefined }): PageRequest => {
  if (query.cursor === undefined) return { limit: query.limit, after: null };
  const after = Buffer.from(query.cursor, 'base64url').toString('latin1');
  if (!CURSOR.test(after)) throw invalidCursor();
  return { limit: query.limit, after };
};

export const presentPage = <T>(page: Page<T>): { items: readonly T[]; nextCursor: string | null } => ({
  items: page.items,
  nextCursor: page.next === null ? null : Buffer.from(page.next, 'latin1').toString('base64url'),
});

export const canDelete = z.boolean().optional().describe('False while it is in use. The list always has it.');
