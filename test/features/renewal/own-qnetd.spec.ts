import { expect, it } from 'vitest';
import { Certificate, CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { DAY_MS, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { created } from '../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { onEachDatabase } from '../each-database.ts';
import { startRenewalApp } from './renewal-app.ts';

const REFUSED = anyError('membership_differs', 'c1', 'A node is away.');
const HOURS = { timeZone: 'UTC', durationMinutes: 60, reason: 'As agreed' };

onEachDatabase('a customer’s own qnetd', (start) => {
  const app = forEachTest(() => startRenewalApp(start));

  /** The test clock is set to Sunday, 22 November 2026. @returns the qnetd's id */
  const ownQnetd = async (daysLeft: number): Promise<string> => {
    const { arbiterId, customerId, clock, database } = app;
    const { id: instanceId } = await takeOwnForPrepared(app, arbiterId, customerId);
    const shared = await database.read.manager.findOneByOrFail(CertificateAuthority, { generation: 1 });
    const ca = { ...shared, id: randomUUIDv7(), instanceId, sha256: 'another' };
    await database.write((tx) => tx.manager.insert(CertificateAuthority, ca));
    const [ofNode] = await app.certificates();
    const server = { id: randomUUIDv7(), caId: ca.id, serial: '05'.repeat(16), purpose: 'server' } as const;
    const owner = { customerId: null, clusterId: null, nodeId: arbiterId, subject: 'CN=Qnetd Server' };
    const ends = { notBefore: plus(clock.now(), -300 * DAY_MS), notAfter: plus(clock.now(), daysLeft * DAY_MS) };
    await database.write((tx) => tx.manager.insert(Certificate, { ...ofNode, ...server, ...owner, ...ends }));
    Object.assign(app, { rotations: REFUSED, about: 'arbiter' });
    return instanceId;
  };
  const schedule = (cron: string, subject: object) =>
    created(app.admin, '/v1/rotation-schedules', { ...HOURS, cron, ...subject });
  const listed = async (path: string) => (await app.admin.get(path).expect(200)).body.items;

  it('waits for the hours of that customer, else for those of its arbiter, but never for another customer’s', async () => {
    const { arbiterId, customerId } = app;
    await schedule('30 2 * * 2', { customerId: await app.customer('Another') });
    await schedule('30 2 * * 3', { arbiterId });
    const saturdays = await schedule('30 2 * * 6', { customerId });
    const id = await ownQnetd(60);
    await app.pass();
    expect(await app.renewal(id)).toMatchObject({ waitsFor: 'schedule', readyAt: '2026-11-28T02:30:00.000Z' });
    await app.admin.delete(`/v1/rotation-schedules/${saturdays}`).set('If-Match', '*').expect(204);
    await app.pass();
    expect(await app.renewal(id)).toMatchObject({ waitsFor: 'schedule', readyAt: '2026-11-25T02:30:00.000Z' });
    expect(await listed('/v1/audit/events?kind=rotation.asked')).toEqual([]);
  });

  it('is shown with that customer in the lists and in its alert', async () => {
    const { customerId, clusterId } = app;
    const { name: customerName } = (await app.admin.get(`/v1/customers/${customerId}`).expect(200)).body;
    const id = await ownQnetd(2);
    await app.pass();
    expect(await app.renewal(id)).toMatchObject({ customerId, customerName });
    expect(await listed(`/v1/renewals?customerId=${customerId}`)).toMatchObject([
      { id, customerName },
      { id: clusterId },
    ]);
    expect(await listed(`/v1/renewals?customerId=${await app.customer('Another')}`)).toEqual([]);
    expect(await listed('/v1/certificates?purpose=server')).toMatchObject([{ customerId, customerName }]);
    const ofCustomer = `/v1/certificates?customerId=${customerId}`;
    expect(await listed(ofCustomer)).toEqual(await listed('/v1/certificates'));
    expect(await listed(`${ofCustomer}&purpose=server`)).toHaveLength(1);
    expect(await listed(`${ofCustomer}&purpose=client`)).toHaveLength(2);
    app.clock.advance(10 * MINUTE_MS);
    await app.tick('evaluate-alerts');
    expect(JSON.stringify(await listed('/v1/alerts?rule=certificate_ends_soon'))).toContain(
      `(qnetd of ${customerName})`,
    );
  });
});
