import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { campaignDone, hostOf, untilVoted, type Replacement } from '../e2e/arbiter-life.ts';
import type { Client } from '../e2e/client.ts';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab } from '../lab/lab.ts';
import { until } from '../lab/waiting.ts';
import { COSTS_FILE, type Costs } from './fleet-failover/costs.ts';
import { done, inLab } from './vote-times/watched-rounds.ts';

/*
 * How long each script of a failover takes on real hosts. One cluster follows its arbiter through a rebuild and several promotions, and the
 * shortest run of each script counts, because the lab's hosts share their cores. The result replaces the costs of `fleet-failover`.
 */
const PROMOTIONS = 6;
const PATIENTLY = { withinMs: 300_000, everyMs: 1_000 };

interface Command {
  readonly host: string;
  readonly command: string;
  readonly durationMs: number;
}

const commandsOf = async (client: Client, campaignId: string): Promise<Command[]> => {
  const { items } = await client.get<{ items: { jobId: string }[] }>(`/v1/campaigns/${campaignId}/members`);
  const jobs = items.map(({ jobId }) => client.get<{ commands: Command[] }>(`/v1/jobs/${jobId}/evidence`));
  return (await Promise.all(jobs)).flatMap(({ commands }) => commands);
};

const shortestOf = (commands: readonly Command[]): Record<string, number> => {
  const byScript = Map.groupBy(commands, ({ command }) => /\S+\.sh/.exec(command)?.[0] ?? command);
  const shortest = (name: string): number => Math.min(...(byScript.get(name) ?? []).map((run) => run.durationMs));
  return Object.fromEntries([...byScript.keys()].toSorted().map((name) => [name, shortest(name)]));
};

/** It includes the work of the client. */
const timeLogin = (lab: Lab, { address }: LabHost): Command => {
  const options = ['-F', '/dev/null', '-o', 'StrictHostKeyChecking=no', '-o', 'UserKnownHostsFile=/dev/null'];
  const begunAt = performance.now();
  execFileSync('ssh', [
    '-q',
    ...options,
    '-o',
    'KexAlgorithms=curve25519-sha256',
    '-i',
    lab.privateKey,
    `root@${address}`,
    'true',
  ]);
  return { host: address, command: 'login', durationMs: Math.round(performance.now() - begunAt) };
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
  const isOfArbiter = ({ host }: Command): boolean => host === arbiter.address || host === spare.address;
  const costs: Costs = {
    arbiter: shortestOf(commands.filter(isOfArbiter)),
    node: shortestOf(commands.filter((command) => !isOfArbiter(command))),
  };
  writeFileSync(COSTS_FILE, `${JSON.stringify(costs, null, 2)}\n`);
};

await inLab(['duo:2'], import.meta.filename, measure, { arbiter: 'fresh', spareArbiter: true });
