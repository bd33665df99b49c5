import { afterEach, expect, it } from 'vitest';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { onEachDatabase } from '../each-database.ts';
import { epoch, startRenewalApp, type RenewalApp } from './renewal-app.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';

interface ShownCertificate {
  readonly purpose: string;
  readonly notBefore: string;
  readonly notAfter: string;
  readonly pem: string;
}

onEachDatabase('an issued certificate', (start) => {
  let app: JobsApp;
  afterEach(() => app.close());

  it('takes its validity from the customer’s policy, and everything else from its profile (invariant 16)', async () => {
    app = await startJobsApp({ start });
    const policy = { validityMinutes: 14 * 24 * 60 };
    await app.admin.put(`/v1/renewal-policies/client?customerId=${app.customerId}`).send(policy).expect(200);
    expect((await app.ended(await app.onboard())).state).toBe('done');
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/certificates`).expect(200);
    const certificates = (body as { items: ShownCertificate[] }).items;
    expect(certificates).toHaveLength(2);
    for (const { notBefore, notAfter, purpose, pem } of certificates) {
      expect(purpose).toBe('client');
      expect(epoch(notAfter) + 1_000 - epoch(notBefore)).toBe(14 * DAY_MS);
      expect(pem).toContain('BEGIN CERTIFICATE');
    }
  });

  it('is replaced within a day if the policy is shortened', async () => {
    const renewing: RenewalApp = await startRenewalApp(start);
    app = renewing;
    renewing.holdVote();
    await renewing.pass();
    expect(await renewing.renewal()).toMatchObject({ state: 'resting' });
    renewing.clock.advance(DAY_MS);
    renewing.rotations = 'change-nothing';
    const policy = { validityMinutes: 90 * 24 * 60 };
    await app.admin.put(`/v1/renewal-policies/client?customerId=${app.customerId}`).send(policy).expect(200);
    await renewing.pass();
    renewing.clock.advance(DAY_MS);
    await renewing.pass();
    expect(await renewing.renewal()).toMatchObject({ reason: 'profile_changed' });
    const jobs = await renewing.jobs();
    expect(jobs).toHaveLength(1);
    await Promise.all(jobs.map(({ id }) => renewing.ended(id)));
    await app.admin.delete(`/v1/renewal-policies/client?customerId=${app.customerId}`).set('If-Match', '*').expect(204);
    await renewing.pass();
    expect(await renewing.renewal()).toMatchObject({ state: 'resting', reason: 'renewal_due', failures: 0 });
  });
});
