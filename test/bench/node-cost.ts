import { execFileSync } from 'node:child_process';
import { setTimeout as wait } from 'node:timers/promises';
import { DAY_MS, MINUTE_MS } from '../../src/kernel/time.ts';
import { Inventory } from '../e2e/inventory.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { NameServer } from '../lab/name-server.ts';
import { unpackOn } from '../lab/packages.ts';
import { PROJECT } from '../machine/build.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { done, inLab, optionsOf, record } from './harness/bench.ts';
import { MeasuredService } from './harness/measured-service.ts';

/*
 * What a healthy node pays each day, with and without a gate, and how much memory a qnetd needs. The arbiter has a DNS name. Processor
 * time is that of each unit's cgroup, so it includes all children, and is given in seconds.
 */
const NAME = 'votes.msp.example';
const MOST_OF_COROSYNC = 0.25;
/** After its jobs, a cluster gets a conformance check and a certificate scan. */
const SETTLE_MS = 90_000;
/** Whole minutes, because both the readings and the lookup of the name come once a minute. */
const MEASURED_MS = optionsOf({ minutes: 3 }).minutes * MINUTE_MS;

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
  return Object.fromEntries(all.map(([name, value]) => [name, Math.round(value / days)]));
};

/** Another qnetd shares the clean pages of its program and libraries, but no others. */
const privateKbOfQnetd = async (arbiter: LabHost): Promise<number | undefined> =>
  figuresIn((await arbiter.run('cat /proc/$(pgrep -x corosync-qnetd)/smaps_rollup')).stdout)['Anonymous'];

const restrict = ({ client, dataDirectory }: MeasuredService, cluster: string): void => {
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

const isCheap = ({ 'umpire-supervisor': supervisor = NaN, corosync = NaN }: Figures): boolean =>
  supervisor <= MOST_OF_COROSYNC * corosync;

const measure = async (lab: Lab): Promise<void> => {
  const nodes = lab.clusters.flatMap((cluster) => cluster.nodes);
  const dns = new NameServer(lab.host('dns'));
  await unpackOn([dns.host], 'dnsmasq-base');
  await dns.publish(NAME, lab.arbiter.address);
  await dns.serve([...nodes, lab.arbiter]);
  await using service = await MeasuredService.start();
  const { client } = service;
  const inventory = await Inventory.begin(client, lab);
  await client.ask('PATCH', `/v1/arbiters/${inventory.arbiterId}`, { voteAddress: NAME }, { 'if-match': '*' });
  done(await inventory.prepareArbiter());
  const ids = [await inventory.register('open'), await inventory.registerWithOwnKey('gated')];
  for (const id of ids) done(await inventory.onboard(id));
  restrict(service, 'gated');
  await wait(SETTLE_MS);
  const costs = await Promise.all(nodes.map(async (node) => [node.name, await dailyCostOf(node)] as const));
  const votes = await Promise.all(ids.map((id) => client.vote(id)));
  record({ eachDay: Object.fromEntries(costs), qnetdKb: await privateKbOfQnetd(lab.arbiter) }, [
    votes.some(({ state }) => state !== 'ok') && 'a cluster was not healthy',
    ...costs.map(([node, figures]) => !isCheap(figures) && `the supervisor of ${node} needs too much processor time`),
  ]);
};

await inLab({ clusters: ['open', 'gated'], arbiter: 'fresh', otherHosts: ['dns'] }, measure);
