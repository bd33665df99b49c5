import { beforeAll, expect, it } from 'vitest';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { MovedTime } from './moved-time.ts';
import type { Answered } from './refusal.ts';
import { Renewed } from './renewed.ts';
import { handshakesOf, shownIn } from './shown-certificates.ts';
import { codesOf, describeWorld, stepsOf } from './world.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** The number of simulated days. The default covers two renewals of the arbiter's certificate, and four of the nodes'. */
const DAYS = Number(process.env['UMPIRE_YEARS_DAYS'] ?? 45);
/** The arbiter's certificate lives longer, because renewing it restarts qnetd, which takes real time. */
const LIFE_MS = { client: 14 * DAY_MS, server: 42 * DAY_MS };
/** Not whole days, so that each half of the day has its turn, and less than the nodes' renewal window of 112 hours. */
const STEP_MS = 84 * HOUR_MS;
const JUMPS_PER_LINE = 50;
const RENEWED_WITHIN_MS = 180_000;
const BETWEEN_LOOKS_MS = 120_000;
const THOROUGH = { tags: ['thorough'] };
const NAMES = ['duo'];
const QNETD_PID = 'systemctl show -p MainPID --value corosync-qnetd';
const DEVICE_PID = 'systemctl show -p MainPID -p NRestarts --value corosync-qdevice';

interface RenewalView {
  readonly subject: { readonly kind: 'cluster' | 'arbiter'; readonly id: string };
  readonly state: string;
}

const time = new MovedTime();
const options = { main: new URL('./timely-service.ts', import.meta.url).pathname, listener: time.listener };

describeWorld('As time passes, 14-day node certificates and a 42-day arbiter certificate', options, (world) => {
  const ids: string[] = [];
  const nodes = () => NAMES.flatMap((name) => world().lab.cluster(name).nodes);
  const renewals = async (query = ''): Promise<readonly RenewalView[]> =>
    (await world().client.get<{ items: RenewalView[] }>(`/v1/renewals${query}`)).items;

  /** Jumps, and waits until everything due by then is done. */
  const forward = async (ms: number): Promise<void> => {
    const { lab, service } = world();
    await time.forward(lab, service, ms);
    const allRest = async () => (await renewals()).every(({ state }) => state === 'resting');
    await until('all that is due is renewed', allRest, { withinMs: RENEWED_WITHIN_MS, everyMs: 500 });
  };

  const everyNode = (verdict: unknown) => Object.fromEntries(nodes().map(({ name }) => [name, verdict]));
  const devices = () => Promise.all(nodes().map(async (node) => (await node.run(DEVICE_PID)).stdout));

  beforeAll(async () => {
    const { client, inventory, lab, service } = world();
    for (const [kind, lifeMs] of Object.entries(LIFE_MS))
      await client.require('PUT', `/v1/renewal-policies/${kind}`, { validityMinutes: lifeMs / 60_000 });
    await time.takeOver(lab, service);
    const prepared = await inventory.prepareArbiter();
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    for (const name of NAMES) {
      const id = await inventory.register(name);
      const job = await inventory.onboard(id);
      expect(job.state, stepsOf(job)).toBe('done');
      ids.push(id);
    }
  });

  it('are renewed unasked and in time, also after the clock of the service was ahead (invariants 17, 19)', async () => {
    const { lab, service } = world();
    const before = await shownIn(lab, NAMES);
    // The renewal is due by this clock. It is refused, and the next attempt is planned for three days after it is really due.
    await time.setServiceAhead(service, 13 * DAY_MS);
    await expect.poll(() => renewals()).toContainEqual(expect.objectContaining({ waitsFor: 'back_off' }));
    expect(await shownIn(lab, NAMES)).toEqual(before);
    await time.setServiceAhead(service, 0);
    await expect.poll(() => service.log).toContain('planned work was moved back');

    const renewed = new Renewed(before);
    await forward(10 * DAY_MS);
    renewed.note(await shownIn(lab, NAMES), time.now());
    for (const { name } of nodes()) expect(renewed.timesOf(name), name).toBe(1);
    expect(await handshakesOf(lab, NAMES)).toEqual(everyNode('accepted'));
  });

  it(
    'expire if not renewed, and the running qnetd refuses them until they are (invariants 17, 29)',
    THOROUGH,
    async () => {
      const { client, inventory, lab, service } = world();
      const qnetd = (await lab.arbiter.run(QNETD_PID)).stdout;
      const shown = await shownIn(lab, NAMES);
      const clients = shown.filter(({ host }) => host !== lab.arbiter.name);
      const endsLast = Math.max(...clients.map(({ endsAt }) => endsAt));
      expect(await handshakesOf(lab, NAMES)).toEqual(everyNode('accepted'));

      await client.post('/v1/freeze', { reason: 'a test lets certificates end' });
      await time.forward(lab, service, endsLast + HOUR_MS - time.now());
      expect(await shownIn(lab, NAMES)).toEqual(shown);
      expect(await handshakesOf(lab, NAMES)).toEqual(
        everyNode(expect.stringMatching(/^closed[^]*SSL_ERROR_EXPIRED_CERT_ALERT/)),
      );
      expect((await lab.arbiter.run(QNETD_PID)).stdout).toBe(qnetd);
      // A restart would end these connections for good, so qnetd must not be restarted now.
      const { body } = await client.ask<Answered>('POST', '/v1/jobs', {
        kind: 'rotate',
        arbiterId: inventory.arbiterId,
        dryRun: true,
      });
      expect(codesOf(body.findings).filter((code) => code === 'client_certificate_ended')).toHaveLength(NAMES.length);
      expect(body.allowed).toBe(false);
      const latent = await renewals('?reason=latent_expiry');
      expect(latent.map(({ subject }) => subject.id).toSorted()).toEqual(ids.toSorted());

      const { headers } = await client.ask('GET', '/v1/freeze');
      await client.ask('DELETE', '/v1/freeze', undefined, { 'if-match': headers.get('etag') ?? '' });
      await forward(0);
      expect(await handshakesOf(lab, NAMES)).toEqual(everyNode('accepted'));
    },
  );

  it(
    `are all renewed in time for ${DAYS} days, and none is presented after it expires; then qnetd is restarted, and every cluster returns (invariant 17)`,
    { ...THOROUGH, timeout: 600_000 + DAYS * 4_000 },
    async () => {
      const { client, lab } = world();
      const begun = performance.now();
      const from = new Date(time.now()).toISOString();
      const qnetd = async () => (await lab.arbiter.run(QNETD_PID)).stdout;
      const renewed = new Renewed(await shownIn(lab, NAMES));
      const end = time.now() + DAYS * DAY_MS;
      let jumps = 0;
      while (time.now() < end) {
        const before = time.now();
        const qnetdBefore = await qnetd();
        const devicesBefore = await devices();
        await forward(STEP_MS);
        // Devices are replaced only around a restart of qnetd. Otherwise the same processes present the renewed certificates.
        if ((await qnetd()) === qnetdBefore) expect(await devices()).toEqual(devicesBefore);
        jumps += 1;
        renewed.note(await shownIn(lab, NAMES), before + STEP_MS);
        // At the end of the elapsed period, including the seconds of real time.
        expect(renewed.endedBy(time.now())).toEqual([]);
        expect(await handshakesOf(lab, NAMES)).toEqual(everyNode('accepted'));
        if (jumps % JUMPS_PER_LINE === 0) process.stdout.write(`${new Date(time.now()).toISOString().slice(0, 10)}\n`);
      }
      for (const { name } of [lab.arbiter, ...nodes()]) {
        const lifeMs = name === lab.arbiter.name ? LIFE_MS.server : LIFE_MS.client;
        expect(renewed.timesOf(name), name).toBeGreaterThanOrEqual(Math.floor((DAYS * DAY_MS) / lifeMs));
        // The window is a third of the lifetime. Nothing is checked during a jump, so a renewal may start late by a whole jump plus
        // the real time since the previous check.
        expect(renewed.leastLeftMs(name), name).toBeGreaterThanOrEqual(lifeMs / 3 - STEP_MS - BETWEEN_LOOKS_MS);
      }

      const { items: jobs } = await client.get<{ items: JobView[] }>('/v1/jobs?limit=500');
      expect(jobs.filter(({ state }) => state !== 'done').map(stepsOf)).toEqual([]);
      const asked = await client.get<{ items: { data: { reason: string } }[] }>(
        `/v1/audit/events?kind=rotation.asked&limit=500&from=${from}`,
      );
      expect(new Set(asked.items.map(({ data }) => data.reason))).toEqual(new Set(['renewal_due']));

      await lab.arbiter.run(`systemctl restart corosync-qnetd; ${QNETD_PID} >/run/umpire/qnetd`);
      for (const clusterId of ids) {
        const job = await client.run({ kind: 'verify', clusterId });
        expect(job.state, stepsOf(job)).toBe('done');
      }
      const seconds = Math.round((performance.now() - begun) / 1000);
      process.stdout.write(
        `${DAYS} days in ${jumps} jumps and ${seconds} s: ${renewed.spoken()}; ${asked.items.length} rotations\n`,
      );
    },
  );
});
