import type { IncomingMessage, ServerResponse } from 'node:http';
import type { DynamicModule } from '@nestjs/common';
import { LoggerModule } from 'nestjs-pino';
import pino, { type DestinationStream } from 'pino';
import { HEALTH_PATHS } from '../http/only-health.ts';
import { isReport } from '../http/reports-in-turn.ts';
import { requestIdOf } from '../http/request-id.ts';
import { describeError } from './error-line.ts';

/** JSON lines on stderr. stdout has only the line that says the service is ready. */
export const openLog = (): DestinationStream & { flushSync(): void } => pino.destination({ dest: 2, sync: false });

/** Only the path: a query may contain secrets by mistake. */
const pathOf = ({ url = '' }: { url?: string | undefined }): string => url.split('?', 1)[0] ?? '';

/** Nest logs every module and route at startup. These 250 lines would bury the first admin token. */
const ASSEMBLY = new Set<unknown>(['InstanceLoader', 'RoutesResolver', 'RouterExplorer']);
const isAssembly = (line: unknown): boolean =>
  typeof line === 'object' && line !== null && 'context' in line && ASSEMBLY.has(line.context);

/**
 * The log has one line for each request, and all lines written while answering it have its `requestId`. Of a request it contains the method,
 * the path and the client's address, but never headers or bodies, because they contain tokens and keys.
 */
export const logModule = (stream: DestinationStream): DynamicModule =>
  LoggerModule.forRoot({
    pinoHttp: [
      {
        level: 'info',
        hooks: {
          logMethod(line, write, level) {
            if (level > pino.levels.values.info! || !isAssembly(line[0])) write.apply(this, line);
          },
        },
        genReqId: (request: IncomingMessage) => requestIdOf(request),
        quietReqLogger: true,
        quietResLogger: true,
        customAttributeKeys: { reqId: 'requestId' },
        autoLogging: { ignore: (request) => HEALTH_PATHS.includes(pathOf(request)) },
        customLogLevel: levelOf,
        customSuccessMessage: summary,
        customErrorMessage: summary,
        customErrorObject: (_request, _response, _error, line: object) => ({ ...line, err: undefined }),
        serializers: { req: describeRequest, res: describeResponse, err: describeError },
        wrapSerializers: false,
      },
      stream,
    ],
  });

/** Thousands of agents report every minute. Accepted reports appear in the metrics only, or they would bury every other line. */
const levelOf = (request: IncomingMessage, response: ServerResponse): 'silent' | 'info' | 'error' => {
  if (response.statusCode >= 500) return 'error';
  return response.statusCode === 204 && isReport(request) ? 'silent' : 'info';
};

const summary = (request: IncomingMessage, response: ServerResponse): string =>
  `${request.method ?? ''} ${pathOf(request)} ${response.statusCode}`;

const describeRequest = (request: IncomingMessage) => ({
  method: request.method,
  path: pathOf(request),
  remoteAddress: request.socket?.remoteAddress,
});

const describeResponse = (response: ServerResponse) => ({ status: response.statusCode });
