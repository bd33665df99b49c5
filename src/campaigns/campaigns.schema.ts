import { z } from 'zod';
import {
  CAMPAIGN_KINDS,
  CAMPAIGN_STATES,
  MEMBER_PHASES,
  MEMBER_STATES,
  ROLLOVER_PHASES,
  USUAL_PACE,
} from './rules/campaign.ts';
import { CLIENT_MODES } from './rules/rollover.ts';
import {
  confirmed,
  findingSchema,
  outline,
  pageOf,
  pageQuery,
  resource,
  time,
  uuid,
  withNames,
} from '../platform/http/schemas.ts';
import { tag } from '../inventory/clusters/clusters.schema.ts';
import { by } from '../platform/http/filters.ts';

const selector = z
  .strictObject({
    customerId: uuid.optional(),
    arbiterId: uuid.optional(),
    tag: tag.optional(),
    clusterIds: z.array(uuid).min(1).max(10_000).optional().describe('The first ones are the canaries.'),
    everything: z.literal(true).optional().describe('Every onboarded cluster that the token can see.'),
  })
  .refine(
    (conditions) => Object.values(conditions).some((given) => given !== undefined),
    'give at least one of customerId, arbiterId, tag, clusterIds and everything',
  );

/** Three months. */
const MAX_REST_MINUTES = 90 * 24 * 60;

const upTo = (most: number, usual: number) => z.int().min(1).max(most).default(usual);

const pace = z
  .strictObject({
    canaries: upTo(10, USUAL_PACE.canaries).describe('How many targets are changed first, as a test.'),
    growth: z
      .number()
      .min(1)
      .max(10)
      .default(USUAL_PACE.growth)
      .describe('How much larger each wave is than the one before.'),
    largestWave: upTo(1_000, USUAL_PACE.largestWave),
    perArbiter: upTo(20, USUAL_PACE.perArbiter).describe('How many jobs run at once on one arbiter.'),
    perCustomer: upTo(20, USUAL_PACE.perCustomer).describe('How many jobs run at once for one customer.'),
  })
  .prefault({});

const asked = {
  reason: z.string().trim().min(1).max(500).describe('Why, for readers of the audit log.'),
  pace,
  options: z.record(z.string(), z.unknown()).default({}).describe('Options for the job of each cluster.'),
  dryRun: z.boolean().default(false).describe('Answer with the waves (200), and change nothing.'),
  confirmed,
};

const newRotation = z.strictObject({
  kind: z.literal('rotation').describe('New certificates for each cluster, with one `rotate` job per cluster.'),
  selector,
  ...asked,
});

const newRestriction = z.strictObject({
  kind: z
    .literal('restriction')
    .describe('One `restrict` job for each cluster. The option `lift` ends the restriction.'),
  selector,
  ...asked,
});

const newMove = z.strictObject({
  kind: z.literal('move').describe('Moves each cluster with a `reconcile` job, in which it keeps its vote.'),
  selector,
  toArbiterId: uuid
    .optional()
    .describe(
      'Missing qnetds are prepared there first. Without it, each cluster goes to the present address of its own arbiter.',
    ),
  ...asked,
});

const newRollover = z.strictObject({
  kind: z
    .literal('ca-rollover')
    .describe('The next generation of the CA for a qnetd and all of its clusters, in phases.'),
  arbiterId: uuid,
  customerId: uuid.optional().describe('The customer whose own qnetd is meant; without it, the shared qnetd.'),
  restMinutes: z
    .int()
    .min(0)
    .max(MAX_REST_MINUTES)
    .default(0)
    .describe('How long to wait after each phase before the next one begins.'),
  clients: z
    .enum(CLIENT_MODES)
    .default('waves')
    .describe(
      'What replaces the node certificates: `waves`, the campaign; `renewal`, automatic renewal within each customer’s schedule.',
    ),
  ...asked,
});

export const newCampaign = z
  .discriminatedUnion('kind', [newRotation, newRollover, newMove, newRestriction])
  .meta({ id: 'NewCampaign' });
export type NewCampaign = z.output<typeof newCampaign>;
/** One that has a selector. */
export type NewClusterCampaign = Exclude<NewCampaign, NewRollover>;
export type NewMove = z.output<typeof newMove>;
export type NewRollover = z.output<typeof newRollover>;

const state = z.enum(CAMPAIGN_STATES);
const memberState = z.enum(MEMBER_STATES);

export const campaignQuery = pageQuery.extend({ ...by.customer, ...by.state(state), ...by.period });
const phase = z.enum(ROLLOVER_PHASES);
const memberPhase = z.enum(MEMBER_PHASES);
export const memberQuery = pageQuery.extend({
  ...by.customer,
  ...by.cluster,
  ...by.state(memberState),
  ...by.period,
  phase: memberPhase.optional(),
});

const clusterInWave = withNames({ clusterId: uuid, name: z.string(), customerId: uuid });

export const wavesSchema = resource('Waves', {
  waves: z.array(z.object({ wave: z.int(), clusters: z.array(clusterInWave) })),
  findings: z
    .array(findingSchema)
    .optional()
    .describe(
      'Warnings about what the campaign does, and errors if something has to be signed first; missing if there are none.',
    ),
  outline,
});

export const campaignSchema = resource('Campaign', {
  id: uuid,
  kind: z.enum(CAMPAIGN_KINDS),
  customerId: uuid.nullable(),
  reason: z.string(),
  state: state.describe('`stopped`: something went wrong, and a user must decide. `paused`: a user paused it.'),
  stoppedBecause: findingSchema.nullable(),
  leftToDo: findingSchema.nullable().describe('Only if it is `done`, but has skipped targets.'),
  waitsFor: findingSchema
    .nullable()
    .describe('The access window or signature that a running campaign waits for. It then continues by itself.'),
  pace: z.object({
    canaries: z.int(),
    growth: z.number(),
    largestWave: z.int(),
    perArbiter: z.int(),
    perCustomer: z.int(),
  }),
  options: z.record(z.string(), z.unknown()),
  rollover: withNames({
    arbiterId: uuid,
    instanceId: uuid,
    fromCaId: uuid,
    toCaId: uuid,
    clients: z.enum(CLIENT_MODES),
    restMinutes: z.int(),
    phase,
    phaseSince: time,
    overSince: time.nullable().describe('When the phase was completed. The next one begins after the configured wait.'),
    waitsFor: z.array(findingSchema).describe('What the next phase waits for: clusters, jobs, or the configured wait.'),
    phases: z.array(
      z.object({
        phase,
        state: z.enum(['done', 'current', 'ahead']),
        members: z.record(memberState, z.int()),
      }),
    ),
  })
    .nullable()
    .describe('Only for campaigns of kind `ca-rollover`.'),
  progress: z.object({
    members: z.record(memberState, z.int()).describe('For a rollover, the members of the current phase.'),
    waves: z.int(),
    wave: z.int().nullable().describe('The current wave. Wave 0 holds the canaries; null when all waves are over.'),
    remainingMs: z.number().nullable().describe('An estimate; null until the first target is done.'),
  }),
  version: z.int(),
  createdAt: time,
  endedAt: time.nullable(),
});
export const campaignPageSchema = pageOf(
  campaignSchema.omit({ progress: true, rollover: true, waitsFor: true }).meta({ id: 'CampaignSummary' }),
);

export const memberSchema = resource('CampaignMember', {
  id: uuid,
  clusterId: uuid.nullable().describe('null if the target is the arbiter itself.'),
  customerId: uuid.nullable(),
  arbiterId: uuid,
  phase: memberPhase,
  wave: z.int(),
  state: memberState,
  jobId: uuid.nullable(),
  finding: findingSchema.nullable().describe('Why it failed, was refused or was postponed.'),
  notBefore: time.nullable().describe('Until when it is postponed because of another job.'),
  begunAt: time.nullable(),
  endedAt: time.nullable(),
});
export const memberPageSchema = pageOf(memberSchema);
