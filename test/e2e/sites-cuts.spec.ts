import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, expect, it } from 'vitest';
import { packetsSentDirectly } from '../lab/site.ts';
import { until } from '../lab/waiting.ts';
import { inSlice } from '../runner/slice.ts';
import type { JobView } from './client.ts';
import { hasNoTimers } from './left-alone.ts';
import { tunnelsOf, TUNNELS_ON } from './site-access.ts';
import { SiteCustomer } from './site-customer.ts';
import { StepPauses } from './step-pauses.ts';
import { configsAt, describeWorld, stepsOf, watched } from './world.ts';

const TIMELY_MAIN = new URL('./timely-service.ts', import.meta.url).pathname;
const env = { ...TUNNELS_ON, UMPIRE_NODES_EVERY_SECONDS: '15' };
const LONG = { timeout: 1_800_000 };
/** Longer than the pause before a step is tried again. */
const SHORT_CUT_MS = 3_000;
/** Longer than a node needs to give up its tunnel. */
const SILENCE_MS = 35_000;
const JOB_MS = 400_000;

type Request = readonly [kind: string, options?: Record<string, unknown>];

/** Breaks the route, and resolves when it may come back. */
type Outage = (customer: SiteCustomer, jobId: string) => Promise<unknown>;

const ONBOARD: Request = ['onboard'];
const OFFBOARD: Request = ['offboard'];

const pauses = new StepPauses();

describeWorld('A route that breaks during a job', { env, main: TIMELY_MAIN, listener: pauses.listener }, (world) => {
  /** acme calls in, and bank has a bastion. */
  let acme: SiteCustomer, bank: SiteCustomer;
  const originalConfigs = new Map<SiteCustomer, readonly string[]>();

  const start = ({ clusterId }: SiteCustomer, [kind, options = {}]: Request, dryRun = false): Promise<JobView> =>
    world().client.post<JobView>('/v1/jobs', { kind, clusterId, options, dryRun });
  const jobEnd = (id: string): Promise<JobView> => world().client.jobEnd(id, { timeoutMs: JOB_MS });
  const configsOf = ({ site }: SiteCustomer): Promise<readonly string[]> => configsAt(world().lab, site.name);

  const untilPaused = async (jobId: string, step: string): Promise<void> => {
    const isPaused = async (): Promise<boolean> => {
      const job = await world().client.job(jobId);
      expect(['queued', 'running'], stepsOf(job)).toContain(job.state);
      return pauses.isPaused;
    };
    await until(`the job has reached ${step}`, isPaused, { withinMs: JOB_MS, everyMs: 500 });
  };

  const reset = async ({ site }: SiteCustomer): Promise<void> => {
    await site.resetManagement();
    await site.cutManagement('reset');
  };

  /** Waits for the tunnels, or else a row of short cuts could be one long one for a node. */
  const restore = async ({ site, customerId }: SiteCustomer): Promise<void> => {
    await site.restoreManagement();
    const areConnected = async (): Promise<boolean> =>
      (await tunnelsOf(world().client, customerId)).every(({ state }) => state === 'connected');
    await until('the nodes have connected again', areConnected, { withinMs: JOB_MS, everyMs: 500 });
  };

  /** Reverses a job that is done, and checks that nothing of it is left. */
  const takeBack = async (customer: SiteCustomer, job: JobView, reverse: Request): Promise<void> => {
    if (job.state === 'done') {
      await customer.untilOk();
      await customer.run(...reverse);
    }
    expect(await configsOf(customer), stepsOf(job)).toEqual(originalConfigs.get(customer));
    expect(await hasNoTimers(customer.nodes), stepsOf(job)).toBe(true);
  };

  /** Cuts the route for a moment as soon as each step has begun. */
  const finishesWithShortCuts = async (customer: SiteCustomer, request: Request, reverse: Request): Promise<void> => {
    const { service } = world();
    await customer.untilAllowed(...request);
    const steps = [...new Set((await start(customer, request, true)).steps.map(({ name }) => name))];
    const job = await customer.guarded(async () => {
      pauses.set(service, steps[0] ?? null);
      const { id } = await start(customer, request);
      for (const [index, step] of steps.entries()) {
        await untilPaused(id, step);
        pauses.set(service, steps[index + 1] ?? null);
        await reset(customer);
        await pause(SHORT_CUT_MS);
        await restore(customer);
      }
      return jobEnd(id);
    });
    expect(job.state, stepsOf(job)).toBe('done');
    await takeBack(customer, job, reverse);
  };

  const endAfter = async (outage: Outage, customer: SiteCustomer, jobId: string): Promise<JobView> => {
    await outage(customer, jobId);
    await restore(customer);
    // As an operator would, once the route is back.
    for (let retries = 0; retries < 2 && (await jobEnd(jobId)).state === 'frozen'; retries += 1)
      await world().client.post(`/v1/jobs/${jobId}/retry`);
    return jobEnd(jobId);
  };

  /** Onboards both customers, and breaks each route as soon as its reload has begun. The outages overlap, to save time. */
  const endsOnboardingsDespite = async (outage: Outage): Promise<void> => {
    const { lab, service } = world();
    const endings = new Map<SiteCustomer, Promise<JobView>>();
    for (const customer of [acme, bank]) await customer.untilAllowed(...ONBOARD);
    await watched(world(), ['acme', 'bank'], async () => {
      for (const customer of [acme, bank]) {
        pauses.set(service, 'reload');
        const { id } = await start(customer, ONBOARD);
        await untilPaused(id, 'reload');
        pauses.set(service, null);
        endings.set(customer, endAfter(outage, customer, id));
      }
      await Promise.all(endings.values());
    });
    expect(await packetsSentDirectly(lab.network)).toBe(0);
    for (const [customer, ending] of endings) {
      const job = await ending;
      expect(['done', 'undone'], stepsOf(job)).toContain(job.state);
      await takeBack(customer, job, OFFBOARD);
    }
  };

  beforeAll(async () => {
    acme = await SiteCustomer.begin(world(), 'acme');
    bank = await SiteCustomer.begin(world(), 'bank');
    for (const customer of [acme, bank]) {
      await customer.register();
      originalConfigs.set(customer, await configsOf(customer));
    }
  });

  const CUTS = {
    'finishes an onboarding through a bastion, whichever step is cut (invariants 1, 9, 15, 33)': async () => {
      await finishesWithShortCuts(bank, ONBOARD, OFFBOARD);
    },

    'ends an onboarding as done or undone if all packets vanish (invariants 1, 9, 14, 15)': async () => {
      await endsOnboardingsDespite(({ site }) => site.cutManagement('drop').then(() => pause(SILENCE_MS)));
    },

    'ends an onboarding that has given up on the route, once that is back (invariants 1, 14, 15)': async () => {
      await endsOnboardingsDespite((customer, jobId) => reset(customer).then(() => jobEnd(jobId)));
    },

    'finishes a move through tunnels, whichever step is cut (invariants 1, 15, 32, 33)': async () => {
      expect((await world().inventory.prepareArbiter('shared')).state).toBe('done');
      await acme.untilAllowed(...ONBOARD);
      await acme.run(...ONBOARD);
      originalConfigs.set(acme, await configsOf(acme));
      await finishesWithShortCuts(acme, ['move', { to: 'shared' }], ['move', { to: 'own' }]);
      await acme.untilOk();
    },
  };

  it.for(inSlice(Object.entries(CUTS)))('%s', LONG, ([, test]) => test());
});
