import { aFewAtOnce, IN_BULK } from '../../src/cli/onboarding/a-few-at-once.ts';
import type { Finding } from '../e2e/client.ts';
import { optionsOf, record, secondsSince, temporaryDirectory } from './harness/bench.ts';
import costs from './harness/costs.json' with { type: 'json' };
import { ReachableFleet } from './harness/reachable-fleet.ts';
import { register, startForJobs } from './harness/register.ts';

/*
 * The onboarding of many customers with one cluster each, on an arbiter without qnetd. It starts the qnetds, plans and approves through the
 * API, as many at a time as `umpire onboard --waiting` does. Each script takes as long as `script-costs` has measured.
 */
const { clusters } = optionsOf({ clusters: 100 });
const GOAL_SECONDS = 300;

interface OnboardingView {
  readonly id: string;
  readonly stage: string;
  readonly jobId: string | null;
  readonly findings: readonly Finding[];
  readonly plan: { readonly outline: readonly string[] } | null;
}

using directory = temporaryDirectory();
using fleet = await ReachableFleet.start(1, clusters);
fleet.arbiter.hasPackages = false;
fleet.slowDown(costs.onboarding);
await using service = await startForJobs(directory.path);
const { client } = service;

const pathOf = ({ id }: OnboardingView): string => `/v1/onboardings/${id}`;

const afterJob = async (onboarding: OnboardingView): Promise<OnboardingView> => {
  if (onboarding.jobId !== null) await client.jobEndStreamed(onboarding.jobId);
  return client.get(pathOf(onboarding));
};

const proceed = (onboarding: OnboardingView, startQnetd: boolean): Promise<OnboardingView> =>
  client.post(`${pathOf(onboarding)}/continue`, { startQnetd });

const approve = async (onboarding: OnboardingView): Promise<OnboardingView> => {
  if (onboarding.stage !== 'plan') return onboarding;
  return afterJob(await client.post(`${pathOf(onboarding)}/approve`, { confirmed: onboarding.plan?.outline }));
};

const begunAt = Date.now();
const onboardings: OnboardingView[] = [];
await register(client, fleet, async ({ clusterId }) => {
  onboardings.push(await client.post('/v1/onboardings', { clusterId }));
});
await aFewAtOnce(onboardings, async (one) => afterJob(await proceed(one, true)), IN_BULK.qnetds);
const plans = await aFewAtOnce(onboardings, (one) => proceed(one, false), IN_BULK.plans);
const failed = (await aFewAtOnce(plans, approve, IN_BULK.jobs)).filter(({ stage }) => stage !== 'done');
const seconds = secondsSince(begunAt);
record({ clusters, seconds }, [
  ...failed.map(({ stage, findings }) => `one stopped at ${stage}: ${findings.map(({ code }) => code).join(', ')}`),
  fleet.clusters.some(({ hasVote }) => !hasVote) && 'a cluster has no vote',
  seconds > GOAL_SECONDS && 'it took too long',
  ...service.logged('error'),
]);
