import { z } from 'zod';
import { hostAddress } from '../../kernel/names.ts';
import { placeOf } from '../../corosync/qnetd/instance-place.ts';
import { iso } from '../../kernel/time.ts';
import { hostChange, named, sshAccess } from '../hosts/hosts.schema.ts';
import { pageOf } from '../../platform/http/paging.ts';
import { findingSchema, label, time, uuid } from '../../platform/http/schemas.ts';
import type { Arbiter, QnetdInstance } from './arbiter.entity.ts';

export const newArbiter = z.strictObject({
  name: label,
  address: named(hostAddress, 'The address for SSH from the service and for qnetd connections from the nodes.'),
  ...sshAccess,
  isolation: z
    .enum(['shared', 'per-customer'])
    .default('per-customer')
    .describe('per-customer: each customer gets a qnetd process with its own port, CA and database.'),
  standbyFor: uuid
    .optional()
    .describe(
      'Makes this host the standby of that arbiter. Its copies of the instances are then set up automatically.',
    ),
});
export type NewArbiter = z.output<typeof newArbiter>;

export const arbiterChange = hostChange.extend({ name: label.optional() });
export type ArbiterChange = z.output<typeof arbiterChange>;

const instanceSchema = z.object({
  id: uuid,
  customerId: uuid.nullable().describe('The customer whose clusters it serves; null for the shared instance.'),
  name: z.string(),
  port: z.int(),
  unit: z.string().describe('Its systemd unit on the arbiter.'),
  state: z.enum(['unprepared', 'prepared']),
  firewalled: z.boolean().describe('Whether a firewall restricts its port to the nodes of its clusters.'),
  admit: z
    .array(z.string())
    .describe('Other addresses that its firewall admits, as configured by the last `firewall` job.'),
});

export const arbiterSchema = z.object({
  id: uuid,
  name: z.string(),
  address: z.string(),
  sshPort: z.int(),
  credentialId: uuid,
  hostKeyId: uuid,
  isolation: z.enum(['shared', 'per-customer']),
  standbyFor: uuid.nullable().describe('The arbiter that this host is kept ready to replace.'),
  instances: z.array(instanceSchema),
  version: z.int(),
  createdAt: time,
});
export const changedArbiterSchema = arbiterSchema.extend({ findings: z.array(findingSchema) });
export const arbiterPageSchema = pageOf(arbiterSchema);

export const presentArbiter = (arbiter: Arbiter, instances: readonly QnetdInstance[]) => ({
  ...arbiter,
  instances: instances.map((instance) => ({ ...instance, unit: placeOf(instance).unit })),
  createdAt: iso(arbiter.createdAt),
});
