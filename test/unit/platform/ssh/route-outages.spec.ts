import { describe, expect, it, vi } from 'vitest';
import type { Params } from '../../../../src/kernel/finding.ts';
import { PATIENCE_MS, RouteOutages } from '../../../../src/platform/ssh/route-outages.ts';
import { DIRECT } from '../../../../src/platform/ssh/route.ts';
import { SshFailure, type SshFailureCode } from '../../../../src/platform/ssh/ssh-failure.ts';
import { LOOPBACK } from './sshd.ts';

const HOST = { address: LOOPBACK, port: 22, route: { ...DIRECT, id: 'one', retryMs: 0 } };
const JOB = { isPatient: true };
const READING = { isPatient: false };

const failingOnce = (code: SshFailureCode = 'tunnel_absent', params: Params = {}) =>
  vi
    .fn<() => Promise<string>>()
    .mockRejectedValueOnce(new SshFailure(code, LOOPBACK, params))
    .mockResolvedValue('login');
const atJumpHost = (reason: string): Params => ({ jumpHost: 'bastion', reason, said: '' });

describe('a login over a route that has broken', () => {
  it.each<[SshFailureCode, Params]>([
    ['tunnel_absent', {}],
    ['tunnel_server_unreachable', {}],
    ['ssh_connect_timeout', {}],
    ['ssh_connection_lost', {}],
    ['jump_host_failed', atJumpHost('ssh_connection_refused')],
    ['jump_host_failed', atJumpHost('ssh_connect_timeout')],
  ])('is tried again by a job, and not by a reading: %s %o', async (code, params) => {
    expect(await new RouteOutages().logIn(HOST, JOB, failingOnce(code, params))).toBe('login');
    await expect(new RouteOutages().logIn(HOST, READING, failingOnce(code, params))).rejects.toThrow(code);
  });

  it.each<[SshFailureCode, Params]>([
    ['host_key_mismatch', {}],
    ['tunnel_contested', {}],
    ['ssh_unreachable', {}],
    ['jump_host_failed', atJumpHost('host_key_mismatch')],
    ['jump_host_failed', atJumpHost('ssh_authentication_failed')],
  ])('fails at once if waiting would not help: %s %o', async (code, params) => {
    await expect(new RouteOutages().logIn(HOST, JOB, failingOnce(code, params))).rejects.toThrow(code);
  });

  it('is not waited for on a direct connection', async () => {
    const login = new RouteOutages().logIn({ ...HOST, route: DIRECT }, JOB, failingOnce('ssh_connect_timeout'));
    await expect(login).rejects.toThrow('ssh_connect_timeout');
  });

  it('delays no job once it has failed for long, until it has worked again', async () => {
    const outages = new RouteOutages();
    await expect(outages.logIn(HOST, READING, failingOnce())).rejects.toThrow('tunnel_absent');
    using _later = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + PATIENCE_MS + 1);
    await expect(outages.logIn(HOST, JOB, failingOnce())).rejects.toThrow('tunnel_absent');
    expect(await outages.logIn({ ...HOST, route: { ...HOST.route, id: 'other' } }, JOB, failingOnce())).toBe('login');
    await outages.logIn(HOST, READING, () => Promise.resolve());
    expect(await outages.logIn(HOST, JOB, failingOnce())).toBe('login');
  });

  it('stops waiting when its job is stopped (invariant 29)', async () => {
    const login = new RouteOutages().logIn(HOST, { ...JOB, signal: AbortSignal.abort() }, failingOnce());
    await expect(login).rejects.toThrow('ssh_aborted');
  });
});
