import { expect, it } from 'vitest';
import { Certificate } from '../../../../src/certificates/certificate.entity.ts';
import { QnetdInstance } from '../../../../src/inventory/arbiters/arbiter.entity.ts';
import { DAY_MS, HOUR_MS, iso, plus } from '../../../../src/kernel/time.ts';
import { Renewal } from '../../../../src/renewal/renewal.entity.ts';
import { forAllTests, forEachTest } from '../../../runner/set-up.ts';
import { AT_RISK, found, HEALTHY, LOST, startAlertsApp } from '../../alerts/alerts-app.ts';
import type { Agent } from '../../app.ts';
import { created, startJobsApp } from '../../changes/jobs-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { putInstanceState } from '../../vote-rows.ts';

/** Each series of a metric, without its name. */
const seriesOf = async (agent: Agent, name: string): Promise<string[]> => {
  const { text } = await agent.get('/metrics').expect(200);
  expect(text).toMatch(/^umpire_fleet_read 1$/m);
  return text.split('\n').flatMap((line) => (line.startsWith(`${name}{`) ? line.slice(name.length) : []));
};

onEachDatabase('the metrics about maintenance and incidents', (start) => {
  const app = forEachTest(() => startAlertsApp(start));
  const series = (name: string, agent = app.admin) => seriesOf(agent, name);
  const cluster = (): string => `customer="Bakery",cluster="duo",arbiter="north",cluster_id="${app.clusterId}"`;
  const announce = (subject: object) => {
    const period = { from: iso(app.clock.now()), to: iso(plus(app.clock.now(), HOUR_MS)) };
    return created(app.admin, '/v1/maintenance-windows', { ...subject, ...period, reason: 'Reboot' });
  };

  it('show an open window, and a fault only if it was announced and is no lost quorum', async () => {
    await app.vote(AT_RISK);
    expect(await series('umpire_maintenance')).toEqual([]);
    app.clock.advance(1_000);
    await announce({ customerId: app.customerId });
    expect(await series('umpire_maintenance')).toEqual([`{${cluster()}} 1`]);
    for (const vote of [AT_RISK, LOST, HEALTHY]) {
      await app.vote(vote);
      expect(await series('umpire_fault_announced'), vote.state).toEqual([]);
    }
    await app.vote(AT_RISK);
    expect(await series('umpire_fault_announced')).toEqual([`{${cluster()}} 1`]);
    app.clock.advance(HOUR_MS);
    expect([await series('umpire_maintenance'), await series('umpire_fault_announced')]).toEqual([[], []]);
  });

  it('show a lost quorum as announced if the whole cluster was to stop', async () => {
    await announce({ clusterId: app.clusterId, stopsCluster: true });
    await app.vote(LOST);
    expect(await series('umpire_fault_announced')).toEqual([`{${cluster()}} 1`]);
  });

  it('show the window of an arbiter on its qnetd, with the customer whose own it is', async () => {
    const { instanceId, arbiterId, customerId } = app;
    await app.database.write((tx) =>
      tx.manager.update(QnetdInstance, { id: instanceId }, { customerId, name: '5410' }),
    );
    await announce({ arbiterId });
    await putInstanceState(app, { instanceId, arbiterId }, 'unreachable', { findings: found('ssh_connect_timeout') });
    const qnetd = '{customer="Bakery",arbiter="north",qnetd="5410"} 1';
    expect(await series('umpire_qnetd_info')).toEqual([qnetd]);
    expect(await series('umpire_maintenance')).toEqual([qnetd, `{${cluster()}} 1`]);
    expect(await series('umpire_fault_announced')).toEqual([qnetd]);
  });

  it('follow an incident, which only its own customer sees', async () => {
    const open = async (agent = app.admin) => series('umpire_incidents_open', agent);
    await app.vote(AT_RISK);
    await app.pass(301);
    await app.pass(600);
    await app.pass(600);
    const [{ id, severity, diagnosis }] = (await app.admin.get('/v1/incidents?state=open').expect(200)).body.items;
    const inState = (state: string) => [
      `{${cluster()},cause="${diagnosis.cause}",severity="${severity}",state="${state}"} 1`,
    ];
    expect(await open()).toEqual(inState('reported'));

    const own = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
    const other = await app.tokenFor({ scopes: ['read'], customerId: await app.customer('Other') });
    expect(await open(own.agent)).toEqual(inState('reported').map((line) => line.replace('arbiter="north",', '')));
    expect(await open(other.agent)).toEqual([]);

    const mutedUntil = iso(plus(app.clock.now(), DAY_MS));
    await app.admin.patch(`/v1/incidents/${id}`).set('If-Match', '*').send({ mutedUntil }).expect(200);
    expect(await open()).toEqual(inState('muted'));
    await app.vote(HEALTHY);
    await app.pass(30);
    expect(await open()).toEqual(inState('cleared'));
    for (const seconds of [600, 600]) await app.pass(seconds);
    expect(await open()).toEqual([]);
  });
});

onEachDatabase('the metrics about renewals', (start) => {
  const app = forAllTests(async () => {
    const started = await startJobsApp({ start });
    await started.ended(await started.onboard());
    return started;
  });
  const overdueDaysBeforeEnd = async (): Promise<number> => {
    const [line = ''] = (await seriesOf(app.admin, 'umpire_certificate_overdue_timestamp_seconds')).filter((one) =>
      one.includes(`cluster_id="${app.clusterId}",purpose="client"`),
    );
    const installed = await app.database.read.manager.findBy(Certificate, { purpose: 'client', state: 'installed' });
    const end = Math.min(...installed.map(({ notAfter }) => notAfter ?? 0));
    return (end - Number(line.split(' ').at(-1)) * 1_000) / DAY_MS;
  };

  it('follow the lifetime of a certificate, and then its renewal window', async () => {
    expect(await overdueDaysBeforeEnd()).toBe(30);
    const twoWeeks = { notBefore: app.clock.now(), notAfter: plus(app.clock.now(), 14 * DAY_MS) };
    await app.database.write((tx) => tx.manager.update(Certificate, { clusterId: app.clusterId }, twoWeeks));
    expect(await overdueDaysBeforeEnd()).toBeCloseTo(14 / 3 / 4);
    const policy = { validityMinutes: 14 * 24 * 60, renewBeforeMinutes: 8 * 24 * 60 };
    await app.admin.put('/v1/renewal-policies/client').send(policy).expect(200);
    await app.tick('watch-renewals');
    expect(await overdueDaysBeforeEnd()).toBe(2);
  });

  it('count the failures in a row, with their customer', async () => {
    expect(await seriesOf(app.admin, 'umpire_renewal_failures')).toEqual([]);
    await app.database.write((tx) => tx.manager.update(Renewal, { id: app.clusterId }, { failures: 3 }));
    expect(await seriesOf(app.admin, 'umpire_renewal_failures')).toEqual([
      expect.stringMatching(/^\{customer="[^"]+",cluster="c1",arbiter="north",cluster_id="[\w-]+"\} 3$/),
    ]);
  });
});
