import { z } from 'zod';
import { REVOCATION_REASONS, type RevocationReason } from '../../../certificates/rules/revocation.ts';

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
