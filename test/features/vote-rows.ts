import type { Finding } from '../../src/kernel/finding.ts';
import type { Presence, State } from '../../src/votes/rules/vote-state.ts';
import { plus, type Instant } from '../../src/kernel/time.ts';
import { LinkEvents } from '../../src/incidents/link-events.ts';
import { Cluster } from '../../src/inventory/clusters/cluster.entity.ts';
import { randomUUIDv7 } from '../../src/platform/crypto/random.ts';
import { insertRows } from '../../src/platform/database/rows.ts';
import { ofCluster, type ClusterEvent } from '../../src/votes/rules/events/event.ts';
import { ClusterEventRow } from '../../src/votes/store/events/cluster-event.entity.ts';
import { InstanceStateRow, Reading, VoteStateRow, VoteTransition } from '../../src/votes/store/vote.entity.ts';
import type { TestApp } from './app.ts';

const PRESENCE_OF: Readonly<Record<State, Presence>> = {
  ok: 'present',
  'at-risk': 'degraded',
  lost: 'absent',
  unknown: 'unknown',
};

interface Whose {
  readonly clusterId: string;
  readonly customerId: string;
}

/** Writes the vote history of a cluster as the watch would. */
export const putTransition = (
  { database }: TestApp,
  { clusterId, customerId }: Whose,
  at: Instant,
  to: State,
  { presence = PRESENCE_OF[to], findings = [] }: { presence?: Presence; findings?: readonly Finding[] } = {},
): Promise<void> =>
  database.write((tx) =>
    insertRows(tx, VoteTransition, {
      id: randomUUIDv7(),
      clusterId,
      customerId,
      at,
      from: null,
      to,
      presence,
      findings,
    }),
  );

/** Writes an event of a cluster as the watch would. */
export const putEvent = (
  { database, clock, umpire }: TestApp,
  { clusterId, customerId }: Whose,
  event: Partial<ClusterEvent>,
): Promise<void> =>
  database.write(async (tx) => {
    const row: ClusterEvent = {
      id: randomUUIDv7(),
      clusterId,
      customerId,
      ...ofCluster('no_vote'),
      from: clock.now(),
      fromLatest: null,
      to: null,
      savedByVote: false,
      source: 'check',
      learnedAt: clock.now(),
      ...event,
    };
    await insertRows(tx, ClusterEventRow, row);
    await umpire.app.get(LinkEvents, { strict: false }).afterEvents(tx, [row]);
  });

/** `freshUntil` is computed, so it is written through the columns behind it. */
export const withOwnTime = (row: Partial<VoteStateRow>): Partial<VoteStateRow> => ({
  ...row,
  ownFreshUntil: row.freshUntil ?? null,
  sharedTimeId: null,
});

/** Writes the vote state of a cluster as the watch would, backed by views for a minute. */
export const putState = async (
  { database, clock }: TestApp,
  { clusterId, customerId }: Whose,
  state: State,
  columns: Partial<VoteStateRow> = {},
): Promise<void> => {
  await database.write(async (tx) => {
    const at = clock.now();
    const row: VoteStateRow = {
      clusterId,
      customerId,
      state,
      since: at,
      presence: PRESENCE_OF[state],
      findings: [],
      arbiterVote: 'ack',
      lossesWithArbiter: 1,
      lossesWithoutArbiter: 0,
      judgedAt: at,
      freshUntil: plus(at, 60_000),
      evaluateAt: null,
      ...columns,
    };
    await tx.manager.upsert(VoteStateRow, withOwnTime(row), ['clusterId']);
  });
};

/** Records an instance's state and its latest reading, which may repeat a much older one. */
export const putInstanceState = (
  { database, clock }: TestApp,
  { instanceId, arbiterId }: Pick<InstanceStateRow, 'instanceId' | 'arbiterId'>,
  state: InstanceStateRow['state'],
  columns: Partial<InstanceStateRow> = {},
  lastAt = clock.now(),
): Promise<void> =>
  database.write(async (tx) => {
    const at = clock.now();
    const known = { since: at, findings: [], clients: 2, judgedAt: at, evaluateAt: null };
    await insertRows(tx, Reading, {
      id: randomUUIDv7(),
      source: 'arbiter',
      instanceId,
      clusterId: null,
      customerId: null,
      nodeId: null,
      at,
      lastAt,
      looks: 1,
      digest: '',
      raw: '{}',
    });
    await tx.manager.upsert(InstanceStateRow, { instanceId, arbiterId, state, ...known, ...columns }, ['instanceId']);
  });

/** Records a cluster as onboarded, as its job would. */
export const takeForOnboarded = ({ database }: TestApp, clusterId: string): Promise<void> =>
  database.write(async (tx) => {
    await tx.manager.update(
      Cluster,
      { id: clusterId },
      { state: 'onboarded', device: { algorithm: 'ffsplit', votes: 1 } },
    );
  });
