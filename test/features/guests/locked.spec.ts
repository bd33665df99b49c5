import { afterEach, beforeEach, expect, it } from 'vitest';
import { incidentText, type IncidentNews } from '../../../src/incidents/rules/notice-text.ts';
import { onEachDatabase } from '../each-database.ts';
import { GRANT, RELEASE, storeLock } from '../stored-locks.ts';
import { SHARED, startGuestsApp, type GuestsApp } from './guests-app.ts';

onEachDatabase('the guests of a node with the reboot lock', (start) => {
  let app: GuestsApp;
  beforeEach(async () => {
    app = await startGuestsApp(start);
    app.site.guest(100, SHARED).guest(101, SHARED, { ha: null }).guest(102, SHARED, { ha: null });
    await app.pass(1);
  });
  afterEach(() => app.close());

  const minutes = async (count: number): Promise<void> => {
    for (let minute = 0; minute < count; minute += 1) await app.pass(1);
  };
  const runOn = (node: string, ...ids: number[]): void => {
    for (const id of ids) app.site.move(id, node, { startedAt: app.site.now });
  };
  /** The guests are not read again before the grant. */
  const drained = async (usesHa: boolean) => {
    const outsideHa = (id: number) => [{ id, type: 'vm', isUnderHa: false } as const];
    const drain = { bootId: 'a', usesHa, moved: outsideHa(101), stopped: outsideHa(102) };
    const lock = await storeLock(app, app.clusterId, 0, { drain });
    if (usesHa) app.drain(app.names[0]);
    runOn(app.names[1], 100, 101);
    app.site.move(102, app.names[0], { startedAt: null });
    await app.pass(0.5);
    await lock.change(GRANT);
    return lock;
  };

  it.each([
    ['is shut down', true],
    ['is reset', false],
  ])('are neither down nor restarted when it %s', async (_, isOrderly) => {
    const lock = await drained(false);
    if (isOrderly) app.hosts.cluster.shutDown.add(1);
    app.power(false);
    await minutes(12);
    expect((await app.outage()).guests).toEqual([]);
    app.power(true);
    await app.pass(0.5);
    runOn(app.names[0], 100, 101, 102);
    await lock.change(...RELEASE);
    await minutes(12);
    expect([(await app.outage()).guests, app.messages, await app.incidents()]).toEqual([[], [], []]);
  });

  it('are reported if it crashes after they have returned', async () => {
    const lock = await drained(false);
    await lock.change({ state: 'returning' });
    runOn(app.names[0], 100, 101);
    await app.pass(0.5);
    app.power(false);
    await minutes(2);
    expect(app.messages.map(({ subject }) => subject)).toEqual([expect.stringContaining(`${app.names[0]} is down`)]);
    for (const guest of ['VM 100', 'VM 101']) expect(app.messages[0]?.text).toContain(guest);
  });

  it('are awaited when the other node fails, because Umpire ends the maintenance mode that it began', async () => {
    await drained(true);
    app.hosts.cluster.down.add(2);
    await minutes(2);
    const news = (app.messages[0] ?? expect.fail('no message')).data as unknown as IncidentNews;
    const [node, peer] = app.names;
    expect(news.diagnosis).toMatchObject({ cause: 'node_down', culprits: [peer], action: { hosts: [node] } });
    for (const [language, advice] of [
      ['en', `Umpire ends the maintenance mode of ${node} by itself`],
      ['de', `Umpire beendet den Wartungsmodus von ${node} selbst`],
      ['fr', `Umpire met lui-même fin au mode maintenance de ${node}`],
    ] as const)
      expect(incidentText(news, language).whole).toContain(advice);
    expect((await app.incidents())[0]?.guests).toMatchObject([
      { id: 100, state: 'down', reason: null },
      { id: 101, state: 'down' },
    ]);
    await minutes(10);
    expect((await app.openAlerts()).map(({ rule }) => rule)).toContain('guest_down');
  });
});
