import { Connection, type CallOptions, type Ref, type Settings, type StreamOptions } from './connection.ts';
import { AwaitsApproval, JobFailed } from './errors.ts';
import { operationsOn } from './generated/operations.ts';
import type { Job, JobEvent, NewJob, Plan } from './generated/types.ts';

export type { CallOptions, Ref, Settings, StreamOptions };
export * from './errors.ts';
export type * from './generated/types.ts';

export interface FollowOptions extends CallOptions {
  readonly onEvent?: (event: JobEvent) => void;
  readonly onConnection?: StreamOptions['onConnection'];
}

type Operations = ReturnType<typeof operationsOn>;

const isOver = ({ state }: Job): boolean => state !== 'queued' && state !== 'running';

/** What takes more than one request. */
const jobsOn = (connection: Connection, { jobs }: Operations) => {
  /** The events of a job from its beginning. They end with the job. */
  const events = (job: Ref, options: StreamOptions = {}): AsyncGenerator<JobEvent & { id: string }> =>
    connection.events<JobEvent>('/v1/jobs/{id}/events', { ...options, refs: [job] }, async () =>
      isOver(await jobs.get(job, options)),
    );

  /** Waits until a job has ended, in whatever state. */
  const follow = async (job: Ref, { onEvent, ...options }: FollowOptions = {}): Promise<Job> => {
    for await (const event of events(job, options)) onEvent?.(event);
    return jobs.get(job, options);
  };

  /** @throws Refused with the findings of the plan; AwaitsApproval */
  const start = async (request: NewJob, options?: CallOptions): Promise<Job> => {
    const answer = await jobs.create({ ...request, dryRun: false }, options);
    if ('digest' in answer) throw new AwaitsApproval(answer);
    return answer as Job;
  };

  return {
    ...jobs,
    events,
    follow,
    start,
    /** What a job would do, and whether it is allowed. Changes nothing. */
    plan: (request: NewJob, options?: CallOptions) =>
      jobs.create({ ...request, dryRun: true }, options) as Promise<Plan>,
    /** Starts a job, and waits until it is done. @throws Refused; AwaitsApproval; JobFailed */
    run: async (request: NewJob, options?: FollowOptions): Promise<Job> => {
      const job = await follow(await start(request, options), options);
      if (job.state !== 'done') throw new JobFailed(job);
      return job;
    },
  };
};

const clientOn = (connection: Connection) => {
  const operations = operationsOn(connection);
  return { ...operations, jobs: jobsOn(connection, operations), connection };
};

export type Umpire = ReturnType<typeof clientOn>;

/** `new Umpire({ url, token })` has a property for each noun of the API, with a method for each operation. */
export const Umpire = class {
  constructor(settings: Settings) {
    Object.assign(this, clientOn(new Connection(settings)));
  }
} as new (settings: Settings) => Umpire;
