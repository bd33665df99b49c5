import { once } from 'node:events';
import { createServer, request, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json, text } from 'node:stream/consumers';
import { BAR_PATH, barOf, refusalPage, STYLE, STYLE_PATH, type Links } from './bar.ts';
import type { EventSource } from './event.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

interface Behind {
  readonly url: string;
  readonly links: Links;
  readonly sources: readonly EventSource[];
}

const USUAL: Address = { host: '127.0.0.1', port: 8750 };

const listen = (server: Server, address: Address): Promise<unknown> => once(server.listen(address), 'listening');

const causeEvent = async (asked: IncomingMessage, answer: ServerResponse, { sources }: Behind): Promise<void> => {
  const chosen = new URLSearchParams(await text(asked)).get('event');
  const event = sources.flatMap((source) => source.events()).find(({ label }) => label === chosen);
  try {
    if (!event) throw new Error('The servers have changed since this page was loaded.');
    const location = await event.cause();
    answer.writeHead(303, { location }).end();
  } catch (thrown) {
    answer.writeHead(409, { 'content-type': 'text/html' }).end(refusalPage((thrown as Error).message));
  }
};

const forward = async (asked: IncomingMessage, answer: ServerResponse, behind: Behind): Promise<void> => {
  const wantsPage = asked.headers.accept?.includes('text/html') ?? false;
  const { 'if-none-match': _tag, 'if-modified-since': _date, 'accept-encoding': _encoding, ...plain } = asked.headers;
  const headers = wantsPage ? plain : asked.headers;
  const onward = asked.pipe(request(behind.url, { path: asked.url, method: asked.method, headers }));
  onward.on('error', () => answer.destroy());
  answer.on('close', () => onward.destroy());
  const [reply] = (await once(onward, 'response')) as [IncomingMessage];
  const { statusCode = 502 } = reply;
  if (wantsPage && reply.headers['content-type']?.startsWith('application/problem+json')) {
    const { detail } = (await json(reply)) as { detail: string };
    return void answer.writeHead(statusCode, { 'content-type': 'text/html' }).end(refusalPage(detail));
  }
  if (!wantsPage || !reply.headers['content-type']?.startsWith('text/html')) {
    answer.writeHead(statusCode, reply.headers).flushHeaders();
    return void reply.pipe(answer);
  }
  const { 'content-length': _length, 'content-security-policy': policy = '', ...own } = reply.headers;
  const bar = barOf(behind.links, behind.sources);
  answer.writeHead(statusCode, {
    ...own,
    'cache-control': 'no-store',
    // The status page allows only its own style.
    'content-security-policy': String(policy).replace("style-src 'sha256", "style-src 'self' 'sha256"),
  });
  answer.end((await text(reply)).replace(/<\/body>|$/, (end) => bar + end));
};

/** A proxy that adds the bar to each page, so that the service needs no code for simulations. */
export class Front implements Disposable {
  behind: Behind | null = null;
  readonly #server = createServer((asked, answer) => void this.#serve(asked, answer).catch(() => answer.destroy()));

  /** By default on the service's usual port, or on any other if that is taken. */
  static async start(address: Address | null): Promise<Front> {
    const front = new Front();
    await listen(front.#server, address ?? USUAL).catch((failure: NodeJS.ErrnoException) => {
      if (address || failure.code !== 'EADDRINUSE') throw failure;
      return listen(front.#server, { ...USUAL, port: 0 });
    });
    return front;
  }

  get url(): string {
    const { address, family, port } = this.#server.address() as AddressInfo;
    if (['0.0.0.0', '::'].includes(address)) return `http://127.0.0.1:${port}`;
    return `http://${family === 'IPv6' ? `[${address}]` : address}:${port}`;
  }

  [Symbol.dispose](): void {
    this.#server.close().closeAllConnections();
  }

  async #serve(asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    if (!this.behind) answer.writeHead(503, { refresh: '2' }).end('The simulation is starting.');
    else if (asked.url === STYLE_PATH) answer.writeHead(200, { 'content-type': 'text/css' }).end(STYLE);
    else if (asked.url === BAR_PATH && asked.method === 'POST') await causeEvent(asked, answer, this.behind);
    else await forward(asked, answer, this.behind);
  }
}
