import assert from 'node:assert/strict';
import { DAY_MS, HOUR_MS, MINUTE_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import type { SimulatedNode } from '../../fleet/cluster.ts';
import { created } from '../changes/jobs-app.ts';
import { CLUSTERS } from './customers.ts';
import type { Installation, Registered } from './installation.ts';

/* What happens to the fleet. Only the hosts and the people act here: Umpire works out every state, event and message itself. */

export const DAYS = 31;

/** The start of a day before today, in UTC. */
export const daysAgo = (days: number): number => (Math.floor(Date.now() / DAY_MS) - days) * DAY_MS;

const timeOf = (days: number, time: string): number => daysAgo(days) + Date.parse(`1970-01-01T${time}Z`);

const seconds = (...steps: number[]): number[] => steps.map((step) => step * SECOND_MS);
/** Short steps after each change, so that Umpire notices it as soon as it would with its usual readings. */
const NOTICING = seconds(5, 5, 20, 5, 30, 60);
const SETTLING = seconds(5, 5, 60, 120, 600);

const rebootNode = async (umpire: Installation, { site }: Registered, node: SimulatedNode): Promise<void> => {
  site.switchOff(node, 'shutdown');
  await umpire.pass(...seconds(5, 60, 90 + 11 * node.id));
  site.switchOn(node);
  await umpire.pass(...SETTLING);
};

const announce = (umpire: Installation, { clusterId }: Registered, from: number, reason: string): Promise<string> => {
  const [start, end] = [from, from + 2 * HOUR_MS].map((at) => new Date(at).toISOString());
  return created(umpire.app.admin, '/v1/maintenance-windows', { clusterId, from: start, to: end, reason });
};

const patch = async (umpire: Installation, cluster: Registered): Promise<void> => {
  await announce(umpire, cluster, umpire.app.clock.now(), 'Monthly updates');
  await umpire.pass(9 * MINUTE_MS);
  for (const node of cluster.site.nodes) await rebootNode(umpire, cluster, node);
};

const loseInternet = async (umpire: Installation, { site }: Registered, stepsMs: readonly number[]): Promise<void> => {
  site.loseInternet();
  await umpire.pass(...stepsMs);
  site.regainInternet();
  await umpire.pass(...SETTLING);
};

/** @returns the id of its incident */
export const crash = async (
  umpire: Installation,
  { site, clusterId }: Registered,
  node: SimulatedNode,
): Promise<string> => {
  site.switchOff(node, 'crash');
  await umpire.pass(...NOTICING, 14 * SECOND_MS);
  site.recoverGuests(node);
  await umpire.pass(...seconds(30, 60, 180));
  const { body } = await umpire.app.admin.get(`/v1/incidents?state=open&clusterId=${clusterId}`).expect(200);
  return body.items[0]?.id ?? assert.fail('the crash has opened no incident');
};

const replacePowerSupply = async (umpire: Installation, cluster: Registered): Promise<string> => {
  const { agent } = await umpire.app.tokenFor({ scopes: ['read', 'operate'], name: 'night shift' });
  const [node] = cluster.site.nodes;
  const incidentId = await crash(umpire, cluster, node);
  const change = (body: object) =>
    agent.patch(`/v1/incidents/${incidentId}`).set('If-Match', '*').send(body).expect(200);
  await change({ taken: true });
  await umpire.pass(17 * MINUTE_MS);
  await change({ note: 'The power supply has failed. A new one is on its way.' });
  await umpire.passUntil(plus(umpire.app.clock.now(), 6 * HOUR_MS + 47 * MINUTE_MS));
  cluster.site.switchOn(node);
  await umpire.pass(...SETTLING);
  cluster.site.returnGuests();
  return incidentId;
};

export interface Month {
  readonly bakery: Registered;
  readonly dental: Registered;
  readonly law: Registered;
  readonly depot: Registered;
  readonly incidentId: string;
}

/** It ends two hours ago, with every cluster well. */
export const playMonth = async (umpire: Installation): Promise<Month> => {
  const bakery = await umpire.onboard(CLUSTERS.bakery);
  const dental = await umpire.onboard(CLUSTERS.dental);
  const law = await umpire.onboard(CLUSTERS.law);
  const depot = await umpire.onboard(CLUSTERS.depot);
  const harbour = await umpire.onboard(CLUSTERS.harbour);
  const school = await umpire.onboard(CLUSTERS.school);
  await umpire.app.tick('sweep-jobs');

  await umpire.passUntil(timeOf(24, '19:00'));
  await patch(umpire, bakery);
  await umpire.passUntil(timeOf(19, '20:00'));
  await patch(umpire, depot);
  await umpire.passUntil(timeOf(14, '13:41:38'));
  await loseInternet(umpire, bakery, [...NOTICING, ...seconds(30, 60, 1_130)]);
  await umpire.passUntil(timeOf(9, '18:30'));
  await patch(umpire, law);
  await umpire.passUntil(timeOf(5, '04:52:17'));
  const incidentId = await replacePowerSupply(umpire, bakery);
  await umpire.passUntil(timeOf(2, '03:07'));
  await loseInternet(umpire, harbour, seconds(5, 5, 20, 5, 30, 12));

  await umpire.passUntil(Date.now() - 2 * HOUR_MS);
  await umpire.app.tick('make-backups', 'scan-certificates', 'watch-renewals');
  await umpire.checkConformance(bakery);
  await announce(umpire, school, timeOf(-3, '17:00'), 'Monthly updates');
  return { bakery, dental, law, depot, incidentId };
};
