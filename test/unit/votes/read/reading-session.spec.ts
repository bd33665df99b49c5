/** @module-tag sshd */
import { describe, expect, it } from 'vitest';
import type { HostRef } from '../../../../src/inventory/hosts/reach-hosts.ts';
import { HostConnections } from '../../../../src/platform/ssh/host-connections.ts';
import { PacedSsh } from '../../../../src/platform/ssh/paced-ssh.ts';
import { DIRECT, type Route } from '../../../../src/platform/ssh/route.ts';
import type { Script } from '../../../../src/platform/ssh/script.ts';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import { Ssh2Connector } from '../../../../src/platform/ssh/ssh2-connector.ts';
import { ReadingSession } from '../../../../src/votes/read/reading-sessions.ts';
import { failing, standingClock } from '../../platform/ssh/recording.ts';
import { Sshd } from '../../platform/ssh/sshd.ts';

const DEADLINE = { deadlineMs: 30_000 };

/** Prints its last argument as the stamp of sshd. */
const STAMP: Script = {
  name: 'stamp.sh',
  text: String.raw`printf -- '--%s out sshd\n%s\n--%s err sshd 0\n\n--%s end sshd\n' "$1" "$3" "$1" "$1"`,
  sha256: 'none',
};

describe('a connection that stays open for readings', { tags: 'root' }, () => {
  it.each([
    ['accepts every connection', 0],
    ['has limited the rate of connections, so that its logins are used again', 3],
  ])('notices a new host key on a host that %s', async (_, refusedDial) => {
    await using before = await Sshd.start();
    await using after = await Sshd.start();
    let listening = before;
    let dials = 0;
    const route: Route = {
      id: 'replaced',
      open: (address, _port, signal) => {
        dials += 1;
        if (dials === refusedDial) return Promise.reject(new SshFailure('ssh_connection_refused', address));
        return DIRECT.open(address, listening.target.port, signal);
      },
    };
    const target = { ...before.target, route };
    await using ssh = new PacedSsh(new Ssh2Connector(standingClock), () => Promise.resolve());
    for (let count = 0; count < 3; count += 1) await (await ssh.connect(target, DEADLINE)).close();
    await using connections = new HostConnections<string>((_id, signal, isNewLogin) =>
      ssh.connect(target, { ...DEADLINE, signal, isNewLogin }),
    );
    const host = { id: 'host', address: target.address } as unknown as HostRef;
    const read = (stamp: string) =>
      new ReadingSession(host, connections, new AbortController().signal).read(STAMP, { args: [stamp] });

    await read('first');
    const dialsOfFirstReading = dials;
    await read('first');
    expect(dials).toBe(dialsOfFirstReading);

    listening = after;
    await read('second');
    expect((await failing(read('second'))).code).toBe('host_key_mismatch');
  });
});
