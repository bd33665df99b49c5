import { z } from 'zod';
import { findingSchema, resource } from '../../platform/http/schemas.ts';

const figure = (meaning: string) => z.int().nullable().describe(`${meaning} null until enough was measured.`);

export const linesSchema = z
  .array(
    resource('Line', {
      nodeId: z.int().nullable(),
      name: z.string(),
      roundTripMs: figure('The mean time from the arbiter to the node and back.'),
      retransmittedPercent: figure('The share of the arbiter’s packets that it had to send again.'),
      reconnections: figure('How often the device reconnected, not counting outages and jobs.'),
      findings: z.array(findingSchema),
    }),
  )
  .describe(
    'The connection from each node to the arbiter over the last hour. A bad connection does not change the state.',
  );
