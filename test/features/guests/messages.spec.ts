import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { IncidentGuests } from '../../../src/incidents/incident-guests.ts';
import { Incident } from '../../../src/incidents/incident.entity.ts';
import { iso, MINUTE_MS, plus, type Instant } from '../../../src/kernel/time.ts';
import { ClusterEventRow } from '../../../src/votes/store/events/cluster-event.entity.ts';
import { onEachDatabase } from '../each-database.ts';
import { readJson } from '../reports/reports-app.ts';
import { ISO, LOCAL, SHARED, startGuestsApp, type GuestsApp } from './guests-app.ts';

onEachDatabase('messages about guests', (start) => {
  let app: GuestsApp;
  beforeEach(async () => {
    app = await startGuestsApp(start);
    app.site.guest(100, `name: mail\n${SHARED}`).guest(101, SHARED);
  });
  afterEach(() => app.close());

  const hours = async (count: number): Promise<void> => {
    for (let hour = 0; hour < count; hour += 1) await app.pass(60);
  };
  const subjects = (): string[] => app.messages.map(({ subject }) => subject.replace(/^.*?: /, ''));

  describe('before a failure', () => {
    it('are not sent for what was so at the first reading, or for a guest that never was protected', async () => {
      app.site.guest(102, LOCAL).guest(103, SHARED, { ha: null });
      await app.pass(1);
      app.site.guest(104, ISO);
      await hours(8);
      expect([(await app.guests()).counts.protected, await app.openAlerts(), app.messages]).toEqual([2, [], []]);
    });

    it('are not sent for a guest that was taken out of HA, stopped or marked', async () => {
      app.site.guest(102, SHARED);
      await app.pass(1);
      app.site.guest(100, LOCAL, { ha: null }).guest(102, LOCAL);
      app.site.guest(101, LOCAL, { ha: '\tstate stopped', haState: 'stopped', startedAt: null });
      await app.pass(10);
      await app.admin.put(`/v1/clusters/${app.clusterId}/guests/102/not-needed`).expect(204);
      await hours(8);
      expect([await app.openAlerts(), app.messages]).toEqual([[], []]);
    });

    it('are not sent for two installations of four hours that overlap', async () => {
      await app.pass(1);
      app.site.guest(100, ISO);
      await hours(3);
      app.site.guest(101, ISO);
      await hours(1);
      app.site.guest(100, SHARED);
      await hours(3);
      app.site.guest(101, SHARED);
      await hours(2);
      expect(app.messages).toEqual([]);
    });

    it('are one warning after six hours for a guest that has lost its protection, and its end', async () => {
      await app.pass(1);
      app.site.guest(100, `name: mail\n${ISO}`);
      await hours(6);
      expect(app.messages).toEqual([]);
      await hours(5);
      expect(subjects()).toEqual(['[warning] Cluster c1 has a guest that is no longer protected: VM 100 (mail).']);
      expect(app.messages[0]?.text).toMatch(/^umpire guests \S*The customer\/c1/m);
      expect(await app.openAlerts()).toMatchObject([
        { rule: 'guest_unprotected', findings: [{ message: expect.stringContaining('Eject the image') }] },
      ]);
      expect((await app.admin.get(`/v1/clusters/${app.clusterId}/vote`)).body).toMatchObject({
        state: 'ok',
        findings: [],
      });
      app.site.guest(100, SHARED);
      await hours(3);
      expect([subjects().length, subjects()[1]]).toEqual([2, expect.stringMatching(/^Resolved/)]);
    });
  });

  describe('after a failure', () => {
    const states = async (): Promise<string[]> =>
      ((await app.outage()).guests ?? []).map(({ id, state, reason }) => `${id} ${state} ${reason?.code ?? ''}`.trim());
    const recover = (id: number, own = {}): void =>
      app.site.move(id, app.names[1], { startedAt: app.site.now + 30, ...own });

    it('say which guests run again, in the incident and in the record', async () => {
      app.site.guest(102, LOCAL).guest(103, SHARED, { ha: null }).guest(104, SHARED, { node: app.names[1] });
      await app.pass(1);
      const { readAt } = await app.guests();
      app.power(false);
      await app.pass(1);
      await app.pass(1);
      expect(await states()).toEqual(['100 down', '101 down', '102 down local_disk', '103 down not_under_ha']);
      expect(app.messages[0]?.text).toContain(
        'Not running, and not expected to restart: VM 102, VM 103\nNot running yet, but HA should restart them: VM 100 (mail), VM 101\n',
      );

      const restartedAt = iso(plus(app.clock.now(), MINUTE_MS / 2));
      for (const id of [100, 101]) recover(id);
      recover(102, { startedAt: null, haState: 'error' });
      await app.pass(1);
      const [incident] = await app.incidents();
      expect(incident?.guests).toMatchObject([
        { id: 100, state: 'restarted', node: app.names[1], restartedAt },
        { id: 101, state: 'restarted' },
        { id: 102, state: 'down', action: null },
        { id: 103, state: 'down', action: { host: app.names[1], command: expect.stringContaining('qm start 103') } },
      ]);
      expect(await app.guests()).toMatchObject({
        readAt,
        headline: 'If another node failed, 0 of 5 guests would restart.',
        recoveries: incident?.guests,
      });
      expect(app.messages).toHaveLength(1);

      await app.pass(7);
      expect(subjects()).toHaveLength(1);
      await app.pass(2);
      expect(subjects()[1]).toBe('[error] Cluster c1 has a guest that HA has not restarted: VM 102.');

      app.power(true);
      app.site.move(103, app.names[0], { startedAt: null });
      for (const minutes of [1, 5, 15, 480]) await app.pass(minutes);
      expect((await app.openAlerts()).map(({ rule }) => rule)).toEqual(['guest_down']);
      expect(subjects().filter((subject) => subject.includes('has not restarted'))).toHaveLength(1);
      expect(await app.guests()).toMatchObject({ isNodeDown: false, recoveries: [{ id: 102, hasHaGivenUp: true }] });
      expect(app.messages.find(({ subject }) => subject.includes('Resolved'))?.text).toContain(
        'Running again: VM 100 (mail), VM 101',
      );
      app.site.move(102, app.names[0], { startedAt: app.site.now, haState: 'started' });
      await app.pass(10);
      expect([await states(), await app.openAlerts()]).toEqual([
        ['100 restarted', '101 restarted', '102 restarted local_disk', '103 down not_under_ha'],
        [],
      ]);
      expect((await app.outage()).guests?.[3]?.action).toBeNull();

      const period = { from: iso(plus(app.clock.now(), -600 * MINUTE_MS)), to: iso(app.clock.now()) };
      const { brief } = await readJson(app.admin, { kind: 'summary', customerId: app.customerId, ...period });
      expect(JSON.stringify(brief)).toContain('ran again on another server: 2 of 4.');
    });

    it.each([
      ['has lost its quorum', 'unconnected'],
      ['is off too', 'down'],
    ] as const)('do not say that guests run again once the survivor %s', async (_, fault) => {
      await app.pass(1);
      app.power(false);
      await app.pass(1);
      for (const id of [100, 101]) recover(id);
      await app.pass(1);
      expect(await states()).toEqual(['100 restarted', '101 restarted']);
      app.hosts.cluster[fault].add(2);
      for (const minutes of [1, 1, 5]) await app.pass(minutes);
      const later = app.messages.slice(1).map(({ text }) => text);
      expect(later).not.toEqual([]);
      expect(later.join('\n')).not.toContain('Running again');
      const open = (await app.incidents()).filter(({ state }) => state === 'open');
      expect([open.flatMap(({ guests }) => guests ?? []), (await app.guests()).recoveries]).toEqual([[], []]);
    });

    it('keep the alert of a guest that stays down when the journal shows that its node was back earlier', async () => {
      await app.pass(1);
      app.power(false);
      await app.pass(1);
      recover(100);
      recover(101, { startedAt: null, haState: 'error' });
      for (const minutes of [1, 10]) await app.pass(minutes);
      app.power(true);
      await app.pass(1);
      const to = plus(app.clock.now(), -MINUTE_MS / 2);
      await app.database.write((tx) => tx.manager.update(ClusterEventRow, { kind: 'node_down' }, { to }));
      for (const minutes of [1, 5, 15, 480]) await app.pass(minutes);
      expect((await app.openAlerts()).map(({ rule }) => rule)).toEqual(['guest_down']);
      expect(await app.guests()).toMatchObject({ recoveries: [{ id: 101, hasHaGivenUp: true }] });
    });

    it('do not name the guests of a failure that has ended a moment before', async () => {
      await app.pass(1);
      app.power(false);
      await app.pass(1);
      for (const id of [100, 101]) recover(id);
      await app.pass(1);
      app.power(true);
      await app.pass(0.25);
      await app.pass(0.5);
      const [crash] = await app.incidents();
      const later = {
        ...(await app.database.read.manager.findOneByOrFail(Incident, { id: crash?.id })),
        clearedAt: null,
      };
      const guestsSince = (since: Instant) =>
        app.umpire.app.get(IncidentGuests, { strict: false }).of(app.database.read, { ...later, since });
      expect(await guestsSince(later.since)).toHaveLength(2);
      expect(await guestsSince(app.clock.now())).toEqual([]);
    });

    it('follow guests that have moved since the last reading', async () => {
      app.site.guest(102, SHARED, { node: app.names[1] });
      await app.pass(1);
      app.site.move(100, app.names[1], { startedAt: app.site.now + 60 });
      app.site.move(102, app.names[0]);
      app.power(false);
      await app.pass(5);
      expect(await states()).toEqual(['100 kept_running', '101 down', '102 down']);
    });

    it('follow a correction of the time of the failure, even if they have been stopped since', async () => {
      const correct = async (from: Instant): Promise<string[]> => {
        await app.database.write((tx) => tx.manager.update(ClusterEventRow, { kind: 'node_down' }, { from }));
        await app.pass(1);
        return states();
      };
      await app.pass(1);
      const failedAt = app.clock.now();
      app.power(false);
      recover(100);
      await app.pass(5);
      const noticedAt = app.clock.now();
      await app.pass(1);
      expect(await states()).toEqual(['100 kept_running', '101 down']);

      recover(100, { startedAt: null });
      expect(await correct(failedAt)).toEqual(['100 restarted', '101 down']);
      expect((await app.outage()).guests?.[0]?.restartedAt).toBe(iso(plus(failedAt, MINUTE_MS / 2)));
      expect(await correct(noticedAt)).toEqual(['100 kept_running', '101 down']);
      expect((await app.outage()).guests?.[0]?.restartedAt).toBeNull();
    });

    it.each([
      ['is frozen', () => app.site.guest(100, SHARED, { haState: 'freeze' })],
      ['was stopped on purpose', () => app.site.guest(100, SHARED, { ha: '\tstate disabled' })],
      ['was deleted', () => app.site.remove(100)],
      ['is not needed', () => app.admin.put(`/v1/clusters/${app.clusterId}/guests/100/not-needed`).expect(204)],
      [
        'was started by HA while pvestatd hangs',
        () => void (recover(100), (app.site.nodes[app.names[1]] = { isMeasured: false })),
      ],
    ])('are not sent for a guest that %s', async (_, change: () => unknown) => {
      app.site.remove(101);
      await app.pass(1);
      app.power(false);
      await app.pass(1);
      expect(await states()).toEqual(['100 down']);
      await change();
      for (const minutes of [2, 10, 10]) await app.pass(minutes);
      expect((await app.openAlerts()).map(({ rule }) => rule)).not.toContain('guest_down');
    });
  });
});
