import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { StepPauses } from './step-pauses.ts';
import type { World } from './world.ts';

const pauses = new StepPauses();

/** The options of a world whose jobs can be stopped at a step. */
export const PAUSABLE = { main: new URL('./timely-service.ts', import.meta.url).pathname, listener: pauses.listener };

/** Requests a job, and acts while a step of this name has been recorded as begun but has done nothing yet. @returns the job's id */
export const beginWith = async (
  { client, service }: World,
  request: object,
  step: string,
  act: (jobId: string) => Promise<unknown>,
): Promise<string> => {
  pauses.set(service, step);
  try {
    const { id } = await client.post<JobView>('/v1/jobs', request);
    const hasBegun = async (): Promise<boolean> => {
      const { endedAt, finding } = await client.job(id);
      if (endedAt !== null) throw new Error(`the job ended too early: ${finding?.message}`);
      return pauses.isPaused;
    };
    await until(`${step} has begun`, hasBegun, { withinMs: 300_000 });
    await act(id);
    return id;
  } finally {
    pauses.set(service, null);
  }
};

/** The step still runs, and is then undone with the others. */
export const cancelledAt = async (world: World, request: object, step: string): Promise<JobView> => {
  const cancel = (id: string) => world.client.post(`/v1/jobs/${id}/cancel`);
  return world.client.jobEnd(await beginWith(world, request, step, cancel), { timeoutMs: 300_000 });
};
