import { setImmediate as turn } from 'node:timers/promises';
import type { Request, Response } from 'express';
import { describe, expect, it } from 'vitest';
import { reportsInTurn } from '../../../../src/platform/http/reports-in-turn.ts';

const REPORT = { method: 'POST', url: '/v1/clusters/019ab2c0-5a6e-7d3f-8a41-3c6f0d2b9e17/readings' };
/** How long a report blocks the thread here, in milliseconds. */
const COSTS_MS = 2;

const busy = (): void => {
  for (const until = performance.now() + COSTS_MS; performance.now() < until;);
};

const arriving = () => {
  const line = reportsInTurn();
  const done: string[] = [];
  const arrive = (name: string, request: { method: string; url: string }, work: () => void = () => undefined): void =>
    line(request as Request, {} as Response, () => {
      work();
      done.push(name);
    });
  return { arrive, done };
};

describe('reports of agents', () => {
  it('yield to other requests, and run a few per turn of the event loop', async () => {
    const { arrive, done } = arriving();
    for (let index = 0; index < 100; index += 1) arrive(`report ${index}`, REPORT, busy);
    arrive('list', { method: 'GET', url: '/v1/clusters' });
    expect(done).toEqual(['list']);
    let turns = 0;
    let most = 0;
    for (let before = done.length; done.length < 101; turns += 1) {
      await turn();
      most = Math.max(most, done.length - before);
      before = done.length;
      if (turns % 5 === 0) arrive('late list', { method: 'GET', url: '/v1/alerts' });
      expect(turns).toBeLessThan(1_000);
      before = done.length;
    }
    expect(done.indexOf('late list')).toBeLessThan(30);
    // 8 ms for reports of 2 ms; one more may begin within them.
    expect(most).toBeLessThanOrEqual(6);
    expect(turns).toBeGreaterThan(10);
  });

  it('are all handled in arrival order, including those that arrive during others', async () => {
    const { arrive, done } = arriving();
    const names = Array.from({ length: 30 }, (_, index) => `report ${index}`);
    for (const name of names.slice(0, 10)) arrive(name, REPORT, busy);
    await turn();
    for (const name of names.slice(10)) arrive(name, REPORT, busy);
    for (let turns = 0; done.length < names.length && turns < 1_000; turns += 1) await turn();
    expect(done).toEqual(names);
    // The queue is empty and starts again.
    arrive('one more', REPORT);
    await turn();
    await turn();
    expect(done.at(-1)).toBe('one more');
  });

  it('are queued for this route only; other requests pass at once', () => {
    const { arrive, done } = arriving();
    arrive('read', { ...REPORT, method: 'GET' });
    arrive('another', { method: 'POST', url: '/v1/clusters/1/vote-history' });
    arrive('longer', { method: 'POST', url: '/v1/clusters/1/readings/2' });
    expect(done).toEqual(['read', 'another', 'longer']);
    arrive('with a query', { ...REPORT, url: `${REPORT.url}?a=b` });
    expect(done).toHaveLength(3);
  });

  it('are dropped if the agent has disconnected', async () => {
    const { arrive, done } = arriving();
    const gone = { ...REPORT, destroyed: false };
    for (const [name, request] of [
      ['first', REPORT],
      ['second', gone],
      ['third', REPORT],
    ] as const)
      arrive(name, request, busy);
    gone.destroyed = true;
    for (let turns = 0; done.length < 2 && turns < 100; turns += 1) await turn();
    await turn();
    expect(done).toEqual(['first', 'third']);
  });
});
