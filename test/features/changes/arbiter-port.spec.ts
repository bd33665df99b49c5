import { afterEach, describe, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { addressOf, ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { startJobsApp } from './jobs-app.ts';

const SECOND = addressOf(2);

const app = forAllTests(startJobsApp);
afterEach(() => ['try-port.sh', 'try-certificate.sh'].forEach((script) => app.hosts.leave(script)));

describe('a node that cannot reach the arbiter', () => {
  it.each([
    ['timeout 40000 40002', 'timed-out', 'timed out'],
    ['failed Connection refused', 'refused', 'was refused'],
    ['failed Network is unreachable', 'no-route', 'no route'],
    ['Welcome!\nunresolved', 'not-resolved', 'not resolved'],
  ])('is named in the plan of an onboarding if it says %j', async (printed, reason, words) => {
    app.hosts.before('try-port.sh', () => told(`${printed}\n`), SECOND);
    const request = { kind: 'onboard', clusterId: app.clusterId };
    const { body } = await app.admin.post('/v1/jobs').send({ ...request, dryRun: true });
    const params = { address: ARBITER_ADDRESS, port: 5403, reason };
    expect(body).toMatchObject({ allowed: false, steps: [] });
    expect(body.findings[0]).toMatchObject({ code: 'arbiter_port_closed', subject: SECOND, params });
    expect(body.findings[0].message).toMatch(new RegExp(`port 5403 of the arbiter \\(${ARBITER_ADDRESS}\\).*${words}`));
    await app.admin.post('/v1/jobs').send(request).expect(409);
    expect(app.hosts.changes).toEqual([]);
  });

  it.each(['onboard', 'reconcile'])('gets no loopback address from %s', async (kind) => {
    app.hosts.before('try-port.sh', () => told('loopback\n'));
    const { body } = await app.admin.post('/v1/jobs').send({ kind, clusterId: app.clusterId }).expect(409);
    expect(body.findings[0]).toMatchObject({ code: 'arbiter_address_loopback' });
    expect(app.hosts.changes).toEqual([]);
  });

  it.each([
    ['failed\nno connection to 10.77.0.2:5403: Connection timed out', 'arbiter_port_closed', 'timed out'],
    ['closed\nSSL_ERROR_UNKNOWN_CA_ALERT', 'handshake_failed', 'TLS'],
  ])('ends the job before corosync.conf is touched if it says %j only later', async (printed, code, words) => {
    app.hosts.before('try-certificate.sh', () => told(`${printed}\n`), SECOND);
    const job = await app.ended(await app.onboard());
    expect(job).toMatchObject({ state: 'undone', finding: { code, message: expect.stringContaining(words) } });
    expect(job.finding?.message).toContain(`port 5403 of the arbiter (${ARBITER_ADDRESS})`);
    expect(app.hosts.changes.filter(({ script }) => /config|reload|qdevice/.test(script))).toEqual([]);
  });
});
