import assert from 'node:assert/strict';
import { DAY_MS, HOUR_MS, MINUTE_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { created } from '../changes/jobs-app.ts';
import { CLUSTERS } from './customers.ts';
import type { Registered, SimulatedFleet } from './simulated-fleet.ts';
import { NODES, type NodeNumber } from './simulated-site.ts';

/* What happens to the fleet. Only the hosts and the people act here: Umpire works out every state, event and message itself. */

export const DAYS = 31;

/** The start of a day before today, in UTC. */
export const daysAgo = (days: number): number => (Math.floor(Date.now() / DAY_MS) - days) * DAY_MS;

const timeOf = (days: number, time: string): number => daysAgo(days) + Date.parse(`1970-01-01T${time}Z`);

const seconds = (...steps: number[]): number[] => steps.map((step) => step * SECOND_MS);
/** Short steps after each change, so that Umpire notices it as soon as it would with its usual readings. */
const NOTICING = seconds(5, 5, 20, 5, 30, 60);
const SETTLING = seconds(5, 5, 60, 120, 600);

const rebootNode = async (fleet: SimulatedFleet, { site }: Registered, id: NodeNumber): Promise<void> => {
  site.switchOff(id, 'shutdown');
  await fleet.pass(...seconds(5, 60, 90 + 11 * id));
  site.switchOn(id);
  await fleet.pass(...SETTLING);
};

const announce = (fleet: SimulatedFleet, { clusterId }: Registered, from: number, reason: string): Promise<string> => {
  const [start, end] = [from, from + 2 * HOUR_MS].map((at) => new Date(at).toISOString());
  return created(fleet.app.admin, '/v1/maintenance-windows', { clusterId, from: start, to: end, reason });
};

const patch = async (fleet: SimulatedFleet, cluster: Registered): Promise<void> => {
  await announce(fleet, cluster, fleet.app.clock.now(), 'Monthly updates');
  await fleet.pass(9 * MINUTE_MS);
  for (const id of NODES) await rebootNode(fleet, cluster, id);
};

const loseInternet = async (fleet: SimulatedFleet, { site }: Registered, stepsMs: readonly number[]): Promise<void> => {
  site.loseInternet();
  await fleet.pass(...stepsMs);
  site.regainInternet();
  await fleet.pass(...SETTLING);
};

/** @returns the id of its incident */
export const crash = async (
  fleet: SimulatedFleet,
  { site, clusterId }: Registered,
  id: NodeNumber,
): Promise<string> => {
  site.switchOff(id, 'crash');
  await fleet.pass(...NOTICING, 14 * SECOND_MS);
  site.recoverGuests(id);
  await fleet.pass(...seconds(30, 60, 180));
  const { body } = await fleet.app.admin.get(`/v1/incidents?state=open&clusterId=${clusterId}`).expect(200);
  return body.items[0]?.id ?? assert.fail('the crash has opened no incident');
};

const replacePowerSupply = async (fleet: SimulatedFleet, cluster: Registered): Promise<string> => {
  const { agent } = await fleet.app.tokenFor({ scopes: ['read', 'operate'], name: 'night shift' });
  const incidentId = await crash(fleet, cluster, 1);
  const change = (body: object) =>
    agent.patch(`/v1/incidents/${incidentId}`).set('If-Match', '*').send(body).expect(200);
  await change({ taken: true });
  await fleet.pass(17 * MINUTE_MS);
  await change({ note: 'The power supply has failed. A new one is on its way.' });
  await fleet.passUntil(plus(fleet.app.clock.now(), 6 * HOUR_MS + 47 * MINUTE_MS));
  cluster.site.switchOn(1);
  await fleet.pass(...SETTLING);
  cluster.site.returnGuests();
  return incidentId;
};

export interface Month {
  readonly bakery: Registered;
  readonly dental: Registered;
  readonly incidentId: string;
}

/** It ends two hours ago, with every cluster well. */
export const playMonth = async (fleet: SimulatedFleet): Promise<Month> => {
  const bakery = await fleet.onboard(CLUSTERS.bakery);
  const dental = await fleet.onboard(CLUSTERS.dental);
  const law = await fleet.onboard(CLUSTERS.law);
  const depot = await fleet.onboard(CLUSTERS.depot);
  const harbour = await fleet.onboard(CLUSTERS.harbour);
  const school = await fleet.onboard(CLUSTERS.school);
  await fleet.app.tick('sweep-jobs');

  await fleet.passUntil(timeOf(24, '19:00'));
  await patch(fleet, bakery);
  await fleet.passUntil(timeOf(19, '20:00'));
  await patch(fleet, depot);
  await fleet.passUntil(timeOf(14, '13:41:38'));
  await loseInternet(fleet, bakery, [...NOTICING, ...seconds(30, 60, 1_130)]);
  await fleet.passUntil(timeOf(9, '18:30'));
  await patch(fleet, law);
  await fleet.passUntil(timeOf(5, '04:52:17'));
  const incidentId = await replacePowerSupply(fleet, bakery);
  await fleet.passUntil(timeOf(2, '03:07'));
  await loseInternet(fleet, harbour, seconds(5, 5, 20, 5, 30, 12));

  await fleet.passUntil(Date.now() - 2 * HOUR_MS);
  await fleet.app.tick('make-backups', 'scan-certificates', 'watch-renewals');
  await fleet.checkConformance(bakery);
  await announce(fleet, school, timeOf(-3, '17:00'), 'Monthly updates');
  return { bakery, dental, incidentId };
};
