import { z } from 'zod';
import { customerOption } from '../../engine/plan/instance-of-job.ts';
import { PROOF_OPTIONS } from './rules/decide.ts';

export const rotateOptions = z.strictObject({
  ...customerOption,
  proof: z
    .enum(PROOF_OPTIONS)
    .default('auto')
    .describe(
      'How to prove that qnetd accepts each node’s new certificate: `handshake` tests it on a separate connection, which costs no vote; `restart` restarts the device; `auto` uses a handshake where the node has the tools for it.',
    ),
});
export type RotateOptions = z.output<typeof rotateOptions>;
