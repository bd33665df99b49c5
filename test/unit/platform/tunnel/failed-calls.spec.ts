import { connect } from 'node:net';
import { describe, expect, it, vi } from 'vitest';
import { generateSshKey } from '../../../../src/platform/crypto/ssh-keys.ts';
import { FailedCalls } from '../../../../src/platform/tunnel/live-tunnels.ts';
import {
  callIn,
  HOST,
  logIn,
  NO_ABORT,
  otherProcess,
  serveProcesses,
  startServer,
  type TestServer,
} from './callers.ts';

const loseTunnel = async (test: TestServer): Promise<void> => {
  (await callIn(test)).end();
  await expect.poll(() => test.server.live.stateOf('one')).toBe('absent');
};

describe('why a tunnel stays absent', () => {
  it('is an unknown key if its address calls with one, also for another process', async () => {
    await using test = await startServer();
    await loseTunnel(test);
    await expect(test.server.open('one', NO_ABORT)).rejects.toMatchObject({ code: 'tunnel_absent', calls: null });
    await expect(logIn(test.port, 'node', await generateSshKey(''))).rejects.toThrow(/authentication/);
    await using processes = await serveProcesses(test);
    await using client = otherProcess(processes.port, () => test.key);
    for (const hub of [test.server, client])
      await expect(hub.open('one', NO_ABORT)).rejects.toMatchObject({ code: 'tunnel_absent', calls: 'unknown-key' });
    await expect(client.open('two', NO_ABORT)).rejects.toMatchObject({ calls: null });
  });

  it('is a stall if nothing follows the greeting', async () => {
    await using test = await startServer({ stallMs: 1 });
    await loseTunnel(test);
    using record = vi.spyOn(test.server.live.failedCalls, 'record');
    const socket = connect({ host: HOST, port: test.port }).on('error', () => undefined);
    socket.write('SSH-2.0-OpenSSH_9.2p1\r\n');
    await expect.poll(() => record.mock.calls).toEqual([[HOST, 'stalls']]);
    expect(test.server.live.callFailureOf('one')).toBe('stalls');
    socket.destroy();
  });

  it('is unknown if the calls come from elsewhere, began before the loss, or have ended', () => {
    using now = vi.spyOn(performance, 'now').mockReturnValue(0);
    const calls = new FailedCalls();
    calls.record('site', 'unknown-key', 'left over');
    const lostAt = 600_000;
    now.mockReturnValue(lostAt + 5_000);
    calls.record('site', 'unknown-key', 'left over');
    calls.record('elsewhere', 'unknown-key', 'new');
    expect(calls.since('site', lostAt)).toBeNull();
    calls.record('site', 'unknown-key', 'new');
    expect(calls.since('site', lostAt)).toBe('unknown-key');
    now.mockReturnValue(lostAt + 100_000);
    expect(calls.since('site', lostAt)).toBeNull();
  });
});
