import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import type { JobView } from '../e2e/client.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { spokenProgress } from '../lab/progress.ts';

/*
 * What the agent costs the node it runs on, against a bare loop. At its usual intervals, on a healthy cluster: CPU seconds per
 * hour and memory of the agent's unit, and on the same node in the same minutes those of a unit that only starts `corosync-quorumtool -s`
 * as often as the agent probes. The time of every process that a unit has started is counted, as the kernel adds it to the one that waits
 * for it; what corosync and qdevice spend on their answers is not. `npm run bench -- agent [--minutes 5]`.
 */
const RESULT = 'bench-results/agent-cost.json';
const PORT = 8750;
/** The controller as the nodes see it. */
const REPORT_TO = `http://10.77.0.1:${PORT}`;
const AGENT = 'umpire-agent';
const LOOP = 'bare-loop';
/** `glance_every` of src/corosync/scripts/agent.sh. */
const EVERY_S = 3;
/** The agent sends its second report at some point in its first minute; after that it is in a steady state. */
const SETTLE_MS = 70_000;
const SAMPLE_MS = 1_000;
const HOUR_MS = 3_600_000;
const TICKS_PER_S = 100;
const PAGE_KIB = 4;

const obstacle = labObstacle();
if (obstacle !== null) {
  process.stderr.write(`no benchmark here: ${obstacle}\n`);
  process.exit(69);
}

/** One line of /proc/PID/stat (proc(5)), which names its command in brackets. */
interface Task {
  readonly pid: number;
  readonly parent: number;
  /** Including all children that it has waited for. */
  readonly cpuS: number;
  readonly rssKib: number;
}

const taskOf = (line: string): Task => {
  const fields = line.slice(line.lastIndexOf(')') + 2).split(' ');
  const field = (number: number): number => Number(fields[number - 3]);
  const ticks = field(14) + field(15) + field(16) + field(17);
  return { pid: Number.parseInt(line, 10), parent: field(4), cpuS: ticks / TICKS_PER_S, rssKib: field(24) * PAGE_KIB };
};

/** Processor time and memory of a unit at one moment. */
interface Use {
  readonly cpuS: number;
  readonly rssKib: number;
}

const useOf = (main: number, tasks: readonly Task[]): Use => {
  const own = tasks.find(({ pid }) => pid === main);
  if (!own) throw new Error(`process ${main} has ended: its unit was restarted`);
  const below = tasks.filter(({ parent }) => parent === main).map(({ pid }) => useOf(pid, tasks));
  return [own, ...below].reduce((sum, { cpuS, rssKib }) => ({ cpuS: sum.cpuS + cpuS, rssKib: sum.rssKib + rssKib }), {
    cpuS: 0,
    rssKib: 0,
  });
};

const mainPidOf = async (node: LabHost, unit: string): Promise<number> => {
  const { stdout } = await node.run(['systemctl', 'show', '--property=MainPID', '--value', unit]);
  const pid = Number(stdout);
  if (!(pid > 0)) throw new Error(`${unit} does not run on ${node.name}`);
  return pid;
};

/** What a unit did in the whole time that it was watched. */
interface Cost {
  readonly cpuSecondsPerHour: number;
  /** Between two probes, which is nearly all the time; and the peak. */
  readonly rssKib: { readonly usual: number; readonly most: number };
}

const costOf = (samples: readonly Use[], ms: number): Cost => {
  const spent = (samples.at(-1)?.cpuS ?? NaN) - (samples[0]?.cpuS ?? NaN);
  const rss = samples.map(({ rssKib }) => rssKib).toSorted((a, b) => a - b);
  return {
    cpuSecondsPerHour: Number(((spent * HOUR_MS) / ms).toFixed(1)),
    rssKib: { usual: rss[Math.floor(rss.length / 2)] ?? NaN, most: rss.at(-1) ?? NaN },
  };
};

const watch = async (node: LabHost, units: readonly string[], minutes: number): Promise<readonly Cost[]> => {
  const pids = await Promise.all(units.map((unit) => mainPidOf(node, unit)));
  const samples: Use[][] = units.map(() => []);
  const begun = performance.now();
  let last = begun;
  while (last - begun < minutes * 60_000) {
    const { stdout } = await node.run('cat /proc/[0-9]*/stat 2>/dev/null; :');
    last = performance.now();
    const tasks = stdout.trimEnd().split('\n').map(taskOf);
    for (const [at, pid] of pids.entries()) samples[at]?.push(useOf(pid, tasks));
    await wait(SAMPLE_MS);
  }
  return samples.map((own) => costOf(own, last - begun));
};

const done = (job: JobView): JobView => {
  if (job.state !== 'done') throw new Error(`${job.kind} ended ${job.state}: ${job.finding?.message}`);
  return job;
};

const inside = async (minutes: number): Promise<void> => {
  const lab = await Lab.attach();
  const service = await Service.start({ env: { UMPIRE_LISTEN: `0.0.0.0:${PORT}` } });
  const node = lab.host('duo-2');
  try {
    const inventory = await Inventory.begin(service.client, lab);
    done(await inventory.prepareArbiter());
    const clusterId = await inventory.register('duo');
    done(await inventory.onboard(clusterId));
    done(await service.client.run({ kind: 'install-agent', clusterId, options: { reportTo: REPORT_TO } }));
    const line = `while :; do corosync-quorumtool -s >/dev/null; sleep ${EVERY_S}; done`;
    await node.run(['systemd-run', `--unit=${LOOP}`, '--nice=10', 'sh', '-c', line]);
    await wait(SETTLE_MS);
    const [agent, loop] = await watch(node, [AGENT, LOOP], minutes);
    if (!agent || !loop) throw new Error('both were watched');
    const { state } = await service.client.vote(clusterId);
    if (state !== 'ok') throw new Error(`the cluster was ${state}: this is not the cost on a healthy cluster`);
    report(agent, loop, minutes);
  } finally {
    await service.stop();
  }
};

const report = (agent: Cost, loop: Cost, minutes: number): void => {
  const ratio = Number((agent.cpuSecondsPerHour / loop.cpuSecondsPerHour).toFixed(2));
  const told = ({ cpuSecondsPerHour, rssKib }: Cost): string =>
    `${cpuSecondsPerHour.toFixed(1)} s of CPU per hour (${(cpuSecondsPerHour / 36).toFixed(3)} %), ` +
    `${(rssKib.usual / 1024).toFixed(1)} MiB, at most ${(rssKib.most / 1024).toFixed(1)} MiB`;
  process.stdout.write(
    `the agent:                             ${told(agent)}\n` +
      `corosync-quorumtool -s, every ${EVERY_S} s, alone: ${told(loop)}\n` +
      `ratio of the processor time: ${ratio} (over ${minutes} minutes)\n`,
  );
  mkdirSync('bench-results', { recursive: true });
  writeFileSync(RESULT, `${JSON.stringify({ minutes, everyS: EVERY_S, agent, loop, ratio }, null, 2)}\n`);
};

const outside = async (minutes: number): Promise<void> => {
  const name = `cost${process.pid}`;
  const lab = await Lab.up({ name, arbiter: 'fresh', clusters: ['duo:2'], progress: spokenProgress() });
  try {
    const cli = new URL('../lab/cli.ts', import.meta.url).pathname;
    const argv = [cli, 'run', '--', process.execPath, import.meta.filename, '--minutes', String(minutes), 'inside'];
    process.exitCode =
      spawnSync(process.execPath, argv, { stdio: 'inherit', env: { ...process.env, UMPIRE_LAB: name } }).status ?? 1;
  } finally {
    await lab.down();
  }
};

const { values, positionals } = parseArgs({
  options: { minutes: { type: 'string', default: '5' } },
  allowPositionals: true,
});
const minutes = Number(values.minutes);
await (positionals[0] === 'inside' ? inside(minutes) : outside(minutes));
