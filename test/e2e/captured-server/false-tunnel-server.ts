import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import ssh2, { type Connection, type ServerChannel } from 'ssh2';
import type { LabHost } from '../../lab/host.ts';
import { CONTROLLER_ADDRESS } from '../../lab/plan.ts';
import { until } from '../../lab/waiting.ts';

interface Forward {
  readonly bindAddr: string;
  readonly bindPort: number;
}

/** Takes the place of Umpire's tunnel server, with its stolen key. */
export class FalseTunnelServer implements Disposable {
  readonly #tunnels = new Map<string, { client: Connection; forward: Forward }>();
  readonly #ports: Server[] = [];
  readonly #server: ssh2.Server;

  constructor(privateKey: string) {
    this.#server = new ssh2.Server({ hostKeys: [privateKey] }, (client) => this.#greet(client));
    this.#server.listen(443, CONTROLLER_ADDRESS);
  }

  /** @returns a port on loopback that leads into the node's tunnel */
  async portOf(node: LabHost): Promise<number> {
    await until(`${node.name} has connected`, () => Promise.resolve(this.#tunnels.has(node.fingerprint)), {
      withinMs: 90_000,
    });
    const port = createServer({ noDelay: true }, (socket) => void this.#carry(socket, node));
    this.#ports.push(port);
    await once(port.listen(0, '127.0.0.1'), 'listening');
    return (port.address() as AddressInfo).port;
  }

  /** Asks the node's ssh for a connection, by default the one that it has offered. @returns null if it refuses */
  open(node: LabHost, other: Partial<Forward> = {}): Promise<ServerChannel | null> {
    const { client, forward } = this.#tunnels.get(node.fingerprint)!;
    const { bindAddr, bindPort } = { ...forward, ...other };
    return new Promise((resolve) => {
      client.forwardOut(bindAddr, bindPort, '127.0.0.1', 1, (refusal, channel) => resolve(refusal ? null : channel));
    });
  }

  [Symbol.dispose](): void {
    for (const server of [this.#server, ...this.#ports]) server.close();
    for (const { client } of this.#tunnels.values()) client.end();
  }

  async #carry(socket: Socket, node: LabHost): Promise<void> {
    const channel = await this.open(node);
    socket.on('error', () => channel?.close());
    if (channel) socket.pipe(channel).pipe(socket);
    else socket.destroy();
  }

  #greet(client: Connection): void {
    let fingerprint = '';
    (Reflect.get(client, '_sock') as Socket).setNoDelay(true);
    client.on('error', () => undefined);
    client.on('authentication', (context) => {
      if (context.method !== 'publickey') return context.reject(['publickey']);
      fingerprint = `SHA256:${createHash('sha256').update(context.key.data).digest('base64').replaceAll('=', '')}`;
      context.accept();
    });
    client.on('request', (accept, _reject, _name, forward) => {
      this.#tunnels.set(fingerprint, { client, forward });
      accept?.();
    });
  }
}
