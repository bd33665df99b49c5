import { until } from '../lab/waiting.ts';
import type { Client, JobView } from './client.ts';

/** Requests a job, acts once a step of this name has begun, and waits for the job to end. */
export const runWith = async (
  client: Client,
  request: object,
  step: string,
  act: (jobId: string) => Promise<unknown>,
): Promise<JobView> => {
  const { id } = await client.post<JobView>('/v1/jobs', request);
  const hasBegun = async (): Promise<boolean> => {
    const { steps, endedAt, finding } = await client.job(id);
    if (endedAt !== null) throw new Error(`the job ended too early: ${finding?.message}`);
    return steps.some(({ name, state }) => name === step && state !== 'pending');
  };
  await until(`${step} has begun`, hasBegun, { withinMs: 120_000 });
  await act(id);
  return client.jobEnd(id);
};

export const cancelledAt = (client: Client, request: object, step: string): Promise<JobView> =>
  runWith(client, request, step, (id) => client.post(`/v1/jobs/${id}/cancel`));
