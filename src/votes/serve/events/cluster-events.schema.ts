import { z } from 'zod';
import { withIsoTimes } from '../../../kernel/iso-times.ts';
import { pageOf, pageQuery, resource, time, uuid } from '../../../platform/http/schemas.ts';
import {
  DOWN_CAUSES,
  EVENT_KINDS,
  EVENT_SOURCES,
  reasonsOf,
  VOTE_REASONS,
  type ClusterEvent,
} from '../../rules/events/event.ts';
import { withoutActions, RECOVERY_STATES, type GuestRecovery } from '../../rules/events/guest-recovery.ts';
import { by } from '../../../platform/http/filters.ts';

const kind = z.enum(EVENT_KINDS);

export const clusterEventQuery = pageQuery.extend({
  ...by.customer,
  ...by.cluster,
  ...by.period,
  arbiterId: uuid.optional().describe('Those of the clusters that this arbiter serves now.'),
  kind: kind.optional(),
  withSplitBrains: z
    .enum(['true', 'false'])
    .default('true')
    .describe('false: leave out the kind `split_brain`, unless `kind` asks for it.'),
});

export const guestRecoverySchema = resource('GuestRecovery', {
  id: z.int(),
  type: z.enum(['vm', 'ct']),
  name: z.string().nullable(),
  isUnderHa: z.boolean(),
  state: z
    .enum(RECOVERY_STATES)
    .describe(
      'kept_running: it had left the node in time, or the node was only out of the cluster. down: it has not been seen running since.',
    ),
  node: z.string().nullable().describe('Where it was seen running.'),
  restartedAt: time.nullable(),
  copyAt: time.nullable().describe('On another node, it starts with data from this time, or a little later.'),
  hasHaGivenUp: z.boolean().describe('Its HA state is `error`. HA tries again only after it has been disabled.'),
  waitsForNode: z
    .boolean()
    .describe('It waits for its own node: its HA state is `freeze`, or it is outside HA and has `onboot`.'),
  reason: z
    .object({ code: z.string(), why: z.string() })
    .nullable()
    .describe('Why it was not expected to restart by itself.'),
  action: z
    .object({ host: z.string(), command: z.string() })
    .nullable()
    .describe('Starts it by hand. Its own node must be off, or it would run twice.'),
});

export const presentRecoveries = (guests: readonly GuestRecovery[] | null | undefined) =>
  guests?.map(({ startedAt: _startedAt, ...guest }) => withIsoTimes(guest, 'restartedAt', 'copyAt')) ?? null;

export const clusterEventSchema = resource('ClusterEvent', {
  id: uuid,
  clusterId: uuid,
  customerId: uuid,
  kind: kind.describe(
    'no_quorum: no node had quorum. node_down: the corosync of a node did not run, or was outside the quorate partition. no_vote: a running node lacked the arbiter’s vote. unchecked: nothing is known about the quorum. split_brain: two partitions had quorum.',
  ),
  address: z.string().nullable().describe('Of the node that was down; null for the other kinds.'),
  nodeName: z.string().nullable(),
  cause: z
    .enum(DOWN_CAUSES)
    .nullable()
    .describe('Why the node was down; null if unknown. crashed also stands for a power cut and a reset.'),
  reasons: z
    .array(z.enum(VOTE_REASONS))
    .describe(
      'Why the vote was missing, as far as Umpire knows. Only for no_vote, and for no_quorum while the vote was missing.',
    ),
  from: time,
  fromLatest: time.nullable().describe('null if the start is known. Otherwise it lies between `from` and this.'),
  to: time.nullable().describe('null while it lasts.'),
  savedByVote: z
    .boolean()
    .describe('The other nodes had quorum all the time, and would have had none without the arbiter’s vote.'),
  source: z.enum(EVENT_SOURCES).describe('check: Umpire saw it, up to a minute late. journal: the nodes logged it.'),
  learnedAt: time.describe('When it last changed. The nodes’ journals can correct or remove an event.'),
  guests: z
    .array(guestRecoverySchema)
    .nullable()
    .describe('What has become of the guests of the node that was down; null if they are not known.'),
  incidentIds: z
    .array(uuid)
    .describe('The incidents that are about it, oldest first. They may have been deleted since.'),
});
export const clusterEventPageSchema = pageOf(clusterEventSchema);

export const presentClusterEvent = (event: ClusterEvent) => ({
  ...withIsoTimes(event, 'from', 'fromLatest', 'to', 'learnedAt'),
  reasons: reasonsOf([event]),
  incidentIds: event.incidentIds ?? [],
  guests: presentRecoveries(event.to === null ? event.guests : withoutActions(event.guests)),
});
