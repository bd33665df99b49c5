import type { Socket } from 'node:net';
import { networkOf } from './remote-address.ts';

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
