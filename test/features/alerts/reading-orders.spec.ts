import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Alert } from '../../../src/alerts/alert.entity.ts';
import { Incident } from '../../../src/alerts/incidents/incident.entity.ts';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { repeats } from '../../runner/selection.ts';
import { seeded } from '../audit/seeded.ts';
import { startAlertsApp, type AlertsApp } from './alerts-app.ts';
import { RECORDING, Replay } from './replay.ts';

/* `test/fixtures/record-faults.ts` makes the recording. */

const SEEDS = Array.from({ length: repeats(30) }, (_, seed) => seed);

describe('recorded readings, in any order and with delays', () => {
  let app: AlertsApp;
  beforeAll(async () => {
    app = await startAlertsApp();
    await app.database.write(async ({ manager }) => {
      for (const nodeId of [1, 2])
        await manager.update(Node, { address: `duo-${nodeId}.example` }, { address: `10.77.1.${nodeId}`, nodeId });
    });
  });
  afterAll(() => app.close());

  const replay = async (name: string, seed: number) => {
    const begun = app.clock.now();
    const earlier = app.incidentNotices.length;
    await (await Replay.of(app, RECORDING.faults[name] ?? expect.fail(`${name} was not recorded`), seeded(seed))).run();
    const { manager } = app.database.read;
    const isNew = ({ openedAt }: Alert | Incident): boolean => openedAt > begun;
    const incidents = (await manager.find(Incident)).filter(isNew);
    const alerts = (await manager.find(Alert)).filter(isNew);
    const notices = app.incidentNotices.slice(earlier).filter(({ isForCustomerOnly }) => !isForCustomerOnly);
    return {
      alerts,
      causes: incidents.map(({ assessment }) => assessment.causes[0]?.code),
      events: notices.map(({ event }) => event),
    };
  };

  it.each(['qnetd restarts', 'qnetd restarts slowly'])('%s: no incident, although alerts open', async (name) => {
    const rules = new Set<string>();
    for (const seed of SEEDS) {
      const { causes, alerts } = await replay(name, seed);
      expect.soft(causes, `seed ${seed}`).toEqual([]);
      for (const { rule } of alerts) rules.add(rule);
    }
    expect(rules).toContain('vote_absent');
  });

  it.each([
    ['qnetd stops', 'qnetd_stopped'],
    ['a device stops', 'device_stopped'],
    ['a node dies', 'node_down'],
  ])('%s: one incident about %s, with one message at each end', async (name, cause) => {
    for (const seed of SEEDS) {
      const { causes, events } = await replay(name, seed);
      expect.soft(causes, `seed ${seed}`).toEqual([cause]);
      expect.soft(events, `seed ${seed}`).toEqual(['incident.opened', 'incident.resolved']);
    }
  });
});
