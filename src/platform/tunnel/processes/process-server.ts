import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { createServer as createTlsServer, type TLSSocket } from 'node:tls';
import type { SshKeyPair } from '../../crypto/ssh-keys.ts';
import { isPublicAddress } from '../../outgoing/addresses.ts';
import { Admission, ADMISSION_LIMITS } from '../admission.ts';
import { Link, type Handlers } from '../link/link.ts';
import { ServerKey } from '../server-key.ts';
import { TunnelFailure, type TunnelHub } from '../tunnel-hub.ts';
import { withoutMapping } from '../../../kernel/ip-address.ts';
import { PROCESS_TLS, type ProcessRequests } from './process-login.ts';

export type ProcessRefusal = 'public address' | 'wrong key';

export interface ProcessServerOptions {
  readonly key: SshKeyPair;
  readonly hub: TunnelHub;
  /** Puts a login on record. The process gets no answer before that, and none at all if it fails. */
  readonly onLogin: (remoteAddress: string) => Promise<void>;
  readonly onRefusal: (remoteAddress: string, reason: ProcessRefusal) => void;
  readonly onFault: (thrown: unknown) => void;
}

/** The private port at which Umpire's other processes reach the tunnels. It belongs to the service, and the listener has no part in it. */
export class ProcessServer {
  private readonly port = createServer({ noDelay: true }, (socket) => this.accept(socket));
  private readonly admission = new Admission(ADMISSION_LIMITS);
  private readonly sockets = new Set<Socket>();
  private key: ServerKey;

  constructor(private readonly options: ProcessServerOptions) {
    this.key = new ServerKey(options.key);
  }

  /** @param host undefined for all addresses @returns the port */
  async listen(host: string | undefined, port: number): Promise<number> {
    await once(this.port.listen({ host, port }), 'listening').catch((cause: NodeJS.ErrnoException) => {
      const advice = 'Check UMPIRE_TUNNEL_SERVER, or choose another port in UMPIRE_TUNNEL_PRIVATE_PORT.';
      throw new Error(`Port ${port} cannot be opened for the other processes (${cause.code}). ${advice}`, { cause });
    });
    this.port.on('error', this.options.onFault);
    return (this.port.address() as AddressInfo).port;
  }

  /** The former key may have leaked, so its logins end. Our own processes log in again. */
  offer(key: SshKeyPair): void {
    if (key.fingerprint === this.key.fingerprint) return;
    this.key = new ServerKey(key);
    for (const socket of this.sockets) socket.destroy();
  }

  async close(): Promise<void> {
    const closed = new Promise((resolve) => this.port.close(resolve));
    for (const socket of this.sockets) socket.destroy();
    await closed;
  }

  private accept(socket: Socket): void {
    const { onRefusal, onFault } = this.options;
    const remoteAddress = withoutMapping(socket.remoteAddress ?? '');
    socket.on('error', () => socket.destroy());
    const isPublic = isPublicAddress(remoteAddress);
    if (isPublic) onRefusal(remoteAddress, 'public address');
    if (isPublic || !this.admission.admit(socket)) return void socket.destroy();
    this.sockets.add(socket);
    socket.once('close', () => this.sockets.delete(socket));
    // A TLS server for each connection, so that none can resume the session of another without the secret.
    createTlsServer({ ...PROCESS_TLS, pskCallback: () => this.key.secretOfProcesses() })
      .once('tlsClientError', () => onRefusal(remoteAddress, 'wrong key'))
      .once('secureConnection', (secure: TLSSocket) => {
        this.admission.release(socket);
        this.serve(secure, remoteAddress).catch((thrown: unknown) => {
          secure.destroy();
          onFault(thrown);
        });
      })
      .emit('connection', socket);
  }

  private async serve(socket: TLSSocket, remoteAddress: string): Promise<void> {
    const { hub, onLogin, onFault } = this.options;
    socket.on('error', () => socket.destroy());
    await onLogin(remoteAddress);
    const requests: Handlers<ProcessRequests> = { states: (ids) => hub.states(ids) };
    await new Link(socket, { requests, open: (id, signal) => this.open(id, signal), onFault }).closed;
  }

  private open(id: string, signal: AbortSignal): Promise<Duplex | string> {
    return this.options.hub.open(id, signal).catch((thrown: unknown) => {
      if (thrown instanceof TunnelFailure) return `${thrown.code} ${thrown.calls ?? ''}`;
      throw thrown;
    });
  }
}
