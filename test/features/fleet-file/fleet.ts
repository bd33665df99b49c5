import type { AppliedFleet, Fleet } from '../../../client/umpire.ts';
import type { Agent } from '../app.ts';

export const key = (letter: string): string => `SHA256:${letter.repeat(43)}`;

export const SECRET_URL = 'http://127.0.0.1:9999/secret-path';
export const SATURDAYS = { cron: '30 2 * * 6', timeZone: 'Europe/Berlin', durationMinutes: 120, reason: 'Agreed' };
export const MONTHLY = { kind: 'availability', covers: 'month', cron: '0 6 1 * *', timeZone: 'UTC' } as const;

export const customer = (name: string, number: number): NonNullable<Fleet['customers']>[number] => ({
  name,
  refs: [`psa:${number}`],
  clusters: [
    {
      name: `pve-${number}`,
      arbiter: 'north',
      kind: 'pve',
      nodes: [1, 2].map((node) => ({ address: `n${node}.c${number}.example`, hostKey: key('C') })),
    },
  ],
});

/** It has every section, and takes 15 changes. */
export const FLEET: Fleet = {
  credentials: [{ name: 'arbiters', user: 'root' }],
  jumpHosts: [{ name: 'bastion', customer: 'Bakery', address: '198.51.100.20', hostKey: key('E') }],
  arbiters: [{ name: 'north', address: '192.0.2.2', hostKey: key('A') }],
  customers: [customer('Bakery', 1), customer('Dental', 2)],
  maintenanceWindows: [
    {
      cluster: 'Bakery/pve-1',
      from: '2026-12-26T20:00:00+01:00',
      to: '2026-12-26T22:00:00+01:00',
      reason: 'Our disks',
    },
  ],
  webhooks: [{ name: 'tickets', url: SECRET_URL, enabled: false }],
  renewalPolicies: [
    { certificates: 'client', validityMinutes: 129_600 },
    { certificates: 'client', customer: 'Bakery', validityMinutes: 43_200, renewBeforeMinutes: 20_160 },
  ],
  rotationSchedules: [SATURDAYS, { ...SATURDAYS, customer: 'Bakery' }],
  reportSchedules: [{ ...MONTHLY, customer: 'Bakery', language: 'de', provider: 'Nordlicht IT' }],
  alertRules: [{ rule: 'vote_lost', customer: 'Bakery', severity: 'warning' }],
};

export const send = (agent: Agent, fleet: object, more: object = {}) =>
  agent.post('/v1/fleet/apply').send({ fleet, ...more });

export const apply = async (agent: Agent, fleet: object, more: object = {}): Promise<AppliedFleet> => {
  const { status, text, body } = await send(agent, fleet, more);
  if (status !== 200) throw new Error(`${status} ${text}`);
  return body as AppliedFleet;
};

export const exported = async (agent: Agent): Promise<Fleet> =>
  (await agent.get('/v1/fleet/export').expect(200)).body as Fleet;
