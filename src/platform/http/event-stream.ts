import { once } from 'node:events';
import { Injectable } from '@nestjs/common';
import type { Response } from 'express';
import type { Caller } from '../../kernel/caller.ts';
import { tooOften } from '../../kernel/refusal.ts';

/** A server-sent event. With an id alone, it only moves the place from which a reader would resume. */
export interface ServerEvent {
  readonly id: string;
  readonly event?: string;
  readonly data?: unknown;
}

/** Proxies close a stream that stays silent for a minute. */
const HEARTBEAT_MS = 15_000;

const frame = ({ id, event, data }: ServerEvent): string =>
  event === undefined ? `id: ${id}\n\n` : `id: ${id}\nevent: ${event}\ndata: ${JSON.stringify(data)}\n\n`;

type Events = (signal: AbortSignal) => AsyncIterable<ServerEvent>;

/** A browser needs one stream for all its tabs. A customer can create tokens, so all of them share a limit too. */
const MAX_STREAMS = { ofProviderToken: 200, ofCustomerToken: 20, ofCustomer: 50 };
const RETRY_SECONDS = 15;

interface Limit {
  readonly key: string;
  readonly who: string;
  readonly max: number;
}

/** There is no limit for all callers together, because one customer could then lock out the provider. */
const limitsOf = ({ tokenId, scope }: Caller): Limit[] =>
  scope.kind === 'all'
    ? [{ key: tokenId, who: 'This token', max: MAX_STREAMS.ofProviderToken }]
    : [
        { key: tokenId, who: 'This token', max: MAX_STREAMS.ofCustomerToken },
        { key: scope.customerId, who: 'This customer', max: MAX_STREAMS.ofCustomer },
      ];

/** The open event streams of this process. */
@Injectable()
export class EventStreams {
  private readonly open = new Map<string, number>();

  /**
   * Sends events as text/event-stream (WHATWG HTML, 9.2), no faster than the reader takes them.
   * @param events gets a signal that is aborted when the reader has gone
   * @throws Refusal when the caller has too many open streams
   */
  async send(caller: Caller, response: Response, events: Events): Promise<void> {
    const limits = limitsOf(caller);
    const reached = limits.find(({ key, max }) => (this.open.get(key) ?? 0) >= max);
    if (reached) throw tooOften('too_many_streams', RETRY_SECONDS, { who: reached.who, max: reached.max });
    this.count(limits, 1);
    try {
      await sendEvents(response, events);
    } finally {
      this.count(limits, -1);
    }
  }

  private count(limits: readonly Limit[], change: 1 | -1): void {
    for (const { key } of limits) {
      const open = (this.open.get(key) ?? 0) + change;
      if (open === 0) this.open.delete(key);
      else this.open.set(key, open);
    }
  }
}

const sendEvents = async (response: Response, events: Events): Promise<void> => {
  const gone = new AbortController();
  response.on('close', () => gone.abort());
  if (response.closed) return;
  response.writeHead(200, {
    'Content-Type': 'text/event-stream',
    'Cache-Control': 'no-cache, no-transform',
    'X-Accel-Buffering': 'no',
  });
  response.flushHeaders();
  const heartbeat = setInterval(() => response.write(': keep-alive\n\n'), HEARTBEAT_MS);
  try {
    for await (const event of events(gone.signal)) {
      if (!response.write(frame(event))) await once(response, 'drain', { signal: gone.signal });
      heartbeat.refresh();
    }
  } catch (thrown) {
    if (!gone.signal.aborted) throw thrown;
  } finally {
    clearInterval(heartbeat);
  }
  response.end();
};
