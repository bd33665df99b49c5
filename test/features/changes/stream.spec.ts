import { beforeAll, describe, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { holdUp } from './interferences.ts';
import { startJobsApp } from './jobs-app.ts';

interface StreamEvent {
  readonly id: number;
  readonly event: string;
  readonly data: { id?: string; state: string; name?: string };
}

const line = (block: string, field: string): string => new RegExp(`^${field}: (.*)$`, 'm').exec(block)?.[1] ?? '';

const eventsIn = (text: string): StreamEvent[] =>
  text
    .split('\n\n')
    .filter((block) => block.startsWith('id:'))
    .map((block) => ({
      id: Number(line(block, 'id')),
      event: line(block, 'event'),
      data: JSON.parse(line(block, 'data')) as StreamEvent['data'],
    }));

describe('the stream of a job’s events', () => {
  let id: string;
  let live: Promise<{ type: string | null; events: StreamEvent[] }>;

  const stream = async (after?: string) => {
    const headers = {
      authorization: `Bearer ${ADMIN_TOKEN}`,
      ...(after === undefined ? {} : { 'last-event-id': after }),
    };
    const response = await fetch(`${app.url}/v1/jobs/${id}/events`, { headers });
    return { type: response.headers.get('content-type'), events: eventsIn(await response.text()) };
  };

  const app = forAllTests(startJobsApp);
  beforeAll(async () => {
    const begin = holdUp(app.hosts, 'install-packages.sh');
    id = await app.onboard();
    live = stream();
    setTimeout(begin, 300);
    await app.ended(id);
  });

  it('sends a reader who joins midway all events from the start, in order, and ends with the job', async () => {
    const { type, events } = await live;
    expect(type).toMatch(/^text\/event-stream/);
    expect(events.map((event) => event.id)).toEqual(events.map((_, index) => index + 1));
    const states = events.filter(({ event }) => event === 'job').map(({ data }) => data.state);
    expect(states).toEqual(['queued', 'running', 'done']);
    expect(events.at(-1)).toMatchObject({ event: 'job', data: { id, state: 'done' } });
  });

  it('reports when each step starts and finishes', async () => {
    const { events } = await live;
    const steps = events.filter(({ event }) => event === 'step').map(({ data }) => data);
    const job = await app.job(id);
    expect(steps.filter(({ state }) => state === 'running')).toHaveLength(job.steps.length);
    expect(steps.filter(({ state }) => state === 'done')).toHaveLength(job.steps.length);
  });

  it('sends the same events to a reader who joins after the end', async () => {
    expect(await stream()).toEqual(await live);
  });

  it('resumes after the reader’s last event', async () => {
    const { events } = await live;
    expect((await stream('5')).events).toEqual(events.slice(5));
    expect((await stream(String(events.length))).events).toEqual([]);
  });

  it.each(['', 'abc', '-1', '1e3', '99999999999'])(
    'starts from the beginning for an invalid Last-Event-ID: "%s"',
    async (after) => {
      expect((await stream(after)).events).toEqual((await live).events);
    },
  );
});
