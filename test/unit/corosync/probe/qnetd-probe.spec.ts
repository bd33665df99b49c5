import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { hostAddress } from '../../../../src/kernel/names.ts';
import { probeQnetd, type ProbeOptions } from '../../../../src/corosync/probe/qnetd-probe.ts';
import { must } from '../../certificates/x509/authority.ts';
import { unhinderedMs } from '../../../runner/cpu-time.ts';
import { refuseInvalidNames } from '../../../machine/invalid-names.ts';

const LOOPBACK = must(hostAddress('127.0.0.1'));
const probe = (port: number, options?: ProbeOptions) => probeQnetd({ host: LOOPBACK, port }, options);

const REPLY_ON = Buffer.from('00010000001200000004000000010002000101'.concat('0003000101'), 'hex');

/** The fake servers of a test; all are closed after it. */
const servers: Server[] = [];
const sockets = new Set<Socket>();
const serve = async (talk: (socket: Socket) => void): Promise<number> => {
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined);
    socket.on('close', () => sockets.delete(socket));
    talk(socket);
  }).listen(0, '127.0.0.1');
  servers.push(server);
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
};
afterEach(async () => {
  for (const socket of sockets) socket.destroy();
  await Promise.all(servers.splice(0).map((server) => new Promise((resolve) => server.close(resolve))));
});

const answering = (...answers: readonly Buffer[]) => {
  return (socket: Socket): void => {
    const left = [...answers];
    socket.on('data', () => {
      const answer = left.shift();
      if (answer !== undefined) socket.write(answer);
    });
  };
};

describe('a misbehaving server', () => {
  it.each<[string, string, (socket: Socket) => void]>([
    ['says nothing', 'qnetd_timeout', () => undefined],
    ['stops in the middle of its answer', 'qnetd_timeout', answering(REPLY_ON.subarray(0, 9))],
    ['says nothing after STARTTLS', 'qnetd_timeout', answering(REPLY_ON)],
    ['closes at once', 'qnetd_closed', (socket) => socket.end()],
    ['resets at once', 'qnetd_closed', (socket) => socket.resetAndDestroy()],
    ['closes in the middle of its answer', 'qnetd_closed', (socket) => socket.end(REPLY_ON.subarray(0, 9))],
    ['is a web server', 'not_qnetd', answering(Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n'))],
    ['is an SSH server', 'not_qnetd', (socket) => socket.write('SSH-2.0-OpenSSH_9.2\r\n')],
    ['says more than it was asked', 'not_qnetd', answering(Buffer.concat([REPLY_ON, REPLY_ON]))],
    ['promises 4 GB', 'not_qnetd', answering(Buffer.from('0001ffffffff', 'hex'))],
    ['answers with an error', 'qnetd_error', answering(Buffer.from('00050000000e000000040000000100060002000c', 'hex'))],
    [
      'speaks no TLS after STARTTLS',
      'qnetd_tls_failed',
      answering(REPLY_ON, Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n')),
    ],
  ])('that %s yields a finding (invariant 28)', async (_, code, talk) => {
    const port = await serve(talk);
    const start = unhinderedMs();
    const result = await probe(port, { deadlineMs: 400 });
    expect(result).toMatchObject({ ok: false, findings: [{ code, severity: 'error' }] });
    expect(unhinderedMs() - start).toBeLessThan(2_000);
  });

  it('that floods the connection is dropped immediately', async () => {
    let sent = 0;
    const port = await serve((socket) => {
      const flood = (): void => {
        while (socket.writable && socket.write(Buffer.alloc(65_536, 0xff))) sent += 65_536;
      };
      socket.on('drain', flood);
      flood();
    });
    expect(await probe(port)).toMatchObject({ ok: false, findings: [{ code: 'not_qnetd' }] });
    expect(sent).toBeLessThan(20_000_000);
  });

  it('that answers byte by byte is understood', async () => {
    const reply = Buffer.from(REPLY_ON);
    // TLS off: this byte follows the header, the sequence number and its own option header.
    reply[18] = 0;
    const port = await serve((socket) => {
      socket.setNoDelay(true);
      socket.once('data', () => {
        void (async () => {
          for (const byte of reply) {
            socket.write(Buffer.of(byte));
            await new Promise((resolve) => setTimeout(resolve, 2));
          }
        })();
      });
    });
    expect(await probe(port)).toMatchObject({ ok: true, value: { tls: 'off', certificate: null } });
  });

  it('that is not listening yields a finding with the port', async () => {
    const port = await serve(() => undefined);
    const [server] = servers.splice(0);
    await new Promise((resolve) => server?.close(resolve));
    expect(await probe(port)).toMatchObject({
      ok: false,
      findings: [{ code: 'qnetd_refused', subject: '127.0.0.1', params: { port } }],
    });
  });

  it('that has no address yields a finding', async () => {
    refuseInvalidNames();
    const host = must(hostAddress('no-such-host.invalid'));
    const result = await probeQnetd({ host, port: 5403 }, { deadlineMs: 3_000 });
    expect(['qnetd_unreachable', 'qnetd_timeout']).toContain(result.findings[0]?.code);
  });

  it('is left with no open connection', async () => {
    const port = await serve((socket) => socket.resume());
    await probe(port, { deadlineMs: 50 });
    await expect.poll(() => sockets.size).toBe(0);
  });
});
