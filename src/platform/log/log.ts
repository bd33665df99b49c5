import { AsyncLocalStorage } from 'node:async_hooks';
import type { LoggerService } from '@nestjs/common';
import type { NextFunction, Request, Response } from 'express';
import pino, { type DestinationStream, type Level, type Logger } from 'pino';
import { HEALTH_PATHS, isReport } from '../http/routine-requests.ts';
import { requestIdOf } from '../http/request-id.ts';
import { describeError } from './error-line.ts';

/** JSON lines on stderr. stdout has only the line that says the service is ready. */
export const openLog = (): DestinationStream & { flushSync(): void } => pino.destination({ dest: 2, sync: false });

/** Nest logs every module and route at startup. These 250 lines would bury the first admin token. */
const ASSEMBLY = new Set<unknown>(['InstanceLoader', 'RoutesResolver', 'RouterExplorer']);

/**
 * The service's log. Lines written while answering a request have its `requestId`. pino-http would make two loggers for each request,
 * which only a full garbage collection frees.
 */
export class Log implements LoggerService {
  private readonly requestIds = new AsyncLocalStorage<string>();
  private readonly lines: Logger;

  constructor(stream: DestinationStream) {
    this.lines = pino({ serializers: { err: describeError } }, stream);
  }

  readonly log = this.writerAt('info');
  readonly warn = this.writerAt('warn');
  readonly error = this.writerAt('error');
  readonly fatal = this.writerAt('fatal');

  /** Writes one line for each request. Its headers, body and query are left out, because they may contain tokens and keys. */
  readonly requests = (request: Request, response: Response, next: NextFunction): void => {
    const requestId = requestIdOf(request);
    const begun = performance.now();
    const req = { method: request.method, path: request.path, remoteAddress: request.socket.remoteAddress };
    response.once('close', () => {
      const { statusCode: status } = response;
      // Thousands of agents report every minute. Their lines would bury all others.
      if (HEALTH_PATHS.includes(req.path) || (status === 204 && isReport(request))) return;
      const line = { requestId, req, res: { status }, responseTime: Math.round(performance.now() - begun) };
      this.lines[status >= 500 ? 'error' : 'info'](line, `${req.method} ${req.path} ${status}`);
    });
    this.requestIds.run(requestId, next);
  };

  /** Nest passes the context last. Before it, there may be a note on what failed. */
  private writerAt(level: Level): (message: unknown, ...rest: unknown[]) => void {
    return (message, ...rest) => {
      const context = rest.pop();
      if (level === 'info' && ASSEMBLY.has(context)) return;
      const fields = message instanceof Error ? { err: message } : typeof message === 'object' ? message : {};
      const text = [message, ...rest].find((part) => typeof part === 'string');
      this.lines[level]({ requestId: this.requestIds.getStore(), context, ...fields }, text);
    };
  }
}
