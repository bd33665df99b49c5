import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serialize } from 'node:v8';
import type { TestsView } from '../../e2e/arbiter-life.ts';
import { CLUSTER_NAME } from '../../features/fake-cluster.ts';
import { eachOf, until } from '../../lab/waiting.ts';
import { startMeasured, type MeasuredService } from '../fleet-load/measured-service.ts';
import { done } from '../lab/in-lab.ts';
import { SimulatedFleet } from './fleet.ts';

export const PATIENTLY = { withinMs: 3_600_000, everyMs: 1_000 };

/** Otherwise the readings of the first clusters slow down the onboarding of the later ones. */
const FEW_READINGS = { UMPIRE_ARBITER_EVERY_SECONDS: '300', UMPIRE_NODES_EVERY_SECONDS: '3600' };

export const startService = (dataDirectory: string, roundTripMs: number, env = {}): Promise<MeasuredService> =>
  startMeasured(
    dataDirectory,
    { ...env, UMPIRE_BENCH_ROUND_TRIP_MS: String(roundTripMs) },
    new URL('./service.ts', import.meta.url),
  );

/** Onboards the clusters, each for its own customer, and gives their arbiter a standby. Leaves `data` and `hosts` in the directory. */
export const setUp = async (directory: string, count: number): Promise<void> => {
  using fleet = new SimulatedFleet(count);
  await fleet.listen();
  const { service } = await startService(join(directory, 'data'), 0, FEW_READINGS);
  const { client } = service;
  const create = async (path: string, body: object): Promise<string> =>
    (await client.post<{ id: string }>(`/v1/${path}`, body)).id;
  try {
    const credentialId = await create('ssh-credentials', {
      name: 'fleet',
      user: 'root',
      generate: true,
      isShared: true,
    });
    const arbiter = { name: 'arbiter', isolation: 'per-customer', credentialId, ...fleet.placeOf(fleet.arbiter) };
    const arbiterId = await create('arbiters', arbiter);
    await create('arbiters', { name: 'standby', credentialId, ...fleet.placeOf(fleet.standby), standbyFor: arbiterId });
    await eachOf([...fleet.clusters.entries()], 8, async ([at, { hosts }]) => {
      const customerId = await create('customers', { name: `Customer ${at}` });
      done(await client.run({ kind: 'prepare-arbiter', arbiterId, options: { customerId } }));
      const nodes = hosts.map((host) => ({ credentialId, ...fleet.placeOf(host) }));
      const clusterId = await create('clusters', {
        customerId,
        arbiterId,
        name: CLUSTER_NAME,
        kind: 'corosync',
        nodes,
      });
      done(await client.run({ kind: 'onboard', clusterId }));
    });
    const isReady = async (): Promise<boolean> =>
      (await client.get<TestsView>(`/v1/arbiters/${arbiterId}/tests`)).standby?.ready === true;
    await until('the standby is ready', isReady, PATIENTLY);
  } finally {
    await service.stop();
  }
  writeFileSync(join(directory, 'hosts'), serialize(fleet.state));
};
