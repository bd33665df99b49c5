import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab } from '../lab/lab.ts';
import { NameServer } from '../lab/name-server.ts';
import { unpackOn } from '../lab/packages.ts';
import { PROJECT } from '../machine/build.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { done, inLab } from './lab/in-lab.ts';

/*
 * What a healthy node pays each day, with and without a gate, and how much memory a qnetd needs. The arbiter has a DNS name. Processor
 * time is that of each unit's cgroup, so it includes all children. The nodes are measured while Umpire watches them, and again after it
 * has stopped: every process is then the supervisor's, and corosync answers no readings. `npm run bench -- node-cost`.
 * With UMPIRE_BENCH_SUPERVISOR=FILE, the second node of the unrestricted cluster runs that script instead, for comparison.
 */
const RESULT = 'bench-results/node-cost.json';
const NAME = 'votes.msp.example';
const MOST_OF_COROSYNC = 0.25;
/** After its jobs, a cluster gets a conformance check and a certificate scan. */
const SETTLE_MS = 90_000;
/** Whole minutes, because both the readings and the lookup of the name come once a minute. */
const MEASURED_MS = 180_000;
const DAY_MS = 86_400_000;
const OTHER_SUPERVISOR = process.env['UMPIRE_BENCH_SUPERVISOR'];

/** Prints counters that only grow, as `NAME VALUE`. */
const COUNTERS = `
for unit in umpire-supervisor corosync corosync-qdevice ssh; do
  awk -v unit=$unit '$1 == "usage_usec" { printf "%s %.6f\\n", unit, $2 / 1e6 }' /sys/fs/cgroup/system.slice/$unit.service/cpu.stat
done
echo "journal-lines $(journalctl -q -o cat | wc -l)"
ss -Htin | grep -Eo 'bytes_(sent|received):[0-9]+' | awk -F : '{ sum += $2 } END { printf "tcp-megabytes %.6f\\n", sum / 1e6 }'`;

type Figures = Readonly<Record<string, number>>;

const figuresIn = (text: string): Figures =>
  Object.fromEntries([...text.matchAll(/^(\S+?):? +([\d.]+)/gm)].map(([, name, value]) => [name, Number(value)]));

/** A node has its own PID namespace, so this counts its processes. */
const lastPidOf = async (node: LabHost): Promise<number> => Number((await node.run('echo $$')).stdout);

const dailyCostOf = async (node: LabHost): Promise<Figures> => {
  const before = figuresIn((await node.run(COUNTERS)).stdout);
  const [firstPid, begun] = [await lastPidOf(node), performance.now()];
  await wait(MEASURED_MS);
  const [lastPid, days] = [await lastPidOf(node), (performance.now() - begun) / DAY_MS];
  const after = figuresIn((await node.run(COUNTERS)).stdout);
  const used = Object.entries(after).map(([name, value]) => [name, value - (before[name] ?? NaN)] as const);
  const all = [...used, ['processes', lastPid - firstPid - 1] as const];
  const ofCorosync = (figures: Figures): number => (figures['umpire-supervisor'] ?? NaN) / (figures['corosync'] ?? NaN);
  return {
    ...Object.fromEntries(all.map(([name, value]) => [name, Math.round(value / days)])),
    'of-corosync': Number(ofCorosync(Object.fromEntries(used)).toFixed(3)),
  };
};

const dailyCosts = async (title: string, nodes: readonly LabHost[]): Promise<Record<string, Figures>> => {
  const costs = Object.fromEntries(await Promise.all(nodes.map(async (node) => [node.name, await dailyCostOf(node)])));
  process.stdout.write(`${title}, each day (units in seconds of processor time):\n`);
  console.table(costs);
  return costs;
};

/** In kB. Another qnetd shares the clean pages of its program and libraries, but no others. */
const memoryOfQnetd = async (arbiter: LabHost): Promise<Figures> => {
  const memory = figuresIn((await arbiter.run('cat /proc/$(pgrep -x corosync-qnetd)/smaps_rollup')).stdout);
  return { resident: memory['Rss'] ?? NaN, private: memory['Anonymous'] ?? NaN };
};

const restrict = ({ client, dataDirectory }: Service, cluster: string): void => {
  const { keyFile } = new Signer(dataDirectory, 'operator');
  const env = { ...process.env, HOME: dataDirectory, UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token };
  const umpire = (...args: string[]) =>
    execFileSync(process.execPath, [`${PROJECT}/dist/umpire.cjs`, ...args, '--yes'], {
      env,
      stdio: 'pipe',
      encoding: 'utf8',
    });
  umpire('restrict', cluster, '--key', keyFile);
  umpire('window', '--all', '--close');
};

const replaceSupervisor = async (node: LabHost, file: string): Promise<void> => {
  await node.run('systemctl stop umpire-supervisor');
  await node.writeFile('/usr/local/sbin/umpire-supervisor', `#!/bin/sh\n${readFileSync(file, 'utf8')}`, 0o755);
  await node.run('systemctl start umpire-supervisor');
};

/** Onboards both clusters, and measures while the service runs. */
const whileWatched = async (lab: Lab, nodes: readonly LabHost[]): Promise<Record<string, Figures>> => {
  const service = await Service.start();
  try {
    const { client } = service;
    const inventory = await Inventory.begin(client, lab);
    await client.ask('PATCH', `/v1/arbiters/${inventory.arbiterId}`, { voteAddress: NAME }, { 'if-match': '*' });
    done(await inventory.prepareArbiter());
    const ids = [await inventory.register('open'), await inventory.registerWithOwnKey('gated')];
    for (const id of ids) done(await inventory.onboard(id));
    restrict(service, 'gated');
    if (OTHER_SUPERVISOR) await replaceSupervisor(lab.host('open-2'), OTHER_SUPERVISOR);
    await wait(SETTLE_MS);
    const costs = await dailyCosts('While Umpire watches', nodes);
    for (const id of ids) {
      const { state } = await client.vote(id);
      if (state !== 'ok') throw new Error(`a cluster was ${state}: this is not the cost on a healthy node`);
    }
    return costs;
  } finally {
    await service.stop();
  }
};

const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  const nodes = lab.clusters.flatMap((cluster) => cluster.nodes);
  const dns = new NameServer(lab.host('dns'));
  await unpackOn([dns.host], 'dnsmasq-base');
  await dns.publish(NAME, lab.arbiter.address);
  await dns.serve([...nodes, lab.arbiter]);
  const watched = await whileWatched(lab, nodes);
  const unwatched = await dailyCosts('Without Umpire', nodes);
  const qnetdKb = await memoryOfQnetd(lab.arbiter);
  process.stdout.write(`qnetd: ${qnetdKb['private']} kB of its own, ${qnetdKb['resident']} kB resident\n`);
  mkdirSync('bench-results', { recursive: true });
  writeFileSync(RESULT, `${JSON.stringify({ watched, unwatched, qnetdKb }, null, 2)}\n`);
  const ratios = [watched, unwatched]
    .flatMap((costs) => Object.entries(costs))
    .filter(([node]) => !OTHER_SUPERVISOR || node !== 'open-2')
    .map(([, figures]) => figures['of-corosync'] ?? NaN);
  if (!ratios.every((ratio) => ratio <= MOST_OF_COROSYNC)) process.exitCode = 1;
};

await inLab(['open:2', 'gated:2'], import.meta.filename, measure, { arbiter: 'fresh', otherHosts: ['dns'] });
