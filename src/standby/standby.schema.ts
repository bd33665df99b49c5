import { z } from 'zod';
import { newArbiter } from '../inventory/arbiters/arbiters.schema.ts';
import { fingerprintField } from '../inventory/hosts/hosts.schema.ts';
import { findingSchema, resource, uuid } from '../platform/http/schemas.ts';

export const newStandby = newArbiter
  .omit({ isolation: true, standbyFor: true })
  .extend({
    hostKeyFingerprint: fingerprintField.describe('The SSH host key that a person has confirmed.'),
    copiesKey: z
      .boolean()
      .default(false)
      .describe('Whether it gets the key file too. Anyone who gains access to that server can then read every secret.'),
  })
  .meta({ id: 'NewStandby' });
export type NewStandby = z.output<typeof newStandby>;

export const addedStandbySchema = resource('AddedStandby', {
  arbiterId: uuid.describe('The entry of the standby among the arbiters.'),
  name: z.string(),
  findings: z.array(findingSchema).describe('Warnings.'),
});
