import { X509Certificate } from 'node:crypto';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Certificate, CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { DAY_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { EvaluateVotes } from '../../../src/votes/evaluate/evaluate-votes.ts';
import { onEachDatabase } from '../each-database.ts';
import { ARBITER_ADDRESS } from '../fake-cluster.ts';
import { eventually, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { ABSENT, found, handsOn, type ShownAlert } from './alerts-app.ts';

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

  const revoke = async (revocationReason: 'superseded' | 'keyCompromise'): Promise<Certificate> => {
    const certificate = await app.database.read.manager.findOneByOrFail(Certificate, { purpose: 'client' });
    const revoked = { state: 'revoked', revokedAt: app.clock.now(), revocationReason } as const;
    await app.database.write((tx) => tx.manager.update(Certificate, { id: certificate.id }, revoked));
    return certificate;
  };
  const rulesAfter = async (ms: number): Promise<string[]> => {
    app.clock.advance(ms);
    await app.tick('evaluate-alerts', 'update-incidents');
    return ((await app.admin.get('/v1/alerts').expect(200)).body.items as ShownAlert[]).map(({ rule }) => rule);
  };
  /** The next check of certificates comes a minute later. */
  const beforeCheck = async (): Promise<void> => {
    await rulesAfter(5 * MINUTE_MS);
    app.clock.advance(4 * MINUTE_MS);
  };

  it('is opened by the first check after its key was compromised', async () => {
    await beforeCheck();
    await revoke('keyCompromise');
    expect(await rulesAfter(MINUTE_MS)).toContain('certificate_expired');
  });

  it('is opened for a superseded certificate only if that is not replaced in time', async () => {
    await beforeCheck();
    await revoke('superseded');
    expect(await rulesAfter(MINUTE_MS)).not.toContain('certificate_expired');
    expect(await rulesAfter(5 * MINUTE_MS)).toContain('certificate_expired');
  });

  it.each([
    ['superseded', [], false],
    ['superseded', found('qnetd_down'), true],
    ['keyCompromise', [], true],
  ] as const)('is about the vote if the node was cut off as %s, besides %j', async (reason, others, isAtOnce) => {
    const { nodeId } = await revoke(reason);
    const { address } = await app.database.read.manager.findOneByOrFail(Node, { id: nodeId ?? '' });
    const own = found('device_not_connected', 'client_absent').map((one) => ({ ...one, subject: address }));
    const findings = [...found('one_failure_from_loss'), ...own, ...others];
    await handsOn(app, { ...app, instanceId: '' }).vote({ ...ABSENT, findings });
    expect((await rulesAfter(3_000)).includes('vote_absent')).toBe(isAtOnce);
    expect(await rulesAfter(5 * MINUTE_MS)).toContain('vote_absent');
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
