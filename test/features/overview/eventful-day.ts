import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS, iso, plus, SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import type { ClusterEvent } from '../../../src/votes/rules/events/event.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ARBITER_DOWN } from '../alerts/timeline.ts';
import { nodeDown, silent, withoutArbiter, type Vote } from '../alerts/troubled-votes.ts';
import { startApp, TestClock } from '../app.ts';
import { ALLOWED, registerAsCustomer, registerAt, settled } from '../delivery/receiver.ts';
import type { Start } from '../each-database.ts';
import { jobRow } from '../stored-rows.ts';
import { putEvent, putTransition } from '../vote-rows.ts';

export interface EventfulDay extends AlertsApp {
  readonly mill: { readonly clusterId: string; readonly customerId: string };
  readonly crashId: string;
  readonly arbiterOutageId: string;
}

const putJob = (app: AlertsApp, job: Partial<Job>): Promise<void> =>
  app.database.write((tx) => {
    const { customerId, clusterId, arbiterId, clock } = app;
    const row = jobRow(clock.now(), {
      kind: 'verify',
      customerId,
      clusterId,
      arbiterId,
      askedBy: { kind: 'token', tokenId: randomUUIDv7(), userName: 'anna', requestId: '', remoteAddress: '' },
      state: 'done',
      endedAt: plus(clock.now(), 20 * SECOND_MS),
      ...job,
    });
    return insertRows(tx, Job, row);
  });

/**
 * In the last three hours, a node of Bakery's cluster `duo` crashed, the arbiter was away, and `duo` lost quorum unseen. The other
 * customer, Mill, shared only the arbiter's outage.
 */
export const playEventfulDay = async (start: Start = startApp): Promise<EventfulDay> => {
  const clock = new TestClock();
  clock.advance(Date.now() - 3 * HOUR_MS - clock.now());
  const [app, receiver] = await Promise.all([startAlertsApp(start, { clock, config: ALLOWED }), startWebServer()]);
  const duo = { clusterId: app.clusterId, customerId: app.customerId };
  const mill = { clusterId: await app.cluster('mill'), customerId: await app.customer('Mill') };
  await app.database.write((tx) => tx.manager.update(Cluster, { id: mill.clusterId }, { customerId: mill.customerId }));
  const url = `http://127.0.0.1:${receiver.port}/services/s3cr3t`;
  const chat = await registerAt(app, receiver, { name: 'NOC chat', format: 'slack', url });
  await registerAt(app, receiver, { name: 'account manager', format: 'slack', customerId: app.customerId });
  const own = await registerAsCustomer(app, receiver, app.customerId);
  const events = ['incident.opened', 'incident.resolved'];
  await app.admin.patch(`/v1/webhooks/${own.id}`).set('If-Match', '*').send({ name: 'shop', events }).expect(200);

  const pass = async (...steps: number[]): Promise<void> => {
    for (const seconds of steps) await app.pass(seconds);
  };
  const vote = async (whose: typeof duo, state: Vote): Promise<void> => {
    await app.vote({ ...state, customerId: whose.customerId }, whose.clusterId);
    await putTransition(app, whose, clock.now(), state.state ?? 'ok', state);
  };
  const ago = (seconds: number): Instant => plus(clock.now(), -seconds * SECOND_MS);
  const ended = (whose: typeof duo, seconds: number, event: Partial<ClusterEvent>): Promise<void> =>
    putEvent(app, whose, { from: ago(seconds), to: clock.now(), ...event });
  const openIncidentId = async (): Promise<string> =>
    (await app.admin.get('/v1/incidents?state=open').expect(200)).body.items[0].id;
  const change = async (id: string, body: object): Promise<void> => {
    await app.admin.patch(`/v1/incidents/${id}`).set('If-Match', '*').send(body).expect(200);
    await pass(10);
  };

  await Promise.all([vote(duo, {}), vote(mill, {}), app.instance({})]);
  await putJob(app, { kind: 'onboard' });
  await pass(600);

  // A hiccup that was over just before the crash is no part of it.
  await putTransition(app, duo, ago(40), 'unknown', silent('duo'));
  await putTransition(app, duo, ago(30), 'ok');
  await vote(duo, nodeDown('duo'));
  await pass(5, 15, 60, 60);
  const crashId = await openIncidentId();
  await change(crashId, { taken: true });
  await change(crashId, { note: 'Jens is on his way', ticket: { system: 'psa', id: 'T-2042' } });
  await change(crashId, { mutedUntil: iso(plus(clock.now(), HOUR_MS)) });
  await putJob(app, { state: 'undone' });
  await putJob(app, mill);
  await pass(30);
  await vote(duo, {});
  const node = { address: 'duo-2.example', cause: 'crashed', savedByVote: true } as const;
  await ended(duo, 212, { kind: 'node_down', ...node, fromLatest: ago(204), source: 'journal' });
  await pass(2, 10);
  await putJob(app, { kind: 'rotate' });
  await pass(120, 3_600);

  await Promise.all([app.instance(ARBITER_DOWN), vote(duo, withoutArbiter('duo')), vote(mill, withoutArbiter('mill'))]);
  await pass(5, 15, 60, 60, 60);
  const arbiterOutageId = await openIncidentId();
  await change(arbiterOutageId, { taken: true, ticket: { system: 'psa', id: 'T-7' } });
  await putJob(app, { kind: 'prove-arbiter', clusterId: null, customerId: null });
  await pass(90);
  await Promise.all([app.instance({}), vote(duo, {}), vote(mill, {})]);
  for (const whose of [duo, mill]) await ended(whose, 300, { kind: 'no_vote' });
  await pass(2, 130, 130, 4_200);

  await ended(duo, 68, { kind: 'no_quorum', source: 'journal' });
  await settled(app, chat.id);
  clock.advance(Date.now() - clock.now());
  const close = async (): Promise<void> => void (await Promise.all([app.close(), receiver.close()]));
  return { ...app, mill, crashId, arbiterOutageId, close };
};
