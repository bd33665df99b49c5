import { z } from 'zod';
import { newRuleSettings } from '../alerts/alert-rules.schema.ts';
import { ruleName } from '../alerts/alerts.schema.ts';
import { chosenEvents, newWebhook } from '../delivery/webhooks.schema.ts';
import { tag, tags } from '../inventory/clusters/clusters.schema.ts';
import { parseJson } from '../kernel/json.ts';
import { toJsonSchema } from '../platform/http/openapi/json-schema.ts';
import { findingSchema, outline, uuid } from '../platform/http/schemas.ts';
import { RENEWED_KINDS } from '../renewal/rules/policy.ts';
import { newReportSchedule } from '../reports/report-schedules.schema.ts';
import { address, entry, flag, label, list, text, time, unique, whole, word } from './written-values.ts';

const named = {
  name: label,
  id: text.optional().describe('Only to tell apart stored records that have the same name.'),
};
const owner = text.optional().describe('The name, a reference or the id of a customer.');
const subject = {
  customer: owner,
  cluster: text.optional().describe('As `customer/name`, or its id.'),
  arbiter: text.optional(),
};
const countSubjects = (one: NamedInFile): number => [one.customer, one.cluster, one.arbiter].filter(Boolean).length;

const host = {
  address,
  sshPort: whole.optional(),
  credential: text.optional().describe('Its name. By default, a customer’s new hosts get a key of their own.'),
  hostKey: text.regex(/^SHA256:[A-Za-z0-9+/]{43}$/, 'must be a fingerprint, as ssh-keygen -lf prints it').optional(),
};
const via = text.optional().describe('The name of a jump host, the id of a tunnel, or `direct`.');
const node = z.preprocess((value) => (typeof value === 'string' ? { address: value } : value), entry({ ...host, via }));

const cluster = entry({
  ...named,
  arbiter: text.describe('Another one than on record gives the jobs that move the cluster.'),
  kind: word(['pve', 'corosync']),
  tags: list(tag).pipe(tags).optional().describe('Replaces all of its tags.'),
  onboarded: flag.optional().describe('true gives the jobs for its vote, if it has none.'),
  nodes: list(node),
});

const reference = label
  .regex(/^[a-z0-9][a-z0-9-]*:./i, 'must look like psa:4711')
  .overwrite((written) => written.replace(/^([^:]*):\s*/, (_, system: string) => `${system.toLowerCase()}:`));

const credential = entry(
  { ...named, user: text, customer: owner, shared: flag.optional(), privateKey: z.string().optional() },
  ['privateKeyFile'],
);

const webhook = entry(
  {
    ...named,
    url: z.string().trim().optional().describe('Needed only for a new webhook.'),
    format: word(newWebhook.shape.format.unwrap().options).optional(),
    credential: z.string().trim().optional(),
    options: entry({
      // As text, because numbers and booleans in YAML would lose their type.
      template: z
        .string('must be JSON in quotes')
        .refine((written) => parseJson(written) !== undefined, 'is not valid JSON')
        .optional()
        .describe('JSON, as text.'),
      header: text.optional(),
      group: text.optional(),
      requester: text.optional(),
    }).optional(),
    customer: owner,
    events: list(chosenEvents.element).optional(),
    enabled: flag.optional(),
    monthlyTest: flag.optional(),
  },
  ['urlFile', 'credentialFile'],
);

const report = newReportSchedule.shape;
const reportSchedule = entry({
  customer: owner,
  kind: word(report.kind.options),
  covers: word(report.covers.options),
  cron: text,
  timeZone: text,
  format: report.format,
  language: report.language.unwrap().optional(),
  frameworks: list(report.frameworks.unwrap().element).optional(),
  deliver: list(report.deliver.unwrap().element).optional(),
  forEachCustomer: flag.optional(),
  provider: label.optional(),
});

const fleet = entry({
  credentials: unique(credential),
  jumpHosts: unique(entry({ ...named, customer: owner, ...host })),
  arbiters: unique(
    entry({
      ...named,
      ...host,
      voteAddress: address.optional(),
      via,
      isolation: word(['shared', 'per-customer']).optional(),
      standbyFor: text.optional(),
    }),
  ),
  customers: unique(
    entry({ ...named, refs: list(reference).optional(), requiresApproval: flag.optional(), clusters: unique(cluster) }),
  ),
  maintenanceWindows: list(
    entry({
      ...subject,
      from: time,
      to: time,
      reason: text,
      stopsCluster: flag.optional(),
      allowsRenewals: flag.optional(),
    }).refine((window) => countSubjects(window) === 1, 'must name one customer, cluster or arbiter'),
  ).optional(),
  webhooks: unique(webhook),
  renewalPolicies: list(
    entry({
      certificates: word(RENEWED_KINDS),
      customer: owner,
      validityMinutes: whole,
      renewBeforeMinutes: whole.optional().describe('By default a third of the validity.'),
    }),
  ).optional(),
  rotationSchedules: list(
    entry({ ...subject, cron: text, timeZone: text, durationMinutes: whole, reason: text }).refine(
      (schedule) => countSubjects(schedule) <= 1,
      'must name at most one customer, cluster or arbiter',
    ),
  )
    .optional()
    .describe('They replace the schedules of the same customer, cluster or arbiter, or those for everything.'),
  reportSchedules: list(reportSchedule)
    .optional()
    .describe('They replace the schedules with the same `customer`, `kind`, `covers` and `forEachCustomer`.'),
  alertRules: list(
    entry({
      rule: ruleName,
      customer: owner,
      enabled: flag.optional(),
      severity: word(newRuleSettings.shape.severity.options).optional(),
      afterSeconds: whole.optional(),
      resolveAfterSeconds: whole.optional(),
    }),
  ).optional(),
});

export const fleetSchema = fleet.meta({
  id: 'Fleet',
  description: 'The content of a fleet file. Numbers, true and false may also be text.',
});

/** Described, but not checked: an export must not fail because an older release has stored what a request may no longer have. */
export const exportedFleetSchema = z.unknown().meta({ ...toJsonSchema(fleet, 'output').schema, id: 'ExportedFleet' });

export type Fleet = z.output<typeof fleet>;
export type FleetEntry<Section extends keyof Fleet> = NonNullable<Fleet[Section]>[number];
export type FleetHost = z.output<typeof node>;
export type FleetCluster = z.output<typeof cluster>;
export type NamedInFile = Partial<Record<keyof typeof subject, string>>;

export const fleetToApply = z
  .strictObject({
    fleet: fleetSchema,
    dryRun: z.boolean().default(false).describe('Only list the changes.'),
    confirmed: z
      .array(z.string())
      .optional()
      .describe('The `outline` of a dry run. If any other change is needed now, the answer is 409 `fleet_changed`.'),
  })
  .meta({ id: 'FleetToApply' });
export type FleetToApply = z.output<typeof fleetToApply>;

const job = z
  .discriminatedUnion('kind', [
    z.object({
      kind: z.literal('prepare-arbiter'),
      arbiterId: uuid,
      options: z.object({ customerId: uuid.optional() }),
    }),
    z.object({ kind: z.literal('onboard'), clusterId: uuid }),
    z.object({ kind: z.literal('reconcile'), clusterId: uuid, options: z.object({ toArbiterId: uuid }) }),
  ])
  .meta({ id: 'FleetJob' });
export type FleetJob = z.output<typeof job>;

const change = z
  .object({
    action: z.enum(['add', 'change', 'job']).describe('`job` changes hosts, which this request never does.'),
    what: z.string(),
    details: z.string().optional(),
    entry: z.string().describe('Its place in the request, such as `fleet.customers.2`.'),
    jobs: z
      .array(job)
      .optional()
      .describe('Bodies for `jobs.create`, to run one after the other. Not in a dry run, or while changes remain.'),
  })
  .meta({ id: 'FleetChange' });

export const appliedFleetSchema = z
  .object({
    changes: z.array(change).describe('Those that were made, or would be. Empty if the fleet matches.'),
    outline,
    remaining: z
      .int()
      .describe('The number of changes for which there was no time. Send the request again until it is 0.'),
    findings: z.array(findingSchema).describe('Such as the public keys that were generated.'),
  })
  .meta({ id: 'AppliedFleet' });
