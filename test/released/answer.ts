import { createHash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';

/** What the service answered, in a form in which two versions can be compared. */
export interface Answer {
  readonly status: number;
  readonly body: unknown;
}

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line !== '');

/** By media type; any other body is compared by its digest. */
const READERS: Readonly<Record<string, (text: string) => unknown>> = {
  'application/json': JSON.parse,
  'application/problem+json': JSON.parse,
  'application/x-ndjson': (text) => linesOf(text).map((line) => JSON.parse(line) as unknown),
  'text/event-stream': (text) =>
    linesOf(text)
      .filter((line) => line.startsWith('data: '))
      .map((line) => JSON.parse(line.slice('data: '.length)) as unknown),
  'text/csv': linesOf,
  'text/plain': linesOf,
};

/** Prometheus metrics: the type of each metric by its name. */
const metricsOf = (text: string): Record<string, string> =>
  Object.fromEntries([...text.matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(([, name = '', type = '']) => [name, type]));

export const answerOf = ({ statusCode = 0, headers }: IncomingMessage, bytes: Buffer): Answer => {
  const type = headers['content-type']?.split(';')[0] ?? '';
  const text = bytes.toString();
  if (text.startsWith('# HELP')) return { status: statusCode, body: metricsOf(text) };
  const body = READERS[type]?.(text) ?? createHash('sha256').update(bytes).digest('hex');
  return { status: statusCode, body };
};
