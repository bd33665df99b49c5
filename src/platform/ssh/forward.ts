import type { Duplex } from 'node:stream';
import type { Client, ClientChannel } from 'ssh2';
import type { HostAddress } from '../../kernel/names.ts';
import { channelStream, isUsable } from './channel-stream.ts';
import { excerpt } from './quoting.ts';
import { SshFailure } from './ssh-failure.ts';

/** RFC 4254, 5.1. With this reason, OpenSSH sends the text of the error that its `connect` got. */
const CONNECT_FAILED = 2;

interface Hop {
  readonly client: Client;
  readonly host: HostAddress;
}

/** Has a host open a TCP connection for us. @throws SshFailure */
export const forward = ({ client, host }: Hop, address: HostAddress, port: number): Promise<Duplex> =>
  new Promise((resolve, reject) => {
    const fail = ({ reason, message }: Error & { reason?: unknown }): void => {
      if (typeof reason !== 'number') return reject(new SshFailure('ssh_connection_lost', host));
      if (reason !== CONNECT_FAILED) return reject(new SshFailure('ssh_forwarding_refused', host, { address, port }));
      const code = /refused/i.test(message) ? 'ssh_connection_refused' : 'ssh_unreachable';
      reject(new SshFailure(code, address, { reason: excerpt(message) }));
    };
    const succeed = (channel: ClientChannel): void => {
      if (isUsable(channel)) return resolve(channelStream(channel));
      channel.close();
      reject(new SshFailure('ssh_protocol_error', host));
    };
    try {
      client.forwardOut('127.0.0.1', 0, address, port, (cause, channel) => (cause ? fail(cause) : succeed(channel)));
    } catch (cause) {
      fail(cause as Error);
    }
  });
