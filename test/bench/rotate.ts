import { mkdirSync, writeFileSync } from 'node:fs';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import { Lab } from '../lab/lab.ts';
import { prepareStockArbiter, removeByStockFlow, setUpByStockFlow } from '../lab/stock-flow.ts';
import { done, inLab, line, watchedRounds, type Measured } from './vote-times/watched-rounds.ts';

/*
 * How long each node is without the device's vote while its certificate is replaced: by a rotation proven by handshakes, by one
 * proven by restarts, and by removing the device and setting it up again with the vendor's tools, on the same hosts in the same run.
 */
const ROUNDS = 5;
const CLUSTER = 'one';
const RESULT = 'bench-results/rotate.json';

const measureStock = async (lab: Lab): Promise<Measured> => {
  await prepareStockArbiter(lab);
  await setUpByStockFlow(lab, CLUSTER);
  return watchedRounds(lab, [CLUSTER], ROUNDS, async () => {
    await removeByStockFlow(lab, CLUSTER);
    await setUpByStockFlow(lab, CLUSTER);
  });
};

const measureOurs = async (lab: Lab): Promise<Record<'handshake' | 'restart', Measured>> => {
  await lab.reset('arbiter');
  await lab.reset(CLUSTER);
  const service = await Service.start();
  try {
    const inventory = await Inventory.begin(service.client, lab);
    done(await inventory.prepareArbiter());
    const clusterId = await inventory.register(CLUSTER);
    done(await inventory.onboard(clusterId));
    const by = (proof: string) => () =>
      service.client.run({ kind: 'rotate', clusterId, options: { proof } }).then(done);
    return {
      handshake: await watchedRounds(lab, [CLUSTER], ROUNDS, by('handshake')),
      restart: await watchedRounds(lab, [CLUSTER], ROUNDS, by('restart')),
    };
  } finally {
    await service.stop();
  }
};

const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  const stock = await measureStock(lab);
  const ours = await measureOurs(lab);
  const lines = [
    line('removed and set up again (stock)', stock),
    line('rotate, proof by handshakes', ours.handshake),
    line('rotate, proof by restarts', ours.restart),
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
  mkdirSync('bench-results', { recursive: true });
  writeFileSync(RESULT, `${JSON.stringify({ stock, ours }, null, 2)}\n`);
};

await inLab([`${CLUSTER}:2`], import.meta.filename, measure);
