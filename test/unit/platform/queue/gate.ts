import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

/** A proxy in front of a store's socket, so that a test can simulate an outage or a hang. */
export class Gate {
  /** Holds a socket of the same name as the server's. */
  readonly folder = mkdtempSync(join(tmpdir(), 'umpire-gate-'));
  readonly #target: string;
  readonly #sockets = new Set<Socket>();
  #server: Server | null = null;
  #hangs = false;

  private constructor(target: string) {
    this.#target = target;
  }

  static async open(target: string): Promise<Gate> {
    const gate = new Gate(target);
    await gate.back();
    return gate;
  }

  /** Drops every connection and accepts no more, like a crashed server. */
  async away(): Promise<void> {
    const server = this.#server;
    this.#server = null;
    if (server === null) return;
    const closed = once(server, 'close');
    server.close();
    for (const socket of this.#sockets) socket.destroy();
    await closed;
  }

  /** Accepts connections again. */
  async back(): Promise<void> {
    this.#server = createServer((client) => this.#join(client)).listen(join(this.folder, basename(this.#target)));
    await once(this.#server, 'listening');
  }

  /** Keeps connections open, and passes nothing on. */
  hang(): void {
    this.#hangs = true;
    for (const socket of this.#sockets) socket.pause();
  }

  resume(): void {
    this.#hangs = false;
    for (const socket of this.#sockets) socket.resume();
  }

  async close(): Promise<void> {
    await this.away();
    rmSync(this.folder, { recursive: true, force: true });
  }

  #join(client: Socket): void {
    const server = connect(this.#target);
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      this.#sockets.add(from);
      from.on('data', (chunk) => to.write(chunk));
      from.on('error', () => undefined);
      from.on('close', () => {
        this.#sockets.delete(from);
        to.destroy();
      });
      if (this.#hangs) from.pause();
    }
  }
}
