import { once } from 'node:events';
import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import type { HostAddress } from '../../kernel/names.ts';
import { DIRECT, type Route } from '../../platform/ssh/route.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';
import { messageLength, parsePreinitReply, preinitMessage, startTlsMessage, type PreinitReply } from '../qnetd/wire.ts';

export interface ProbeTarget {
  readonly host: HostAddress;
  readonly port: number;
  /** Direct by default. */
  readonly route?: Route;
}

export interface ProbeOptions {
  /** For the whole probe, including name resolution; by default 4 seconds. */
  readonly deadlineMs?: number;
}

/** What a qnetd reveals to a client that does not join it. */
export interface QnetdProbe extends PreinitReply {
  /** qnetd's own certificate in DER. It is not verified, so compare it with the instance's CA. Null if TLS is off. */
  readonly certificate: Uint8Array | null;
}

const DEADLINE_MS = 4_000;

/** No cluster can have this name: a ClusterName begins with a letter or a digit. */
const PROBE_NAME = '__probe__';

/**
 * Reads the TLS mode and the certificate of a qnetd: PREINIT, STARTTLS and a handshake without a client certificate.
 * It never sends INIT, so qnetd neither creates a cluster nor counts a vote. qnetd logs one error line for a handshake without a certificate. The connection is always closed before this returns.
 * @returns the result, or one finding: `qnetd_timeout`, `qnetd_refused`, `qnetd_unreachable`, `qnetd_closed`,
 *   `qnetd_error`, `not_qnetd`, `qnetd_tls_failed`
 */
export const probeQnetd = (target: ProbeTarget, options: ProbeOptions = {}): Promise<Result<QnetdProbe>> =>
  talkTo(target, options, async (connect) => converse(await connect()));

/** Lets the conversation open connections to a qnetd, closes them afterwards, and turns their failures into findings. */
export const talkTo = async <T>(
  target: ProbeTarget,
  { deadlineMs = DEADLINE_MS }: ProbeOptions,
  conversation: (connect: () => Promise<Duplex>) => Promise<Result<T>>,
): Promise<Result<T>> => {
  const deadline = AbortSignal.timeout(deadlineMs);
  const isOver = once(deadline, 'abort').then(() => fail(timedOut(target, deadlineMs)));
  const { host, port, route = DIRECT } = target;
  const opened: Promise<Duplex>[] = [];
  const connect = async (): Promise<Duplex> => {
    // Errors while the connection closes, after the last answer, do not matter.
    const opening = route.open(host, port, deadline).then((stream) => stream.on('error', () => undefined));
    opened.push(opening);
    const stream = await opening;
    if (stream instanceof Socket && stream.connecting) await once(stream, 'connect');
    return stream;
  };
  try {
    return await Promise.race([isOver, conversation(connect)]);
  } catch (thrown) {
    return fail(transportFailure(thrown, target));
  } finally {
    for (const opening of opened)
      void opening.then(
        (stream) => hangUp(stream, deadline),
        () => undefined,
      );
  }
};

/** Sends what was written first, if there is time left. */
const hangUp = (stream: Duplex, deadline: AbortSignal): void => {
  if (stream instanceof Socket && !deadline.aborted) stream.destroySoon();
  else stream.destroy();
};

/** Names a cluster, and learns whether TLS must follow. */
export const greet = async (socket: Duplex, clusterName: string): Promise<Result<PreinitReply>> => {
  socket.write(preinitMessage(1, clusterName));
  const answer = await receiveMessage(socket);
  return answer.ok ? parsePreinitReply(answer.value, 1) : answer;
};

const converse = async (socket: Duplex): Promise<Result<QnetdProbe>> => {
  const reply = await greet(socket, PROBE_NAME);
  if (!reply.ok) return reply;
  if (reply.value.tls === 'off') return succeed({ ...reply.value, certificate: null });
  socket.write(startTlsMessage(2));
  const certificate = await fetchCertificate(socket);
  return certificate
    ? succeed({ ...reply.value, certificate })
    : fail(error('qnetd_tls_failed', 'qnetd', { reason: 'no-certificate' }));
};

/** Does not verify the certificate; the caller does. */
const fetchCertificate = async (socket: Duplex): Promise<Uint8Array | undefined> => {
  const secure = connectTls({ socket, rejectUnauthorized: false, minVersion: 'TLSv1.2' });
  secure.on('error', () => undefined);
  try {
    await once(secure, 'secureConnect');
  } catch (thrown) {
    // With TLS 1.2, qnetd refuses a client during the handshake, but only after it has sent its own certificate.
    if (!secure.getPeerX509Certificate()) throw thrown;
  }
  return secure.getPeerX509Certificate()?.raw;
};

const timedOut = ({ host, port, route }: ProbeTarget, deadlineMs: number): Finding =>
  route?.timedOut?.(host)?.finding ??
  error('qnetd_timeout', host, {
    port,
    deadlineMs,
  });

const transportFailure = (thrown: unknown, { host, port }: ProbeTarget): Finding => {
  const cause = codeOf(thrown);
  if (thrown instanceof SshFailure && cause === 'jump_host_failed') return thrown.finding;
  if (cause === 'ECONNREFUSED' || cause === 'ssh_connection_refused') return error('qnetd_refused', host, { port });
  if (cause === 'ConnectionClosed' || cause === 'ECONNRESET') return error('qnetd_closed', host, { port });
  if (/^ERR_(SSL|TLS)/.test(cause)) return error('qnetd_tls_failed', 'qnetd', { reason: 'openssl', detail: cause });
  return error('qnetd_unreachable', host, { port, cause });
};

const codeOf = (thrown: unknown): string => {
  if (!(thrown instanceof Error)) return 'unknown';
  return 'code' in thrown && typeof thrown.code === 'string' ? thrown.code : thrown.name;
};

/** The stream ended before a complete message arrived. */
export class ConnectionClosed extends Error {
  override readonly name = 'ConnectionClosed';
}

/**
 * Waits for one message from qnetd and then pauses the stream, so that other code can read what follows. Before INIT, qnetd only sends answers,
 * so the parser refuses any bytes after the message.
 * @returns the message; or `not_qnetd` as soon as the data cannot be the beginning of one
 * @throws the stream's own error, or ConnectionClosed
 */
const receiveMessage = (stream: Duplex): Promise<Result<Uint8Array>> =>
  new Promise((resolve, reject) => {
    let received = Buffer.alloc(0);
    const stopListening = (): void => {
      stream.pause().off('data', onData).off('end', onEnd).off('close', onEnd).off('error', onError);
    };
    const onData = (chunk: Buffer): void => {
      received = Buffer.concat([received, chunk]);
      const length = messageLength(received);
      if (length.ok && (length.value === null || received.length < length.value)) return;
      stopListening();
      resolve(length.ok ? succeed(received) : length);
    };
    const onError = (cause: Error): void => {
      stopListening();
      reject(cause);
    };
    const onEnd = (): void => onError(new ConnectionClosed('closed before a complete message arrived'));
    stream.on('data', onData).on('end', onEnd).on('close', onEnd).on('error', onError);
  });
