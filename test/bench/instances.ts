import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import { Lab } from '../lab/lab.ts';
import type { SampleRecord } from '../lab/record.ts';
import { done, inLab } from './lab/in-lab.ts';

/*
 * What fifty qnetd instances cost one arbiter, against one instance that all share, in memory and processor time while the service looks
 * at each every 5 s; and whether twenty-five clusters on five of them keep their votes through a restart of any one. Exits with 1 when a
 * restart took the vote from a node of another instance, or quorum from any node.
 */
const CUSTOMERS = 5;
const CLUSTERS_EACH = 5;
const INSTANCES = 50;
const RESULT = 'bench-results/instances.json';
const WATCHED_MS = 60_000;
/** After jobs, the arbiter gets one conformance check and one certificate scan, so that minute is not typical. */
const SETTLED_MS = 150_000;
const NAMES = Array.from({ length: CUSTOMERS * CLUSTERS_EACH }, (_, index) => `b${index + 1}`);

const say = (line: string): void => void process.stdout.write(`${line}\n`);
/** The clusters of a customer, by its number. */
const namesOf = (customer: number): string[] => NAMES.slice(customer * CLUSTERS_EACH, (customer + 1) * CLUSTERS_EACH);

interface Cost {
  readonly processes: number;
  /** Proportional set size of all qnetd processes, in KiB: what they share counts once. */
  readonly pssKiB: number;
  /** The share of a core used by the qnetd processes. */
  readonly qnetdCores: number;
  /** The share of a core used by all processes on the arbiter, including SSH probes. */
  readonly hostCores: number;
}

/** Ticks of user and system time of a process and of its children that it has waited for (proc(5)). */
const TICKS = `
pids=$(pgrep -x corosync-qnetd | tr '\\n' ' ')
for pid in $pids; do awk '/^Pss:/ { print "pss", $2 }' /proc/$pid/smaps_rollup; awk '{ sub(/.*\\) /, ""); print "qnetd", $12 + $13 }' /proc/$pid/stat; done
for stat in /proc/[0-9]*/stat; do awk '{ sub(/.*\\) /, ""); print "all", $12 + $13 + $14 + $15 }' $stat 2>/dev/null; done
`;
const TICKS_A_SECOND = 100;

const look = async (lab: Lab): Promise<{ pss: number[]; qnetd: number; all: number }> => {
  const { stdout } = await lab.arbiter.run(TICKS);
  const of = (kind: string) => [...stdout.matchAll(new RegExp(`^${kind} (\\d+)$`, 'gm'))].map(([, n]) => Number(n));
  const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0);
  return { pss: of('pss'), qnetd: sum(of('qnetd')), all: sum(of('all')) };
};

const costOf = async (lab: Lab): Promise<Cost> => {
  await wait(SETTLED_MS);
  const before = await look(lab);
  await wait(WATCHED_MS);
  const after = await look(lab);
  const cores = (ticks: number) => ticks / TICKS_A_SECOND / (WATCHED_MS / 1_000);
  return {
    processes: after.pss.length,
    pssKiB: after.pss.reduce((total, one) => total + one, 0),
    qnetdCores: cores(after.qnetd - before.qnetd),
    hostCores: cores(after.all - before.all),
  };
};

/** The baseline: all clusters on one qnetd. */
const shared = async (lab: Lab): Promise<Cost> => {
  const service = await Service.start();
  try {
    const inventory = await Inventory.begin(service.client, lab);
    done(await inventory.prepareArbiter());
    for (const name of NAMES) done(await inventory.onboard(await inventory.register(name)));
    return await costOf(lab);
  } finally {
    await service.stop();
  }
};

interface Restart {
  readonly instance: number;
  /** For nodes that the restarted instance serves, and for all others. */
  readonly withoutVote: { readonly own: number; readonly others: number };
  readonly inquorateMs: number;
}

const own = async (lab: Lab): Promise<{ few: Cost; many: Cost; restarts: readonly Restart[] }> => {
  const service = await Service.start();
  try {
    const first = await Inventory.begin(service.client, lab, { isolation: 'per-customer' });
    const customers = [first];
    for (let n = 1; n < INSTANCES; n += 1) customers.push(await first.another(`Customer ${n}`));
    const withClusters = customers.slice(0, CUSTOMERS);
    const others = customers.slice(CUSTOMERS);
    await Promise.all(
      withClusters.map(async (customer, index) => {
        done(await customer.prepareArbiter());
        for (const name of namesOf(index)) done(await customer.onboard(await customer.register(name)));
      }),
    );
    const few = await costOf(lab);
    say(shown('25 clusters, 5 customers', few));
    const restarts: Restart[] = [];
    for (let n = 0; n < CUSTOMERS; n += 1) {
      const seen = await restart(lab, n);
      restarts.push(seen);
      say(restartShown(seen));
    }
    await Promise.all(
      withClusters.map(async (_, lane) => {
        for (const customer of others.filter((_, index) => index % CUSTOMERS === lane))
          done(await customer.prepareArbiter());
      }),
    );
    const many = await costOf(lab);
    say(shown('the same, 50 instances', many));
    return { few, many, restarts };
  } finally {
    await service.stop();
  }
};

const restart = async (lab: Lab, instance: number): Promise<Restart> => {
  const sampler = lab.sampler([...NAMES]);
  await sampler.start();
  await wait(1_000);
  await lab.arbiter.run(`systemctl restart umpire-qnetd@${5410 + instance}`);
  await wait(10_000);
  const record = await sampler.stop();
  const theirs = new Set(namesOf(instance));
  const lost = nodesWithoutVote(lab, record);
  return {
    instance,
    withoutVote: {
      own: lost.filter(({ cluster }) => theirs.has(cluster)).length,
      others: lost.filter(({ cluster }) => !theirs.has(cluster)).length,
    },
    inquorateMs: record.inquorate().reduce((sum, { start, end }) => sum + end - start, 0),
  };
};

const nodesWithoutVote = (lab: Lab, record: SampleRecord) =>
  lab.clusters.flatMap(({ name: cluster, nodes }) =>
    nodes.filter(({ name }) => record.withoutDeviceVote(name).length > 0).map(({ name: node }) => ({ cluster, node })),
  );

const shown = (what: string, { processes, pssKiB, qnetdCores, hostCores }: Cost): string =>
  `${what.padEnd(26)}${String(processes).padStart(3)} qnetd  ${(pssKiB / 1024).toFixed(1).padStart(6)} MiB  ${qnetdCores.toFixed(4)} cores qnetd  ${hostCores.toFixed(3)} cores host`;

const restartShown = ({ instance, withoutVote, inquorateMs }: Restart): string =>
  `restart of instance ${instance + 1}: ${withoutVote.own} of its ${2 * CLUSTERS_EACH} nodes were without the vote, ${withoutVote.others} of the ${2 * (NAMES.length - CLUSTERS_EACH)} others; inquorate ${inquorateMs} ms`;

const staysWithin = ({ withoutVote, inquorateMs }: Restart): boolean => withoutVote.others === 0 && inquorateMs === 0;

/** Each figure is printed as soon as it is known. */
const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  const { few, many, restarts } = await own(lab);
  for (const host of ['arbiter', ...NAMES]) await lab.reset(host);
  const one = await shared(lab);
  say(shown('25 clusters, shared', one));
  const ratios = { memoryOfFive: few.pssKiB / one.pssKiB, memoryOfFifty: many.pssKiB / one.pssKiB };
  say(
    `memory: five instances ${ratios.memoryOfFive.toFixed(2)}, fifty ${ratios.memoryOfFifty.toFixed(2)} times that of the one`,
  );
  mkdirSync('bench-results', { recursive: true });
  writeFileSync(RESULT, `${JSON.stringify({ shared: one, few, many, ratios, restarts }, null, 2)}\n`);
  if (!restarts.every(staysWithin)) process.exitCode = 1;
};

await inLab(
  NAMES.map((name) => `${name}:2`),
  import.meta.filename,
  measure,
);
