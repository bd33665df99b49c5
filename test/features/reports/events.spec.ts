import { afterAll, beforeAll, expect, it } from 'vitest';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { info } from '../../../src/kernel/finding.ts';
import { DAY_MS, HOUR_MS, instant, iso, MINUTE_MS, plus, type Instant } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import type { ClusterEvent } from '../../../src/votes/rules/events/event.ts';
import { ClusterEventRow } from '../../../src/votes/store/events/cluster-event.entity.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { putEvent, putState, putTransition } from '../vote-rows.ts';
import { ended, fileOf, isSigned, PATH, readJson, type JsonReport, type Signature } from './reports-app.ts';

const NOVEMBER = instant(Date.UTC(2026, 10, 1));
const at = (days: number, ms = 0): Instant => plus(NOVEMBER, days * DAY_MS + ms);
const FRESH = { freshUntil: at(99) };
const periodOf = (from: number, to: number) => ({ from: iso(at(from)), to: iso(at(to)) });
const textOf = ({ brief }: JsonReport): string =>
  (brief?.paragraphs.flatMap(({ lines }) => lines).join('\n') ?? '').replaceAll('\u00a0', ' ');

onEachDatabasePreferringPostgres('the events of a cluster in its reports', (start) => {
  let app: AlertsApp;
  let mail: MailServer;

  beforeAll(async () => {
    mail = await startMailServer();
    const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
    app = await startAlertsApp(start, { config: { smtp } });
    await putTransition(app, app, at(-5), 'ok');
    await putState(app, app, 'ok', FRESH);
  });
  afterAll(async () => {
    await app.close();
    await mail.close();
  });

  const putEvents = async (...events: readonly Partial<ClusterEvent>[]): Promise<void> => {
    for (const event of events) await putEvent(app, app, event);
  };
  const everywhere = async (period: { from: string; to: string }) => {
    const read = (kind: string) => readJson(app.admin, { kind, customerId: app.customerId, ...period });
    const { body: api } = await app.admin.get(`/v1/clusters/${app.clusterId}/availability`).query(period).expect(200);
    return { api, report: await read('availability'), summary: await read('summary') };
  };

  it('are the same in the API, the availability report and the summary, whatever the vote history has of them', async () => {
    const nodes = await app.database.read.manager.findBy(Node, { clusterId: app.clusterId });
    for (const { id, position } of nodes)
      await app.database.write((tx) => tx.manager.update(Node, { id }, { name: `pve-${position + 1}` }));
    const address = nodes.find(({ position }) => position === 1)?.address;
    const failure = { kind: 'node_down', address, nodeName: 'pve-2', cause: 'crashed', savedByVote: true } as const;
    await putEvents(
      { ...failure, from: at(2.5), to: at(2.5, 144_000) },
      // The history has missed this stop, and was capped during the next.
      { kind: 'no_quorum', from: at(4), to: at(4, 68_000) },
      { kind: 'no_quorum', from: at(6, HOUR_MS), fromLatest: at(6, HOUR_MS + MINUTE_MS), to: at(6, 2 * HOUR_MS) },
      { kind: 'unchecked', from: at(8), to: at(8, 40_000) },
    );
    const history = [
      [at(2.5), 'at-risk'],
      [at(2.5, 144_000), 'unknown'],
      [at(2.5, 146_000), 'ok'],
      [at(6), 'unknown'],
      [at(7), 'ok'],
      [at(8), 'unknown'],
      [at(8, 40_000), 'ok'],
    ] as const;
    for (const [when, state] of history) await putTransition(app, app, when, state);
    const { api, report, summary } = await everywhere(periodOf(0, 10));
    const stopped = 68 + 59 * 60;
    expect(api).toMatchObject({
      clusterSeconds: { ran: 10 * 86_400 - stopped - 100, stopped, unknown: 100 },
      provisional: false,
      incidentCount: 4,
      incidents: [
        { presence: 'degraded', seconds: 146, stoppedSeconds: 0, events: [{ ...failure, clusterName: 'duo' }] },
        { presence: 'absent', state: 'lost', seconds: 68, events: [{ kind: 'no_quorum' }] },
        { presence: 'absent', seconds: 86_400, stoppedSeconds: 59 * 60, eventCount: 1 },
        { presence: 'unknown', events: [{ kind: 'unchecked' }] },
      ],
    });
    expect([report.summary, summary.summary]).toMatchObject([{ interruptions: 4 }, { interruptions: 4 }]);
    for (const file of [report, summary]) {
      expect(file.summary).toMatchObject({ stoppedSeconds: stopped, uncheckedSeconds: 100 });
      expect(file.summary['ranShare']).toBe(api.clusterSeconds.ran / (10 * 86_400));
      expect(file.caveat).toBeUndefined();
      expect(file.tables['events']).toMatchObject([
        { cluster: 'duo', kind: 'node_down', node: 'pve-2', cause: 'crashed', savedByVote: 'yes' },
        { kind: 'no_quorum', from: iso(at(4)), fromLatest: null, to: iso(at(4, 68_000)), savedByVote: 'no' },
        { kind: 'no_quorum', fromLatest: iso(at(6, HOUR_MS + MINUTE_MS)) },
        { kind: 'unchecked' },
      ]);
    }
    expect(summary.brief?.headline).toMatch(/^Your cluster stopped twice/);
    expect(textOf(summary)).toContain('pve-2 failed for 2 minutes 24 seconds. The cluster kept running.');
    expect(textOf(summary)).toContain('vote kept a cluster running once');
  });

  it('are not in the reports of another customer', async () => {
    const customerId = await app.customer('Mill');
    const { tables, summary } = await readJson(app.admin, { kind: 'summary', customerId, ...periodOf(0, 10) });
    expect([tables['events'], summary['ranShare']]).toEqual([[], null]);
  });

  it('are all counted in the summary, even if the API lists only the last 500 interruptions', async () => {
    const breaks = Array.from({ length: 510 }, (_, index) => at(10, index * 5 * MINUTE_MS));
    await putEvents(
      ...breaks.map((from, index) => ({
        kind: index === 0 ? ('no_quorum' as const) : ('no_vote' as const),
        from,
        to: plus(from, 20_000),
      })),
    );
    const { api, summary } = await everywhere(periodOf(10, 13));
    expect([api.incidentCount, api.incidents.length, summary.summary['interruptions']]).toEqual([510, 500, 510]);
    expect(textOf(summary)).toMatch(/The cluster stopped for 20 seconds.\n509 more: .*, for 2 hours 50 minutes in all/);
  });

  it('leave the time unknown in which the cluster was offboarded', async () => {
    await putTransition(app, app, at(14), 'unknown', { findings: [info('vote_watched_no_more', 'service')] });
    await putTransition(app, app, at(15), 'ok');
    const { api } = await everywhere(periodOf(13, 16));
    expect(api.clusterSeconds).toEqual({ ran: 2 * 86_400, stopped: 0, unknown: 86_400 });
  });

  it('are mailed as far as they are known, and a signed report stays as it is when they are corrected', async () => {
    const silence = { id: randomUUIDv7(), kind: 'unchecked', from: at(29.9), source: 'check' } as const;
    const recipient = { address: 'owner@bakery.example', customerId: app.customerId, events: ['report.ready'] };
    await app.admin.post('/v1/mail-recipients').send(recipient).expect(201);
    const monthly = {
      format: 'json',
      covers: 'month',
      cron: '0 6 1 * *',
      timeZone: 'Europe/Berlin',
      deliver: ['mail'],
    };
    const schedule = async (kind: string): Promise<string> =>
      (
        await app.admin
          .post('/v1/report-schedules')
          .send({ ...monthly, kind, customerId: app.customerId })
          .expect(201)
      ).body.id;
    const scheduleId = await schedule('summary');
    await schedule('availability');
    app.clock.advance(9 * DAY_MS);
    await putEvents({ ...silence, to: null });
    await putTransition(app, app, silence.from, 'unknown');
    await app.tick('reports');
    await expect.poll(() => mail.seen.length, { timeout: 100_000 }).toBe(2);
    for (const { source } of mail.seen)
      expect(source.replaceAll('=\r\n', '')).toContain(
        'Not all servers of duo have answered yet, so the figures may still change.',
      );
    const [{ id }] = (await app.admin.get(PATH).query({ scheduleId }).expect(200)).body.items;
    const path = `${PATH}/${id}`;
    const { sha256 } = await ended(app.admin, path);
    const { bytes } = await fileOf(app.admin, path);
    expect(textOf(JSON.parse(bytes.toString()) as JsonReport)).toMatch(/30 Nov, 22:36: .*Time zone: Europe\/Berlin/s);

    const back = at(30, HOUR_MS);
    await app.database.write((tx) => tx.manager.update(ClusterEventRow, { id: silence.id }, { to: at(29.95) }));
    await putEvents({ kind: 'no_quorum', from: at(29.95), to: back });
    await putTransition(app, app, back, 'ok');
    const { api, summary } = await everywhere(periodOf(29, 30));
    expect([api.provisional, summary.caveat, summary.summary['stoppedSeconds']]).toEqual([false, undefined, 72 * 60]);
    const signature = (await app.admin.get(`${path}/signature`).expect(200)).body as Signature;
    expect((await fileOf(app.admin, path)).bytes).toEqual(bytes);
    expect([signature.sha256, isSigned(bytes, signature)]).toEqual([sha256, true]);
  });

  it('are provisional while a node is down, and while the service has not checked since the period ended', async () => {
    const isProvisional = async (from: number, to: number): Promise<boolean> =>
      (await app.admin.get(`/v1/clusters/${app.clusterId}/availability`).query(periodOf(from, to))).body.provisional;
    await putState(app, app, 'ok', { freshUntil: at(30, 2 * HOUR_MS) });
    expect([await isProvisional(29, 30), await isProvisional(30, 31)]).toEqual([false, true]);
    await putState(app, app, 'ok', FRESH);
    await putEvents({ kind: 'node_down', address: 'duo-2.example', from: at(29.5), to: null });
    expect([await isProvisional(20, 29), await isProvisional(29, 30)]).toEqual([false, true]);
  });
});
