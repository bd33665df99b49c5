import { DataSource, type DataSourceOptions } from 'typeorm';
import { afterAll, afterEach, beforeAll, describe, expect, inject, it } from 'vitest';
import { RequiredFields1764000122000 } from '../../migrations/1764000122000-required-fields.ts';
import { queryWith } from '../../migrations/json-rows.ts';
import { MIGRATIONS } from '../../migrations/migrations.ts';
import { onPostgres, PostgresServer } from '../unit/platform/postgres-server.ts';

type Row = Readonly<Record<string, unknown>>;

const FIRST = MIGRATIONS.indexOf(RequiredFields1764000122000);
const CONVERSIONS = MIGRATIONS.slice(FIRST, FIRST + 4);
const BLANKS: Row = { boolean: false, bigint: 0, text: '{}' };
const DEVICE = { causes: [{ code: 'device_stopped', culprits: ['duo-2'] }] };
const QNETD = { causes: [{ code: 'qnetd_hung', culprits: ['north'], units: ['a.service'] }] };

const guarantees = (newDatabase: () => DataSourceOptions): void => {
  let source: DataSource;
  const tables = new Set<string>();

  beforeAll(async () => {
    source = await new DataSource({ ...newDatabase(), migrations: MIGRATIONS.slice(0, FIRST) }).initialize();
    await source.runMigrations();
  });
  afterAll(() => source.destroy());
  afterEach(async () => {
    await using runner = source.createQueryRunner();
    for (const Migration of CONVERSIONS.toReversed()) await new Migration().down(runner);
    for (const name of [...tables].toReversed()) await runner.query(`DELETE FROM ${name}`);
  });

  /** Fills the columns that a test does not care about, and adds the rows that they refer to. */
  const insert = async (name: string, ...rows: Row[]): Promise<void> => {
    await using runner = source.createQueryRunner();
    const table = (await runner.getTable(name))!;
    const required = table.columns.filter((column) => !column.isNullable && column.default === undefined);
    const blank = Object.fromEntries(required.map((column) => [column.name, BLANKS[column.type] ?? 'x']));
    for (const { columnNames, referencedTableName } of table.foreignKeys)
      if (columnNames.join() in blank) await insert(referencedTableName, {});
    tables.add(name);
    for (const row of rows) {
      const entries = Object.entries({ ...blank, ...row });
      const values = entries.map(([key, value]) => [
        key,
        value && typeof value === 'object' ? JSON.stringify(value) : value,
      ]);
      const keys = entries.map(([key]) => key);
      const sql = `INSERT INTO ${name} ("${keys.join('", "')}") VALUES (:${keys.join(', :')})`;
      await queryWith(runner, sql, Object.fromEntries(values));
    }
  };

  const upgrade = async (): Promise<void> => {
    await using runner = source.createQueryRunner();
    for (const Migration of CONVERSIONS) await new Migration().up(runner);
  };

  /** The values of each row, with JSON and numbers parsed. */
  const select = async (what: string): Promise<unknown[][]> => {
    const parsed = (value: unknown): unknown => (/^[[{\d]/.test(String(value)) ? JSON.parse(String(value)) : value);
    return (await source.query<Row[]>(`SELECT ${what}`)).map((row) => Object.values(row).map(parsed));
  };

  it('of unfinished jobs get the fields that their steps need, and keep those that they have', async () => {
    const nodes = [
      { id: 'a' },
      { id: 'b', confirmedKey: 'k' },
      { id: 'c', via: 'j', confirmedKey: 'k', chosenBy: 'customer' },
    ];
    const routed = [{ id: 'a', via: null }, { ...nodes[1], via: null, chosenBy: 'provider' }, nodes[2]];
    const finding = { code: 'job_frozen', subject: 'duo', message: 'It said \0 :id $1.', params: { step: 's' } };
    const job = { state: 'frozen', direction: 'backward', finding };
    await insert(
      'jobs',
      { ...job, id: 'a', plan: { nodes, otherHost: { id: 'h' } } },
      { ...job, id: 'b', cancel_requested: true },
      { ...job, id: 'c', state: 'undone', plan: { nodes } },
    );
    const steps = [
      ['record-offboarding', { presentIds: ['a'] }, { presentIds: ['a'], unrecordedIds: [] }],
      ['start-qnetd', { wasOurs: true }, { wasOurs: true, wasSetUp: false, quietStock: false, address: '' }],
      ['stop-instance', {}, { wasStopped: false, quietStock: false, address: '' }],
      ['record-nodes', { name: 'duo', nodes }, { name: 'duo', nodes: routed }],
      // More than are read at once.
      ...Array.from({ length: 250 }, () => ['reach-standby', { nodes }, { nodes, firewalled: false }]),
    ];
    await insert('job_steps', ...steps.map(([name, input], position) => ({ job_id: 'a', position, name, input })));
    await insert('job_steps', { job_id: 'c', name: 'start-qnetd', lasting: true });
    await upgrade();

    const params = { step: 's', reason: 'job_frozen', reasonSubject: 'duo', reasonMessage: finding.message };
    expect(await select('plan, finding FROM jobs ORDER BY id')).toEqual([
      [
        { nodes: routed, otherHost: { id: 'h', via: null } },
        { ...finding, params },
      ],
      [{}, finding],
      [{ nodes }, finding],
    ]);
    const inputs = await select('input FROM job_steps WHERE NOT lasting ORDER BY position');
    expect(inputs.flat()).toEqual(steps.map(([, , input]) => input));
    expect(await select('input FROM job_steps WHERE lasting')).toEqual([[{}]]);
  });

  it('of other tables get their missing fields', async () => {
    await insert('qnetd_instances', { former_hosts: [{ stopAt: { address: 'a' } }, { stopAt: { via: 'j' } }, {}] });
    await insert('onboardings', { id: 'a' }, { id: 'b', job_id: 'b', given: { restricted: true } });
    await insert('conformance_results', { checks: [{}, { unjudged: 2 }] });
    await insert('notices', { id: 'a', event: 'incident.opened' }, { id: 'b', event: 'alert.opened' });
    await insert('idempotent_answers', { token_id: 'a' }, { token_id: 'b', made_id: 'm' });
    await insert('cluster_events', { id: 'a', guests: [{ id: 100 }] }, { id: 'b', cluster_id: 'b' });
    await upgrade();

    expect(await select('former_hosts FROM qnetd_instances')).toEqual([
      [[{ stopAt: { address: 'a', via: null } }, { stopAt: { via: 'j' } }, {}]],
    ]);
    expect(await select('given FROM onboardings ORDER BY id')).toEqual([
      [{ restricted: false }],
      [{ restricted: true }],
    ]);
    expect(await select('checks FROM conformance_results')).toEqual([
      [[0, 2].map((unjudged) => ({ action: null, unjudged }))],
    ]);
    expect(await select('data FROM notices ORDER BY id')).toEqual([[{ clearedAt: null }], [{}]]);
    expect(await select('made_id FROM idempotent_answers')).toEqual([['m']]);
    expect(await select('guests FROM cluster_events ORDER BY id')).toEqual([
      [[{ id: 100, waitsForNode: false }]],
      [null],
    ]);
  });

  it('of incidents get sightings and topics, and no alert is resolved (invariant 48)', async () => {
    const open = { state: 'open', since: 5, assessment: DEVICE };
    await insert(
      'incidents',
      {
        ...open,
        id: 'i',
        cause_key: 'arbiter:n',
        assessment: QNETD,
        notified: { assessment: QNETD, parts: { k: 'qnetd_hung' } },
      },
      { ...open, id: 'j', cause_key: 'quorum:c', cluster_id: 'c', notified: { assessment: DEVICE } },
      { ...open, id: 'k', cause_key: 'cluster:c', cluster_id: 'c', cleared_at: 7 },
      { ...open, id: 'l', cause_key: 'site:k', state: 'resolved', notified: { assessment: DEVICE, topics: [] } },
      { ...open, id: 'm', cause_key: 'cluster:e', cluster_id: 'e' },
    );
    await insert('sightings', { id: 'z', incident_id: 'm', cluster_id: 'e', open_key: 'e cluster:e', timers: [{}] });
    const resolved = { state: 'resolved', resolved_at: 8 };
    const alerts = {
      a: { incident_id: 'i', cluster_id: 'c', ...resolved },
      b: { incident_id: 'i', cluster_id: 'c' },
      c: { incident_id: 'i', cluster_id: 'd', ...resolved },
      d: { incident_id: 'i' },
      e: { incident_id: 'j', cluster_id: 'c' },
      f: { incident_id: 'k', cluster_id: 'c' },
      g: { incident_id: 'l', cluster_id: 'c', ...resolved },
      h: { incident_id: 'm', cluster_id: 'e' },
      i: { cluster_id: 'c', predates_incidents: true },
    };
    await insert(
      'alerts',
      ...Object.entries(alerts).map(([id, alert]) => ({ id, state: 'open', arbiter_id: 'n', ...alert })),
    );
    await upgrade();

    const hung = { kind: 'interruption', host: 'a.service', code: 'qnetd_hung', since: 5 };
    const stopped = { ...hung, host: 'duo-2', code: 'device_stopped' };
    expect(await select('incident_id, cluster_id, open_key, ended_at, timers FROM sightings ORDER BY id')).toEqual([
      ['i', 'c', 'c arbiter:n', null, [hung]],
      ['i', 'd', null, 8, []],
      ['i', null, 'n arbiter:n', null, [hung]],
      ['j', 'c', 'c quorum:c', null, [{ kind: 'superseded', host: null, code: 'too_few_votes', since: 5 }, stopped]],
      ['k', 'c', 'c cluster:c', 7, []],
      ['l', 'c', null, 8, []],
      ['m', 'e', 'e cluster:e', null, [{}]],
    ]);
    expect((await select('notified FROM incidents ORDER BY id')).flat()).toEqual([
      { assessment: QNETD, topics: ['interruption a.service'], parts: { k: ['qnetd_hung'] } },
      { assessment: DEVICE, topics: ['superseded null', 'interruption duo-2'] },
      null,
      { assessment: DEVICE, topics: [] },
      null,
    ]);
    expect(await select(`state FROM alerts WHERE id = 'i'`)).toEqual([['open']]);
  });

  it('of scheduled tests are marked, unless a person asked or the standby got a new copy', async () => {
    const asked = { asked_by: { kind: 'service' } };
    await insert(
      'jobs',
      { id: 'a', kind: 'prove-arbiter', ...asked },
      { id: 'b', kind: 'sync-standby', ...asked },
      { id: 'c', kind: 'sync-standby', ...asked },
      { id: 'd', kind: 'rotate', ...asked },
      { id: 'e', kind: 'prove-arbiter', asked_by: { kind: 'token' } },
      { id: 'f', kind: 'prove-arbiter' },
    );
    await insert('job_steps', { job_id: 'c', name: 'record-standby' });
    await upgrade();
    expect(await select('id FROM jobs WHERE is_scheduled_test ORDER BY id')).toEqual([['a'], ['b']]);
  });
};

describe('old rows in SQLite', () => guarantees(() => ({ type: 'better-sqlite3', database: ':memory:' })));

describe('old rows in PostgreSQL', () => {
  onPostgres(() => {
    const server = PostgresServer.running(inject('postgresFolder') ?? '');
    afterAll(() => server.dropCreatedDatabases());
    guarantees(() => ({ type: 'postgres', url: server.createDatabase() }));
  });
});
