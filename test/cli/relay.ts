import { once } from 'node:events';
import { createServer, get, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';

/** Passes GET requests on to a service, and notes their paths. */
export class Relay implements AsyncDisposable {
  readonly paths: string[] = [];
  readonly #server: Server;

  private constructor(target: string) {
    this.#server = createServer(({ url = '', headers }, response) => {
      this.paths.push(url);
      get(`${target}${url}`, { headers }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
      );
    });
  }

  static async to(target: string): Promise<Relay> {
    const relay = new Relay(target);
    await once(relay.#server.listen(0, '127.0.0.1'), 'listening');
    return relay;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#server[Symbol.asyncDispose]();
  }
}
