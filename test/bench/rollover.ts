import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import type { Client } from '../e2e/client.ts';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import { Lab } from '../lab/lab.ts';
import { prepareStockArbiter, removeByStockFlow, setUpByStockFlow } from '../lab/stock-flow.ts';
import { done, inLab, line, watchedRounds, type Measured } from './vote-times/watched-rounds.ts';

/*
 * How long each node of ten clusters is without the device's vote while the CA of their arbiter is replaced: by a rollover, and, with the
 * vendor's tools, by a new database for qnetd and the device removed and set up again in one cluster after the other; on the same hosts in
 * the same run.
 */
const CLUSTERS = Array.from({ length: 10 }, (_, index) => `b${index + 1}`);
const RESULT = 'bench-results/rollover.json';

const measureStock = async (lab: Lab): Promise<Measured> => {
  await prepareStockArbiter(lab);
  for (const cluster of CLUSTERS) await setUpByStockFlow(lab, cluster);
  return watchedRounds(lab, CLUSTERS, 1, async () => {
    for (const cluster of CLUSTERS) await removeByStockFlow(lab, cluster);
    // A new CA needs a new database here: the tool only creates one if none exists.
    await lab.arbiter.run('systemctl stop corosync-qnetd; rm -rf /etc/corosync/qnetd/nssdb');
    await prepareStockArbiter(lab);
    for (const cluster of CLUSTERS) await setUpByStockFlow(lab, cluster);
  });
};

const measureOurs = async (lab: Lab): Promise<Measured> => {
  for (const host of ['arbiter', ...CLUSTERS]) await lab.reset(host);
  const service = await Service.start();
  try {
    const inventory = await Inventory.begin(service.client, lab);
    done(await inventory.prepareArbiter());
    for (const cluster of CLUSTERS) done(await inventory.onboard(await inventory.register(cluster)));
    return await watchedRounds(lab, CLUSTERS, 1, () => rollOver(service.client, inventory.arbiterId));
  } finally {
    await service.stop();
  }
};

const rollOver = async (client: Client, arbiterId: string): Promise<void> => {
  const pace = { perArbiter: 4, perCustomer: 4 };
  const asked = { kind: 'ca-rollover', arbiterId, reason: 'a benchmark', pace };
  const { id } = await client.post<{ id: string }>('/v1/campaigns', asked);
  for (;;) {
    const { state, stoppedBecause } = await client.get<{ state: string; stoppedBecause: unknown }>(
      `/v1/campaigns/${id}`,
    );
    if (state === 'done') return;
    if (state !== 'running') throw new Error(`the rollover is ${state}: ${JSON.stringify(stoppedBecause)}`);
    await wait(200);
  }
};

const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  const stock = await measureStock(lab);
  const ours = await measureOurs(lab);
  const lines = [line('CA replaced, stock', stock), line('CA replaced, rollover', ours)];
  process.stdout.write(`${lines.join('\n')}\n`);
  mkdirSync('bench-results', { recursive: true });
  writeFileSync(RESULT, `${JSON.stringify({ stock, ours }, null, 2)}\n`);
};

await inLab(
  CLUSTERS.map((name) => `${name}:2`),
  import.meta.filename,
  measure,
);
