import { setTimeout as wait } from 'node:timers/promises';
import { MINUTE_MS, SECOND_MS } from '../../src/kernel/time.ts';
import { until } from '../lab/waiting.ts';
import { optionsOf, record, secondsSince, temporaryDirectory } from './harness/bench.ts';
import { MeasuredService, stayOnLastCore } from './harness/measured-service.ts';
import { seedFleet } from './harness/seed.ts';

/*
 * One dead arbiter, from a healthy fleet until it is healthy again. The service has its default settings and one core. Each customer has
 * its own qnetd, and no node has an agent. By default the outage outlasts the five minutes after which `vote_at_risk` opens.
 */
const { clusters: SIZES, seconds } = optionsOf({ clusters: [30, 300, 3_000], seconds: 360 });
const GOALS = { recordedSeconds: 60, healthySeconds: 90 };
const HEALTHY_MS = 30 * SECOND_MS;

const secondsUntil = async (what: string, isSo: () => boolean): Promise<number> => {
  const begunAt = Date.now();
  await until(what, isSo, { withinMs: 5 * MINUTE_MS, everyMs: 250 });
  return secondsSince(begunAt);
};

const measure = async (clusters: number): Promise<void> => {
  using directory = temporaryDirectory();
  using fleet = await seedFleet(directory.path, clusters);
  await using service = await MeasuredService.start({ dataDirectory: directory.path });
  service.confineToFirstCore();
  const allAre = (state: string) => (): boolean => service.count(`vote_states WHERE ${state}`) === clusters;
  const allAreOk = allAre("state = 'ok'");
  // Once every node has been read, the service has the connections that it would have on any day.
  await secondsUntil('every node was read', () => fleet.readings >= 2 * clusters && allAreOk());
  await wait(HEALTHY_MS);

  fleet.setPower(false);
  const [recordedSeconds] = await Promise.all([
    secondsUntil('all clusters are without the vote', allAre("state = 'at-risk' AND presence = 'absent'")),
    wait(seconds * SECOND_MS),
  ]);
  const returnedAt = Date.now();
  fleet.setPower(true);
  const healthySeconds = await secondsUntil('all clusters are ok', allAreOk);
  const areResolved = (table: string): boolean => service.count(`${table} WHERE state = 'open'`) === 0;
  await secondsUntil('everything is resolved', () => ['alerts', 'incidents'].every(areResolved));

  const incidents = service.count('incidents');
  record({ clusters, incidents, recordedSeconds, healthySeconds }, [
    incidents !== 1 && 'the outage is not one incident',
    recordedSeconds > GOALS.recordedSeconds && 'it was recorded too late',
    healthySeconds > GOALS.healthySeconds && 'the recovery took too long',
    service.count(`alerts WHERE opened_at >= ${returnedAt}`) > 0 && 'alerts were opened after their cause had ended',
    ...service.logged('error'),
  ]);
};

stayOnLastCore();
for (const clusters of SIZES) await measure(clusters);
