import { setImmediate as nextTurn } from 'node:timers/promises';
import express from 'express';
import supertest from 'supertest';
import { describe, expect, it } from 'vitest';
import { giveRequestId } from '../../../../src/platform/http/request-id.ts';
import { Log } from '../../../../src/platform/log/log.ts';

const opened = () => {
  const lines: Record<string, unknown>[] = [];
  const log = new Log({ write: (line) => void lines.push(JSON.parse(line) as Record<string, unknown>) });
  const app = express().use(giveRequestId, log.requests, (request, response) => {
    void nextTurn().then(() => {
      if (request.path === '/noisy') log.warn('on the way', 'test');
      response.sendStatus(Number(request.header('x-status') ?? 200));
    });
  });
  return { log, lines, client: supertest(app) };
};

describe('the log', () => {
  it('has a line for a request with its id, method, path, status and address, but not its query or headers', async () => {
    const { lines, client } = opened();
    await client.get('/v1/me?token=hunter2').set('X-Request-Id', 'r1').auth('hunter2', { type: 'bearer' });
    await expect
      .poll(() => lines)
      .toMatchObject([
        {
          ...{ level: 30, requestId: 'r1', msg: 'GET /v1/me 200', res: { status: 200 } },
          req: { method: 'GET', path: '/v1/me', remoteAddress: expect.stringContaining('127.0.0.1') },
          responseTime: expect.any(Number),
        },
      ]);
    expect(JSON.stringify(lines)).not.toContain('hunter2');
  });

  it('marks what is written while answering with the id of that request', async () => {
    const { log, lines, client } = opened();
    await Promise.all(['r1', 'r2'].map((id) => client.get('/noisy').set('X-Request-Id', id)));
    log.warn('afterwards', 'test');
    const warnings = lines.filter(({ level }) => level === 40).map(({ requestId, msg }) => [requestId, msg]);
    expect(warnings.toSorted()).toEqual([
      [undefined, 'afterwards'],
      ['r1', 'on the way'],
      ['r2', 'on the way'],
    ]);
  });

  it('leaves out health checks and accepted reports, but not reports that failed', async () => {
    const { lines, client } = opened();
    await client.get('/healthz');
    for (const status of ['204', '401', '500']) await client.post('/v1/clusters/c/readings').set('X-Status', status);
    await expect
      .poll(() => lines)
      .toMatchObject([
        { level: 30, res: { status: 401 } },
        { level: 50, res: { status: 500 } },
      ]);
  });

  it('writes texts, findings and errors with their context, and nothing about the assembly of modules', () => {
    const { log, lines } = opened();
    log.log('AppModule dependencies initialized', 'InstanceLoader');
    log.log('100%s done', 'jobs');
    log.warn({ code: 'queue_unavailable' }, 'queue');
    log.error(Object.assign(new Error('locked'), { parameters: ['hunter2'] }), undefined, 'jobs');
    log.error(new Error('full'), 'storing checkpoints', 'audit');
    expect(lines).toMatchObject([
      { context: 'jobs', msg: '100%s done' },
      { context: 'queue', code: 'queue_unavailable' },
      { context: 'jobs', msg: 'locked', err: { type: 'Error', message: 'locked' } },
      { context: 'audit', msg: 'storing checkpoints', err: { message: 'full' } },
    ]);
    expect(JSON.stringify(lines)).not.toContain('hunter2');
  });
});
