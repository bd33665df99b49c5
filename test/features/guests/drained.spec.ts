import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { MaintenanceWindow } from '../../../client/umpire.ts';
import { incidentText, type IncidentNews } from '../../../src/incidents/rules/notice-text.ts';
import { HOUR_MS, iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { created } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { SHARED, startGuestsApp, type GuestsApp } from './guests-app.ts';

onEachDatabase('the guests of a node in HA’s maintenance mode', (start) => {
  let app: GuestsApp;
  beforeEach(async () => {
    app = await startGuestsApp(start);
    app.site.guest(100, SHARED).guest(101, SHARED, { ha: null });
    await app.pass(1);
    app.drain(app.names[0]);
    await app.pass(1);
  });
  afterEach(() => app.close());

  const minutes = async (count: number): Promise<void> => {
    for (let minute = 0; minute < count; minute += 1) await app.pass(1);
  };
  const migrate = (id: number, node: string): void => app.site.move(id, node, { startedAt: app.site.now });
  const openWindows = async (): Promise<MaintenanceWindow[]> => {
    const all: MaintenanceWindow[] = (await app.admin.get('/v1/maintenance-windows').expect(200)).body.items;
    return all.filter(({ to }) => Date.parse(to) > app.clock.now());
  };

  describe('end its window, and are reported', () => {
    it.each([
      ['under HA', 101, 'VM 100'],
      ['outside HA', 100, 'VM 101'],
    ])('if it crashes with one %s', async (_, migrated, lost) => {
      migrate(migrated, app.names[1]);
      expect(await openWindows()).toHaveLength(1);
      app.power(false);
      await minutes(2);
      expect(app.messages.map(({ subject }) => subject)).toEqual([expect.stringContaining(`${app.names[0]} is down`)]);
      expect(app.messages[0]?.text).toContain(lost);
      await minutes(2);
      expect(await openWindows()).toEqual([]);
    });

    it.each([
      ['during the drain', 1],
      ['after the mode has ended', 0],
    ])('30 seconds after a crash %s', async (_, nodes) => {
      app.drain(...app.names.slice(0, nodes));
      await app.pass(1);
      // The next reading of the guests then has to wait.
      await app.guests('refresh=true');
      app.power(false);
      await app.pass(1 / 12);
      let seconds = 0;
      for (; app.messages.length === 0 && seconds < 90; seconds += 5) await app.pass(1 / 12);
      expect(seconds).toBe(30);
    });

    it('again during the next drain, which has a window of its own', async () => {
      app.power(false);
      await minutes(2);
      app.power(true);
      app.drain();
      migrate(100, app.names[0]);
      await minutes(2);
      app.drain(app.names[0]);
      await minutes(3);
      expect(await openWindows()).toHaveLength(1);
      app.power(false);
      await minutes(1);
      expect(await openWindows()).toEqual([]);
    });
  });

  describe('leave its window open', () => {
    it.each<[string, () => unknown]>([
      ['has been migrated', () => migrate(101, app.names[1])],
      ['has been stopped', () => app.site.move(101, app.names[0], { startedAt: null })],
      ['is shut down with it', () => app.hosts.cluster.shutDown.add(1)],
      ['is not needed', () => app.admin.put(`/v1/clusters/${app.clusterId}/guests/101/not-needed`).expect(204)],
    ])('if the last one %s', async (_, change) => {
      migrate(100, app.names[1]);
      await change();
      app.power(false);
      await minutes(12);
      expect([app.messages, await app.openAlerts()]).toEqual([[], []]);
      expect(await openWindows()).toHaveLength(1);
    });
  });

  it('do not recover when the other node fails, so the message says how to end the mode', async () => {
    const [drained, other] = app.names;
    migrate(100, other);
    app.hosts.cluster.down.add(2);
    await minutes(2);
    const news = (app.messages[0] ?? expect.fail('no message')).data as unknown as IncidentNews;
    const command = `\nha-manager crm-command node-maintenance disable ${drained}\n`;
    expect(news.diagnosis).toMatchObject({ cause: 'node_down', action: { hosts: [drained] } });
    for (const [language, mode] of [
      ['en', 'is in maintenance mode'],
      ['de', 'im Wartungsmodus'],
      ['fr', 'est en mode maintenance'],
    ] as const) {
      const { whole } = incidentText(news, language);
      expect(whole).toContain(`${drained} ${mode}`);
      expect(whole).toContain(command);
    }
    expect(app.messages[0]?.text).toContain('Not running, and not expected to restart: VM 100');

    app.drain();
    await minutes(1);
    expect((await app.incidents())[0]).toMatchObject({
      diagnosis: { cause: 'node_down', action: null },
      guests: [{ id: 100, state: 'down', reason: null }],
    });
  });

  const shutDownForSevenMinutes = async (before?: () => Promise<unknown>): Promise<void> => {
    for (const id of [100, 101]) migrate(id, app.names[1]);
    app.drain();
    await app.pass(1);
    await before?.();
    app.hosts.cluster.shutDown.add(1);
    app.power(false);
    await minutes(7);
    expect(await app.incidents()).toMatchObject([{ state: 'open', notified: false, notifyAt: expect.any(String) }]);
  };
  const endWindow = async (): Promise<void> => {
    await app.admin
      .delete(`/v1/maintenance-windows/${(await openWindows())[0]?.id}`)
      .set('If-Match', '*')
      .expect(204);
    await minutes(1);
  };

  it('have no message due during the window, although an alert from before is open', async () => {
    await shutDownForSevenMinutes(() => {
      const [from, to] = [8 * MINUTE_MS, HOUR_MS].map((ms) => iso(plus(app.clock.now(), ms)));
      return created(app.admin, '/v1/maintenance-windows', { clusterId: app.clusterId, from, to, reason: 'Reboot' });
    });
    await minutes(12);
    expect(await openWindows()).toHaveLength(1);
    expect((await app.incidents())[0]).toMatchObject({
      state: 'open',
      clearedAt: null,
      notified: false,
      notifyAt: null,
    });
    await endWindow();
    expect(app.messages).toHaveLength(1);
  });

  it('have no incident during the window if the alert from before was about to end', async () => {
    await shutDownForSevenMinutes();
    app.power(true);
    await app.pass(0.25);
    app.drain(app.names[0]);
    for (let step = 0; step < 3; step += 1) await app.pass(0.5);
    app.power(false);
    await minutes(12);
    expect(await openWindows()).toHaveLength(1);
    expect(await app.incidents()).toMatchObject([{ state: 'resolved', notified: false }]);
    expect([app.messages, await app.openAlerts()]).toEqual([[], []]);
    await endWindow();
    expect(app.messages).toHaveLength(1);
  });
});
