import { z } from 'zod';
import type { NodeId } from '../../kernel/names.ts';
import type { Partition } from '../rules/device-vote.ts';
import type { WhatIf } from '../rules/what-if.ts';
import { resource } from '../../platform/http/resource.ts';

const ids = String.raw`\d{1,10}(?:,\d{1,10})*`;

export const whatIfQuery = z.strictObject({
  down: z
    .string()
    .max(500)
    .regex(new RegExp(`^(?:${ids})?$`), 'must be node ids separated by commas')
    .optional()
    .describe('Node ids: `1,2`.'),
  arbiter: z.enum(['up', 'down']).default('up').describe('`down`: no node reaches qnetd.'),
  partitions: z
    .string()
    .max(500)
    .regex(
      new RegExp(String.raw`^${ids}(?:\|${ids})*$`),
      'must be node ids separated by commas, with | between partitions',
    )
    .optional()
    .describe('How the running nodes are split: `1,2|3`. By default they all see each other.'),
});
export type WhatIfQuery = z.output<typeof whatIfQuery>;

const idsIn = (text: string): NodeId[] =>
  text
    .split(',')
    .filter((id) => id !== '')
    .map((id) => Number(id) as NodeId);

export const downIn = ({ down = '' }: WhatIfQuery): NodeId[] => idsIn(down);
export const partitionsIn = ({ partitions }: WhatIfQuery): Partition[] | undefined => partitions?.split('|').map(idsIn);

const nodeIds = z.array(z.int());

export const whatIfSchema = resource('WhatIf', {
  expectedVotes: z.int(),
  quorum: z.int(),
  quorate: nodeIds.describe('The nodes that stay quorate.'),
  outcomes: z.array(
    z.object({
      nodeId: z.int(),
      partition: nodeIds.describe('The nodes it sees, itself included.'),
      votes: z.int().describe('The votes of its partition, plus those of the device if it gets them.'),
      quorate: z.boolean(),
    }),
  ),
  reasons: z.array(z.object({ text: z.string(), source: z.string() })).describe('The reasoning, step by step.'),
  assumed: z
    .object({
      device: z.object({ algorithm: z.enum(['ffsplit', 'lms']), votes: z.int() }).nullable(),
      tieBreaker: z.union([z.enum(['lowest', 'highest']), z.int()]),
      tieBreakerSeen: z.boolean().describe('True if qnetd reported it; otherwise it is Corosync’s default.'),
      twoNode: z.boolean(),
      activePartition: nodeIds
        .nullable()
        .describe('The nodes that now hold the vote, if qnetd lets them keep it (keepActivePartitionTieBreaker).'),
    })
    .describe('What the answer assumes.'),
});

export interface AnsweredWhatIf extends WhatIf {
  readonly assumed: z.input<typeof whatIfSchema>['assumed'];
}
