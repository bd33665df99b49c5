import { describe, expect, it } from 'vitest';
import { Secret } from '../../../../src/platform/crypto/secret.ts';
import { command } from '../../../../src/platform/ssh/command.ts';
import { PacedSsh } from '../../../../src/platform/ssh/paced-ssh.ts';
import { DIRECT, type Route } from '../../../../src/platform/ssh/route.ts';
import { SshFailure, type SshFailureCode } from '../../../../src/platform/ssh/ssh-failure.ts';
import { Ssh2Connector } from '../../../../src/platform/ssh/ssh2-connector.ts';
import type { SshTarget } from '../../../../src/platform/ssh/ssh.ts';
import { HostileServer } from './hostile-server.ts';
import { failing, recorder, standingClock } from './recording.ts';

const DEADLINE = { deadlineMs: 30_000 };

/** A server behind a firewall that lets `limit` connections through, until somebody has waited. */
const limited = async (limit: number, code: SshFailureCode, { isLifted = true } = {}) => {
  const server = await HostileServer.start({ onCommand: (channel) => (channel.exit(0), channel.end()) });
  const seen = { dialled: 0, recent: 0, waits: [] as number[] };
  const route: Route = {
    id: 'limited',
    open: (address, port, signal) => {
      seen.dialled += 1;
      seen.recent += 1;
      return seen.recent > limit ? Promise.reject(new SshFailure(code, address)) : DIRECT.open(address, port, signal);
    },
  };
  const ssh = new PacedSsh(new Ssh2Connector(standingClock), (ms, signal) => {
    seen.waits.push(ms);
    if (isLifted) seen.recent = 0;
    return signal?.aborted ? Promise.reject(new Error('aborted')) : Promise.resolve();
  });
  const target: SshTarget = { ...server.target, route };
  const logIn = async (times: number): Promise<void> => {
    for (let count = 0; count < times; count += 1) await (await ssh.connect(target, DEADLINE)).close();
  };
  const dispose = async (): Promise<void> => {
    await ssh[Symbol.asyncDispose]();
    await server[Symbol.asyncDispose]();
  };
  return { server, ssh, seen, target, logIn, [Symbol.asyncDispose]: dispose };
};

describe('a host that limits the rate of connections', () => {
  it.each([
    [5, 'ssh_connection_refused', 31_000],
    [2, 'ssh_connect_timeout', 61_000],
  ] as const)('to %i with %s is waited for once, and its logins are then used again', async (limit, code, ms) => {
    await using host = await limited(limit, code);
    await host.logIn(12);
    expect(host.seen).toMatchObject({ waits: [ms], dialled: limit + 2 });
  });

  it('gives a login only to a caller with the same key, who sees only its own commands', async () => {
    await using host = await limited(2, 'ssh_connection_refused');
    await host.logIn(3);
    const first = recorder();
    const second = recorder();
    for (const { onCommand } of [first, second]) {
      const connection = await host.ssh.connect(host.target, { ...DEADLINE, onCommand });
      await connection.run(command('id'), { timeoutMs: 30_000 });
      await connection.close();
      expect((await failing(connection.run(command('id'), { timeoutMs: 30_000 }))).code).toBe('ssh_connection_lost');
    }
    expect([first, second].map(({ records }) => records.map(({ shown }) => shown))).toEqual([['id'], ['id']]);
    const other = { ...host.target, privateKey: new Secret('no key') };
    expect((await failing(host.ssh.connect(other, DEADLINE))).code).toBe('ssh_authentication_failed');
  });

  it('gets a new login on request, and its older ones are never used again', async () => {
    await using host = await limited(2, 'ssh_connection_refused');
    await host.logIn(3);
    const before = host.seen.dialled;
    await using _new = await host.ssh.connect(host.target, { ...DEADLINE, isNewLogin: true });
    host.seen.recent = 0;
    await host.logIn(1);
    expect(host.seen.dialled).toBe(before + 2);
  });

  it('is waited for although a new login is asked for, because the older ones show that it is up', async () => {
    await using host = await limited(2, 'ssh_connect_timeout');
    await host.logIn(2);
    await using _new = await host.ssh.connect(host.target, { ...DEADLINE, isNewLogin: true });
    expect(host.seen.waits).toEqual([61_000]);
  });

  it('keeps its spare logins when a new login with another key is refused', async () => {
    await using host = await limited(2, 'ssh_connection_refused');
    await host.logIn(3);
    const other = { ...host.target, privateKey: new Secret('no key') };
    await failing(host.ssh.connect(other, { ...DEADLINE, isNewLogin: true }));
    const before = host.seen.dialled;
    await host.logIn(1);
    expect(host.seen.dialled).toBe(before);
  });

  it('is named as one if it goes on refusing, and is not waited for again', async () => {
    await using host = await limited(3, 'ssh_connection_refused', { isLifted: false });
    const { failure } = await failing(host.logIn(4));
    expect(failure.finding.message).toMatch(/just answered 3 connections.*fail2ban/);
    const { address, port, route } = host.target;
    expect((await failing(host.ssh.readHostKey(address, port, { ...DEADLINE, route }))).code).toBe(failure.code);
    expect(host.seen.waits).toEqual([31_000]);
  });

  it('is not confused with one that is down', async () => {
    await using host = await limited(5, 'ssh_connection_refused');
    await host.logIn(5);
    await host.server[Symbol.asyncDispose]();
    expect((await failing(host.logIn(1))).code).toBe('ssh_connection_refused');
    expect(host.seen.waits).toEqual([]);
  });

  it('by MaxStartups is tried again after a moment, a few times', async () => {
    await using host = await limited(0, 'ssh_turned_away');
    expect((await failing(host.logIn(1))).code).toBe('ssh_turned_away');
    expect(host.seen.waits).toEqual([500, 1_000, 2_000, 4_000]);
  });
});

it('a host without a limit gets a new login each time', async () => {
  await using host = await limited(100, 'ssh_connection_refused');
  await host.logIn(6);
  expect(host.seen).toMatchObject({ waits: [], dialled: 6 });
});
