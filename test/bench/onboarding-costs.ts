import { writeFileSync } from 'node:fs';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import { Lab } from '../lab/lab.ts';
import { ONBOARDING_COSTS_FILE } from './fleet-failover/costs.ts';
import { commandsOfJob, costsOf, timeLogin, type Command } from './fleet-failover/timed-scripts.ts';
import { done, inLab } from './lab/in-lab.ts';

/*
 * How long each script of an onboarding takes on real hosts. One cluster is onboarded several times, each time for a new customer with a
 * new qnetd. The result replaces the costs of `fleet-onboarding`.
 */
const ROUNDS = 5;

const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  const service = await Service.start();
  const { client } = service;
  const commands: Command[] = [];
  try {
    const first = await Inventory.begin(client, lab, { isolation: 'per-customer' });
    for (let round = 0; round < ROUNDS; round += 1) {
      const inventory = await first.another(`Customer ${round}`);
      const prepared = done(await inventory.prepareArbiter());
      const clusterId = await inventory.register('duo');
      const onboarded = done(await inventory.onboard(clusterId));
      for (const { id } of [prepared, onboarded]) commands.push(...(await commandsOfJob(client, id)));
      commands.push(timeLogin(lab, lab.arbiter), timeLogin(lab, lab.host('duo-1')));
      done(await client.run({ kind: 'offboard', clusterId }));
      const path = `/v1/clusters/${clusterId}`;
      await client.ask('DELETE', path, undefined, {
        'if-match': (await client.ask('GET', path)).headers.get('etag') ?? '',
      });
    }
  } finally {
    await service.stop();
  }
  writeFileSync(ONBOARDING_COSTS_FILE, `${JSON.stringify(costsOf(commands, [lab.arbiter]), null, 2)}\n`);
};

await inLab(['duo:2'], import.meta.filename, measure, { arbiter: 'fresh' });
