import { describe, expect, it } from 'vitest';
import { Incident } from '../../../src/incidents/incident.entity.ts';
import { Cluster, Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp } from '../app.ts';
import { startAlertsApp, type AlertsApp } from './alerts-app.ts';
import { ALLOWED, registerAt, settled } from '../delivery/receiver.ts';
import { ARBITER_DOWN } from './timeline.ts';
import { disconnected, reconnecting, withoutArbiter, type Vote } from './troubled-votes.ts';

/* `npm run bench -- outage` does the same with real time and real SSH. */

const EVENTS = ['incident.opened', 'incident.updated', 'incident.resolved'];
const STEP_SECONDS = 10;
/** A large fleet is read over this many steps, after the arbiter has died and after it has returned. */
const WAVES = 4;

/** Copies the cluster `duo`. @returns the ids of all clusters */
const growTo = (app: AlertsApp, size: number): Promise<string[]> =>
  app.database.write(async (tx) => {
    const cluster = await tx.manager.findOneByOrFail(Cluster, { id: app.clusterId });
    const nodes = await tx.manager.findBy(Node, { clusterId: cluster.id });
    const ids = Array.from({ length: size - 1 }, () => randomUUIDv7());
    for (const id of ids) {
      await insertRows(tx, Cluster, { ...cluster, id, name: id, foldedName: id });
      await insertRows(tx, Node, ...nodes.map((node) => ({ ...node, id: randomUUIDv7(), clusterId: id })));
    }
    return [cluster.id, ...ids];
  });

/** @returns the number of incidents, and the messages at a receiver with their seconds since the arbiter died */
const outageOf = async (size: number, seconds: number) => {
  const app = await startAlertsApp(startApp, { config: ALLOWED });
  const receiver = await startWebServer();
  try {
    const { id } = await registerAt(app, receiver, { events: EVENTS });
    const clusterIds = await growTo(app, size);
    const read = (wave: number, vote: Vote) =>
      Promise.all(clusterIds.filter((_, at) => at % WAVES === wave).map((clusterId) => app.vote(vote, clusterId)));
    /** Each cluster passes through one state on its way to the next. */
    const inWaves = async (first: Vote, then: Vote): Promise<void> => {
      for (let wave = 0; wave <= WAVES; wave += 1) {
        await read(wave, first);
        await read(wave - 1, then);
        await app.pass(STEP_SECONDS);
      }
    };
    for (let wave = 0; wave < WAVES; wave += 1) await read(wave, {});
    await app.instance({});
    await app.pass(120);

    const diedAt = app.clock.now();
    await app.instance(ARBITER_DOWN);
    await inWaves({ ...withoutArbiter('duo'), presence: 'degraded' }, withoutArbiter('duo'));
    while (app.clock.now() - diedAt < seconds * SECOND_MS) await app.pass(STEP_SECONDS);
    await app.instance({});
    for (let wave = 0; wave < WAVES; wave += 1) await read(wave, reconnecting('duo'));
    await inWaves(disconnected('duo'), {});
    for (let step = 0; step < 6; step += 1) await app.pass(30);

    await settled(app, id);
    const messages = receiver.seen.map(({ body }) => {
      const { type, timestamp } = JSON.parse(body) as Record<'type' | 'timestamp', string>;
      return { type, second: (Date.parse(timestamp) - diedAt) / SECOND_MS };
    });
    return { incidents: await app.database.read.manager.find(Incident), messages };
  } finally {
    await app.close();
    await receiver.close();
  }
};

for (const size of [30, 300, 3_000])
  describe(`the arbiter of ${size} clusters`, { tags: size > 30 ? ['thorough'] : [] }, () => {
    const ONE_INCIDENT = [{ resolution: 'healthy', assessment: { causes: [{ code: 'arbiter_down' }] } }];

    it('dies: one incident, the first message in the third minute, and one at the end', async () => {
      const { incidents, messages } = await outageOf(size, 360);
      expect(incidents).toMatchObject(ONE_INCIDENT);
      expect(messages.map(({ type }) => type)).toEqual(['incident.opened', 'incident.resolved']);
      expect(messages[0]?.second).toSatisfy((second: number) => second > 120 && second <= 180);
    });

    it('reboots in two minutes: one incident, and no message', async () => {
      const { incidents, messages } = await outageOf(size, 120);
      expect(incidents).toMatchObject(ONE_INCIDENT);
      expect(messages).toEqual([]);
    });
  });
