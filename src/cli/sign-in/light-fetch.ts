import type { ClientRequest, IncomingMessage } from 'node:http';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { SECOND_MS } from '../../kernel/time.ts';

interface LightRequest {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | null;
  readonly signal: AbortSignal;
}

/** What `fetch` sends. Some proxies refuse a request without them. */
const USUAL_HEADERS = { Accept: '*/*', 'Accept-Encoding': 'gzip', 'User-Agent': 'node' };
/** As with `fetch`. The kernel would try for two minutes. */
const CONNECT_MS = 10 * SECOND_MS;

const bytesOf = (body: Readable): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    body
      .on('data', (part: Buffer) => parts.push(part))
      .on('end', () => resolve(Buffer.concat(parts)))
      .on('error', reject);
  });

/** The reader of the result gets the errors. */
const unpacked = (message: IncomingMessage): Readable =>
  message.headers['content-encoding'] === 'gzip' ? pipeline(message, createGunzip(), () => undefined) : message;

const responseOf = (message: IncomingMessage) => {
  const { statusCode: status = 0, headers } = message;
  const header = (name: string): string | null => headers[name.toLowerCase()]?.toString() ?? null;
  const body = unpacked(message);
  const text = async (): Promise<string> => (await bytesOf(body)).toString();
  // Nobody reads it, and it would keep its connection.
  if (status === 204) body.resume();
  let stream: unknown;
  return {
    status,
    ok: status >= 200 && status < 300,
    headers: { get: header, has: (name: string) => header(name) !== null },
    text,
    json: async (): Promise<unknown> => JSON.parse(await text()),
    arrayBuffer: async () => new Uint8Array(await bytesOf(body)).buffer,
    // Only event streams and downloads pay for loading web streams.
    get body() {
      return (stream ??= Readable.toWeb(body));
    },
  };
};

const limitConnecting = (request: ClientRequest): ClientRequest =>
  request.on('socket', (socket) => {
    if (!socket.connecting) return;
    const timer = setTimeout(() => request.destroy(new Error('the connection timed out')), CONNECT_MS).unref();
    socket.once('connect', () => clearTimeout(timer));
  });

const send = async (url: string, { body, headers, ...rest }: LightRequest): Promise<ReturnType<typeof responseOf>> => {
  const { request } = url.startsWith('https:') ? await import('node:https') : await import('node:http');
  const length = body === null ? {} : { 'Content-Length': Buffer.byteLength(body) };
  const options = { ...rest, headers: { ...USUAL_HEADERS, ...headers, ...length } };
  return new Promise((resolve, reject) => {
    limitConnecting(request(url, options, (message) => resolve(responseOf(message))))
      .on('error', reject)
      .end(body ?? undefined);
  });
};

/** As much of `fetch` as the client needs. Loading the real one, or only its `Response`, takes as much processor time as starting Node. */
export const lightFetch = send as unknown as typeof fetch;
