import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { Umpire } from '../../../client/umpire.ts';
import { Client } from '../../e2e/client.ts';
import { CLUSTERS } from '../../features/pictures/customers.ts';
import { DAYS, daysAgo, playMonth, type Month } from '../../features/pictures/month.ts';
import { GENEROUS } from '../../features/app.ts';
import { Installation, type Registered } from '../../features/pictures/installation.ts';
import { ask, ended } from '../../features/reports/reports-app.ts';
import { freePort } from '../../machine/free-port.ts';
import { dashboardAt, type Demo } from '../setting.ts';
import { voteTable } from '../vote-table.ts';
import { untilAllAreOk, type Clusters } from '../votes.ts';
import type { Links } from './bar.ts';
import { Colleague } from './colleague.ts';
import { Front, type Address } from './front.ts';
import { Power } from './power.ts';

/** Every report names it. */
const PROVIDER = 'Example IT Services (simulation)';

/** @returns the path of its file */
const makeReport = async ({ app: { admin } }: Installation, request: object): Promise<string> => {
  const [from, to] = [DAYS - 1, 0].map((days) => new Date(daysAgo(days)).toISOString());
  const path = await ask(admin, { ...request, from, to });
  await ended(admin, path);
  return `${path}/file`;
};

const linksFor = async (umpire: Installation, waiting: Registered, bakery: Registered): Promise<Links> => {
  const summary = await makeReport(umpire, { kind: 'summary', format: 'pdf', customerId: bakery.customerId });
  return [
    [`Onboard ${waiting.site.plan.customer}`, `/onboard?clusterId=${waiting.clusterId}`],
    [`Rotate ${bakery.site.plan.customer}’s certificates`, `/clusters/${bakery.clusterId}/plan/rotate`],
    ['Read its summary', `${summary}?disposition=inline`],
    ['Get the auditor’s archive', await makeReport(umpire, { kind: 'audit' })],
  ];
};

const colleagueIn = async ({ app }: Installation, { law, depot }: Month): Promise<Colleague> => {
  await app.admin
    .patch(`/v1/customers/${law.customerId}`)
    .set('If-Match', '*')
    .send({ requiresApproval: true })
    .expect(200);
  const { id, token } = await app.tokenFor({ scopes: ['admin'], name: 'colleague' });
  return new Colleague(new Umpire({ url: app.url, token }), id, { guarded: law, patched: depot });
};

const onboarded = async (client: Client): Promise<Clusters> => {
  const { items } = await client.get<{ items: Record<'id' | 'name' | 'state', string>[] }>('/v1/clusters');
  return new Map(items.filter(({ state }) => state === 'onboarded').map(({ name, id }) => [name, id]));
};

const tryNext = (url: string, token: string): string =>
  [
    `The dashboard, signed in:  ${dashboardAt(url, token)}`,
    'Its yellow bar has things to try. For the command, in another terminal in this directory:',
    `  export UMPIRE_URL=${url} UMPIRE_TOKEN=${token}`,
    '  dist/umpire.cjs status',
    `  dist/umpire.cjs onboard ${CLUSTERS.vet.name}`,
    '',
    'Ctrl-C ends the demo and removes its data.',
  ].join('\n');

/** Plays a month in a few seconds, and then lets Umpire run as usual until `stop` fires. */
export const play = async (demo: Demo, address: Address | null): Promise<void> => {
  const { say, show, stop, cleanup } = demo;
  const front = cleanup.use(await Front.start(address));
  const adminToken = randomBytes(24).toString('base64url');
  const config = {
    adminToken,
    publicUrl: front.url,
    reportsIssuer: PROVIDER,
    access: { ...GENEROUS, metricsAllow: [] },
  };
  say('starting Umpire');
  const umpire = cleanup.use(await Installation.start(daysAgo(DAYS), config));
  say('onboarding six Proxmox VE clusters, and playing their past month');
  const month = await playMonth(umpire);
  stop.throwIfAborted();
  const waiting = await umpire.register(CLUSTERS.vet);
  // Invitations need the tunnel server. It listens only on this machine.
  const tunnel = { host: '127.0.0.1', port: await freePort() };
  await umpire.runInRealTime({ tunnels: { address: tunnel, key: 'first', server: { runs: 'here', ...tunnel } } });
  const links = await linksFor(umpire, waiting, month.bakery);
  const sources = [new Power(umpire.sites), await colleagueIn(umpire, month)];
  front.behind = { url: umpire.app.url, links, sources };

  const { token } = await umpire.app.tokenFor({ scopes: ['admin'], name: 'visitor' });
  const client = new Client(front.url, token);
  show(`\n${voteTable(await untilAllAreOk(client, await onboarded(client), stop))}\n`);
  if (demo.once) return;
  show(tryNext(front.url, token));
  if (!stop.aborted) await once(stop, 'abort');
};
