import { expect } from 'vitest';
import { until } from '../../lab/waiting.ts';
import type { Client, JobView } from '../client.ts';
import { stepsOf, type World } from '../world.ts';
import type { Scene } from './fault.ts';

/** The clusters of each customer. Each customer has a qnetd of their own. */
const SITES = [['duo', 'pair'], ['pve']];
const FIRST_PORT = 5410;

const expectDone = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');

/** Waits for a regular reading of every host, so that faults meet connections that are already open. */
const untilWatched = ({ client, clusterId }: Scene): Promise<void> => {
  const since = Date.now();
  const oldest = async (): Promise<number> =>
    Math.min(...(await client.vote(clusterId)).sources.map(({ at }) => Date.parse(at)));
  return until('every host was read', async () => (await oldest()) > since, { withinMs: 90_000, everyMs: 1_000 });
};

/** Onboards all clusters. @returns their scenes by name */
export const onboardFleet = async ({ lab, service, client, inventory: first }: World): Promise<Map<string, Scene>> => {
  const scenes = new Map<string, Scene>();
  const onboardings: (() => Promise<JobView>)[] = [];
  for (const [index, names] of SITES.entries()) {
    const inventory = index === 0 ? first : await first.another('Other Ltd');
    expectDone(await inventory.prepareArbiter('per-customer'));
    const port = FIRST_PORT + index;
    const qnetd = { port, unit: `umpire-qnetd@${port}` };
    const site = names.flatMap((name) => lab.cluster(name).nodes);
    for (const name of names) {
      const cluster = lab.cluster(name);
      const [one, two] = cluster.nodes;
      if (!one || !two) throw new Error(`${name} must have two nodes`);
      const clusterId = await inventory.register(name);
      scenes.set(name, {
        lab,
        service,
        client,
        cluster,
        clusterId,
        customerId: inventory.customerId,
        one,
        two,
        arbiter: lab.arbiter,
        qnetd,
        site,
      });
      onboardings.push(() => inventory.onboard(clusterId));
    }
  }
  await Promise.all(onboardings.map(async (onboard) => expectDone(await onboard())));
  await Promise.all([...scenes.values()].map(untilWatched));
  return scenes;
};

interface RuleView {
  readonly rule: string;
  readonly enabled: boolean;
  readonly severity: string;
  readonly afterSeconds: number;
}

/** Long enough for the readings that follow a fault to arrive, as the shipped delays are. */
const LONGEST_DELAY_S = 15;

/** Makes alerts open within seconds, and resolve at once. Conformance has its own suite: the lab's ports are open. */
export const shortenDelays = async (client: Client): Promise<void> => {
  const { items } = await client.get<{ items: RuleView[] }>('/v1/alert-rules');
  for (const { rule, enabled, severity, afterSeconds } of items)
    await client.require('PUT', `/v1/alert-rules/${rule}`, {
      enabled: enabled && rule !== 'not_conformant',
      severity,
      afterSeconds: Math.min(afterSeconds, LONGEST_DELAY_S),
      resolveAfterSeconds: 0,
    });
};
