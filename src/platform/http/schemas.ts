import { z } from 'zod';
import { FINDING_CODES, remedyFor } from '../../kernel/findings/catalogue.ts';
import { flawInName } from '../../kernel/one-line.ts';
import { KNOWN_VALUES } from './openapi/growing-sets.ts';

/** Small schemas that the resources' schemas share. */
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
