import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, describe, expect, it } from 'vitest';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { hasNoTimers } from './left-alone.ts';
import { TUNNELS_ON } from './site-access.ts';
import { SiteCustomer } from './site-customer.ts';
import { StepPauses } from './step-pauses.ts';
import { configsAt, describeWorld, stepsOf } from './world.ts';

const TIMELY_MAIN = new URL('./timely-service.ts', import.meta.url).pathname;
const env = { ...TUNNELS_ON, UMPIRE_NODES_EVERY_SECONDS: '5' };
const THOROUGH = { tags: 'thorough', timeout: 1_800_000 };
/** Longer than the pause before a step is tried again. */
const SHORT_CUT_MS = 3_000;
/** Longer than a node needs to give up its tunnel. */
const SILENCE_MS = 35_000;
const JOB_MS = 400_000;

type Request = readonly [kind: string, options?: Record<string, unknown>];

/** Breaks the route, and resolves when it may come back. */
type Outage = (jobId: string) => Promise<unknown>;

const pauses = new StepPauses();

describeWorld('A route that breaks during a job', { env, main: TIMELY_MAIN, listener: pauses.listener }, (world) => {
  beforeAll(async () => {
    expect((await world().inventory.prepareArbiter('shared')).state).toBe('done');
  });

  describe.each(['acme', 'bank'])('%s', (name) => {
    let customer: SiteCustomer;

    const start = ([kind, options = {}]: Request, dryRun = false): Promise<JobView> =>
      world().client.post<JobView>('/v1/jobs', { kind, clusterId: customer.clusterId, options, dryRun });

    /** @returns false if the job has ended instead */
    const reachesPause = async (jobId: string): Promise<boolean> => {
      const hasEnded = async (): Promise<boolean> =>
        !['queued', 'running'].includes((await world().client.job(jobId)).state);
      await until('the job pauses or ends', async () => pauses.isPaused || hasEnded(), { withinMs: JOB_MS });
      return pauses.isPaused;
    };

    /**
     * Runs a job, and cuts the route as soon as the next of these steps has begun, for as long as the job goes on.
     * @param steps loses those at which the route was cut
     */
    const runWithCuts = async (request: Request, steps: string[], outage: Outage): Promise<JobView> => {
      const { client, service } = world();
      pauses.set(service, steps[0] ?? null);
      const { id } = await start(request);
      while (await reachesPause(id)) {
        steps.shift();
        pauses.set(service, steps[0] ?? null);
        await outage(id);
        await customer.site.restoreManagement();
      }
      pauses.set(service, null);
      // As an operator would, once the route is back.
      for (let retries = 0; retries < 2 && (await client.job(id)).state === 'frozen'; retries += 1) {
        await client.post(`/v1/jobs/${id}/retry`);
        await client.jobEnd(id, { timeoutMs: JOB_MS });
      }
      return client.job(id);
    };

    /**
     * Repeats a job until the route was cut at each of these steps, and leaves the cluster as it found it.
     * @returns how each run has ended
     */
    const cutAt = async (steps: string[], request: Request, reverse: Request, outage: Outage): Promise<string[]> => {
      const { lab } = world();
      const endings: string[] = [];
      const configs = await configsAt(lab, name);
      while (steps.length > 0) {
        const before = [...steps];
        await customer.untilAllowed(...request);
        const job = await customer.guarded(() => runWithCuts(request, steps, outage));
        const cuts = before.slice(0, before.length - steps.length);
        console.log(`${name}, ${job.kind}, cut at ${cuts.join(', ')}: ${job.state} ${job.finding?.code ?? ''}`);
        expect(cuts, stepsOf(job)).not.toEqual([]);
        expect(['done', 'undone'], stepsOf(job)).toContain(job.state);
        endings.push(job.state);
        if (job.state === 'done') {
          await customer.untilOk();
          await customer.run(...reverse);
        }
        expect(await configsAt(lab, name), stepsOf(job)).toEqual(configs);
        expect(await hasNoTimers(customer.nodes), stepsOf(job)).toBe(true);
      }
      return endings;
    };

    const stepNames = async (request: Request): Promise<string[]> => {
      await customer.untilAllowed(...request);
      return [...new Set((await start(request, true)).steps.map((step) => step.name))];
    };
    const reset = async (): Promise<void> => {
      await customer.site.resetManagement();
      await customer.site.cutManagement('reset');
    };
    const briefly: Outage = () => reset().then(() => pause(SHORT_CUT_MS));
    const untilJobEnds: Outage = (jobId) => reset().then(() => world().client.jobEnd(jobId, { timeoutMs: JOB_MS }));
    const silently: Outage = () => customer.site.cutManagement('drop').then(() => pause(SILENCE_MS));
    const [onboard, offboard]: [Request, Request] = [['onboard'], ['offboard']];
    const [move, moveBack]: [Request, Request] = [
      ['move', { to: 'shared' }],
      ['move', { to: 'own' }],
    ];

    beforeAll(async () => {
      customer = await SiteCustomer.begin(world(), name);
      await customer.register();
    });

    it('finishes an onboarding, whichever step is cut (invariants 1, 9, 15, 33)', THOROUGH, async () => {
      expect(await cutAt(await stepNames(onboard), onboard, offboard, briefly)).toEqual(['done']);
    });

    it('ends an onboarding as done or undone if all packets vanish (invariants 1, 9, 14, 15)', THOROUGH, async () => {
      await cutAt(['reload'], onboard, offboard, silently);
    });

    it(
      'ends an onboarding that has given up on the route, once that is back (invariants 1, 14, 15)',
      THOROUGH,
      async () => {
        await cutAt(['reload'], onboard, offboard, untilJobEnds);
      },
    );

    it('finishes a move, whichever step is cut (invariants 1, 15, 32, 33)', THOROUGH, async () => {
      await customer.untilAllowed(...onboard);
      await customer.run(...onboard);
      expect(await cutAt(await stepNames(move), move, moveBack, briefly)).toEqual(['done']);
      await customer.untilOk();
    });
  });
});
