import * as http from 'node:http';
import * as https from 'node:https';
import type { Secret } from '../crypto/secret.ts';
import { pinnedLookup } from '../outgoing/network.ts';
import { signatures } from './sign.ts';
import type { WebhookTarget } from './webhook-target.ts';

/** From the first packet to the last byte of the answer: Standard Webhooks recommends 15 to 30 s. */
const TIMEOUT_MS = 15_000;
/** How much of an answer is read. A ticket system answers with the whole ticket. */
const ANSWER_BYTES = 65_536;

export interface WebhookMessage {
  /** `webhook-id`: the same in every attempt, so that the receiver can recognise repetitions. */
  readonly id: string;
  readonly body: string;
  readonly method?: 'PUT' | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly secrets: readonly Secret[];
  /** When this attempt is made, in seconds since 1970. */
  readonly timestamp: number;
}

/** The answer, or why there was none. */
export type WebhookAnswer =
  | {
      readonly kind: 'answered';
      readonly status: number;
      readonly body: string;
      readonly retryAfter: string | undefined;
    }
  | { readonly kind: 'timeout' }
  /** Node's or OpenSSL's code, such as `ECONNREFUSED`. */
  | { readonly kind: 'unreached'; readonly code: string };

export class WebhookSender {
  /** @param trusted certificates to trust instead of the machine's, in PEM: for tests */
  constructor(
    private readonly timeoutMs = TIMEOUT_MS,
    private readonly trusted?: string,
  ) {}

  /**
   * Sends one request on a new connection, to the target's addresses only: it does not resolve the name again, and uses no redirect or
   * proxy.
   * @param signal ends it early, as `timeout` does
   */
  send(target: WebhookTarget, message: WebhookMessage, signal: AbortSignal): Promise<WebhookAnswer> {
    const { promise, resolve } = Promise.withResolvers<WebhookAnswer>();
    const deadline = AbortSignal.any([signal, AbortSignal.timeout(this.timeoutMs)]);
    const request = this.#open(target, message, deadline);
    let hasAnswer = false;
    request.on('response', (response) => {
      hasAnswer = true;
      void readAnswer(response).then(resolve);
    });
    request.on('error', (failure) => {
      if (!hasAnswer) resolve(deadline.aborted ? { kind: 'timeout' } : unreached(failure));
    });
    // An answer 101 (switching protocols) triggers neither of the two events.
    request.on('close', () => {
      if (!hasAnswer) resolve({ kind: 'unreached', code: 'ECONNRESET' });
    });
    request.end(message.body);
    return promise;
  }

  #open({ url, addresses }: WebhookTarget, message: WebhookMessage, signal: AbortSignal): http.ClientRequest {
    const { id, body, secrets, timestamp, method = 'POST' } = message;
    const headers = {
      ...message.headers,
      'content-type': 'application/json',
      'content-length': Buffer.byteLength(body),
      'user-agent': 'Umpire-Webhooks',
      'accept-encoding': 'identity',
      'webhook-id': id,
      'webhook-timestamp': String(timestamp),
      'webhook-signature': signatures(secrets, id, timestamp, body),
    };
    const options = { method, headers, signal, lookup: pinnedLookup(addresses), maxHeaderSize: 16_384 };
    // The global agent may use a proxy from the environment.
    if (!url.isTls) return http.request(url.href, { ...options, agent: new http.Agent() });
    const agent = new https.Agent({ maxCachedSessions: 0 });
    return https.request(url.href, { ...options, agent, ...(this.trusted ? { ca: this.trusted } : {}) });
  }
}

/** The status decides. A body that is cut off or too slow is kept as far as it was received. */
const readAnswer = async (response: http.IncomingMessage): Promise<WebhookAnswer> => {
  const parts: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const part of response as AsyncIterable<Buffer>) {
      parts.push(part);
      bytes += part.length;
      if (bytes >= ANSWER_BYTES) break;
    }
  } catch {
    // Keep what was read.
  }
  response.destroy();
  const body = Buffer.concat(parts).subarray(0, ANSWER_BYTES).toString('utf8');
  const { statusCode = 0, headers } = response;
  return { kind: 'answered', status: statusCode, body, retryAfter: headers['retry-after'] };
};

const unreached = (failure: Error): WebhookAnswer => ({
  kind: 'unreached',
  code: 'code' in failure && typeof failure.code === 'string' ? failure.code : 'UNKNOWN',
});
