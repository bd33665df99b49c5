import { z } from 'zod';
import { time } from '../../platform/http/schemas.ts';

/** The output for 32 nodes has 3 kB; the agent sends at most 16 KiB. */
const MAX_CHARACTERS = 32 * 1024;

const toolOutput = z.strictObject({
  exitCode: z.int().min(0).max(255),
  stdout: z.string().max(MAX_CHARACTERS),
  stderr: z.string().max(4096).default(''),
});

export const report = z
  .strictObject({
    sequence: z
      .int()
      .min(1)
      .describe(
        'Must increase with each report of this node. A report whose number does not is ignored as a repetition.',
      ),
    sentAt: time.describe('By the clock of the node. For information only: the time of receipt is what counts.'),
    tools: z.strictObject({
      quorum: toolOutput.describe('corosync-quorumtool -s'),
      device: toolOutput.describe('corosync-qdevice-tool -sv'),
      hold: toolOutput
        .exactOptional()
        .describe('Prints `brief` or `lasting` while a hand-over holds the device. Older agents leave it out.'),
    }),
  })
  .meta({ id: 'AgentReport' });
export type AgentReport = z.output<typeof report>;
