import type { Socket } from 'node:net';
import type { CallHandler, ExecutionContext, NestInterceptor } from '@nestjs/common';
import type { Response } from 'express';
import type { Observable } from 'rxjs';
import { networkOf } from './remote-address.ts';
import type { Authenticated, FromAgent } from './decorators.ts';
import { readBody } from './body.ts';

interface Counted {
  readonly socket: Socket;
  readonly network: string;
  readonly forget: () => void;
}

/** The same for a socket and for the TLS socket that wraps it. */
const keyOf = ({ remoteAddress, remotePort, localAddress, localPort }: Socket): string =>
  `${remoteAddress} ${remotePort} ${localAddress} ${localPort}`;

/**
 * Limits a set of connections. Refusing new ones would let a flood lock everybody out, so it closes the oldest one of the network that
 * has the most. Even from the address of a flood, as behind a proxy, an ordinary request ends long before it is the oldest.
 */
export class ConnectionLimit {
  /** Oldest first. */
  private readonly counted = new Map<string, Counted>();

  constructor(private readonly max: number) {}

  get isEmpty(): boolean {
    return this.counted.size === 0;
  }

  /** Counts the connection as the newest, until it is removed or closes. */
  add(socket: Socket): void {
    if (socket.destroyed) return;
    this.remove(socket);
    const key = keyOf(socket);
    const forget = (): void => {
      this.counted.delete(key);
      socket.off('close', forget);
    };
    socket.on('close', forget);
    this.counted.set(key, { socket, network: networkOf(socket.remoteAddress ?? ''), forget });
    if (this.counted.size > this.max) this.closeOne();
  }

  remove(socket: Socket): void {
    this.counted.get(keyOf(socket))?.forget();
  }

  private closeOne(): void {
    const networks = [...Map.groupBy(this.counted.values(), ({ network }) => network).values()];
    const [oldest] = networks.reduce((most, next) => (next.length > most.length ? next : most));
    oldest?.forget();
    oldest?.socket.destroy();
  }
}

/** Connections that are not serving a request with a valid token: in a TLS handshake, sending headers, idle, or anonymous. */
export const MAX_ANONYMOUS_CONNECTIONS = 500;
/** Unfinished bodies of one sender. */
const MAX_UPLOADS = 100;

/** A customer can create tokens, so all of them count as one sender. */
const senderOf = ({ umpireCaller: caller, umpireAgent: agent }: Authenticated & FromAgent): string | undefined => {
  if (!caller) return agent?.tokenId;
  return caller.scope.kind === 'all' ? caller.tokenId : caller.scope.customerId;
};

/** Reads the body of a request. As an interceptor it runs after the token guard, so a refused request takes no memory for its body. */
export class AdmitRequest implements NestInterceptor {
  private readonly uploads = new Map<unknown, ConnectionLimit>();

  constructor(private readonly anonymous: ConnectionLimit) {}

  async intercept(context: ExecutionContext, next: CallHandler): Promise<Observable<unknown>> {
    const request = context.switchToHttp().getRequest<Authenticated>();
    const response = context.switchToHttp().getResponse<Response>();
    const { socket } = request;
    const sender = senderOf(request);
    if (sender === undefined) this.anonymous.add(socket);
    else {
      this.anonymous.remove(socket);
      response.once('close', () => this.anonymous.add(socket));
    }
    // Without a token, all who call the same route count as one sender.
    await this.read(sender ?? context.getHandler(), request, response);
    return next.handle();
  }

  private async read(sender: unknown, request: Authenticated, response: Response): Promise<void> {
    if (request.complete || !request.is('application/json')) return readBody(request, response);
    const uploads = this.uploads.getOrInsertComputed(sender, () => new ConnectionLimit(MAX_UPLOADS));
    uploads.add(request.socket);
    try {
      await readBody(request, response);
    } finally {
      uploads.remove(request.socket);
      if (uploads.isEmpty && this.uploads.get(sender) === uploads) this.uploads.delete(sender);
    }
  }
}
