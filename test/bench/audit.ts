import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import type { Actor } from '../../src/kernel/actor.ts';
import type { AuditEvent } from '../../src/audit/rules/event.ts';
import type { Clock, Instant } from '../../src/kernel/time.ts';

/*
 * What the tree adds to writing audit events: `npm run build && npm run bench -- audit`. Units of work of 1, 10 and 300 events pass
 * through the built service's audit log with the tree, and in the same run through the same database's unit of work that only inserts
 * the same rows. Also measures how long a proof takes for a log of that size.
 */
const COMPILED = join(import.meta.dirname, '../../compiled');
const built = async <T>(path: string): Promise<T> => (await import(join(COMPILED, path))) as T;
const EVENTS = Number(process.argv[2] ?? 6_000);
const ROUNDS = 5;
const GOAL = 0.3;
const RESULT = 'bench-results/audit.json';

if (!existsSync('dist/.built')) {
  process.stderr.write('run `npm run build` first: the benchmark measures the built service\n');
  process.exit(69);
}
await import('reflect-metadata');
const { openDatabase } = await built<typeof import('../../src/platform/database/open-database.ts')>(
  'src/platform/database/open-database.js',
);
const { insertMany } = await built<typeof import('../../src/platform/database/each-row.ts')>(
  'src/platform/database/each-row.js',
);
const { ENTITIES } = await built<typeof import('../../src/entities.ts')>('src/entities.js');
const { MIGRATIONS } = await built<typeof import('../../migrations/migrations.ts')>('migrations/migrations.js');
const { AuditStore } = await built<typeof import('../../src/audit/audit.store.ts')>('src/audit/audit.store.js');
const { AuditTreeStore } = await built<typeof import('../../src/audit/audit-tree.store.ts')>(
  'src/audit/audit-tree.store.js',
);

const directory = mkdtempSync(join(tmpdir(), 'umpire-audit-bench-'));
const clock: Clock = { now: () => Date.UTC(2026, 10, 22) as Instant };
const open = async (name: string) =>
  openDatabase({ url: null, dataDirectory: join(directory, name), entities: ENTITIES, migrations: MIGRATIONS });
const ours = await open('ours');
const bare = await open('bare');
const bareFile = new Sqlite(join(directory, 'bare', 'umpire.sqlite'));
// The table as it was before the tree.
bareFile.exec(
  'CREATE TABLE bare_events (id varchar(36) PRIMARY KEY NOT NULL, at bigint NOT NULL, kind varchar(255) NOT NULL, customer_id varchar(36), actor text NOT NULL, data text NOT NULL); CREATE INDEX bare_at ON bare_events (at); CREATE INDEX bare_customer ON bare_events (customer_id)',
);
bareFile.close();

const tree = new AuditTreeStore();
const audit = new AuditStore(clock, tree);
const actor: Actor = {
  kind: 'token',
  tokenId: '019d3c6e-5d4f-7c3a-9a55-0d6a4d3c1b2a',
  requestId: 'r',
  remoteAddress: '10.20.30.40',
};
const customerId = '019d3c6e-5d4f-7c3a-9a55-0d6a4d3c1b2b';
const event: AuditEvent = {
  kind: 'vote.changed',
  data: { clusterId: '019d3c6e-5d4f-7c3a-9a55-0d6a4d3c1b2c', from: 'ok', to: 'lost', findings: ['arbiter_away'] },
};
const { randomUUIDv7: nextId } = await built<typeof import('../../src/platform/crypto/random.ts')>(
  'src/platform/crypto/random.js',
);

const withTree = (events: number): Promise<void> =>
  ours.write((tx) =>
    audit.recordAll(
      tx,
      actor,
      Array.from({ length: events }, () => ({ customerId, event })),
    ),
  );
const BARE = 'INSERT INTO bare_events (id, at, kind, customer_id, actor, data)';
const withoutTree = (events: number): Promise<void> =>
  bare.write(async (tx) => {
    const by = JSON.stringify(actor);
    const rows = Array.from({ length: events }, () => [
      nextId(),
      clock.now(),
      event.kind,
      customerId,
      by,
      JSON.stringify(event.data),
    ]);
    await insertMany(tx, BARE, rows);
  });

const took = async (work: (events: number) => Promise<void>, unit: number): Promise<number> => {
  const begun = performance.now();
  const units = Math.ceil(EVENTS / unit);
  // The number of events that share a commit under heavy load.
  for (let at = 0; at < units; at += 50)
    await Promise.all(Array.from({ length: Math.min(50, units - at) }, () => work(unit)));
  return performance.now() - begun;
};
const median = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;

try {
  const results = [];
  for (const unit of [1, 10, 300]) {
    await took(withTree, unit);
    await took(withoutTree, unit);
    const rounds: { readonly with: number; readonly without: number }[] = [];
    for (let round = 0; round < ROUNDS; round += 1)
      rounds.push({ without: await took(withoutTree, unit), with: await took(withTree, unit) });
    results.push({
      eventsOfOneUnit: unit,
      withTreePerSecond: Math.round((EVENTS / median(rounds.map((one) => one.with))) * 1000),
      barePerSecond: Math.round((EVENTS / median(rounds.map((one) => one.without))) * 1000),
      ratio: Number(median(rounds.map((one) => one.without / one.with)).toFixed(3)),
    });
  }
  const size = await tree.size(ours.read);
  const heads: number[] = [];
  for (let i = 0; i < 100; i += 1) {
    const begun = performance.now();
    await tree.head(ours.read, { from: 0, to: size - i });
    heads.push(performance.now() - begun);
  }
  const headMs = Number(median(heads).toFixed(2));
  console.table(results);
  console.log(`the head of ${size} events: ${headMs} ms`);
  mkdirSync('bench-results', { recursive: true });
  writeFileSync(RESULT, `${JSON.stringify({ events: EVENTS, goal: GOAL, results, size, headMs }, null, 2)}\n`);
  if (results.some(({ ratio }) => ratio < GOAL)) process.exitCode = 1;
} finally {
  await ours.close();
  await bare.close();
  rmSync(directory, { recursive: true, force: true });
}
