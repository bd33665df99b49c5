import { z } from 'zod';
import { placeOf } from '../../corosync/qnetd/instance-place.ts';
import { iso } from '../../kernel/time.ts';
import { addressField, hostChange, sshAccess, viaField } from '../hosts/hosts.schema.ts';
import {
  canDelete,
  findingSchema,
  label,
  pageOf,
  resource,
  time,
  uuid,
  pageQuery,
} from '../../platform/http/schemas.ts';
import type { Arbiter, QnetdInstance } from './arbiter.entity.ts';
import { isLoopback, votePortOf } from './rules/vote-address.ts';
import { valuesAsShown } from '../../audit/rules/values.ts';
import { by } from '../../platform/http/filters.ts';

const VOTE_ADDRESS = 'The address that nodes dial for their vote; null if that is `address`.';

const voteAddress = addressField(VOTE_ADDRESS)
  .refine((address) => !isLoopback(address), 'must lead from the nodes to the arbiter, so it cannot be loopback')
  .nullable()
  .optional()
  .describe(VOTE_ADDRESS);

export const newArbiter = z
  .strictObject({
    name: label,
    address: addressField('Where Umpire reaches the host by SSH.'),
    voteAddress,
    ...sshAccess,
    isolation: z
      .enum(['shared', 'per-customer'])
      .default('per-customer')
      .describe('per-customer: each customer gets a qnetd process with its own port, CA and database.'),
    standbyFor: uuid
      .optional()
      .describe('Makes this host the standby of that arbiter. Its copies of the qnetds are then set up automatically.'),
  })
  .meta({ id: 'NewArbiter' });
export type NewArbiter = z.output<typeof newArbiter>;

export const arbiterHostChange = hostChange.extend({ voteAddress });
export type ArbiterHostChange = z.output<typeof arbiterHostChange>;

export const arbiterChange = arbiterHostChange.extend({ name: label.optional() }).meta({ id: 'ArbiterChange' });
export type ArbiterChange = z.output<typeof arbiterChange>;

const instanceSchema = resource('Instance', {
  id: uuid,
  customerId: uuid.nullable().describe('The customer whose clusters it serves; null for the shared qnetd.'),
  name: z.string(),
  port: z.int(),
  votePort: z.int().describe('The port that nodes are to dial: `port`, or that of its redirect.'),
  redirect: z
    .object({
      port: z.int(),
      sources: z.array(z.string()).describe('The fixed addresses and CIDR ranges whose connections are redirected.'),
      isEnding: z.boolean().describe('Whether it stays only for clusters that have not gone back to `port` yet.'),
    })
    .nullable()
    .describe('Another port that leads to this qnetd, as configured by the last `redirect` job.'),
  unit: z.string().describe('Its systemd unit on the arbiter.'),
  state: z.enum(['unprepared', 'prepared']),
  firewalled: z.boolean().describe('Whether a firewall restricts its port to the nodes of its clusters.'),
  admit: z
    .array(z.string())
    .describe('Other addresses and CIDR ranges that its firewall admits, as configured by the last `firewall` job.'),
});

export const arbiterSchema = resource('Arbiter', {
  id: uuid,
  name: z.string(),
  address: z.string(),
  voteAddress: z.string().nullable().describe(VOTE_ADDRESS),
  sshPort: z.int(),
  via: viaField,
  credentialId: uuid,
  hostKeyId: uuid,
  isolation: z.enum(['shared', 'per-customer']),
  standbyFor: uuid.nullable().describe('The arbiter that this host is kept ready to replace.'),
  instances: z.array(instanceSchema),
  canDelete: canDelete.describe('False while it has clusters, a running qnetd or a standby.'),
  version: z.int(),
  createdAt: time,
});
export const changedArbiterSchema = arbiterSchema
  .extend({ findings: z.array(findingSchema) })
  .meta({ id: 'ChangedArbiter' });
export const arbiterQuery = pageQuery.extend({ ...by.name });
export const arbiterPageSchema = pageOf(arbiterSchema);

export const presentArbiter = (arbiter: Arbiter, instances: readonly QnetdInstance[]) => ({
  ...arbiter,
  instances: instances.map((instance) => ({
    ...instance,
    votePort: votePortOf(instance),
    unit: placeOf(instance).unit,
  })),
  createdAt: iso(arbiter.createdAt),
});

export const arbiterValues = valuesAsShown(arbiterSchema, (arbiter: Arbiter) => presentArbiter(arbiter, []));
