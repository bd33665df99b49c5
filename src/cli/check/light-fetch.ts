import type { IncomingMessage } from 'node:http';

interface Get {
  readonly headers: Readonly<Record<string, string>>;
  readonly signal: AbortSignal;
}

/** What `fetch` sends. Some proxies refuse a request without them. */
const USUAL_HEADERS = { Accept: '*/*', 'User-Agent': 'node' };

const textOf = (message: IncomingMessage): Promise<string> =>
  new Promise((resolve, reject) => {
    let text = '';
    message
      .setEncoding('utf8')
      .on('data', (part: string) => (text += part))
      .on('end', () => resolve(text))
      .on('error', reject);
  });

const responseOf = (message: IncomingMessage) => {
  const { statusCode: status = 0, headers } = message;
  const header = (name: string): string | null => headers[name.toLowerCase()]?.toString() ?? null;
  return {
    status,
    ok: status >= 200 && status < 300,
    headers: { get: header, has: (name: string) => header(name) !== null },
    json: async (): Promise<unknown> => JSON.parse(await textOf(message)),
    body: { cancel: () => void message.destroy() },
  };
};

const get = async (url: string, { headers, signal }: Get): Promise<ReturnType<typeof responseOf>> => {
  const { get: send } = url.startsWith('https:') ? await import('node:https') : await import('node:http');
  return new Promise((resolve, reject) => {
    const options = { headers: { ...USUAL_HEADERS, ...headers }, signal };
    send(url, options, (message) => resolve(responseOf(message))).on('error', reject);
  });
};

/**
 * As much of `fetch` as the client needs to GET an answer in JSON. Loading the real one, or only its `Response`, takes as much processor
 * time as starting Node.
 */
export const lightFetch = get as unknown as typeof fetch;
