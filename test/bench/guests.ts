import { readFileSync } from 'node:fs';
import { MIGRATIONS } from '../../migrations/migrations.ts';
import { ENTITIES } from '../../src/entities.ts';
import { GuestsStore } from '../../src/guests/guests.store.ts';
import { reportIn } from '../../src/guests/rules/evidence/read-report.ts';
import { EVERY_MS } from '../../src/guests/rules/next-state.ts';
import { StoreReadings } from '../../src/guests/watch-guests.ts';
import { DAY_MS, plus } from '../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../src/platform/crypto/random.ts';
import { openDatabase } from '../../src/platform/database/open-database.ts';
import { RebootLocksStore } from '../../src/inventory/reboot-locks/reboot-locks.store.ts';
import { ClusterEventsStore } from '../../src/votes/store/events/cluster-events.store.ts';
import { Site } from '../unit/guests/site.ts';
import { optionsOf, record, temporaryDirectory } from './harness/bench.ts';
import { figureOf, MB, processorMsIn } from './harness/measured-service.ts';

/*
 * What it costs to read the guests. The real script runs on plain files, so the time of pmxcfs is not included. The service's part is
 * parsing, predicting and storing, without SSH. Every guest is replicated, so that each reading has new figures.
 */
const options = optionsOf({ clusters: [300, 3_000], guests: [10, 100, 1_000] });
const BATCH = 25;
const RUNS = 20;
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

const childrenMs = (): number => processorMsIn(readFileSync('/proc/self/stat', 'utf8')).children;
const writtenBytes = (): number => figureOf(process.pid, 'io', 'wchar');

const onNode = (guests: number) => {
  using site = siteWith(guests);
  const before = childrenMs();
  const outputs = Array.from({ length: RUNS }, () => site.printedOn('pve1').stdout);
  return { guests, processorMs: (childrenMs() - before) / RUNS, bytes: outputs[0]?.length };
};

/** The first round stores the evidence, and is not measured. */
const inService = async (clusters: number, guests: number) => {
  using site = siteWith(guests);
  const printed = ['pve1', 'pve2'].map((node) => site.printedOn(node).stdout.trim());
  using directory = temporaryDirectory();
  const dataDirectory = directory.path;
  const database = await openDatabase({ url: null, dataDirectory, entities: ENTITIES, migrations: MIGRATIONS });
  const store = new StoreReadings(database, new GuestsStore(), new ClusterEventsStore(), new RebootLocksStore(), {
    endFor: async () => {},
  });
  const owners = Array.from({ length: clusters }, () => ({ id: randomUUIDv7(), customerId: randomUUIDv7() }));
  const round = async (number: number): Promise<void> => {
    const at = plus(site.at, number * EVERY_MS);
    const reading = () => ({ at, results: printed.map((text) => reportIn(text, at)), failures: FAILURES, drained: [] });
    for (let from = 0; from < clusters; from += BATCH)
      await store.run(owners.slice(from, from + BATCH).map((cluster) => ({ cluster, reading: reading() })));
  };
  await round(0);
  const [usage, bytes] = [process.cpuUsage(), writtenBytes()];
  for (const number of [1, 2, 3]) await round(number);
  const { user, system } = process.cpuUsage(usage);
  const writtenMbADay = Math.round((((writtenBytes() - bytes) / 3) * DAY_MS) / EVERY_MS / MB);
  await database.close();
  return { clusters, guests, percentOfCore: Number(((user + system) / 3 / 10 / EVERY_MS).toFixed(2)), writtenMbADay };
};

for (const guests of options.guests) record(onNode(guests));
for (const clusters of options.clusters) record(await inService(clusters, 10));
record(await inService(options.clusters[0] ?? 1, 100));
