import { z } from 'zod';
import { RENEWED_KINDS, type RenewalSettings, type PolicyInForce } from './rules/policy.ts';
import { iso, MINUTE_MS, type Instant } from '../kernel/time.ts';
import { pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';

const certificates = z.enum(RENEWED_KINDS);

export const policyParam = z.strictObject({
  certificates: certificates.describe('client: certificates of nodes; server: certificates of arbiters.'),
});
export const policyQuery = z.strictObject({
  customerId: uuid.optional().describe('Only for this customer’s certificates; for everybody’s if you leave it out.'),
});
export type PolicyQuery = z.output<typeof policyQuery>;
export const policyPageQuery = pageQuery.extend(policyQuery.shape);

const validityMinutes = z
  .int()
  .describe(
    'How long a certificate is valid: 60 (an hour) to 1188000 (825 days). 525600 is a year, 20160 is two weeks.',
  );
const renewBeforeMinutes = z
  .int()
  .nullable()
  .describe(
    'The renewal window: how long before it expires a certificate is renewed at the latest. null means a third of its validity. At most three quarters of the validity; at least a sixth of it, or a week.',
  );

export const newPolicy = z
  .strictObject({ validityMinutes, renewBeforeMinutes: renewBeforeMinutes.default(null) })
  .meta({ id: 'NewRenewalPolicy' });
export const policyChange = z
  .strictObject({ validityMinutes, renewBeforeMinutes })
  .partial()
  .meta({ id: 'RenewalPolicyChange' });
export type PolicyChange = z.output<typeof policyChange>;

const settingsSchema = z.object({ validityMinutes, renewBeforeMinutes });

export const policySchema = resource('RenewalPolicy', {
  certificates,
  ...settingsSchema.shape,
  windowMinutes: z
    .int()
    .describe('The renewal window in force. Renewals are spread over a tenth of the validity before it.'),
  source: z.enum(['default', 'everybody', 'customer']).describe('Where the settings in force come from.'),
  default: settingsSchema,
  version: z.int().describe('0 while no such policy is set.'),
  updatedAt: time.nullable(),
});
export const policyPageSchema = pageOf(policySchema);

/** The policy in force, and what is set for exactly the requested customer or everybody. */
export interface ShownPolicy {
  readonly inForce: PolicyInForce;
  readonly byDefault: RenewalSettings;
  readonly set: { readonly version: number; readonly updatedAt: Instant } | null;
}

export const presentPolicy = ({ inForce, byDefault, set }: ShownPolicy) => ({
  certificates: inForce.kind,
  ...inForce.settings,
  windowMinutes: Math.floor(inForce.policy.renewBeforeMs / MINUTE_MS),
  source: inForce.source,
  default: byDefault,
  version: set?.version ?? 0,
  updatedAt: set === null ? null : iso(set.updatedAt),
});
