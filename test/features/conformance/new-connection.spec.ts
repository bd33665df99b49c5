import { describe, expect, it } from 'vitest';
import { forEachTest } from '../../runner/set-up.ts';
import { addressOf, ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { startConformanceApp } from './conformance-app.ts';

const app = forEachTest(() => startConformanceApp());
const SECOND = addressOf(2);
const DROPPED = `failed\nno connection to ${ARBITER_ADDRESS}:5403: Connection timed out\n`;

const checkedWith = async (printed: string) => {
  app.hosts.before('try-certificate.sh', () => told(printed), SECOND);
  return (await app.checkNow('clusters')).checks.filter(({ code }) => code === 'can_reconnect');
};

describe('the check of a new connection (invariant 52)', () => {
  it.each([DROPPED, 'failed\nno answer within 10 seconds\n'])('fails on a voting node after %j', async (printed) => {
    const failed = { result: 'failed', mend: expect.stringContaining('port 5403') };
    expect(await checkedWith(printed)).toMatchObject([{ result: 'met' }, failed]);
  });

  it('leaves a missing vote to its own alert', async () => {
    app.hosts.cluster.node(SECOND).runsDevice = false;
    expect(await checkedWith(DROPPED)).toMatchObject([{ result: 'met' }, { result: 'unknown' }]);
  });

  it('leaves certificates to their own checks, and costs each node one handshake', async () => {
    app.hosts.calls.length = 0;
    expect(await checkedWith('closed\nSSL_ERROR_EXPIRED_CERT_ALERT\n')).toMatchObject(Array(2).fill({ result: 'met' }));
    expect(app.hosts.calls.filter(({ script }) => script === 'try-certificate.sh')).toHaveLength(2);
  });
});
