import { describe, expect, it } from 'vitest';
import { STOCK_INSTANCE } from '../../../src/corosync/qnetd/instance-place.ts';
import type { Trial } from '../../../src/corosync/qnetd/trial.ts';
import type { HostStepWork } from '../../../src/changes/engine/step.ts';
import { proveAcceptance } from '../../../src/changes/steps/certificates/try-certificate.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';

type Work = HostStepWork<{ address: string; port: number; clusterName: string }, Trial>;

/** Undoes the proof on a node whose attempts have these outcomes, in order. @returns the number of attempts */
const undo = async (before: Trial | null, ...printed: readonly (string | Error)[]): Promise<number> => {
  let tries = 0;
  const wait = (): Promise<string> => {
    const next = printed[tries] ?? '';
    tries += 1;
    return typeof next === 'string' ? Promise.resolve(next) : Promise.reject(next);
  };
  const work = {
    subject: '10.77.1.1',
    input: { address: '10.77.0.2', port: 5403, clusterName: 'duo' },
    output: before,
    qnetd: STOCK_INSTANCE,
    host: () => ({ wait }),
    signal: new AbortController().signal,
  };
  await proveAcceptance.declaration.undo?.(work as unknown as Work, {});
  return tries;
};

const ACCEPTED: Trial = { verdict: 'accepted' };
const DISTRUSTED = 'closed\nSSL_ERROR_BAD_CERT_ALERT\n';
const LISTED = 'closed\nSSL_ERROR_REVOKED_CERT_ALERT\n';

describe('a certificate that was accepted before, and is trusted again', () => {
  it('is accepted again', async () => {
    expect(await undo(ACCEPTED, 'accepted\n')).toBe(1);
  });

  it('or the undo fails, and says which qnetd to restart', async () => {
    await expect(undo(ACCEPTED, DISTRUSTED)).rejects.toMatchObject({
      finding: {
        code: 'certificate_still_refused',
        subject: '10.77.1.1',
        message: expect.stringContaining('"systemctl restart corosync-qnetd.service" on 10.77.0.2'),
      },
    });
  });

  it('is waited for while qnetd still uses a withdrawn list', async () => {
    expect(await undo(ACCEPTED, LISTED, LISTED, 'accepted\n')).toBe(3);
  });

  it('is left unproven if the test does not finish or the node is offline', async () => {
    expect(await undo(ACCEPTED, 'failed\nno connection to 10.77.0.2:5403\n')).toBe(1);
    expect(await undo(ACCEPTED, new SshFailure('ssh_connect_timeout', '10.77.1.1' as never))).toBe(1);
  });
});

it('a certificate that was not accepted before need not be accepted after an undo', async () => {
  expect(await undo(null)).toBe(0);
  expect(await undo({ verdict: 'refused', alert: 'SSL_ERROR_EXPIRED_CERT_ALERT' })).toBe(0);
});
