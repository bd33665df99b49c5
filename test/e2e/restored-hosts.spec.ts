import { beforeAll, expect, it } from 'vitest';
import type { Conformance, Plan, Renewal } from '../../client/umpire.ts';
import { DAY_MS, MINUTE_MS } from '../../src/kernel/time.ts';
import { User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { untilVoted } from './arbiter-life.ts';
import type { JobView } from './client.ts';
import { MovedTime } from './moved-time.ts';
import { TOKEN } from './service.ts';
import { handshakesOf, shownIn, type Shown } from './shown-certificates.ts';
import { describeWorld, stepsOf } from './world.ts';

const PATIENTLY = { timeout: 150_000, interval: 500 };
const NODE = { directory: '/etc/corosync/qdevice', unit: 'corosync-qdevice' };
const ARBITER = { directory: '/etc/corosync/qnetd', unit: 'corosync-qnetd' };

const time = new MovedTime();
const options = { main: new URL('./timely-service.ts', import.meta.url).pathname, listener: time.listener };

const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
const backUp = (host: LabHost, { directory }: typeof NODE) => host.run(`cp -a ${directory} /root/backup`);
const restore = (host: LabHost, { directory, unit }: typeof NODE) =>
  host.run(`systemctl stop ${unit}; rm -r ${directory}; cp -a /root/backup ${directory}; systemctl start ${unit}`);

describeWorld('Hosts that are restored from before their last renewal', options, (world) => {
  let clusterId = '';
  let old: readonly Shown[] = [];

  const shown = (): Promise<Shown[]> => shownIn(world().lab, ['duo']);
  const oldEndOf = (name: string): number | undefined => old.find(({ host }) => host === name)?.endsAt;
  const issueFor = async (days: number): Promise<void> => {
    for (const kind of ['client', 'server'])
      await world().client.require('PUT', `/v1/renewal-policies/${kind}`, {
        validityMinutes: (days * DAY_MS) / MINUTE_MS,
      });
  };
  /** The ends that `umpire certificates` lists for the next 60 days, by cluster; the arbiter has none. */
  const listed = async (): Promise<Record<string, number>> => {
    using user = new User({ UMPIRE_URL: world().client.url, UMPIRE_TOKEN: TOKEN });
    const { items } = await user.json<{ items: Renewal[] }>('certificates');
    return Object.fromEntries(items.map((one) => [one.clusterName ?? 'arbiter', Date.parse(one.endsAt ?? '')]));
  };
  const failedChecks = async (): Promise<string[]> => {
    const { checks } = await world().client.checked<Conformance>('clusters', clusterId);
    return checks.filter(({ result }) => result === 'failed').map(({ code, subject }) => `${code} ${subject}`);
  };

  beforeAll(async () => {
    const { client, inventory, lab, service } = world();
    await time.takeOver(lab, service);
    await issueFor(14);
    done(await inventory.prepareArbiter());
    clusterId = await inventory.register('duo');
    done(await inventory.onboard(clusterId));
    old = await shown();
    await Promise.all([backUp(lab.host('duo-2'), NODE), backUp(lab.arbiter, ARBITER)]);
    await issueFor(365);
    done(await client.run({ kind: 'rotate', clusterId }));
    done(await client.run({ kind: 'rotate', arbiterId: inventory.arbiterId }));
  });

  it('are listed with the certificate that they have, once they were checked', async () => {
    const { lab } = world();
    await expect.poll(listed, PATIENTLY).toEqual({});
    await restore(lab.host('duo-2'), NODE);
    await untilVoted(lab.cluster('duo').nodes);
    expect(await failedChecks()).toEqual([]);
    await expect.poll(listed, { timeout: 20_000 }).toEqual({ duo: oldEndOf('duo-2') });
  });

  it('are noticed by the daily scan too', async () => {
    const { lab, service } = world();
    await restore(lab.arbiter, ARBITER);
    await untilVoted(lab.cluster('duo').nodes);
    await time.forward(lab, service, 2 * DAY_MS);
    const ends = { duo: oldEndOf('duo-2'), arbiter: oldEndOf(lab.arbiter.name) };
    await expect.poll(listed, { timeout: 20_000 }).toEqual(ends);
  });

  it('get new certificates before those expire (invariant 17)', async () => {
    const { client, lab, service } = world();
    const leastDaysLeft = async () => (Math.min(...(await shown()).map(({ endsAt }) => endsAt)) - time.now()) / DAY_MS;
    // For a minute after qnetd was restarted by hand, jobs are refused.
    const plan = () => client.post<Plan>('/v1/jobs', { kind: 'rotate', clusterId, dryRun: true });
    await expect.poll(plan, PATIENTLY).toMatchObject({ allowed: true });
    await time.forward(lab, service, 10 * DAY_MS);
    const pending = async () =>
      (await client.get<{ items: Renewal[] }>('/v1/renewals')).items.filter(({ state }) => state !== 'resting');
    await expect.poll(pending, PATIENTLY).toEqual([]);
    expect(await leastDaysLeft()).toBeGreaterThan(360);
    expect(await handshakesOf(lab, ['duo'])).toEqual({ 'duo-1': 'accepted', 'duo-2': 'accepted' });
  });
});
