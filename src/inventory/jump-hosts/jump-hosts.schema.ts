import { z } from 'zod';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import { canDelete, label, pageOf, pageQuery, resource, time, uuid } from '../../platform/http/schemas.ts';
import { addressField, hostChange, sshAccess } from '../hosts/hosts.schema.ts';
import type { JumpHost } from './jump-host.entity.ts';
import { valuesAsShown } from '../../audit/rules/values.ts';
import { by } from '../../platform/http/filters.ts';

const owner = uuid.nullable().describe('The customer whose nodes it leads to; null if it leads to arbiters.');

export const newJumpHost = z
  .strictObject({
    name: label,
    customerId: owner.optional(),
    address: addressField('Where Umpire reaches it directly.'),
    ...sshAccess,
  })
  .omit({ via: true })
  .meta({ id: 'NewJumpHost' });
export type NewJumpHost = z.output<typeof newJumpHost>;

export const jumpHostChange = hostChange
  .omit({ via: true })
  .extend({ name: label.optional() })
  .meta({ id: 'JumpHostChange' });
export type JumpHostChange = z.output<typeof jumpHostChange>;

export const jumpHostQuery = pageQuery.extend({ ...by.customer, ...by.name });

export const jumpHostSchema = resource('JumpHost', {
  id: uuid.describe('The `via` of the hosts behind it.'),
  name: z.string(),
  customerId: owner,
  address: z.string(),
  sshPort: z.int(),
  credentialId: uuid,
  hostKeyId: uuid,
  canDelete,
  version: z.int(),
  createdAt: time,
});
export const jumpHostPageSchema = pageOf(jumpHostSchema);

export const presentJumpHost = (jumpHost: JumpHost) => withIsoTimes(jumpHost, 'createdAt');

export const jumpHostValues = valuesAsShown(jumpHostSchema, presentJumpHost);
