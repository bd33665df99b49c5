import { flag, id, instant, json, table, word } from '../../../platform/database/table.ts';
import { optional } from '../../../platform/database/index-choice.ts';
import type { DownCause, EventKind, EventSource, SeenReason } from '../../rules/events/event.ts';
import type { GuestRecovery } from '../../rules/events/guest-recovery.ts';

/** The one account of what happened to each cluster. `ClusterEvent` explains the columns. */
export const ClusterEventRow = table('cluster_events', {
  id: id().primary(),
  clusterId: id(),
  customerId: id(),
  kind: word<EventKind>(),
  address: word().nullable(),
  nodeName: word().nullable(),
  cause: word<DownCause>().nullable(),
  from: instant().named('from_at').indexed(),
  fromLatest: instant().nullable(),
  to: instant().named('to_at').nullable().indexed(),
  savedByVote: flag(),
  source: word<EventSource>(),
  reasons: json<readonly SeenReason[]>().nullable().optional(),
  learnedAt: instant().indexed(),
  guests: json<readonly GuestRecovery[]>().nullable().optional(),
  incidentIds: json<readonly string[]>().nullable().optional(),
})
  .index(['clusterId', 'to'])
  .index(['customerId', 'from'])
  .index(['kind', 'from'], { name: 'cluster_events_by_kind', where: optional('kind') });
