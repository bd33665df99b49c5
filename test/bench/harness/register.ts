import type { Client } from '../../e2e/client.ts';
import { eachOf } from '../../lab/waiting.ts';
import { MeasuredService } from './measured-service.ts';
import type { ReachableFleet } from './reachable-fleet.ts';
import { ROUND_TRIP_MS } from './slow-hosts.ts';

/* For the benchmarks that run jobs on the simulated fleet. */

export const startForJobs = (dataDirectory: string, env = {}): Promise<MeasuredService> =>
  MeasuredService.start({
    dataDirectory,
    env: { UMPIRE_BENCH_ROUND_TRIP_MS: String(ROUND_TRIP_MS), ...env },
    main: new URL('./without-vote-port.ts', import.meta.url).pathname,
  });

/**
 * Registers the arbiter, any further one as its standby, and each cluster for a customer of its own.
 * @param proceed what follows for each cluster
 * @returns the id of the arbiter
 */
export const register = async (
  client: Client,
  fleet: ReachableFleet,
  proceed: (ids: Record<'arbiterId' | 'customerId' | 'clusterId', string>) => Promise<void>,
): Promise<string> => {
  const create = async (path: string, body: object): Promise<string> =>
    (await client.post<{ id: string }>(`/v1/${path}`, body)).id;
  const credentialId = await create('ssh-credentials', { name: 'fleet', user: 'root', generate: true, isShared: true });
  const [arbiter, ...standbys] = fleet.arbiters.map((host) => ({ credentialId, ...fleet.placeOf(host) }));
  const arbiterId = await create('arbiters', { name: 'arbiter', isolation: 'per-customer', ...arbiter });
  for (const standby of standbys) await create('arbiters', { name: 'standby', standbyFor: arbiterId, ...standby });
  await eachOf(fleet.clusters, 8, async ({ name, nodes: hosts }) => {
    const customerId = await create('customers', { name: `Owner of ${name}` });
    const nodes = hosts.map((host) => ({ credentialId, ...fleet.placeOf(host) }));
    const clusterId = await create('clusters', { customerId, arbiterId, name, kind: 'corosync', nodes });
    await proceed({ arbiterId, customerId, clusterId });
  });
  return arbiterId;
};
