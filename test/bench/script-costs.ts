import { execFileSync } from 'node:child_process';
import { campaignDone, hostOf, untilVoted, type Replacement } from '../e2e/arbiter-life.ts';
import type { Client } from '../e2e/client.ts';
import { Inventory } from '../e2e/inventory.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { until } from '../lab/waiting.ts';
import { done, inLab, optionsOf, PATIENTLY, record } from './harness/bench.ts';
import { MeasuredService } from './harness/measured-service.ts';
import type { Costs } from './harness/slow-hosts.ts';

/*
 * How long each script takes on real hosts, which `fleet-onboarding` and `fleet-failover` need. One cluster is onboarded several times,
 * each time for a new customer, and then follows its arbiter through a rebuild and several promotions. The shortest run of each script
 * counts, because the lab's hosts share their cores. Copy the figures to `harness/costs.json`.
 */
const { rounds } = optionsOf({ rounds: 5 });

interface Command {
  readonly host: string;
  readonly command: string;
  readonly durationMs: number;
}

/** It includes the work of the client. */
const timeLogin = (lab: Lab, { address }: LabHost): Command => {
  const settings = ['StrictHostKeyChecking=no', 'UserKnownHostsFile=/dev/null', 'KexAlgorithms=curve25519-sha256'];
  const options = ['-q', '-F', '/dev/null', '-i', lab.privateKey, ...settings.map((setting) => `-o${setting}`)];
  const begunAt = performance.now();
  execFileSync('ssh', [...options, `root@${address}`, 'true']);
  return { host: address, command: 'login', durationMs: Math.round(performance.now() - begunAt) };
};

const shortestOf = (commands: readonly Command[] = []): Record<string, number> => {
  const byScript = Map.groupBy(commands, ({ command }) => /\S+\.sh/.exec(command)?.[0] ?? command);
  const shortest = (name: string): number => Math.min(...(byScript.get(name) ?? []).map((run) => run.durationMs));
  return Object.fromEntries([...byScript.keys()].toSorted().map((name) => [name, shortest(name)]));
};

const costsOf = async (lab: Lab, client: Client, jobIds: readonly string[]): Promise<Costs> => {
  const commands: Command[] = [];
  for (const id of jobIds) {
    commands.push(...(await client.get<{ commands: Command[] }>(`/v1/jobs/${id}/evidence`)).commands);
    commands.push(timeLogin(lab, lab.spareArbiter), timeLogin(lab, lab.host('duo-1')));
  }
  const arbiters = [lab.arbiter.address, lab.spareArbiter.address];
  const { arbiter, node } = Object.groupBy(commands, ({ host }) => (arbiters.includes(host) ? 'arbiter' : 'node'));
  return { arbiter: shortestOf(arbiter), node: shortestOf(node) };
};

const onboardings = async (lab: Lab): Promise<Costs> => {
  await using service = await MeasuredService.start();
  const { client } = service;
  const first = await Inventory.begin(client, lab, { isolation: 'per-customer' });
  const jobIds: string[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const inventory = await first.another(`Customer ${round}`);
    jobIds.push(done(await inventory.prepareArbiter()).id);
    const clusterId = await inventory.register('duo');
    jobIds.push(done(await inventory.onboard(clusterId)).id);
    done(await client.run({ kind: 'offboard', clusterId }));
    await client.ask('POST', `/v1/clusters/${clusterId}/removal`);
  }
  return await costsOf(lab, client, jobIds);
};

const failovers = async (lab: Lab): Promise<Costs> => {
  await using service = await MeasuredService.start();
  const { client } = service;
  const inventory = await Inventory.begin(client, lab, { isolation: 'per-customer' });
  const { credentialId, arbiterId, customerId } = inventory;
  const jobIds: string[] = [];
  const replace = async (action: string, body = {}): Promise<void> => {
    const { campaignId } = await client.post<Replacement>(`/v1/arbiters/${arbiterId}/${action}`, body);
    await campaignDone(client, campaignId);
    await untilVoted(lab.cluster('duo').nodes);
    const { items } = await client.get<{ items: { jobId: string }[] }>(`/v1/campaigns/${campaignId}/members`);
    jobIds.push(...items.map(({ jobId }) => jobId));
  };
  done(await inventory.prepareArbiter());
  done(await inventory.onboard(await inventory.register('duo')));
  await lab.reset('arbiter');
  await replace('rebuild', { ...hostOf(lab.spareArbiter), oldHostIsOff: true });
  await client.post('/v1/arbiters', { name: 'standby', credentialId, ...hostOf(lab.arbiter), standbyFor: arbiterId });
  // It is refused while the service runs one by itself.
  const isReady = (): Promise<boolean> =>
    client.run({ kind: 'sync-standby', arbiterId, options: { customerId } }).then(
      ({ state }) => state === 'done',
      () => false,
    );
  for (let round = 0; round < rounds; round += 1) {
    await until('the standby is ready', isReady, PATIENTLY);
    await replace('promote-standby');
  }
  return await costsOf(lab, client, jobIds);
};

await inLab({ clusters: ['duo'], arbiter: 'fresh', spareArbiter: true }, async (lab) => {
  const onboarding = await onboardings(lab);
  for (const name of ['arbiter', 'duo']) await lab.reset(name);
  record({ failover: await failovers(lab), onboarding });
});
