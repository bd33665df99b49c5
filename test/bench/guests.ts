import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { reportIn } from '../../src/guests/rules/evidence/read-report.ts';
import { EVERY_MS } from '../../src/guests/rules/next-state.ts';
import { DAY_MS, plus } from '../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../src/platform/crypto/random.ts';
import { Site } from '../unit/guests/site.ts';
import { built } from './footprint/built.ts';

/*
 * What it costs to read the guests: `npm run build && npm run bench -- guests [--clusters 300,3000] [--guests 10,100,1000]`. The real
 * script runs on plain files, so the time of pmxcfs is not included. The service's part is parsing, predicting and storing, without SSH.
 * Every guest is replicated, so that each reading has new figures.
 */
const { values } = parseArgs({
  options: { clusters: { type: 'string', default: '300,3000' }, guests: { type: 'string', default: '10,100,1000' } },
});
const numbers = (text: string): number[] => text.split(',').map(Number);
const RESULTS = 'bench-results';
const BATCH = 25;
const RUNS = 20;
const TICK_MS = 10;
const FAILURES = [
  { down: ['pve1'], quorate: ['pve2'] },
  { down: ['pve2'], quorate: ['pve1'] },
];

const siteWith = (count: number): Site => {
  const site = new Site();
  const ids = Array.from({ length: count }, (_, index) => 100 + index);
  for (const id of ids) {
    const disks = [0, 1].map((disk) => `scsi${disk}: tank:vm-${id}-disk-${disk},iothread=1,size=32G`);
    const usual = ['agent: 1', 'boot: order=scsi0', 'cores: 2', 'cpu: x86-64-v2-AES', 'memory: 16', 'ostype: l26'];
    site.guest(id, [...usual, `name: guest-${id}`, 'net0: virtio=BC:24:11:00:00:01,bridge=vmbr0', ...disks].join('\n'));
  }
  const states = ids.map((id) => [id, { 'local/pve2': { last_sync: site.now - id, fail_count: 0, duration: 2.5 } }]);
  site.writeOn('pve1', '/var/lib/dpkg/status', readFileSync('/var/lib/dpkg/status', 'utf8'));
  site.writeOn('pve1', '/var/lib/pve-manager/pve-replication-state.json', JSON.stringify(Object.fromEntries(states)));
  return site.write('replication.cfg', ids.map((id) => `local: ${id}-0\n\ttarget pve2\n`).join('\n'));
};

/** Fields 16 and 17 of proc(5). */
const childrenMs = (): number => {
  const [user = 0, system = 0] =
    readFileSync('/proc/self/stat', 'utf8').split(') ')[1]?.split(' ').slice(13, 15).map(Number) ?? [];
  return (user + system) * TICK_MS;
};
const writtenBytes = (): number => Number(/^wchar: (\d+)/m.exec(readFileSync('/proc/self/io', 'utf8'))?.[1]);

const onNode = (guests: number) => {
  using site = siteWith(guests);
  const before = childrenMs();
  const outputs = Array.from({ length: RUNS }, () => site.printedOn('pve1').stdout);
  return { guests, processorMs: (childrenMs() - before) / RUNS, bytes: outputs[0]?.length };
};

const source = <T>(path: string): Promise<T> => built<T>(`src/${path}.js`);
const { openDatabase } = await source<typeof import('../../src/platform/database/open-database.ts')>(
  'platform/database/open-database',
);
const { ENTITIES } = await source<typeof import('../../src/entities.ts')>('entities');
const { GuestsStore } = await source<typeof import('../../src/guests/guests.store.ts')>('guests/guests.store');
const { StoreReadings } = await source<typeof import('../../src/guests/store-readings.ts')>('guests/store-readings');
const { ClusterEventsStore } = await source<typeof import('../../src/votes/store/events/cluster-events.store.ts')>(
  'votes/store/events/cluster-events.store',
);
const { MIGRATIONS } = await built<typeof import('../../migrations/migrations.ts')>('migrations/migrations.js');

/** The first round stores the evidence, and is not measured. */
const inService = async (clusters: number, guests: number) => {
  using site = siteWith(guests);
  const printed = ['pve1', 'pve2'].map((node) => site.printedOn(node).stdout.trim());
  const dataDirectory = mkdtempSync(join(RESULTS, 'guests-'));
  const database = await openDatabase({ url: null, dataDirectory, entities: ENTITIES, migrations: MIGRATIONS });
  const store = new StoreReadings(database, new GuestsStore(), new ClusterEventsStore());
  const owners = Array.from({ length: clusters }, () => ({ id: randomUUIDv7(), customerId: randomUUIDv7() }));
  const round = async (number: number): Promise<void> => {
    const at = plus(site.at, number * EVERY_MS);
    const reading = () => ({ at, results: printed.map((text) => reportIn(text, at)), failures: FAILURES });
    for (let from = 0; from < clusters; from += BATCH)
      await store.run(owners.slice(from, from + BATCH).map((cluster) => ({ cluster, reading: reading() })));
  };
  await round(0);
  const [usage, bytes] = [process.cpuUsage(), writtenBytes()];
  for (const number of [1, 2, 3]) await round(number);
  const { user, system } = process.cpuUsage(usage);
  const writtenMbADay = Math.round((((writtenBytes() - bytes) / 3) * DAY_MS) / EVERY_MS / 1e6);
  await database.close();
  rmSync(dataDirectory, { recursive: true });
  return { clusters, guests, percentOfCore: Number(((user + system) / 3 / 10 / EVERY_MS).toFixed(2)), writtenMbADay };
};

mkdirSync(RESULTS, { recursive: true });
const nodes = numbers(values.guests).map(onNode);
const service = [];
for (const clusters of numbers(values.clusters)) service.push(await inService(clusters, 10));
service.push(await inService(numbers(values.clusters)[0] ?? 1, 100));
console.table(nodes);
console.table(service);
writeFileSync(join(RESULTS, 'guests.json'), `${JSON.stringify({ nodes, service }, null, 2)}\n`);
