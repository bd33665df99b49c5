import { cpSync, existsSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { deserialize } from 'node:v8';
import { z } from 'zod';
import type { Replacement } from '../e2e/arbiter-life.ts';
import type { Client, Finding } from '../e2e/client.ts';
import { until } from '../lab/waiting.ts';
import { readCosts } from './fleet-failover/costs.ts';
import { SimulatedFleet, type FleetState } from './fleet-failover/fleet.ts';
import { PATIENTLY, setUp, startService } from './fleet-failover/set-up.ts';
import { requireBuild } from './fleet-load/measured-service.ts';
import { secondsOf } from './outage/phases.ts';

/*
 * A failover to another address with more clusters than the lab holds: `npm run bench -- fleet-failover [--to standby,fresh]
 * [--clusters 300] [--round-trip 30] [--fleet DIRECTORY] [--profile]`. The built service runs its real jobs over SSH, against simulated hosts
 * on which each script takes as long as `script-costs` has measured. Setting the fleet up takes minutes; `--fleet` stores it for the next run.
 */
const { values } = parseArgs({
  options: {
    to: { type: 'string', default: 'standby,fresh' },
    clusters: { type: 'string', default: '300' },
    'round-trip': { type: 'string', default: '30' },
    fleet: { type: 'string' },
    profile: { type: 'boolean', default: false },
  },
});
const successor = z.enum(['standby', 'fresh']);
const ROUND_TRIP_MS = z.coerce.number().min(0).parse(values['round-trip']);
const GOAL_SECONDS = 300;
/** Nobody promotes sooner, and by then Umpire has noticed. */
const OUTAGE_MS = 45_000;

interface CampaignView {
  readonly state: string;
  readonly progress: { readonly members: Readonly<Record<string, number>> };
}

interface MemberView {
  readonly finding: Finding | null;
}

const membersOf = async (client: Client, campaignId: string, cursor = ''): Promise<MemberView[]> => {
  const { items, nextCursor } = await client.get<{ items: MemberView[]; nextCursor: string | null }>(
    `/v1/campaigns/${campaignId}/members?limit=500${cursor && `&cursor=${cursor}`}`,
  );
  return nextCursor === null ? items : [...items, ...(await membersOf(client, campaignId, nextCursor))];
};

const measure = async (directory: string, to: z.output<typeof successor>) => {
  const saved = deserialize(readFileSync(join(directory, 'hosts'))) as FleetState;
  using fleet = new SimulatedFleet(saved.clusters.length, saved);
  using data = mkdtempDisposableSync(join(tmpdir(), 'umpire-failover-'));
  cpSync(join(directory, 'data'), data.path, { recursive: true });
  await fleet.listen();
  fleet.slowDown(readCosts(), ROUND_TRIP_MS);
  fleet.loseArbiter();
  const { service, ask } = await startService(data.path, ROUND_TRIP_MS);
  const { client } = service;
  try {
    await wait(OUTAGE_MS);
    const { items } = await client.get<{ items: { id: string; name: string }[] }>('/v1/arbiters');
    const path = `/v1/arbiters/${items.find(({ name }) => name === 'arbiter')?.id}`;
    const readings = (): number => fleet.clusters.reduce((sum, cluster) => sum + cluster.readings, 0);
    const readingsBefore = readings();
    await ask({ kind: 'measure', profile: values.profile });
    const begunAt = Date.now();
    const { campaignId } = await (to === 'standby'
      ? client.post<Replacement>(`${path}/promote-standby`, {})
      : client.post<Replacement>(`${path}/rebuild`, fleet.placeOf(fleet.fresh)));
    const votedAt = new Map<unknown, number>();
    const campaign = () => client.get<CampaignView>(`/v1/campaigns/${campaignId}`);
    const hasEnded = async (): Promise<boolean> => {
      const { state } = await campaign();
      for (const cluster of fleet.clusters)
        if (cluster.hasVote && !votedAt.has(cluster)) votedAt.set(cluster, Date.now());
      return state !== 'running';
    };
    await until('the campaign has ended', hasEnded, PATIENTLY);
    const endedAt = Date.now();
    const profileFile = values.profile ? `bench-results/fleet-failover-${to}.cpuprofile` : null;
    const { cpuMs } = await ask({ kind: 'end', profileFile });
    const members = await membersOf(client, campaignId);
    const times = [...votedAt.values()].map((at) => secondsOf(at - begunAt));
    return {
      to,
      clusters: fleet.clusters.length,
      withVote: fleet.clusters.filter(({ hasVote }) => hasVote).length,
      seconds: {
        first: times[0],
        half: times[times.length >> 1],
        last: times.at(-1),
        ended: secondsOf(endedAt - begunAt),
      },
      members: (await campaign()).progress.members,
      findings: [...new Set(members.flatMap(({ finding }) => finding?.message ?? []))],
      serviceCpuSeconds: secondsOf(cpuMs),
      lockSeconds: { held: secondsOf(fleet[to].lockMs.held), longestWait: secondsOf(fleet[to].lockMs.longestWait) },
      nodeReadings: readings() - readingsBefore,
      load: Number(loadavg()[1]?.toFixed(1)),
      errors: service.log.split('\n').filter((line) => line.includes('"level":50')),
    };
  } finally {
    await service.kill();
  }
};

requireBuild();
mkdirSync('bench-results', { recursive: true });
using temporary = mkdtempDisposableSync(join(tmpdir(), 'umpire-fleet-'));
const directory = values.fleet ?? temporary.path;
if (!existsSync(join(directory, 'hosts')))
  await setUp(directory, z.coerce.number().int().positive().parse(values.clusters));
const runs: Awaited<ReturnType<typeof measure>>[] = [];
for (const to of z.array(successor).parse(values.to.split(','))) {
  const run = await measure(directory, to);
  runs.push(run);
  console.log(JSON.stringify({ ...run, errors: run.errors.length }));
  writeFileSync('bench-results/fleet-failover.json', `${JSON.stringify(runs, null, 2)}\n`);
  if (run.withVote < run.clusters || (run.seconds.last ?? Infinity) > GOAL_SECONDS) process.exitCode = 1;
}
// Something in the simulated fleet keeps the event loop alive.
temporary.remove();
process.exit();
