import { z } from 'zod';
import type { Finding } from '../kernel/finding.ts';
import type { Scope } from '../kernel/scope.ts';
import { canDelete, findingSchema, label, pageOf, resource, time, uuid, pageQuery } from '../platform/http/schemas.ts';
import type { CustomerWithRefs } from './customers.store.ts';
import { valuesAsShown } from '../audit/rules/values.ts';
import { by } from '../platform/http/filters.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';

const externalRef = z.strictObject({
  system: z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'is 1 to 63 lower-case letters, digits or "-"'),
  id: label,
});

const externalRefs = z
  .array(externalRef)
  .max(20)
  .refine(
    (refs) => new Set(refs.map((ref) => `${ref.system} ${ref.id}`)).size === refs.length,
    'names a reference twice',
  );

const requiresApproval = z
  .boolean()
  .describe(
    'A second person must approve off-boardings and campaigns of this customer’s clusters, and switching this off.',
  );

const notes = z.string().trim().min(1).max(2_000).nullable().describe('Such as whom to call. Only the MSP sees them.');

export const newCustomer = z
  .strictObject({
    name: label,
    externalRefs: externalRefs.default([]),
    requiresApproval: requiresApproval.default(false),
    notes: notes.optional(),
  })
  .meta({ id: 'NewCustomer' });
export const customerChange = z
  .strictObject({
    name: label.optional(),
    externalRefs: externalRefs.optional(),
    requiresApproval: requiresApproval.optional(),
    notes: notes.optional(),
  })
  .meta({ id: 'CustomerChange' });
export const refParams = z.strictObject({ system: externalRef.shape.system, id: label });

export const customerSchema = resource('Customer', {
  id: uuid,
  name: z.string(),
  externalRefs: z.array(z.object({ system: z.string(), id: z.string() })),
  requiresApproval,
  notes: z.string().nullable().describe('Always null for a customer’s token.'),
  findings: z.array(findingSchema).describe('Warnings about this entry, such as another customer with the same name.'),
  canDelete: canDelete.describe('Whether it has nothing left, and needs no approvals. Not in lists and events.'),
  canErase: canDelete.describe('The same, but only clusters and qnetds count.'),
  version: z.int(),
  createdAt: time,
  updatedAt: time,
});
export const customerQuery = pageQuery.extend({ ...by.name });
export const customerPageSchema = pageOf(customerSchema);

export type NewCustomer = z.output<typeof newCustomer>;
export type CustomerChange = z.output<typeof customerChange>;

export const presentCustomer = (scope: Scope, customer: CustomerWithRefs, findings: readonly Finding[]) => ({
  ...withIsoTimes(customer, 'createdAt', 'updatedAt'),
  notes: scope.kind === 'all' ? customer.notes : null,
  findings,
});

export const customerValues = valuesAsShown(customerSchema, (customer: CustomerWithRefs) => customer, ['notes']);
