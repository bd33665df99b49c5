import { z } from 'zod';
import { guestsSchema, tallySchema } from '../guests/guests.schema.ts';
import type { Scope } from '../kernel/scope.ts';
import { actionSchema, findingSchema } from '../platform/http/schemas.ts';
import { linesSchema } from '../votes/serve/lines.schema.ts';
import { whatIfSchema } from '../votes/serve/risk/what-if.schema.ts';
import { voteSchema } from '../votes/serve/votes.schema.ts';
import { PUBLIC_CAUSES, REASON_CODES, type Assessment } from './rules/cause.ts';
import { diagnosisOf, type Diagnosis, type Reader } from './rules/diagnosis.ts';

const sentences = z.object({
  what: z.string().describe('What is broken, and where.'),
  meaning: z.string().describe('What that means now.'),
  next: z.string().describe('The one thing to do next. If a command does it, `action` has that.'),
});

export const diagnosisSchema = z
  .object({
    key: z.string().describe('What the cause belongs to. Its incident has the same key.'),
    cause: z.enum(PUBLIC_CAUSES).describe('Stable. Later versions may add more, but never split one.'),
    reason: z.enum(REASON_CODES).nullable().describe('A finer reason for the cause, if Umpire knows one.'),
    culprits: z.array(z.string()).describe('The names of the hosts at fault; empty if no single host is.'),
    ...sentences.shape,
    action: actionSchema.nullable(),
    translations: z.object({ de: sentences, fr: sentences }),
  })
  .meta({ id: 'Diagnosis' });

export const optionalDiagnosis = diagnosisSchema.nullable().describe('null if nothing is wrong.');

export const diagnosedVoteSchema = voteSchema
  .extend({
    notReady: z
      .array(findingSchema)
      .describe(
        'The nodes that are shutting down, still starting, or in HA’s maintenance mode. Even if the state is `ok`, reboot no other node.',
      ),
    lines: linesSchema,
    diagnosis: optionalDiagnosis,
    guests: tallySchema,
  })
  .meta({ id: 'Vote' });

export const whatIfWithGuestsSchema = whatIfSchema.extend({ guests: guestsSchema }).meta({ id: 'WhatIf' });

export const arbiterDiagnosisSchema = z.object({ diagnosis: optionalDiagnosis }).meta({ id: 'ArbiterDiagnosis' });

export const readerIn = (scope: Scope): Reader => (scope.kind === 'all' ? 'provider' : 'customer');

export const presentDiagnosis = (assessment: Assessment | null | undefined, scope: Scope): Diagnosis | null =>
  assessment ? diagnosisOf(assessment, readerIn(scope)) : null;
