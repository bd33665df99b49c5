import { z } from 'zod';
import { findingSchema, resource, uuid } from '../platform/http/schemas.ts';

export const forgetCluster = z
  .strictObject({
    dryRun: z.boolean().optional().describe('Only say what would happen.'),
    force: z.boolean().optional().describe('Also if the vote is still in use. This can cost a cluster its quorum.'),
  })
  .meta({ id: 'ForgetCluster' });
export const forgetArbiter = forgetCluster
  .extend({
    withClusters: z.boolean().optional().describe('Also forget the clusters that are registered for this arbiter.'),
  })
  .meta({ id: 'ForgetArbiter' });
export type ForgetOptions = z.output<typeof forgetArbiter>;

export const removeCluster = forgetCluster
  .pick({ dryRun: true })
  .extend({ keepKey: z.boolean().optional().describe('Change no node, for example to register the cluster again.') })
  .meta({ id: 'RemoveCluster' });
export type RemoveOptions = z.output<typeof removeCluster>;

/** As it is stored with an approval. */
export const forgetRequest = forgetArbiter.extend({ about: z.enum(['cluster', 'arbiter']), id: uuid });
export type ForgetRequest = z.output<typeof forgetRequest>;

export const removalSchema = resource('Removal', {
  allowed: z.boolean().describe('false only in a dry run.'),
  clusterIds: z.array(uuid).describe('The clusters that are removed from the records.'),
  certificateIds: z.array(uuid).describe('The certificates that are revoked.'),
  findings: z.array(findingSchema).describe('What is left behind, or why the request is refused.'),
});
export type RemovalReport = z.input<typeof removalSchema>;
