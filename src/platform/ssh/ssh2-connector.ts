import ssh2, { type AuthHandlerMiddleware, type Client as Ssh2Client, type ServerHostKeyAlgorithm } from 'ssh2';
import type { ParsedKey } from 'ssh2';
import type { HostAddress } from '../../kernel/names.ts';
import type { Clock } from '../../kernel/time.ts';
import { parseSshKey } from '../crypto/ssh-keys.ts';
import type { Secret } from '../crypto/secret.ts';
import { ALL_HOST_KEYS, otherHostKeys } from './algorithms.ts';
import { within, type Limits } from './deadline.ts';
import { handshake } from './handshake.ts';
import type { OfferedHostKey } from './host-key.ts';
import { Ssh2Connection } from './ssh2-connection.ts';
import { SshFailure, type SshFailureCode } from './ssh-failure.ts';
import type { ConnectOptions, DialOptions, ScanOptions, Ssh, SshConnection, SshTarget } from './ssh.ts';
import { keyOf, type SshPlace } from './route.ts';

/** By default, sshd begins to drop connections while ten have not logged in yet (`MaxStartups`). The rest is for other processes. */
const AT_ONCE = 4;

/** Those who wait would meet the same failure, one after another. */
const NO_ANSWER: readonly SshFailureCode[] = ['ssh_connect_timeout', 'ssh_unreachable', 'jump_host_failed'];

/** Only a line that never moves takes this long. */
const MAX_WAIT_MS = 120_000;

interface Line {
  underWay: number;
  readonly waiting: Set<PromiseWithResolvers<void>>;
}

/** Lets only a few logins to one host run at once. The others wait for their turn, and their deadline begins with it. */
export class LoginLines {
  private readonly lines = new Map<string, Line>();

  /** @throws SshFailure */
  async inTurn<T>(place: SshPlace, signal: Limits['signal'], logIn: () => Promise<T>): Promise<T> {
    const key = keyOf(place);
    const line = this.lines.getOrInsertComputed(key, () => ({ underWay: 0, waiting: new Set() }));
    const turn = Promise.withResolvers<void>();
    line.waiting.add(turn);
    advance(line);
    try {
      const endings = {
        timedOut: () => new SshFailure('ssh_connect_timeout', place.address),
        aborted: () => new SshFailure('ssh_aborted', place.address),
      };
      await within({ timeoutMs: MAX_WAIT_MS, signal }, endings, () => turn.promise);
      return await logIn();
    } catch (thrown) {
      if (thrown instanceof SshFailure && NO_ANSWER.includes(thrown.code))
        for (const other of line.waiting) other.reject(thrown);
      throw thrown;
    } finally {
      if (!line.waiting.delete(turn)) line.underWay -= 1;
      advance(line);
      if (line.underWay === 0) this.lines.delete(key);
    }
  }
}

const advance = (line: Line): void => {
  for (const turn of line.waiting) {
    if (line.underWay === AT_ONCE) return;
    line.waiting.delete(turn);
    line.underWay += 1;
    turn.resolve();
  }
};

/** The private key in the driver's format, or undefined if it is invalid. */
export const parsedPrivateKey = (privateKey: Secret): ParsedKey | undefined => {
  const key = parseSshKey(privateKey.reveal().trim());
  return key instanceof Error || !key.isPrivateKey() ? undefined : key;
};

/** SSH with the ssh2 library. It accepts any host key by default, so we always pass a verifier. */
export class Ssh2Connector implements Ssh {
  private readonly lines = new LoginLines();

  constructor(private readonly clock: Clock) {}

  async connect(target: SshTarget, options: ConnectOptions): Promise<SshConnection> {
    const client = await this.lines.inTurn(target, options.signal, () => logIn(target, options));
    const { onCommand, secrets = [], opensAhead = false } = options;
    return new Ssh2Connection(client, target, {
      clock: this.clock,
      onCommand,
      secrets: [target.privateKey, ...secrets],
      opensAhead,
    });
  }

  async readHostKey(address: HostAddress, port: number, options: ScanOptions): Promise<OfferedHostKey> {
    let seen: OfferedHostKey | undefined;
    const accepts = (offered: OfferedHostKey): boolean => {
      seen = offered;
      return false;
    };
    const { route } = options;
    const dial = { address, port, route, hostKeys: ALL_HOST_KEYS, authentication: NO_AUTHENTICATION, accepts };
    const failure = await this.lines
      .inTurn(dial, options.signal, () => handshake(dial, limitsOf(options)))
      .then(hangUp, (cause: unknown) => cause);
    if (seen !== undefined) return seen;
    throw failure;
  }
}

/** ssh2 requires a name, and would try the method `none` with it if the handshake ever came so far. */
const NO_AUTHENTICATION = { username: 'nobody', authHandler: [] };

const limitsOf = ({ deadlineMs, signal }: DialOptions): Limits => ({ timeoutMs: deadlineMs, signal });

/** A handshake cannot succeed after its key was refused. If it ever does, this disconnects before anything is sent. */
const hangUp = (client: Ssh2Client): never => {
  client.destroy();
  throw new Error('the handshake went on after the host key was refused');
};

/**
 * A host may hold keys of several types and shows only the one that both sides prefer, while the pinned one is another.
 * So after a mismatch each other type is asked for in turn; every attempt still ends before authentication unless the
 * key is the pinned one.
 */
const logIn = async (target: SshTarget, options: ConnectOptions): Promise<Ssh2Client> => {
  const begun = performance.now();
  const rest = (): Limits => ({
    timeoutMs: Math.max(0, options.deadlineMs - (performance.now() - begun)),
    signal: options.signal,
  });
  const first = await attempt(target, ALL_HOST_KEYS, rest(), options);
  if (first instanceof ssh2.Client) return first;
  for (const family of otherHostKeys(first.keyType)) {
    const next = await attempt(target, family, rest(), options).catch(unlessNotOffered);
    if (next instanceof ssh2.Client) return next;
  }
  throw new SshFailure('host_key_mismatch', target.address, {
    pinned: target.hostKey,
    offered: first.fingerprint,
    keyType: first.keyType,
  });
};

/** A host without a key of the type asked for ends the negotiation. */
const unlessNotOffered = (cause: unknown): undefined => {
  if (cause instanceof SshFailure && cause.code === 'ssh_protocol_error') return undefined;
  throw cause;
};

/** Logs in, or returns the key that the host showed instead of the pinned one. */
const attempt = async (
  target: SshTarget,
  hostKeys: readonly ServerHostKeyAlgorithm[],
  limits: Limits,
  { onMethods }: ConnectOptions,
): Promise<Ssh2Client | OfferedHostKey> => {
  let unpinned: OfferedHostKey | undefined;
  const accepts = (offered: OfferedHostKey): boolean => {
    if (offered.fingerprint === target.hostKey) return true;
    unpinned = offered;
    return false;
  };
  const { address, port, route } = target;
  const dial = { address, port, route, hostKeys, authentication: byPublicKey(target, onMethods), accepts };
  try {
    return await handshake(dial, limits);
  } catch (cause) {
    if (unpinned !== undefined) return unpinned;
    throw cause;
  }
};

/**
 * Only the public key method: no password and no agent. Asking for the methods costs a round trip. It is the request `none`, with which
 * OpenSSH's client begins every login, so sshd neither logs nor counts it as a failure.
 */
const byPublicKey = ({ address, user, privateKey }: SshTarget, onMethods: ConnectOptions['onMethods']) => {
  const key = parsedPrivateKey(privateKey);
  if (key === undefined) {
    throw new SshFailure('ssh_authentication_failed', address, { reason: 'the private key cannot be read' });
  }
  const byKey = { type: 'publickey' as const, username: user, key };
  if (!onMethods) return { username: user, authHandler: [byKey] };
  const attempts = [{ type: 'none' as const, username: user }, byKey];
  const authHandler: AuthHandlerMiddleware = (offered, _isPartial, next) => {
    const request = attempts.shift();
    // If `none` itself succeeds, sshd lists no methods.
    if (request) onMethods(request === byKey ? offered : ['none']);
    next(request ?? (false as never));
  };
  return { username: user, authHandler };
};
