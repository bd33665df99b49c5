import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { NoticeRestore } from '../../../src/backups/notice-restore.ts';
import { iso, plus, SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import { JournalCursorsStore } from '../../../src/votes/store/events/journal-cursors.store.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { Timeline } from '../alerts/timeline.ts';
import { dark, nodeDown } from '../alerts/troubled-votes.ts';
import { ALLOWED, deliveriesOf, registerAt } from '../delivery/receiver.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { crash, learn, noQuorum, type Logged } from './outages.ts';

const RESTORED = 3_600;
const UNREAD: Logged = { kind: 'unchecked', source: 'check', from: 1, to: null };

let app: AlertsApp;
let timeline: Timeline;
/** When the backup was made. */
let begun: Instant;

const restore = (cause: 'backup' | 'hosts' | 'request' = 'backup') =>
  app.umpire.app.get(NoticeRestore, { strict: false }).run(cause);
const minutes = async (count: number): Promise<void> => {
  for (let passed = 0; passed < count; passed += 1) {
    await app.pass(60);
    await app.tick('send-digest');
  }
};
const moveCursor = (clusterId: string, at: Instant): Promise<void> => {
  const cursors = app.umpire.app.get(JournalCursorsStore, { strict: false });
  return app.database.write((tx) => cursors.put(tx, { clusterId, customerId: app.customerId, at, nodes: {} }));
};
/** A cluster whose nodes have not answered since the backup. */
const unread = async (name: string): Promise<string> => {
  const id = await app.cluster(name);
  await moveCursor(id, begun);
  await learn(app, begun, [UNREAD], id);
  return id;
};
const read = async (clusterId: string, ...events: Logged[]): Promise<void> => {
  await learn(app, begun, events, clusterId);
  await moveCursor(clusterId, app.clock.now());
};
const sent = () => [...app.notices, ...app.incidentNotices];
const events = (): string[] => sent().map(({ event }) => event);

onEachDatabasePreferringPostgres('after a restore', (start) => {
  beforeEach(async () => {
    app = await startAlertsApp(start, { config: ALLOWED });
    await app.pass(150);
    timeline = new Timeline(app);
    begun = app.clock.now();
  });
  afterEach(() => app.close());

  const restoreLater = async (cause?: 'hosts'): Promise<void> => {
    app.clock.advance(RESTORED * SECOND_MS);
    await restore(cause);
  };

  it('old outages are listed, and are one digest however late each cluster is read', async () => {
    await restoreLater();
    const ids: string[] = [];
    for (let number = 0; number < 22; number += 1) ids.push(await unread(`site${number}`));
    for (const [number, id] of ids.entries()) {
      await read(id, noQuorum(100 * number + 5, 100 * number + 73));
      if (number % 5 === 0) await minutes(3);
      expect(events()).toEqual([]);
    }
    await restore('request');
    await minutes(5);
    expect(sent()).toMatchObject([
      { event: 'restore.digest', customerId: null, subject: 'Umpire: 22 outages ended before the restore' },
    ]);
    const newest = iso(plus(begun, 2_105 * SECOND_MS)).slice(0, 19);
    expect(sent()[0]?.text).toContain(
      `• Bakery/site21, ${newest.replace('T', ' ')} UTC: The cluster had no quorum for 68 seconds.\n• Bakery/site20,`,
    );
    expect(sent()[0]?.text).toMatch(/site2,.*\nand 2 more$/);
    const listed = (await timeline.incidents()).filter(({ key }) => key.startsWith('outage:'));
    expect(listed.map(({ resolution, notified }) => [resolution, notified])).toEqual(ids.map(() => ['healthy', true]));
  });

  it('the digest names a cluster that stays unread for an hour, and no second one follows', async () => {
    await restoreLater('hosts');
    const late = await unread('late');
    await read(app.clusterId, crash(2, 10, 140));
    await minutes(59);
    expect(events()).toEqual([]);
    await minutes(1);
    expect(sent()[0]?.text).toMatch(/duo-2.example was down[^]*not read yet.*: Bakery\/late$/);
    await read(late, noQuorum(4, 72));
    await minutes(5);
    expect(events()).toEqual(['restore.digest']);
    expect((await timeline.incidents()).filter(({ clusterId }) => clusterId === late)).toHaveLength(1);

    await restore();
    await read(app.clusterId, crash(2, 10, 140), noQuorum(5_000, 5_060));
    await minutes(5);
    expect(events()).toEqual(['restore.digest', 'restore.digest']);
  });

  it('a second restore does not drop what still waited for the digest of the first', async () => {
    await restoreLater();
    await read(app.clusterId, noQuorum(4, 72));
    await minutes(1);
    await restore();
    await minutes(5);
    expect(sent()).toMatchObject([{ subject: 'Umpire: 1 outage ended before the restore' }]);
  });

  it('the digest reaches people and pagers of the provider, but no customer, and no program that has not asked', async () => {
    const web = await startWebServer();
    onTestFinished(() => web.close());
    const receivers = [
      { format: 'slack' },
      { format: 'pagerduty', credential: 'a'.repeat(32) },
      { format: 'umpire' },
      { format: 'umpire', events: ['alert.opened'] },
      { format: 'slack', events: ['report.ready'] },
      { format: 'slack', customerId: app.customerId },
    ];
    const ids: string[] = [];
    for (const [at, asked] of receivers.entries())
      ids.push((await registerAt(app, web, { ...asked, name: `r${at}` })).id);
    await restoreLater();
    await read(app.clusterId, noQuorum(4, 72));
    await minutes(5);
    const deliveries = await Promise.all(ids.map((id) => deliveriesOf(app, `/v1/webhooks/${id}`)));
    const digest = ['restore.digest'];
    expect(deliveries.map((own) => own.map(({ event }) => event))).toEqual([digest, digest, digest, [], [], []]);
  });

  it('an outage that outlasts the restore or follows it is reported as usual, and needs no digest', async () => {
    await restoreLater();
    await minutes(3);
    await read(app.clusterId, noQuorum(RESTORED - 60, RESTORED + 8), noQuorum(RESTORED + 100, RESTORED + 130));
    await restore('request');
    await minutes(5);
    await timeline.play([150, nodeDown('duo')]);
    const messages = app.incidentNotices.filter(({ onlyEndsAlarm }) => !onlyEndsAlarm);
    expect(messages).toMatchObject(
      ['68 seconds', '30 seconds', 'is down'].map((words) => ({
        subject: expect.stringContaining(words),
        isForProviderOnly: false,
      })),
    );
    expect(events()).not.toContain('restore.digest');
  });

  it('an incident that the backup has as open does not tell the customer of old outages when it ends', async () => {
    await timeline.play([305, dark('duo')]);
    await restoreLater();
    await read(app.clusterId, noQuorum(1_000, 1_068));
    await timeline.heal();
    await minutes(5);
    expect(sent().filter(({ text }) => text.includes('had no quorum'))).toMatchObject([{ event: 'restore.digest' }]);
  });
});
