import { z } from 'zod';
import { EVENT_SOURCES } from '../rules/events/event.ts';
import type { VoteState } from '../rules/vote-state.ts';
import { iso, isoOrNull, type Instant } from '../../kernel/time.ts';
import { findingSchema, pageOf, pageQuery, resource, time, uuid } from '../../platform/http/schemas.ts';
import type { VoteTransition } from '../store/vote.entity.ts';
import { by } from '../../platform/http/filters.ts';

export const state = z.enum(['ok', 'at-risk', 'lost', 'unknown']).meta({ id: 'VoteState' });
export const presence = z.enum(['present', 'degraded', 'absent', 'unknown']);
const count = z.int().nullable();

export const lossesSchema = z.object({
  withArbiter: count.describe('With the arbiter’s vote as it is now: a vote that is missing does not count.'),
  withoutArbiter: count.describe('If the arbiter fails as well.'),
});

export const voteSchema = z.object({
  state,
  since: time.nullable().describe('null until the cluster is onboarded and has been read.'),
  findings: z.array(findingSchema),
  votes: resource('VoteCount', { expected: count, total: count, quorum: count, qdevice: count }).describe(
    'Each is null if no node has a fresh view.',
  ),
  nodes: z.array(
    z.object({
      nodeId: z.int().nullable(),
      name: z.string(),
      online: z.boolean().nullable(),
      qdevice: z.enum(['cast', 'not-cast', 'not-registered', 'unknown']),
    }),
  ),
  arbiter: z.object({ vote: z.enum(['ack', 'nack', 'ask-later', 'wait-for-reply', 'none', 'unknown']) }),
  lossesSurvived: lossesSchema.describe(
    'How many more nodes the cluster can lose, whichever they are. null if unknown, or without quorum.',
  ),
  sources: z.array(
    z.object({ source: z.enum(['arbiter', 'node', 'push']), at: time, ageMs: z.int(), fresh: z.boolean() }),
  ),
});

export const presentVote = ({ sources, ...vote }: VoteState, since: Instant | null) => ({
  ...vote,
  since: isoOrNull(since),
  sources: sources.map((source) => ({ ...source, at: iso(source.at) })),
});

export const historyQuery = pageQuery.extend({
  ...by.period,
  asSeen: z
    .enum(['true', 'false'])
    .optional()
    .describe('true: what Umpire saw at the time, without the corrections from the journals.'),
});

export const historySchema = pageOf(
  resource('VoteChange', {
    id: uuid,
    at: time,
    from: state.nullable(),
    to: state,
    presence: presence.describe(
      'Whether the external vote was present from then on. It can change while the state stays the same.',
    ),
    findings: z.array(findingSchema).describe('The reasons for the new state.'),
    source: z.enum(EVENT_SOURCES).describe('check: Umpire saw it. journal: the nodes logged it.'),
    learnedAt: time,
  }),
);

export const presentTransition = ({ at, learnedAt, ...transition }: VoteTransition) => ({
  ...transition,
  at: iso(at),
  source: learnedAt ? 'journal' : 'check',
  learnedAt: iso(learnedAt ?? at),
});

export const outageQuery = pageQuery.extend(by.period);

export const outagesSchema = pageOf(
  resource('NodeOutage', {
    id: uuid,
    address: z.string(),
    from: time,
    to: time.nullable().describe('null while it lasts.'),
  }),
);
