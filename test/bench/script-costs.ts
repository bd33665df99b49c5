import { writeFileSync } from 'node:fs';
import { campaignDone, hostOf, untilVoted, type Replacement } from '../e2e/arbiter-life.ts';
import type { Client } from '../e2e/client.ts';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import { Lab } from '../lab/lab.ts';
import { until } from '../lab/waiting.ts';
import { COSTS_FILE } from './fleet-failover/costs.ts';
import { commandsOfJob, costsOf, timeLogin, type Command } from './fleet-failover/timed-scripts.ts';
import { done, inLab } from './lab/in-lab.ts';

/*
 * How long each script of a failover takes on real hosts. One cluster follows its arbiter through a rebuild and several promotions, and the
 * shortest run of each script counts, because the lab's hosts share their cores. The result replaces the costs of `fleet-failover`.
 */
const PROMOTIONS = 6;
const PATIENTLY = { withinMs: 300_000, everyMs: 1_000 };

const commandsOf = async (client: Client, campaignId: string): Promise<Command[]> => {
  const { items } = await client.get<{ items: { jobId: string }[] }>(`/v1/campaigns/${campaignId}/members`);
  return (await Promise.all(items.map(({ jobId }) => commandsOfJob(client, jobId)))).flat();
};

const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  const { arbiter, spareArbiter: spare } = lab;
  const service = await Service.start();
  const { client } = service;
  const commands: Command[] = [];
  try {
    const inventory = await Inventory.begin(client, lab, { isolation: 'per-customer' });
    const path = `/v1/arbiters/${inventory.arbiterId}`;
    const replace = async (action: string, body = {}): Promise<void> => {
      const { campaignId } = await client.post<Replacement>(`${path}/${action}`, body);
      await campaignDone(client, campaignId);
      await untilVoted(lab.cluster('duo').nodes);
      commands.push(...(await commandsOf(client, campaignId)));
      commands.push(timeLogin(lab, spare), timeLogin(lab, lab.host('duo-1')));
    };
    done(await inventory.prepareArbiter());
    done(await inventory.onboard(await inventory.register('duo')));
    await lab.reset('arbiter');
    await replace('rebuild', { ...hostOf(spare), oldHostIsOff: true });
    const { credentialId, arbiterId: standbyFor } = inventory;
    await client.post('/v1/arbiters', { name: 'standby', credentialId, ...hostOf(arbiter), standbyFor });
    const sync = { kind: 'sync-standby', arbiterId: standbyFor, options: { customerId: inventory.customerId } };
    // It is refused while the service runs one by itself.
    const isReady = (): Promise<boolean> =>
      client.run(sync).then(
        ({ state }) => state === 'done',
        () => false,
      );
    for (let round = 0; round < PROMOTIONS; round += 1) {
      await until('the standby is ready', isReady, PATIENTLY);
      await replace('promote-standby');
    }
  } finally {
    await service.stop();
  }
  writeFileSync(COSTS_FILE, `${JSON.stringify(costsOf(commands, [arbiter, spare]), null, 2)}\n`);
};

await inLab(['duo:2'], import.meta.filename, measure, { arbiter: 'fresh', spareArbiter: true });
