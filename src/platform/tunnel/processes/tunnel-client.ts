import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import type { Endpoint } from '../../config/tunnel-config.ts';
import type { SshKeyPair } from '../../crypto/ssh-keys.ts';
import { Link } from '../link/link.ts';
import { ServerKey } from '../server-key.ts';
import { CALL_FAILURES, TUNNEL_FAILURES, TunnelFailure, type TunnelHub, type TunnelState } from '../tunnel-hub.ts';
import { PROCESS_TLS, type ProcessRequests } from './process-login.ts';

const ANSWER_MS = 5_000;

export interface TunnelClientOptions {
  /** The private port of the process that runs the tunnel server. */
  readonly server: Endpoint;
  /** The tunnel server's key. It is read for each login, because it may have been replaced. */
  readonly key: () => Promise<SshKeyPair>;
  readonly onLoginFailure: (thrown: unknown) => void;
}

const failureOf = (word: string): TunnelFailure => {
  const [code, calls] = (word === 'refused' ? 'ssh_connection_refused' : word).split(' ');
  return new TunnelFailure(
    TUNNEL_FAILURES.find((one) => one === code) ?? 'tunnel_server_unreachable',
    CALL_FAILURES.find((one) => one === calls),
  );
};

/** Reaches the tunnels through the process that runs the tunnel server, over one shared login. */
export class TunnelClient implements TunnelHub {
  private readonly closing = new AbortController();
  private login: Promise<Link<ProcessRequests> | null> | null = null;

  constructor(private readonly options: TunnelClientOptions) {}

  /** While the server cannot be reached, all tunnels are absent. */
  async states(ids: readonly string[]): Promise<TunnelState[]> {
    const link = ids.length > 0 ? await this.connect() : null;
    const states = (await link?.ask('states', ids, AbortSignal.timeout(ANSWER_MS))) as TunnelState[] | null | undefined;
    return ids.map((_, index) => states?.[index] ?? 'absent');
  }

  async open(id: string, signal: AbortSignal): Promise<Duplex> {
    const opened = (await (await this.connect())?.openStream(id, signal)) ?? 'lost';
    if (typeof opened === 'string') throw failureOf(opened);
    return opened;
  }

  async close(): Promise<void> {
    this.closing.abort();
    (await this.login)?.close();
  }

  private connect(): Promise<Link<ProcessRequests> | null> {
    this.login ??= this.logIn().catch((thrown: unknown) => {
      if (!this.closing.signal.aborted) this.options.onLoginFailure(thrown);
      return (this.login = null);
    });
    return this.login;
  }

  private async logIn(): Promise<Link<ProcessRequests>> {
    const { server, key, onLoginFailure } = this.options;
    const psk = new ServerKey(await key()).secretOfProcesses();
    const socket = connect({
      ...PROCESS_TLS,
      host: server.host,
      port: server.port,
      pskCallback: () => ({ identity: 'umpire', psk }),
      // There is no certificate. The secret proves both sides.
      checkServerIdentity: () => undefined,
    });
    const link = new Link<ProcessRequests>(socket.setNoDelay(), { onFault: onLoginFailure });
    const signal = AbortSignal.any([this.closing.signal, AbortSignal.timeout(ANSWER_MS)]);
    await once(socket, 'secureConnect', { signal }).catch((thrown: unknown) => {
      link.close();
      throw thrown;
    });
    void link.closed.then(() => (this.login = null));
    return link;
  }
}
