import { z } from 'zod';
import type { JobKind } from '../job-kind.ts';
import { confirmed, uuid } from '../../../platform/http/schemas.ts';

export const JOB_KINDS = [
  'prepare-arbiter',
  'retire-instance',
  'firewall',
  'onboard',
  'offboard',
  'move',
  'rotate',
  'verify',
  'install-agent',
  'remove-agent',
  'revoke',
  'trust-ca',
  'distrust-ca',
  'reconcile',
  'prove-arbiter',
  'sync-standby',
  'redirect',
  'start-device',
  'restrict',
  'drain-node',
  'return-node',
] as const;
export type JobKindName = (typeof JOB_KINDS)[number];

export const kind = z.enum(JOB_KINDS);
export const dryRun = z.boolean().default(false).describe('Answer with the plan (200), and change nothing.');

/** The options are checked later, by the kind of job. */
export const newJob = z
  .strictObject({
    kind,
    clusterId: uuid.optional(),
    arbiterId: uuid.optional(),
    options: z.record(z.string(), z.unknown()).default({}),
    dryRun,
    confirmed,
  })
  .refine(
    (body) => (body.clusterId === undefined) !== (body.arbiterId === undefined),
    'give either clusterId or arbiterId',
  );
export type NewJob = z.output<typeof newJob>;

const TARGETS = {
  cluster: { clusterId: uuid },
  arbiter: { arbiterId: uuid },
  either: { clusterId: uuid.optional(), arbiterId: uuid.optional() },
};

const inPascalCase = (name: string): string =>
  name.replace(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());

/** `newJob` with the target and the options of each kind, for the API document. */
export const newJobOfKinds = (kinds: readonly JobKind[]): z.ZodType =>
  z
    .union(
      kinds.map(({ name, about, options }) =>
        z
          .strictObject({ kind: z.literal(name), ...TARGETS[about], options: options.optional(), dryRun, confirmed })
          .meta({ id: `${inPascalCase(name)}Job` }),
      ),
    )
    .meta({ id: 'NewJob' });
