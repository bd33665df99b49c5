import { z } from 'zod';
import { customerOption } from '../../engine/plan/instance-of-job.ts';
import { nodeName } from '../../../inventory/clusters/clusters.schema.ts';
import { PROOF_OPTIONS } from './rules/decide.ts';

export const rotateOptions = z.strictObject({
  ...customerOption,
  proof: z
    .enum(PROOF_OPTIONS)
    .default('auto')
    .describe(
      'How to prove that qnetd accepts each node’s new certificate: `handshake` tests it on a separate connection, which costs no vote; `restart` restarts the device; `auto` uses a handshake where the node has the tools for it.',
    ),
  skipNodes: z
    .array(nodeName)
    .max(32)
    .optional()
    .describe('These nodes keep their certificates. An automatic renewal skips the nodes that you have revoked.'),
});
export type RotateOptions = z.output<typeof rotateOptions>;
