import { z } from 'zod';
import type { NodeId } from '../../../kernel/names.ts';
import { isoOrNull } from '../../../kernel/time.ts';
import { QUORUM_VERDICTS, type Failure } from '../../rules/prediction.ts';
import type { WhatIfAnswer } from '../../rules/what-if-answer.ts';
import { findingSchema, time } from '../../../platform/http/schemas.ts';
import { lossesSchema } from '../votes.schema.ts';
import { namedNode } from '../../../inventory/clusters/rules/named-node.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { conflict } from '../../../kernel/refusal.ts';

const startingPoint = z.enum(['now', 'healthy']);

const nodes = '[^,|]+(?:,[^,|]+)*';

export const whatIfQuery = z.strictObject({
  from: startingPoint
    .default('now')
    .describe('`now`: the failure comes on top of whatever is broken. `healthy`: assume that nothing is broken.'),
  refresh: z
    .enum(['true', 'false'])
    .optional()
    .describe('true: read the nodes first, to see a shutdown that has just begun. That takes up to ten seconds.'),
  down: z
    .string()
    .max(500)
    .regex(new RegExp(`^(?:${nodes})?$`), 'must be nodes separated by commas')
    .optional()
    .describe('The nodes that fail, each by its node id, name, address or inventory id: `1,2` or `pve-1,pve-2`.'),
  arbiter: z.enum(['up', 'down']).default('up').describe('`down`: no node reaches qnetd. `up`: it stays as it is.'),
  partitions: z
    .string()
    .max(500)
    .regex(
      new RegExp(String.raw`^${nodes}(?:\|${nodes})*$`),
      'must be nodes separated by commas, with | between partitions',
    )
    .optional()
    .describe('How the running nodes are split: `1,2|3`, or with their names. By default nothing changes.'),
});
export type WhatIfQuery = z.output<typeof whatIfQuery>;

/** A number is always a node id, even if another node has it as its name. */
const idsIn = (cluster: ClusterWithNodes, text: string, field: string): NodeId[] =>
  text
    .split(',')
    .filter((node) => node !== '')
    .map((node) => (/^\d{1,10}$/.test(node) ? Number(node) : namedNode(cluster, node, field).nodeId) as NodeId);

/** @throws `conflict` while the node ids of the cluster are unknown; `invalid` for a name that is not that of one node */
export const failureIn = (cluster: ClusterWithNodes, { down = '', arbiter, partitions }: WhatIfQuery): Failure => {
  if (cluster.nodes.some(({ nodeId }) => nodeId === null)) throw conflict('node_ids_unknown');
  return {
    down: idsIn(cluster, down, 'down'),
    isArbiterDown: arbiter === 'down',
    sides: partitions?.split('|').map((side) => idsIn(cluster, side, 'partitions')),
  };
};

const nodeIds = z.array(z.int());

export const whatIfSchema = z.object({
  verdict: z
    .enum([...QUORUM_VERDICTS, 'unknown'])
    .describe(
      '`partly`: some nodes of the quorate partition lose quorum, because the arbiter’s vote does not reach them. `unknown`: the present state is not known; `reasons` says why.',
    ),
  from: startingPoint,
  asOf: time.nullable().describe('When the oldest view behind the answer was taken; null if it is based on none.'),
  expectedVotes: z.int(),
  quorum: z.int(),
  quorate: nodeIds.describe('The nodes that are known to stay quorate. Empty if the verdict is `unknown`.'),
  outcomes: z.array(
    z.object({
      nodeId: z.int(),
      partition: nodeIds.describe('The nodes it sees, itself included.'),
      votes: z.int().describe('The votes of its partition, plus those of the device if it gets them.'),
      quorate: z.boolean(),
    }),
  ),
  reasons: z.array(z.object({ text: z.string(), source: z.string() })).describe('The reasoning, step by step.'),
  lossesSurvived: lossesSchema.describe('How many more nodes the cluster could lose after this failure.'),
  findings: z.array(findingSchema).describe('Risks that the votes do not show, such as a router that is a guest.'),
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

export const presentWhatIf = (answer: WhatIfAnswer) => ({ ...answer, asOf: isoOrNull(answer.asOf) });
