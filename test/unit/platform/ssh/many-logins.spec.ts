import { once } from 'node:events';
import { connect } from 'node:net';
import { describe, expect, it } from 'vitest';
import { LoginLines, Ssh2Connector } from '../../../../src/platform/ssh/ssh2-connector.ts';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import { failing, standingClock } from './recording.ts';
import { LOOPBACK, Sshd } from './sshd.ts';

const ssh = new Ssh2Connector(standingClock);
const DEADLINE = { deadlineMs: 30_000 };
const HOST = { address: LOOPBACK, port: 22 };
const forever = (): Promise<never> => new Promise(() => undefined);

describe('many logins to one host', { tags: 'sshd' }, () => {
  it('all succeed with the default limits of sshd', async () => {
    await using sshd = await Sshd.start();
    const connections = await Promise.all(Array.from({ length: 30 }, () => ssh.connect(sshd.target, DEADLINE)));
    expect(connections.filter(({ isOpen }) => isOpen)).toHaveLength(30);
    await Promise.all(connections.map((connection) => connection.close()));
  });

  it('say so when sshd turns them away', async () => {
    await using sshd = await Sshd.start(['ed25519'], ['MaxStartups 1']);
    const idle = connect(sshd.target.port, LOOPBACK);
    await once(idle, 'data');
    expect((await failing(ssh.connect(sshd.target, DEADLINE))).code).toBe('ssh_turned_away');
    idle.destroy();
  });

  it('fail together with the first if the host does not answer (invariant 28)', async () => {
    const lines = new LoginLines();
    let dialled = 0;
    const dial = (): Promise<never> => {
      dialled += 1;
      return Promise.reject(new SshFailure('ssh_connect_timeout', LOOPBACK));
    };
    const all = await Promise.all(Array.from({ length: 50 }, () => failing(lines.inTurn(HOST, undefined, dial))));
    expect(new Set(all.map(({ code }) => code))).toEqual(new Set(['ssh_connect_timeout']));
    expect(dialled).toBe(4);
    expect(await lines.inTurn(HOST, undefined, () => Promise.resolve('in'))).toBe('in');
  });

  it('hold up no other host, and can be stopped while they wait (invariant 29)', async () => {
    const lines = new LoginLines();
    for (let count = 0; count < 4; count += 1) void lines.inTurn(HOST, undefined, forever);
    const stop = new AbortController();
    const waiting = failing(lines.inTurn(HOST, stop.signal, forever));
    expect(await lines.inTurn({ ...HOST, port: 23 }, undefined, () => Promise.resolve('in'))).toBe('in');
    stop.abort();
    expect((await waiting).code).toBe('ssh_aborted');
  });
});
