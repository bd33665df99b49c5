import { z } from 'zod';
import { instant } from '../../kernel/time.ts';
import { label, time, uuid } from './schemas.ts';

const bound = time.transform((text) => instant(Date.parse(text))).optional();

/** The fields of `ListFilter` in a query. A list spreads those that have a meaning for it into its schema. */
export const by = {
  customer: { customerId: uuid.optional().describe('Only those of this customer.') },
  cluster: { clusterId: uuid.optional().describe('Only those of this cluster.') },
  name: { name: label.optional().describe('Only those with this whole name, in any letter case.') },
  state: <States extends z.ZodType>(states: States) => ({ state: states.optional() }),
  period: {
    from: bound.describe('Leaves out those that were over before this time.'),
    to: bound.describe('Leaves out those that began after this time.'),
  },
};
