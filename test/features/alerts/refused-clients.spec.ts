import { X509Certificate } from 'node:crypto';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Certificate, CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { DAY_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { EvaluateVotes } from '../../../src/votes/evaluate/evaluate-votes.ts';
import { onEachDatabase } from '../each-database.ts';
import { ARBITER_ADDRESS } from '../fake-cluster.ts';
import { eventually, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import type { ShownAlert } from './alerts-app.ts';

onEachDatabase('an alert about a connected node that qnetd will refuse', (start) => {
  let app: JobsApp;
  beforeEach(async () => {
    app = await startJobsApp({ start });
    expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
    // The test clock runs faster than the hosts are polled.
    vi.spyOn(get(EvaluateVotes), 'isFresh').mockReturnValue(true);
  });
  afterEach(() => app.close());

  const get = <T>(type: abstract new (...args: never[]) => T): T => app.umpire.app.get<T>(type, { strict: false });
  /** Waits for the alert and returns its findings. */
  const findingsWhen = async (isGood: (alerts: readonly ShownAlert[]) => boolean): Promise<string[]> => {
    const open = async () => {
      app.clock.advance(MINUTE_MS);
      await app.tick('evaluate-alerts', 'update-incidents');
      const { body } = await app.admin.get('/v1/alerts?rule=certificate_expired&state=open').expect(200);
      return body.items as ShownAlert[];
    };
    return (await eventually(open, isGood)).flatMap(({ findings }) => findings.map(({ code }) => code));
  };

  it('is opened when its certificate was revoked', async () => {
    const [certificate] = await app.database.read.manager.findBy(Certificate, { purpose: 'client' });
    const revoked = { state: 'revoked', revokedAt: app.clock.now(), revocationReason: 'unspecified' } as const;
    await app.database.write((tx) => tx.manager.update(Certificate, { id: certificate?.id ?? '' }, revoked));
    expect(await findingsWhen((alerts) => alerts.length > 0)).toEqual(['revoked_but_connected']);
  });

  it('is open while the arbiter’s database does not trust its CA', async () => {
    const { pem } = await app.database.read.manager.findOneByOrFail(CertificateAuthority, { generation: 1 });
    const standing = async (trust: string) => {
      const line = [Buffer.from('QNet CA').toString('base64'), trust, new X509Certificate(pem).raw.toString('base64')];
      app.hosts.cluster.databases.set(ARBITER_ADDRESS, `${line.join(' ')}\n`);
      app.clock.advance(DAY_MS);
      await app.tick('scan-certificates');
    };
    await standing('T,,');
    await standing(',,');
    expect(await findingsWhen((alerts) => alerts.length > 0)).toEqual(['ca_trust_taken', 'ca_trust_taken']);
    await standing('T,,');
    expect(await findingsWhen((alerts) => alerts.length === 0)).toEqual([]);
  });
});
