import { z } from 'zod';
import { REVOCATION_REASONS, type RevocationReason } from '../../../certificates/rules/revocation.ts';
import { nodeName } from '../../../inventory/clusters/clusters.schema.ts';

const REASONS = Object.keys(REVOCATION_REASONS) as [RevocationReason, ...RevocationReason[]];

/** The options of a revocation, however the certificate is selected. */
export const revocationOptions = z.strictObject({
  reason: z.enum(REASONS).default('unspecified').describe('A reason from RFC 5280, section 5.3.1.'),
  now: z
    .boolean()
    .default(false)
    .describe(
      'Also end the open connection by restarting qdevice on that node. Refused if the cluster could need its vote for quorum.',
    ),
});

/** A job also has to be told which certificate. */
export const revokeOptions = revocationOptions
  .extend({
    certificateId: z.uuid().toLowerCase().optional(),
    nodeId: z
      .union([z.int().positive(), nodeName])
      .optional()
      .describe('Selects the certificate that this node uses: by its node id, name, address or inventory id.'),
  })
  .refine(
    ({ certificateId, nodeId }) => (certificateId === undefined) !== (nodeId === undefined),
    'give either certificateId or nodeId',
  );
