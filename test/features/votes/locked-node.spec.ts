import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import type { RebootLock } from '../../../src/inventory/reboot-locks/reboot-lock.entity.ts';
import { instant, iso, MINUTE_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { ClusterEventRow } from '../../../src/votes/store/events/cluster-event.entity.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { Playback } from '../alerts/playback.ts';
import { Timeline } from '../alerts/timeline.ts';
import { startLockApp } from '../changes/lock-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { readJson } from '../reports/reports-app.ts';
import { BREAK, GRANT, RELEASE, storeLock, type StoredLock } from '../stored-locks.ts';
import { PlayedCluster, REBOOT } from './played-cluster.ts';

const FATAL = expect.arrayContaining(['next_failure_fatal']);

onEachDatabase('a node with the reboot lock', (start) => {
  let app: AlertsApp;
  let cluster: PlayedCluster;
  beforeEach(async () => void (app = await startAlertsApp(start)));
  afterEach(() => app.close());

  const granted = async (more: Partial<RebootLock> = {}, position = 1): Promise<StoredLock> => {
    const lock = await storeLock(app, app.clusterId, position, more);
    await lock.change(GRANT);
    return lock;
  };
  const status = async () => [await cluster.openWindows(), await cluster.rules()];
  const incidents = async (): Promise<Incident[]> => (await app.admin.get('/v1/incidents').expect(200)).body.items;
  const statusPage = async (): Promise<string> => {
    const { body } = await app.admin.post(`/v1/customers/${app.customerId}/status-page`).expect(201);
    return (await app.admin.get(`/status${new URL(body.pageUrl).search}`).expect(200)).text;
  };
  /** What `umpire check`, the Prometheus rules and the dashboard go by. */
  const monitoring = async () => ({
    check: (await app.admin.get('/v1/fleet/check').expect(200)).body.status,
    isAnnounced: /^umpire_fault_announced\{.*cluster="duo".* 1$/m.test((await app.admin.get('/metrics')).text),
    needsAttention: (await app.admin.get('/v1/fleet/status').expect(200)).body.summary.needsAttention,
  });

  describe('on a plain cluster whose nodes have no names', () => {
    beforeEach(async () => void (cluster = await PlayedCluster.of(app, 'corosync')));

    it('may go at once, and its owner’s customer reads of an update, not of an interruption', async () => {
      const from = iso(app.clock.now());
      for (const [position, name] of [[0, 'node 1 is shut down'] as const, [1, REBOOT] as const]) {
        const lock = await granted({}, position);
        const event = new Playback(name, 0, 12 * MINUTE_MS);
        await cluster.play(event, 0, 40 * SECOND_MS, SECOND_MS);
        expect(await cluster.openWindows()).toMatchObject([{ lockId: lock.id, stopsCluster: false }]);
        expect(await monitoring()).toEqual({ check: 'ok', isAnnounced: true, needsAttention: false });
        expect(await statusPage()).toContain('Servers are being updated, one at a time');
        await cluster.play(event, 40 * SECOND_MS, event.toMs + 20 * SECOND_MS);
        await lock.change(...RELEASE);
        expect(await cluster.openWindows()).toEqual([]);
      }
      await cluster.well(20);
      expect([await app.alerts(), app.incidentNotices, await incidents()]).toEqual([[], [], []]);
      expect(await statusPage()).not.toContain('being updated');

      const asked = { customerId: app.customerId, from, to: iso(app.clock.now()) };
      const { summary, tables } = await readJson(app.admin, { ...asked, kind: 'availability' });
      expect(summary).toMatchObject({ shareOutsideMaintenance: 1, stoppedSeconds: 0 });
      expect(tables['interruptions']).toMatchObject([{ maintenance: 'yes' }, { maintenance: 'yes' }]);
      for (const [language, sentence] of [
        ['en', '192.168.1.11 and 192.168.1.12 were updated as planned.'],
        ['de', '192.168.1.11 und 192.168.1.12 wurden planmäßig aktualisiert.'],
        ['fr', '192.168.1.11 et 192.168.1.12 ont été mis à jour comme prévu.'],
      ] as const) {
        const report = await readJson(app.admin, { ...asked, kind: 'summary', language });
        expect(report.summary).toMatchObject({ interruptions: 0, shortBreaks: 0 });
        expect(report.brief).toHaveProperty('figures.4.text', '0');
        expect(report.brief?.paragraphs[0]?.lines).toEqual([expect.stringContaining(sentence)]);
      }
    });

    it('is excused after the release until the readings show that it is back, but not when it fails again', async () => {
      const lock = await granted();
      await cluster.lasting(REBOOT, 60);
      await lock.change(...RELEASE);
      await app.pass(10);
      await cluster.well(10);
      expect([await app.alerts(), await cluster.openWindows()]).toEqual([[], []]);
      await cluster.lasting('a node crashes', 30);
      expect(await status()).toEqual([[], FATAL]);
    });

    it('is reported two minutes after a release that the readings do not confirm', async () => {
      const lock = await granted();
      await cluster.lasting(REBOOT, 60);
      await lock.change(...RELEASE);
      await cluster.lasting(REBOOT, 115, 60);
      expect(await cluster.rules()).toEqual([]);
      await cluster.lasting(REBOOT, 10, 175);
      expect(await status()).toEqual([[], FATAL]);
    });

    it.each([
      ['node 1 is shut down', 'next_failure_fatal', 'warning'],
      ['qnetd stops', 'vote_absent', 'warning'],
      ['corosync stops while no device runs', 'vote_lost', 'critical'],
    ] as const)('is no excuse when %s', async (name, rule, check) => {
      await granted();
      await cluster.lasting(name, 25);
      expect(await status()).toEqual([[], expect.arrayContaining([rule])]);
      expect(await monitoring()).toEqual({ check, isAnnounced: false, needsAttention: true });
      expect(await statusPage()).not.toContain('being updated');
    });

    it('is excused again when another fault is over, until the lock is due', async () => {
      await granted();
      const [first] = await cluster.openWindows();
      await cluster.lasting('qnetd stops', 15);
      await cluster.well(10);
      const next = { from: iso(app.clock.now()), to: first?.to, lockId: first?.lockId };
      expect(await cluster.openWindows()).toMatchObject([next]);
    });

    it('has a job that hides no fault, and delays no message', async () => {
      const messagesOfFault = async () => {
        const timeline = new Timeline(app);
        await cluster.lasting('a device stops', 180);
        await cluster.well(200);
        return timeline.messages;
      };
      const usual = await messagesOfFault();
      expect(usual).toMatchObject([{ event: 'incident.opened' }, { event: 'incident.resolved' }]);
      const lock = await storeLock(app, app.clusterId, 1);
      await lock.job('drain-node', 'running');
      expect(await messagesOfFault()).toEqual(usual);
    });

    it('does not make maintenance of the failure of its peer', async () => {
      const from = iso(app.clock.now());
      await granted({}, 0);
      await cluster.well(10);
      await cluster.lasting('a node crashes', 60);
      const [window] = await cluster.windows();
      const [crash] = (await app.admin.get('/v1/cluster-events?kind=node_down').expect(200)).body.items;
      expect(crash.address).not.toBe(window?.haNode);
      // The journal later shows that it began before any reading noticed.
      const began = instant(Date.parse(window?.to ?? '') - 10 * SECOND_MS);
      await app.database.write((tx) =>
        tx.manager.update(ClusterEventRow, { id: crash.id }, { from: began, fromLatest: null }),
      );
      const asked = { kind: 'summary', customerId: app.customerId, from, to: iso(app.clock.now()) };
      const { brief } = await readJson(app.admin, asked);
      expect(brief?.paragraphs[0]?.lines).toEqual([expect.not.stringContaining('maintenance')]);
    });

    it('is told as an interruption if more has happened', async () => {
      const from = iso(app.clock.now());
      const lock = await granted();
      await cluster.lasting(REBOOT, 30);
      await cluster.lasting('corosync stops while no device runs', 60);
      await cluster.well(20);
      await lock.change(...RELEASE);
      const asked = { kind: 'summary', customerId: app.customerId, from, to: iso(app.clock.now()) };
      const { summary, brief } = await readJson(app.admin, asked);
      expect(summary).toMatchObject({ interruptions: 1 });
      expect(brief?.headline).toMatch(/^Your cluster stopped/);
      expect(brief?.headline).not.toContain('maintenance');
    });
  });

  describe('in HA’s maintenance mode', () => {
    const drain = { bootId: 'a', usesHa: true, moved: [], stopped: [] };
    beforeEach(async () => void (cluster = await PlayedCluster.of(app, 'pve')));

    it('is not excused before the grant', async () => {
      await storeLock(app, app.clusterId, 1, { drain });
      await cluster.request('duo-2');
      await cluster.lasting('a node crashes', 30);
      expect([await cluster.windows(), await cluster.rules()]).toEqual([[], FATAL]);
    });

    it('is reported when the lock is due, and so is the lock', async () => {
      const lock = await storeLock(app, app.clusterId, 1, { drain, dueAt: plus(app.clock.now(), 15 * MINUTE_MS) });
      await cluster.request('duo-2');
      await lock.change(GRANT);
      await cluster.lasting(REBOOT, 885);
      expect([await app.alerts(), await cluster.windows()]).toMatchObject([[], [{ haNode: 'duo-2' }]]);
      await cluster.lasting(REBOOT, 60, 885);
      expect(await cluster.openWindows()).toEqual([]);
      const told = (await incidents()).filter(({ notified }) => notified).map(({ diagnosis }) => diagnosis.cause);
      expect(told.toSorted()).toEqual(['lock_overdue', 'node_shut_down']);
      expect(await statusPage()).not.toContain('being updated');
    });

    it('is reported at once when the lock is broken, although the mode lasts', async () => {
      const lock = await granted({ drain });
      await cluster.request('duo-2');
      await cluster.lasting(REBOOT, 30);
      await lock.change(BREAK);
      await app.pass();
      expect(await status()).toEqual([[], FATAL]);
      await cluster.well(20);
      expect(await cluster.openWindows()).toEqual([]);
    });

    it.each([
      ['released', RELEASE],
      ['broken', [BREAK]],
    ])('gets a window for a later mode that a person requests, after a lock that was %s', async (_, end) => {
      const lock = await granted({ drain });
      await cluster.request('duo-2');
      await lock.change(...end);
      await cluster.request();
      await cluster.request('duo-2');
      expect(await cluster.openWindows()).toMatchObject([{ haNode: 'duo-2', lockId: null }]);
    });

    it('gets a new window with each lock, also if a person has ended the last', async () => {
      const first = await granted({ drain });
      await cluster.request('duo-2');
      const [window] = await cluster.openWindows();
      await app.admin.delete(`/v1/maintenance-windows/${window?.id}`).set('If-Match', '*').expect(204);
      await cluster.well(10);
      expect(await cluster.openWindows()).toEqual([]);
      await first.change(BREAK);
      const second = await granted({ drain });
      await cluster.lasting(REBOOT, 30);
      expect(await status()).toMatchObject([[{ lockId: second.id }], []]);
    });
  });
});

it('the jobs of a reboot lock open its window with the grant, and end it with the release', async () => {
  const app = await startLockApp();
  onTestFinished(() => app.close());
  await app.tick('read-after-job');
  const windows = async (state: string) => (await app.admin.get(`/v1/maintenance-windows?state=${state}`)).body.items;
  const lock = await app.grant();
  expect(await windows('open')).toMatchObject([{ lockId: lock.id, haNode: lock.nodeName, to: lock.dueAt }]);
  const { endedAt } = await app.finish(lock);
  expect(await windows('over')).toMatchObject([{ lockId: lock.id, to: endedAt }]);
});
