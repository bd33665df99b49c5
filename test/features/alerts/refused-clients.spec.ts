import { X509Certificate } from 'node:crypto';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import { Certificate, CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { DAY_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { EvaluateVotes } from '../../../src/votes/evaluate/evaluate-votes.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { ARBITER_ADDRESS, CLUSTER_NAME } from '../fake-cluster.ts';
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

  const nameOf = async ({ nodeId }: Certificate): Promise<string> => {
    const { name, address } = await app.database.read.manager.findOneByOrFail(Node, { id: nodeId ?? '' });
    return name ?? address;
  };
  const expectRevocationOf = async (certificate: Certificate): Promise<void> => {
    const { items } = (await app.admin.get('/v1/incidents?state=open').expect(200)).body;
    expect(items.map(({ diagnosis }: Incident) => diagnosis)).toContainEqual(
      expect.objectContaining({
        cause: 'certificate_refused',
        reason: 'certificate_revoked',
        what: `The certificate of ${await nameOf(certificate)} was revoked.`,
        next: expect.stringContaining('replace the certificates'),
      }),
    );
  };

  it('has an incident that names the node and the revocation, and warns before a reboot', async () => {
    const certificate = await revoke('keyCompromise');
    await findingsWhen((alerts) => alerts.length > 0);
    await rulesAfter(MINUTE_MS);
    await expectRevocationOf(certificate);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect((await user.run('maintenance', CLUSTER_NAME, '30m')).out).toMatch(/Warning: .* was revoked/);
  });

  it('makes a restart of the arbiter unsafe', async () => {
    const name = await nameOf(await revoke('keyCompromise'));
    const { body } = await app.admin.get(`/v1/arbiters/${app.arbiterId}/restart-impact`).expect(200);
    expect(body.verdict).toBe('unsafe');
    expect(body.instances[0].findings).toContainEqual(
      expect.objectContaining({
        code: 'restart_loses_vote',
        message: expect.stringMatching(`${name} .*was revoked.*umpire rotate`),
      }),
    );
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
    const certificate = await revoke(reason);
    const { address } = await app.database.read.manager.findOneByOrFail(Node, { id: certificate.nodeId ?? '' });
    const own = found('device_not_connected', 'client_absent').map((one) => ({ ...one, subject: address }));
    const findings = [...found('one_failure_from_loss'), ...own, ...others];
    await handsOn(app, { ...app, instanceId: '' }).vote({ ...ABSENT, findings });
    expect((await rulesAfter(3_000)).includes('vote_absent')).toBe(isAtOnce);
    expect(await rulesAfter(5 * MINUTE_MS)).toContain('vote_absent');
    await rulesAfter(MINUTE_MS);
    if (others.length === 0) await expectRevocationOf(certificate);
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
