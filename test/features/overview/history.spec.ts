import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { HistoryRow } from '../../../client/umpire.ts';
import { EventLinks1764000134000 } from '../../../migrations/1764000134000-event-links.ts';
import { BLANK, Incident, SightingRow } from '../../../src/incidents/incident.entity.ts';
import { LinkEvents } from '../../../src/incidents/link-events.ts';
import { RebootLock } from '../../../src/inventory/reboot-locks/reboot-lock.entity.ts';
import { iso, MINUTE_MS, plus, type Instant } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import type { EventKind } from '../../../src/votes/rules/events/event.ts';
import { ClusterEventRow } from '../../../src/votes/store/events/cluster-event.entity.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { lockRow } from '../stored-rows.ts';
import { putEvent } from '../vote-rows.ts';
import { startFleetApp, type FleetApp } from './fleet-app.ts';

const OURS = 'Bäckerei Hansen/hansen-pve';
const OTHER = 'Spedition Krüger/pve';

/** The times are in minutes. */
type Event = [kind: EventKind, from: number, to: number | null, cluster?: string];
type Told = [key: string, since: number, until: number | null, more?: Partial<Incident> & { at?: string[] }];

const OF_ARBITER = { customerId: null, clusterId: null };

const CASES: [string, Event[], Told[], string[]][] = [
  ['tells a crash once', [['node_down', 10, 20]], [['cluster:c', 11, 20]], ['node_down cluster:c']],
  ['tells a crash once while it lasts', [['node_down', 10, null]], [['cluster:c', 11, null]], ['node_down cluster:c']],
  [
    'keeps an incident that no event is about',
    [['node_down', 10, 20]],
    [
      ['certificate:c', 11, 20],
      ['access:c', 12, 20],
      ['site:k:line', 13, 20],
    ],
    ['node_down -', '- certificate:c', '- access:c', '- site:k:line'],
  ],
  [
    'does not take the message about a dead node for one about the quorum',
    [
      ['node_down', 10, 20],
      ['no_quorum', 15, 16],
    ],
    [['cluster:c', 10, 20]],
    ['node_down cluster:c', 'no_quorum -'],
  ],
  [
    'does not put a reboot into a warning that has been open for long',
    [['node_down', 500, 503]],
    [['cluster:c', 10, 900, { severity: 'warning' }]],
    ['- cluster:c', 'node_down -'],
  ],
  [
    'puts it into an error, which keeps its own row',
    [['node_down', 5_000, 5_003]],
    [['cluster:c', 10, 9_000]],
    ['- cluster:c', 'node_down cluster:c'],
  ],
  [
    'does not put a reboot into the crash that followed it',
    [
      ['node_down', 10, 12],
      ['node_down', 13, 16],
    ],
    [['cluster:c', 13, 16]],
    ['node_down -', 'node_down cluster:c'],
  ],
  [
    'does not put an event into the incident of another cluster or arbiter',
    [['no_vote', 9, 20]],
    [
      ['arbiter:a', 10, 20, { ...OF_ARBITER, at: [OTHER] }],
      ['cluster:other', 11, 20, { at: [OTHER] }],
    ],
    ['no_vote -', '- arbiter:a', '- cluster:other'],
  ],
  [
    'has one row for a switch that restarts, although the vote was missing too',
    [
      ['no_quorum', 10, 12],
      ['no_vote', 10, 12.1],
    ],
    [],
    ['no_quorum -'],
  ],
  [
    'keeps a missing vote that came before the stop',
    [
      ['no_vote', 5, 12],
      ['no_quorum', 10, 12],
    ],
    [],
    ['no_vote -', 'no_quorum -'],
  ],
  [
    'ends with the lost quorum if several things begin together',
    [
      ['no_quorum', 10, 12],
      ['node_down', 10, 12],
    ],
    [],
    ['node_down -', 'no_quorum -'],
  ],
  [
    'knows the incident of its arbiter',
    [['no_vote', 9, 20]],
    [['arbiter:a', 10, 20, OF_ARBITER]],
    ['no_vote arbiter:a'],
  ],
  [
    'has unchecked time only where no incident gives the reason',
    [
      ['unchecked', 10, 20],
      ['unchecked', 50, 60],
    ],
    [['access:c', 10, 25]],
    ['- access:c', 'unchecked -'],
  ],
  [
    'leaves out an incident that the report of an outage has replaced',
    [['no_quorum', 10, 20]],
    [
      ['outage:e', 10, 20],
      ['site:k', 11, 20, { replacedBy: randomUUIDv7() }],
    ],
    ['no_quorum outage:e'],
  ],
];

onEachDatabasePreferringPostgres('the history', (start) => {
  let app: FleetApp;
  beforeAll(async () => {
    app = await startFleetApp(start);
  });
  afterAll(() => app.close());
  afterEach(() =>
    app.database.write(async ({ manager }) => {
      for (const name of ['cluster_events', 'sightings', 'incidents', 'reboot_locks'])
        await manager.query(`DELETE FROM ${name}`);
    }),
  );

  const minute = (number: number): Instant => plus(app.clock.now(), (number - 10_000) * MINUTE_MS);
  const whose = (path: string) => ({ clusterId: app.id(path), customerId: app.id(path.split('/')[0] ?? '') });

  const putEvents = async (events: readonly Event[]): Promise<void> => {
    for (const [kind, from, to, cluster = OURS] of events)
      await putEvent(app, whose(cluster), { kind, from: minute(from), to: to === null ? null : minute(to) });
  };

  const putIncident = ([key, from, until, { at = [OURS], ...more } = {}]: Told): Promise<void> =>
    app.database.write(async (tx) => {
      const cause = { code: 'node_down', key, culprits: [], subject: '', isAboutArbiter: false, action: null } as const;
      const assessment = { key, causes: [cause], meaning: 'unknown' } as const;
      const [since, endedAt] = [minute(from), until === null ? null : minute(until)];
      const common = { key, assessment, since, openKey: null, arbiterId: app.arbiterId };
      const incident: Incident = {
        ...BLANK,
        ...common,
        ...whose(at[0] ?? OURS),
        id: randomUUIDv7(),
        state: endedAt ? 'resolved' : 'open',
        severity: 'error',
        openedAt: since,
        changedAt: since,
        clearedAt: endedAt,
        resolvedAt: endedAt,
        ...more,
      };
      await insertRows(tx, Incident, incident);
      const seen = { ...common, incidentId: incident.id, timers: [], alerts: [], endedAt, heldUntil: null, version: 1 };
      for (const path of incident.clusterId === null ? at : [])
        await insertRows(tx, SightingRow, { ...seen, ...whose(path), id: randomUUIDv7() });
      await app.umpire.app.get(LinkEvents, { strict: false }).afterIncidents(tx, [incident], []);
    });

  const putIncidents = async (incidents: readonly Told[]): Promise<void> => {
    for (const incident of incidents) await putIncident(incident);
  };

  /** Oldest first. */
  const rowsOf = async (query: Record<string, unknown> = {}, agent = app.admin): Promise<string[]> => {
    const { body } = await agent.get('/v1/history').query(query).expect(200);
    for (const { event, incident } of body.items as HistoryRow[])
      if (event && incident) expect(event.incidentIds).toContain(incident.id);
    const own = (body.items as HistoryRow[]).map(
      (row) => row.rebootLock?.nodeName ?? `${row.event?.kind ?? '-'} ${row.incident?.key ?? '-'}`,
    );
    const earlier = body.nextCursor ? await rowsOf({ ...query, cursor: body.nextCursor }, agent) : [];
    return [...earlier, ...own.toReversed()];
  };

  describe.each(CASES)('%s', (_, events, incidents, rows) => {
    it('if the events are stored first, and after an upgrade', async () => {
      await putEvents(events);
      await putIncidents(incidents);
      expect(await rowsOf()).toEqual(rows);

      const stored = () => app.database.read.manager.find(ClusterEventRow, { order: { id: 'ASC' } });
      const before = await stored();
      await app.database.write(async ({ manager: { queryRunner } }) => {
        await new EventLinks1764000134000().down(queryRunner!);
        await new EventLinks1764000134000().up(queryRunner!);
      });
      expect(await stored()).toEqual(before);
    });

    it('if the incidents are stored first', async () => {
      await putIncidents(incidents);
      await putEvents(events);
      expect(await rowsOf()).toEqual(rows);
    });
  });

  it('has a row for each reboot lock, in pages of any size and within each filter', async () => {
    const times = Array.from({ length: 8 }, (_, at) => 100 + 10 * at);
    const lockAt = (at: number, path: string, more: Partial<RebootLock>) =>
      lockRow(minute(at), { ...whose(path), nodeId: randomUUIDv7(), nodeName: `n${at}`, state: 'released', ...more });
    await app.database.write(async (tx) => {
      for (const at of times)
        await insertRows(tx, RebootLock, lockAt(at, OURS, { endedAt: minute(at + 5), reboots: at !== 110 }));
      await insertRows(tx, RebootLock, lockAt(50, OTHER, { state: 'granted' }));
    });
    await putEvents([['node_down', 101, 103]]);
    const ours = ['n100', 'node_down -', ...times.slice(1).map((at) => `n${at}`)];
    for (const limit of [1, 2, 500]) expect(await rowsOf({ limit }), `limit ${limit}`).toEqual(['n50', ...ours]);
    expect(await rowsOf({ clusterId: app.id(OURS) })).toEqual(ours);
    expect(await rowsOf({ arbiterId: app.arbiterId })).toEqual(['n50', ...ours]);
    expect(await rowsOf({ arbiterId: randomUUIDv7() })).toEqual([]);
    expect(await rowsOf({ from: iso(minute(112)), to: iso(minute(125)) })).toEqual(['n50', 'n110', 'n120']);
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: whose(OTHER).customerId });
    expect(await rowsOf({}, agent)).toEqual(['n50']);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const { out } = await user.run('history');
    expect(out).toMatch(/Spedition Krüger\/pve .* ongoing .* n50 has the reboot lock\./);
    expect(out).toMatch(/hansen-pve .* 5 min .* n100 had the reboot lock, and is back\./);
    expect(out).toContain('n110 had the reboot lock, which was released without a reboot.');
  });

  it('has the same rows in pages of any size, also if many get no row or begin together', async () => {
    const times = Array.from({ length: 12 }, (_, at) => 100 + 10 * at);
    await putIncidents([
      ['certificate:old', 1, 5_000],
      ['certificate:open', 2, null],
      ['access:c', 300, 500],
      ...times.map((at): Told => [`certificate:${at}`, at + 5, at + 6]),
      ...times.map((at): Told => [`cluster:${at}`, at, at + 2]),
    ]);
    await putEvents(times.map((at) => ['node_down', at, at + 2]));
    await putEvents(times.map((at) => ['unchecked', at + 200, at + 201]));
    await putEvents(times.map(() => ['no_vote', 600, 601]));
    const all = [
      '- certificate:old',
      '- certificate:open',
      ...times.flatMap((at) => [`node_down cluster:${at}`, `- certificate:${at}`]),
      '- access:c',
      ...times.map(() => 'no_vote -'),
    ];
    for (const limit of [1, 2, 5, 39, 500]) expect(await rowsOf({ limit }), `limit ${limit}`).toEqual(all);
    expect(await rowsOf({ limit: 1, from: iso(minute(203)), to: iso(minute(211)) })).toEqual([
      '- certificate:old',
      '- certificate:open',
      '- certificate:200',
      'node_down cluster:210',
    ]);
  });

  it('shows the incident of an arbiter to whoever has no event in it, and a customer nothing of others', async () => {
    await putIncidents([
      ['arbiter:a', 10, 20, { ...OF_ARBITER, at: [OURS, OTHER], note: 'Call Jens' }],
      ['cluster:other', 30, 40, { at: [OTHER] }],
    ]);
    await putEvents([['no_vote', 10, 20, OTHER]]);
    const { customerId, clusterId } = whose(OURS);
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId });
    for (const query of [{}, { arbiterId: app.arbiterId }])
      expect(await rowsOf(query)).toEqual(['no_vote arbiter:a', '- cluster:other']);
    for (const rows of [await rowsOf({ customerId }), await rowsOf({ clusterId }), await rowsOf({}, agent)])
      expect(rows).toEqual(['- arbiter:a']);
    for (const query of Object.entries(whose(OTHER)))
      expect(await rowsOf(Object.fromEntries([query]), agent)).toEqual([]);
    expect((await agent.get('/v1/history')).text).not.toMatch(/Jens|Krüger|arb-fra/);
  });

  it.each(['x', `[${Number.MAX_SAFE_INTEGER},"${randomUUIDv7()}"]`])('refuses the cursor %#', async (text) => {
    const cursor = Buffer.from(text).toString('base64url');
    expect((await app.admin.get('/v1/history').query({ cursor })).body.code).toBe('invalid_cursor');
  });
});
