import { z } from 'zod';
import { by } from '../platform/http/filters.ts';
import { resource, uuid } from '../platform/http/schemas.ts';

const type = z.enum(['cluster', 'customer', 'arbiter']);

export const searchQuery = z.strictObject({
  q: z
    .string()
    .trim()
    .min(1)
    .max(300)
    .describe('A name, `customer/cluster`, a node, an address, a reference or ticket such as `psa:4711`, or an id.'),
  type: type.optional(),
  ...by.customer,
});
export type SearchQuery = z.output<typeof searchQuery>;

export const voteQuery = searchQuery.pick({ q: true });
export type VoteQuery = z.output<typeof voteQuery>;

export const MATCHES = ['exact', 'prefix', 'part'] as const;

const hitSchema = resource('Hit', {
  type,
  id: uuid,
  name: z.string(),
  customerId: uuid.nullable().describe('The owner of a cluster.'),
  match: z.enum(MATCHES),
  by: z.enum(['name', 'node', 'address', 'reference', 'ticket', 'id']),
});
export type Hit = z.input<typeof hitSchema>;

export const hitsSchema = resource('Hits', { items: z.array(hitSchema) });
