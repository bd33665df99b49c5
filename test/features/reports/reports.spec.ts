import { createHash } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { REPORT_KINDS } from '../../../src/reports/rules/report-kind.ts';
import { DAY_MS, HOUR_MS, iso, plus, type Instant } from '../../../src/kernel/time.ts';
import { PruneHistory } from '../../../src/votes/store/prune-history.ts';
import { ReportPart } from '../../../src/reports/report.entity.ts';
import type { Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { putState, putTransition } from '../vote-rows.ts';
import { ask, ended, fileOf, isSigned, PATH, readJson, shown } from './reports-app.ts';
import type { JsonReport, Signature } from './reports-app.ts';

onEachDatabase('a report', (start) => {
  let app: JobsApp;
  let owner: Agent;
  let another: Agent;
  let period: { from: string; to: string };
  beforeAll(async () => {
    app = await startJobsApp({ start });
    const begun: Instant = plus(app.clock.now(), -2 * DAY_MS);
    await putTransition(app, app, begun, 'ok');
    await putTransition(app, app, plus(begun, DAY_MS), 'lost');
    await putTransition(app, app, plus(begun, DAY_MS + HOUR_MS), 'ok');
    await app.ended(await app.onboard());
    await app.ended(await app.rotate());
    await putState(app, app, 'ok');
    owner = (await app.tokenFor({ scopes: ['report'], customerId: app.customerId })).agent;
    another = (await app.tokenFor({ scopes: ['report'], customerId: await app.customer('Another') })).agent;
    period = { from: iso(begun), to: iso(plus(app.clock.now(), 1)) };
    app.clock.advance(1_000);
  });
  afterAll(() => app.close());

  const made = async (agent: Agent, body: object): Promise<string> => {
    const path = await ask(agent, { ...period, ...body });
    expect(await ended(agent, path)).toMatchObject({ state: 'done', finding: null });
    return path;
  };
  const read = (agent: Agent, body: object) => readJson(agent, { ...period, ...body });

  it.each([
    ['pdf', 'application/pdf', '%PDF-'],
    ['csv', 'text/csv; charset=utf-8; header=present', '\ufeffreport,'],
    ['json', 'application/json; charset=utf-8', '{"schema"'],
  ])('is created as %s with a valid signature', async (format, type, begins) => {
    const path = await made(owner, { kind: 'availability', format });
    const { bytes, headers } = await fileOf(owner, path);
    const { sha256, bytes: length, fileName } = await shown(owner, path);
    expect(bytes.toString().startsWith(begins)).toBe(true);
    expect(headers['content-type']).toBe(type);
    expect(headers['content-disposition']).toBe(`attachment; filename="${fileName}"`);
    expect(fileName).toBe(`umpire-availability-the-customer-2026-11-20-to-2026-11-22.${format}`);
    expect(headers['content-length']).toBe(String(bytes.length));
    expect(headers['cache-control']).toContain('no-store');
    expect({ sha256, length }).toEqual({
      sha256: createHash('sha256').update(bytes).digest('hex'),
      length: bytes.length,
    });
    const signature = (await owner.get(`${path}/signature`).expect(200)).body as Signature;
    expect(signature.sha256).toBe(sha256);
    expect(isSigned(bytes, signature)).toBe(true);
    expect(isSigned(Buffer.concat([bytes, Buffer.from(' ')]), signature)).toBe(false);
  });

  it('contains its checkpoint of the audit log', async () => {
    const path = await made(owner, { kind: 'changes', format: 'json' });
    const { checkpoint } = (await owner.get(`${path}/signature`).expect(200)).body as Signature;
    const json = JSON.parse((await fileOf(owner, path)).bytes.toString()) as JsonReport;
    expect(json.checkpoint).toEqual(checkpoint);
    expect(checkpoint.size).toBeGreaterThan(10);
  });

  it('of availability has incidents, and times that add up', async () => {
    const { summary, tables } = await read(owner, { kind: 'availability' });
    const { presentSeconds, degradedSeconds, absentSeconds, unknownSeconds } = summary as Record<string, number>;
    const whole = (Date.parse(period.to) - Date.parse(period.from)) / 1000;
    expect((presentSeconds ?? 0) + (degradedSeconds ?? 0) + (absentSeconds ?? 0) + (unknownSeconds ?? 0)).toBeCloseTo(
      whole,
      6,
    );
    expect(absentSeconds).toBe(3600);
    expect(tables['interruptions']).toMatchObject([{ worst: 'absent', lengthSeconds: 3600, maintenance: 'no' }]);
    expect(tables['clusters']).toHaveLength(1);
  });

  it('of certificates lists those in use, and of rotations those replaced', async () => {
    const certificates = await read(owner, { kind: 'certificates' });
    expect(certificates.tables['certificates']).toMatchObject([
      { state: 'installed', purpose: 'client', origin: 'ours' },
      { state: 'installed', purpose: 'client', origin: 'ours' },
      { state: 'installed', purpose: 'ca', origin: 'ours' },
    ]);
    const rotations = await read(owner, { kind: 'rotations' });
    expect(rotations.tables['rotations']).toMatchObject([{ kind: 'rotate', state: 'done', reason: 'asked' }]);
    expect(rotations.tables['issued']).toHaveLength(5);
    expect(rotations.summary).toMatchObject({ jobs: 1, done: 1, issued: 5 });
  });

  it('of access has all requests and logins', async () => {
    const { tables, summary } = await read(app.admin, { kind: 'access' });
    expect(tables['jobs']).toMatchObject([
      { kind: 'onboard', address: '127.0.0.1', state: 'done' },
      { kind: 'rotate', address: '127.0.0.1', state: 'done' },
    ]);
    expect(new Set(tables['jobs']?.map(({ askedBy }) => askedBy)).size).toBe(1);
    const sessions = tables['sessions'] ?? [];
    expect(sessions.length).toBeGreaterThanOrEqual(4);
    for (const session of sessions)
      expect(session).toMatchObject({ user: 'root', credential: expect.stringMatching(/^SHA256:/) as string });
    expect(summary['commands']).toBeGreaterThan(10);
    expect(JSON.stringify(tables)).not.toContain('PRIVATE KEY');
  });

  it('of access for one customer has no token that was created after the period', async () => {
    await app.tokenFor({ scopes: ['read'] });
    const { tables } = await read(owner, { kind: 'access' });
    expect(tables['tokens']?.length).toBe(2);
  });

  it('of changes has jobs and registrations', async () => {
    const { tables } = await read(app.admin, { kind: 'changes' });
    const kinds = tables['configuration']?.map(({ what }) => what);
    for (const kind of [
      'customer.created',
      'arbiter.registered',
      'cluster.registered',
      'cluster.onboarded',
      'token.created',
    ])
      expect(kinds).toContain(kind);
    expect(tables['jobs']).toHaveLength(2);
  });

  it.each(REPORT_KINDS)('of %s contains no data of other customers', async (kind) => {
    const { tables, customer, brief, summary } = await read(another, { kind, frameworks: ['iso27001'] });
    expect(customer?.name).toBe('Another');
    const { frameworks, ...others } = tables;
    expect((brief?.paragraphs ?? frameworks)?.length).toBeGreaterThan(0);
    const text = JSON.stringify([others, brief]);
    for (const foreign of ['The customer', app.clusterId, app.customerId, '10.0.0.'])
      expect(text).not.toContain(foreign);
    if (brief) return expect(summary).toMatchObject({ clusters: 0, exposed: 0 });
    expect(
      others['jobs'] ?? others['clusters'] ?? others['certificates'] ?? others['rotations'] ?? others['subjects'],
    ).toEqual([]);
  });

  describe('access to reports', () => {
    let path: string;
    beforeAll(async () => {
      path = await made(owner, { kind: 'changes', format: 'csv' });
    });

    it('is a download, unless the browser is to show it', async () => {
      await owner
        .get(`${path}/file`)
        .expect(200)
        .expect('Content-Disposition', /^attachment; filename=/);
      await owner
        .get(`${path}/file?disposition=inline`)
        .expect(200)
        .expect('Content-Disposition', /^inline; filename=/);
    });

    it('includes filtering them by kind and state', async () => {
      const { id } = await shown(owner, await made(owner, { kind: 'rotations', format: 'csv' }));
      for (const agent of [owner, app.admin]) {
        const isListed = async (query: string): Promise<boolean> =>
          (await agent.get(`${PATH}?${query}`).expect(200)).text.includes(id);
        const queries = ['kind=rotations&state=done', 'state=done', 'kind=access', 'kind=rotations&state=failed'];
        expect(await Promise.all(queries.map(isListed))).toEqual([true, true, false, false]);
      }
    });

    it('defaults to the customer of the token', async () => {
      expect(await shown(owner, path)).toMatchObject({ customerId: app.customerId });
      const everything = await made(app.admin, { kind: 'changes', format: 'csv' });
      expect(await shown(app.admin, everything)).toMatchObject({ customerId: null });
      await owner.get(everything).expect(404);
    });

    it('includes deleting them with their files', async () => {
      const gone = await made(owner, { kind: 'rotations', format: 'csv' });
      const parts = () => app.database.read.manager.count(ReportPart);
      const before = await parts();
      await owner.delete(gone).expect(428);
      await owner.delete(gone).set('If-Match', '"1"').expect(412);
      await owner.delete(gone).set('If-Match', '*').expect(204);
      await owner.get(`${gone}/file`).expect(404);
      expect(await parts()).toBe(before - 1);
    });
  });

  it.each([
    ['ends before it begins', { from: '2026-11-22T00:00:00Z', to: '2026-11-20T00:00:00Z' }, 400, 'period_invalid'],
    ['ends in the future', { from: '2026-11-20T00:00:00Z', to: '2027-01-01T00:00:00Z' }, 400, 'period_in_future'],
    ['is too long', { from: '2025-11-20T00:00:00Z', to: '2026-11-22T00:00:00Z' }, 400, 'period_too_long'],
    ['names an unknown customer', { customerId: '01900000-0000-7000-8000-000000000000' }, 404, 'not_found'],
    ['has an unknown kind', { kind: 'weather' }, 400, 'invalid_request'],
    ['names a framework twice', { frameworks: ['soc2', 'soc2'] }, 400, 'invalid_request'],
  ])('is refused for a report that %s', async (_, body, status, code) => {
    const answer = await app.admin.post(PATH).send({ kind: 'access', format: 'csv', ...period, ...body });
    expect({ status: answer.status, code: (answer.body as { code: string }).code }).toEqual({ status, code });
  });

  it('ends when they are deleted after the configured time', async () => {
    const path = await made(owner, { kind: 'changes', format: 'csv' });
    app.clock.advance((app.config.reportsDays + 1) * DAY_MS);
    await app.umpire.app.get(PruneHistory, { strict: false }).run();
    await owner.get(path).expect(404);
    expect(await app.database.read.manager.count(ReportPart)).toBe(0);
  });
});
