import { once } from 'node:events';
import type { Response } from 'express';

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

/**
 * Sends events as text/event-stream (WHATWG HTML, 9.2), no faster than the reader takes them.
 * @param events gets a signal that is aborted when the reader has gone
 */
export const sendEvents = async (
  response: Response,
  events: (signal: AbortSignal) => AsyncIterable<ServerEvent>,
): Promise<void> => {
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
