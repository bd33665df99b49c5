import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { aFewAtOnce, IN_BULK } from '../../src/cli/onboarding/a-few-at-once.ts';
import type { Client, Finding } from '../e2e/client.ts';
import { CLUSTER_NAME } from '../features/fake-cluster.ts';
import { eachOf } from '../lab/waiting.ts';
import { ONBOARDING_COSTS_FILE, readCosts } from './fleet-failover/costs.ts';
import { SimulatedFleet } from './fleet-failover/fleet.ts';
import { startService } from './fleet-failover/set-up.ts';
import { requireBuild } from './fleet-load/measured-service.ts';
import { secondsOf } from './outage/phases.ts';

/*
 * The onboarding of many customers with one cluster each, on an arbiter without qnetd: `npm run bench -- fleet-onboarding [--clusters 100]
 * [--round-trip 30] [--install 30] [--all-at-once] [--profile]`. It starts the qnetds, plans and approves through the API, as many at a
 * time as `umpire onboard --waiting` does. The hosts are those of `fleet-failover`, with the times of `onboarding-costs`. `--install` is how
 * many seconds apt takes on the arbiter.
 */
const { values } = parseArgs({
  options: {
    clusters: { type: 'string', default: '100' },
    'round-trip': { type: 'string', default: '30' },
    install: { type: 'string', default: '30' },
    'all-at-once': { type: 'boolean', default: false },
    profile: { type: 'boolean', default: false },
  },
});
const amount = z.coerce.number().min(0);
const ROUND_TRIP_MS = amount.parse(values['round-trip']);
const GOAL_SECONDS = 300;
const CLUSTERS = amount.int().parse(values.clusters);
const AT_ONCE = values['all-at-once'] ? { qnetds: CLUSTERS, plans: CLUSTERS, jobs: CLUSTERS } : IN_BULK;

interface OnboardingView {
  readonly id: string;
  readonly stage: string;
  readonly jobId: string | null;
  readonly findings: readonly Finding[];
  readonly plan: { readonly outline: readonly string[] } | null;
}

const pathOf = ({ id }: OnboardingView): string => `/v1/onboardings/${id}`;

const afterJob = async (client: Client, onboarding: OnboardingView): Promise<OnboardingView> => {
  if (onboarding.jobId !== null) await client.jobEndStreamed(onboarding.jobId);
  return client.get(pathOf(onboarding));
};

const proceed = (client: Client, onboarding: OnboardingView, startQnetd: boolean): Promise<OnboardingView> =>
  client.post(`${pathOf(onboarding)}/continue`, { startQnetd });

const approve = async (client: Client, onboarding: OnboardingView): Promise<OnboardingView> => {
  if (onboarding.stage !== 'plan') return onboarding;
  return afterJob(client, await client.post(`${pathOf(onboarding)}/approve`, { confirmed: onboarding.plan?.outline }));
};

const register = async (client: Client, fleet: SimulatedFleet): Promise<OnboardingView[]> => {
  const create = async (path: string, body: object): Promise<string> =>
    (await client.post<{ id: string }>(`/v1/${path}`, body)).id;
  const credentialId = await create('ssh-credentials', { name: 'fleet', user: 'root', generate: true, isShared: true });
  const arbiter = { name: 'arbiter', isolation: 'per-customer', credentialId, ...fleet.placeOf(fleet.arbiter) };
  const arbiterId = await create('arbiters', arbiter);
  const onboardings: OnboardingView[] = [];
  await eachOf([...fleet.clusters.entries()], 8, async ([at, { hosts }]) => {
    const customerId = await create('customers', { name: `Customer ${at}` });
    const nodes = hosts.map((host) => ({ credentialId, ...fleet.placeOf(host) }));
    const clusterId = await create('clusters', { customerId, arbiterId, name: CLUSTER_NAME, kind: 'corosync', nodes });
    onboardings.push(await client.post('/v1/onboardings', { clusterId }));
  });
  return onboardings;
};

const measure = async () => {
  using fleet = new SimulatedFleet(CLUSTERS);
  using data = mkdtempDisposableSync(join(tmpdir(), 'umpire-onboarding-'));
  await fleet.listen();
  fleet.slowDown(readCosts(ONBOARDING_COSTS_FILE), ROUND_TRIP_MS);
  fleet.arbiter.installMs = amount.parse(values.install) * 1000;
  const { service, ask } = await startService(data.path, ROUND_TRIP_MS);
  const { client } = service;
  try {
    await ask({ kind: 'measure', profile: values.profile });
    const begunAt = Date.now();
    const elapsed = (): number => secondsOf(Date.now() - begunAt);
    const onboardings = await register(client, fleet);
    const registered = elapsed();
    const prepare = async (one: OnboardingView) => afterJob(client, await proceed(client, one, true));
    await aFewAtOnce(onboardings, prepare, AT_ONCE.qnetds);
    const prepared = elapsed();
    const plans = await aFewAtOnce(onboardings, (one) => proceed(client, one, false), AT_ONCE.plans);
    const planned = elapsed();
    const results = await aFewAtOnce(plans, (one) => approve(client, one), AT_ONCE.jobs);
    const ended = elapsed();
    const profileFile = values.profile ? 'bench-results/fleet-onboarding.cpuprofile' : null;
    const { cpuMs, lag, rssMb } = await ask({ kind: 'end', profileFile });
    const failed = results.filter(({ stage }) => stage !== 'done');
    const { held, longestWait } = fleet.arbiter.lockMs;
    return {
      clusters: fleet.clusters.length,
      done: results.length - failed.length,
      withVote: fleet.clusters.filter(({ hasVote }) => hasVote).length,
      seconds: { registered, prepared, planned, ended },
      findings: [...new Set(failed.flatMap(({ findings }) => findings.map(({ code }) => code)))],
      service: { cpuSeconds: secondsOf(cpuMs), lagMs: lag, rssMb },
      lockSeconds: { held: secondsOf(held), longestWait: secondsOf(longestWait) },
      load: Number(loadavg()[1]?.toFixed(1)),
      errors: service.log.split('\n').filter((line) => line.includes('"level":50')),
    };
  } finally {
    await service.kill();
  }
};

requireBuild();
mkdirSync('bench-results', { recursive: true });
const run = await measure();
console.log(JSON.stringify({ ...run, errors: run.errors.length }));
writeFileSync('bench-results/fleet-onboarding.json', `${JSON.stringify(run, null, 2)}\n`);
// Something in the simulated fleet keeps the event loop alive.
process.exit(Math.min(run.done, run.withVote) < run.clusters || run.seconds.ended > GOAL_SECONDS ? 1 : 0);
