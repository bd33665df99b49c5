import { setTimeout as wait } from 'node:timers/promises';
import { SECOND_MS } from '../../src/kernel/time.ts';
import { Inventory } from '../e2e/inventory.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { eachOf } from '../lab/waiting.ts';
import { done, inLab, optionsOf, record, shown, sum } from './harness/bench.ts';
import { MeasuredService, processorMsIn } from './harness/measured-service.ts';

/*
 * What the qnetds of many customers cost a separate arbiter while Umpire watches them. The first customers have one cluster each. After
 * jobs, an arbiter gets a conformance check and a certificate scan, so it is measured only after `--settle` seconds.
 */
const { qnetds, clusters, settle, seconds } = optionsOf({ qnetds: 50, clusters: 25, settle: 150, seconds: 60 });
const NAMES = Array.from({ length: clusters }, (_, index) => `b${index + 1}`);

/** Of all its processes, including those of the readings. */
const processorMsOf = async (host: LabHost): Promise<number> => {
  const { stdout } = await host.run('cat /proc/[0-9]*/stat', { allowFailure: true });
  const processes = stdout.trim().split('\n').map(processorMsIn);
  return sum(processes.map(({ own, children }) => own + children));
};

/** The proportional set size, in which shared pages count once. */
const mibOfQnetds = async (host: LabHost): Promise<number> => {
  const { stdout } = await host.run('for pid in $(pgrep -x corosync-qnetd); do cat /proc/$pid/smaps_rollup; done');
  return shown(sum([...stdout.matchAll(/^Pss:\s+(\d+)/gm)].map(([, kib]) => Number(kib))) / 1024);
};

const measure = async (lab: Lab): Promise<void> => {
  await using service = await MeasuredService.start();
  const first = await Inventory.begin(service.client, lab, { isolation: 'per-customer' });
  await eachOf([...Array.from({ length: qnetds }).keys()], 5, async (number) => {
    const customer = await first.another(`Customer ${number}`);
    done(await customer.prepareArbiter());
    const name = NAMES[number];
    if (name) done(await customer.onboard(await customer.register(name)));
  });
  await wait(settle * SECOND_MS);
  const before = await processorMsOf(lab.arbiter);
  await wait(seconds * SECOND_MS);
  const shareOfCore = shown(((await processorMsOf(lab.arbiter)) - before) / (seconds * SECOND_MS));
  record({ qnetds, clusters, shareOfCore, memoryMib: await mibOfQnetds(lab.arbiter) });
};

await inLab({ clusters: NAMES, arbiter: 'stock' }, measure);
