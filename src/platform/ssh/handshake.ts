import type { Duplex } from 'node:stream';
import ssh2, { type Client as Ssh2Client, type ConnectConfig, type ServerHostKeyAlgorithm } from 'ssh2';
import type { HostAddress } from '../../kernel/names.ts';
import { algorithms, lackingIn } from './algorithms.ts';
import { within, type Limits } from './deadline.ts';
import { offeredHostKey, type OfferedHostKey } from './host-key.ts';
import { excerpt } from './quoting.ts';
import { DIRECT, type SshPlace } from './route.ts';
import { SshFailure, type SshFailureCode } from './ssh-failure.ts';

/** A dead peer is found after `KEEPALIVE_MS` × (`KEEPALIVE_MISSES` + 1), and earlier by the command's own deadline. */
const KEEPALIVE_MS = 15_000;
const KEEPALIVE_MISSES = 2;

const IDENT = 'umpire';

/** What sshd sends instead of its version when it turns a connection away (`drop_connection` in sshd.c; the second before 9.8). */
const TURNED_AWAY = /^(Not allowed at this time|Exceeded MaxStartups)/;

/** The fields that ssh2 adds to its errors. */
interface Ssh2Error extends Error {
  readonly level?: string;
  readonly code?: string | number;
}

const BY_ERRNO: Readonly<Record<string, SshFailureCode>> = {
  ECONNREFUSED: 'ssh_connection_refused',
  ETIMEDOUT: 'ssh_connect_timeout',
  EHOSTUNREACH: 'ssh_unreachable',
  EHOSTDOWN: 'ssh_unreachable',
  ENETUNREACH: 'ssh_unreachable',
  ENETDOWN: 'ssh_unreachable',
  EADDRNOTAVAIL: 'ssh_unreachable',
  EACCES: 'ssh_unreachable',
  EPERM: 'ssh_unreachable',
  ENOTFOUND: 'ssh_unreachable',
  EAI_AGAIN: 'ssh_unreachable',
};

/** Parser errors have no level; a disconnect by the host has a numeric reason (RFC 4253, 11.1). */
const codeOf = ({ level, code, message }: Ssh2Error): SshFailureCode => {
  if (level === 'client-authentication') return 'ssh_authentication_failed';
  if (level === 'client-socket') return BY_ERRNO[`${code}`] ?? 'ssh_connection_lost';
  if (typeof code === 'number' || message === 'Connection lost before handshake') return 'ssh_connection_lost';
  return 'ssh_protocol_error';
};

const failureOf = (host: HostAddress, cause: Ssh2Error): SshFailure =>
  new SshFailure(codeOf(cause), host, { reason: excerpt(cause.message), ...lackingIn(cause.message) });

export interface Dial extends SshPlace {
  readonly hostKeys: readonly ServerHostKeyAlgorithm[];
  readonly authentication: Pick<ConnectConfig, 'username' | 'authHandler'>;
  /** Decides on the offered key, again at every new key exchange. Only true lets the handshake go on. */
  accepts(offered: OfferedHostKey): boolean;
}

/**
 * Dials and logs in.
 * @returns the driver's client, ready for commands; the caller must listen for its `error` and `close`.
 * @throws SshFailure; the socket is then destroyed.
 */
export const handshake = async (dial: Dial, limits: Limits): Promise<Ssh2Client> => {
  const client = new ssh2.Client();
  // Never without a listener: an `error` nobody listens to would end the process.
  client.on('error', () => undefined);
  const failed = new AbortController();
  try {
    await within(limits, dialEndings(dial), async () =>
      untilReady(client, await openStream(dial, failed.signal), dial),
    );
    return client;
  } catch (cause) {
    failed.abort();
    client.destroy();
    throw cause;
  }
};

const dialEndings = ({ address: host, route }: Dial) => ({
  timedOut: () => route?.timedOut?.(host) ?? new SshFailure('ssh_connect_timeout', host),
  aborted: () => new SshFailure('ssh_aborted', host),
});

const openStream = async ({ address, port, route = DIRECT }: Dial, signal: AbortSignal): Promise<Duplex> => {
  const stream = await route.open(address, port, signal);
  if (!signal.aborted) return stream;
  stream.destroy();
  throw new SshFailure('ssh_aborted', address);
};

const untilReady = (client: Ssh2Client, sock: Duplex, dial: Dial): Promise<void> =>
  new Promise((resolve, reject) => {
    sock.once('data', (first: Buffer) => {
      if (TURNED_AWAY.test(first.toString('latin1'))) reject(new SshFailure('ssh_turned_away', dial.address));
    });
    client
      .once('ready', () => resolve())
      .once('error', (cause) => reject(failureOf(dial.address, cause)))
      .once('close', () => reject(new SshFailure('ssh_connection_lost', dial.address)))
      .connect({
        sock,
        ident: IDENT,
        ...dial.authentication,
        algorithms: algorithms(dial.hostKeys),
        hostVerifier: (blob: Buffer) => dial.accepts(offeredHostKey(blob)),
        // `within` sets one deadline for the whole handshake.
        readyTimeout: 0,
        keepaliveInterval: KEEPALIVE_MS,
        keepaliveCountMax: KEEPALIVE_MISSES,
      });
  });
