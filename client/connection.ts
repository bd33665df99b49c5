import type { EventSourceMessage } from 'eventsource-parser';
import { Refused, UmpireError, Unreachable } from './errors.ts';
import type { Problem } from './generated/types.ts';

export interface Settings {
  /** The address of the service, without `/v1`. */
  readonly url: string;
  /** A function is called for each request, so it can renew the token. */
  readonly token?: string | (() => string | Promise<string>);
  /** How often a request is repeated if it gets no answer, or has to wait. Default: 4. */
  readonly retries?: number;
  /** How long one attempt waits for its answer to begin. Default: two minutes, because planning a job reads the hosts. */
  readonly timeoutMs?: number;
  /** Sent with every request. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly fetch?: typeof fetch;
}

export interface CallOptions {
  readonly signal?: AbortSignal;
  /** For a POST. By default each call makes its own, and uses it for its retries. */
  readonly idempotencyKey?: string;
  /** By default the version of the object that you pass, or else the version that this client last read. `*` skips the check. */
  readonly ifMatch?: string;
}

export interface StreamOptions extends CallOptions {
  readonly lastEventId?: string;
  /** Called with false when the connection is lost, and with true when it is open. */
  readonly onConnection?: (isOpen: boolean) => void;
}

/** An id, or an object that the service returned. */
export type Ref = string | { readonly id: string; readonly version?: number };

export interface Call extends CallOptions {
  /** The values for the placeholders in the path. */
  readonly refs?: readonly Ref[];
  readonly query?: object;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

/** The service sends a comment every 15 s. */
const SILENT_MS = 40_000;
const LONGEST_WAIT_S = 120;
const VERSIONS_KEPT = 10_000;

/** Sends requests, and repeats them where that is safe. */
export class Connection {
  readonly #settings: Settings;
  /** The ETag that was last read, by URL. */
  readonly #versions = new Map<string, string>();

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  async json<Answer>(method: string, path: string, call: Call = {}): Promise<Answer> {
    const response = await this.send(method, path, call);
    if (response.status === 204) return undefined as Answer;
    return response.json().catch((cause: unknown) => {
      throw new Unreachable(`The answer from ${this.#settings.url} is incomplete, or not from Umpire.`, { cause });
    }) as Promise<Answer>;
  }

  /** Every item of every page. */
  async *all<Item>(path: string, call: Call = {}): AsyncGenerator<Item> {
    for (let query: object = { limit: 200, ...call.query }; ;) {
      const page = await this.json<{ items: Item[]; nextCursor: string | null }>('GET', path, { ...call, query });
      yield* page.items;
      if (page.nextCursor === null) return;
      query = { ...query, cursor: page.nextCursor };
    }
  }

  /**
   * Follows a stream, and resumes it whenever the connection is lost after it was once open.
   * @param isOver asked when the service has closed the stream
   */
  async *events<Event>(
    path: string,
    { lastEventId, onConnection, ...call }: Call & StreamOptions,
    isOver?: () => Promise<boolean>,
  ): AsyncGenerator<Event & { id: string }> {
    // The dashboard shows its first page without it.
    const { createParser } = await import('eventsource-parser');
    let id = lastEventId ?? '';
    let failures = 0;
    let wasOpen = false;
    for (;;) {
      try {
        // Asked before connecting: if it was over by then, the stream has all of its events.
        const isLast = wasOpen && (await isOver?.()) === true;
        const response = await this.send('GET', path, { ...call, headers: id ? { 'Last-Event-ID': id } : {} });
        failures = 0;
        wasOpen = true;
        onConnection?.(true);
        const arrived: EventSourceMessage[] = [];
        // The service also sends ids without an event, to move the point from which a stream is resumed.
        const parser = createParser({ onId: (last) => (id = last), onEvent: (one) => arrived.push({ ...one, id }) });
        for await (const text of textOf(response, call.signal)) {
          parser.feed(text);
          for (const { data, ...event } of arrived.splice(0))
            yield { ...event, data: JSON.parse(data) as unknown } as unknown as Event & { id: string };
        }
        if (isLast) return;
        if (await isOver?.()) continue;
      } catch (thrown) {
        const isPassing = thrown instanceof Unreachable || (thrown instanceof UmpireError && thrown.status >= 500);
        if (!wasOpen || !isPassing) throw thrown;
      }
      onConnection?.(false);
      await pause(backOffMs(failures++), call.signal);
    }
  }

  /** @throws UmpireError for an answer that is no success; Unreachable */
  async send(method: string, path: string, call: Call = {}): Promise<Response> {
    const url = this.#urlOf(path, call);
    const headers = this.#headersOf(method, url, call);
    // Repeating a PATCH or DELETE whose answer was lost would fail with a misleading 412 or 404.
    const isRepeatable = method !== 'PATCH' && method !== 'DELETE';
    for (let attempt = 0; ; attempt++) {
      const outcome = await this.#attempt(method, url, headers, call);
      // Not `instanceof Response`: a `fetch` from the settings may have a class of its own.
      if (!('error' in outcome)) return outcome;
      const { error, afterSeconds } = outcome;
      const isWorthIt =
        afterSeconds === null ? error instanceof Unreachable && isRepeatable : afterSeconds <= LONGEST_WAIT_S;
      if (!isWorthIt || attempt >= (this.#settings.retries ?? 4)) throw error;
      await pause(afterSeconds === null ? backOffMs(attempt) : afterSeconds * 1000, call.signal);
    }
  }

  async #attempt(
    method: string,
    url: string,
    headers: Record<string, string>,
    { body, signal }: Call,
  ): Promise<Response | { error: Error; afterSeconds: number | null }> {
    const { token, timeoutMs = 120_000, fetch: send = fetch, url: service } = this.#settings;
    const secret = typeof token === 'function' ? await token() : token;
    // The error of fetch would quote the token.
    if (secret !== undefined && !/^[!-~]+$/.test(secret))
      throw new TypeError('The token is empty, or contains spaces or special characters.');
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(new Error('no answer in time')), timeoutMs);
    try {
      const response = await send(url, {
        method,
        headers: secret === undefined ? headers : { ...headers, Authorization: `Bearer ${secret}` },
        body: body === undefined ? null : JSON.stringify(body),
        signal: signal ? AbortSignal.any([signal, late.signal]) : late.signal,
        // A redirect would turn a POST into a GET.
        redirect: 'manual',
      });
      if (!response.ok) return await failureIn(response, service);
      this.#noteVersion(url, response, method);
      return response;
    } catch (cause) {
      signal?.throwIfAborted();
      return {
        error: new Unreachable(`${service} does not answer: ${reasonOf(cause)}`, { cause }),
        afterSeconds: null,
      };
    } finally {
      clearTimeout(timer);
    }
  }

  #urlOf(path: string, { refs = [], query = {} }: Call): string {
    const values = refs.map((ref) => encodeURIComponent(typeof ref === 'string' ? ref : ref.id));
    const filled = path.replace(/\{\w+\}/g, () => values.shift() ?? '');
    const fields = Object.entries(query).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, String(value)] as [string, string]],
    );
    const search =
      fields.length === 0 ? '' : `${filled.includes('?') ? '&' : '?'}${new URLSearchParams(fields).toString()}`;
    return `${this.#settings.url.replace(/\/+$/, '')}${filled}${search}`;
  }

  #headersOf(
    method: string,
    url: string,
    { refs = [], body, idempotencyKey, ifMatch, ...call }: Call,
  ): Record<string, string> {
    const headers = { ...this.#settings.headers, ...call.headers };
    if (body !== undefined) headers['Content-Type'] = 'application/json';
    if (method === 'POST') headers['Idempotency-Key'] = idempotencyKey ?? randomKey();
    const [own] = refs;
    const passed = typeof own === 'object' && own.version !== undefined ? `"${own.version}"` : undefined;
    // A node and a key rotation have the version of what they belong to.
    const version = ifMatch ?? passed ?? this.#versions.get(url.replace(/\/(nodes\/[^/]+|rotation)$/, ''));
    if (version !== undefined && method !== 'GET' && method !== 'POST') headers['If-Match'] = version;
    return headers;
  }

  #noteVersion(url: string, { headers }: Response, method: string): void {
    const version = headers.get('ETag');
    const location = method === 'POST' ? headers.get('Location') : null;
    if (version === null) return;
    if (this.#versions.size >= VERSIONS_KEPT) this.#versions.delete(this.#versions.keys().next().value ?? '');
    this.#versions.set(
      location === null ? url.replace(/\/(nodes(\/[^/]+)?|rotation|rotate)$/, '') : this.#urlOf(location, {}),
      version,
    );
  }
}

const failureIn = async (
  response: Response,
  service: string,
): Promise<{ error: Error; afterSeconds: number | null }> => {
  const { status, headers } = response;
  if (!headers.get('Content-Type')?.startsWith('application/problem+json')) {
    await response.body?.cancel();
    const moved = headers.has('Location') ? ` It points to ${headers.get('Location') ?? ''}.` : '';
    return {
      error: new Unreachable(`${service} answered ${status}, but not as Umpire does.${moved}`),
      afterSeconds: null,
    };
  }
  const problem = (await response.json()) as Problem;
  const wait = headers.get('Retry-After') ?? (problem.code === 'request_in_progress' ? '5' : '');
  return {
    error: new (status === 409 ? Refused : UmpireError)(problem),
    afterSeconds: /^\d+$/.test(wait) ? Number(wait) : null,
  };
};

/** A connection that stays silent is lost, although nothing has closed it. */
async function* textOf({ body }: Response, signal: AbortSignal | undefined): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  const reader = (body as ReadableStream<Uint8Array>).getReader();
  const hangUp = (): void => void reader.cancel().catch(() => undefined);
  signal?.addEventListener('abort', hangUp);
  try {
    for (let isSilent = false; ;) {
      const timer = setTimeout(() => ((isSilent = true), hangUp()), SILENT_MS);
      const chunk = await reader.read().catch(() => null);
      clearTimeout(timer);
      signal?.throwIfAborted();
      if (chunk === null || isSilent) throw new Unreachable('The stream broke off.');
      if (chunk.done) return;
      yield decoder.decode(chunk.value, { stream: true });
    }
  } finally {
    signal?.removeEventListener('abort', hangUp);
    hangUp();
  }
}

const reasonOf = (thrown: unknown): string => {
  const { cause, message, code } = thrown as Error & { code?: string };
  return cause ? reasonOf(cause) : message || String(code);
};

const backOffMs = (failures: number): number => Math.min(200 * 2 ** failures, 5_000);

/** `randomUUID` is missing on pages that are served without TLS. */
const randomKey = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join('-');

const pause = (ms: number, signal: AbortSignal | undefined): Promise<void> =>
  new Promise<void>((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted ? 0 : ms);
    signal?.addEventListener('abort', end);
  }).then(() => signal?.throwIfAborted());
