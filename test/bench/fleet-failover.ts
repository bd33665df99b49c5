import { setTimeout as wait } from 'node:timers/promises';
import type { Replacement, TestsView } from '../e2e/arbiter-life.ts';
import { until } from '../lab/waiting.ts';
import { done, median, optionsOf, PATIENTLY, record, secondsSince, temporaryDirectory } from './harness/bench.ts';
import costs from './harness/costs.json' with { type: 'json' };
import { ReachableFleet } from './harness/reachable-fleet.ts';
import { register, startForJobs } from './harness/register.ts';

/*
 * A failover to a standby at another address, with more clusters than the lab holds. The service runs its real jobs over SSH, against
 * simulated hosts on which each script takes as long as `script-costs` has measured. Setting the fleet up takes minutes.
 */
const { clusters } = optionsOf({ clusters: 300 });
const GOAL_SECONDS = 300;
/** Nobody promotes sooner, and by then Umpire has noticed. */
const OUTAGE_MS = 45_000;
/** Otherwise the readings of the first clusters slow down the onboarding of the later ones. */
const FEW_READINGS = { UMPIRE_ARBITER_EVERY_SECONDS: '300', UMPIRE_NODES_EVERY_SECONDS: '3600' };

using directory = temporaryDirectory();
using fleet = await ReachableFleet.start(2, clusters);

/** @returns the path of the arbiter */
const setUp = async (): Promise<string> => {
  await using service = await startForJobs(directory.path, FEW_READINGS);
  const { client } = service;
  const id = await register(client, fleet, async ({ arbiterId, customerId, clusterId }) => {
    done(await client.run({ kind: 'prepare-arbiter', arbiterId, options: { customerId } }));
    done(await client.run({ kind: 'onboard', clusterId }));
  });
  const isReady = async (): Promise<boolean> =>
    (await client.get<TestsView>(`/v1/arbiters/${id}/tests`)).standby?.ready === true;
  await until('the standby is ready', isReady, PATIENTLY);
  return `/v1/arbiters/${id}`;
};

const path = await setUp();
fleet.slowDown(costs.failover);
fleet.setPower(false);
await using service = await startForJobs(directory.path);
await wait(OUTAGE_MS);
const begunAt = Date.now();
const { campaignId } = await service.client.post<Replacement>(`${path}/promote-standby`);
const times: number[] = [];
const hasEnded = async (): Promise<boolean> => {
  const { state } = await service.client.get<{ state: string }>(`/v1/campaigns/${campaignId}`);
  const withVote = fleet.clusters.filter(({ hasVote }) => hasVote).length;
  while (times.length < withVote) times.push(secondsSince(begunAt));
  return state !== 'running';
};
await until('the campaign has ended', hasEnded, PATIENTLY);
const seconds = { half: median(times), last: times.at(-1) ?? Infinity };
record({ clusters, seconds }, [
  times.length < clusters && `only ${times.length} clusters have their vote`,
  seconds.last > GOAL_SECONDS && 'it took too long',
  ...service.logged('error'),
]);
