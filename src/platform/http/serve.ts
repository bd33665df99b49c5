import { Reflector } from '@nestjs/core';
import type { NestExpressApplication } from '@nestjs/platform-express';
import type { RequestHandler, NextFunction, Request, Response } from 'express';
import type { ZodType } from 'zod';
import helmet from 'helmet';
import type { ExceptionFilter, NestInterceptor } from '@nestjs/common';
import compression from 'compression';
import type { Config } from '../config/config.ts';
import { measureRequests } from '../metrics/http-durations.ts';
import { Metrics } from '../metrics/metrics.ts';
import { MANUAL_PATH } from '../../kernel/manual.ts';
import { orNull } from '../../kernel/or-null.ts';
import { AdmitRequest, type ConnectionLimit } from './connection-limit.ts';
import { validationPipe } from './validation.ts';
import { AnswerCheck, ResourceHeaders } from './answers.ts';
import { dashboard } from './dashboard.ts';
import { limitHeads } from './oversized-heads.ts';
import { HEALTH_PATHS } from './routine-requests.ts';
import { serveOpenApi, type DetailedSchemas } from './openapi/serve-openapi.ts';
import { ProblemFilter } from './problem.filter.ts';
import { giveRequestId } from './request-id.ts';
import { httpProblem } from './problem.ts';

/**
 * Longer than the 60 s after which proxies drop an idle connection, so that the service does not close one that is just being reused.
 * A new connection also has to queue when the service is busy.
 */
const KEEP_ALIVE_MS = 75_000;

export interface Around {
  readonly config: Config;
  readonly logRequests: RequestHandler;
  /** The connections that are not serving a request with a valid token. */
  readonly anonymous: ConnectionLimit;
  /** They run outside of the answer check, the first one outermost. */
  readonly interceptors: readonly NestInterceptor[];
  /** Runs before the problem filter. */
  readonly filter: ExceptionFilter;
  /** Learns of every error before it is answered. */
  readonly onError: (request: Request, thrown: unknown) => Promise<void>;
  readonly detailedSchemas: DetailedSchemas;
  /** What a webhook gets, for the API document. */
  readonly webhookMessage: ZodType;
}

/** A worker process serves only its health and metrics. */
const onlyHealth = (request: Request, _: Response, next: NextFunction): void => {
  next(HEALTH_PATHS.includes(request.path) ? undefined : httpProblem(404, 'not_found', { reason: 'no-api' }));
};

/** Express only notices a broken escape in the parameters of a route that it knows. */
const requireReadablePath = ({ path }: Request, _: Response, next: NextFunction): void => {
  const isReadable = orNull(() => decodeURIComponent(path)) !== null;
  next(isReadable ? undefined : httpProblem(400, 'bad_request', { reason: 'path-unreadable' }));
};

/** Tells a client that comes by loopback, such as the command on the server, where people can read the manual (RFC 8288). */
const linkToManual =
  (publicUrl: string): RequestHandler =>
  (_request, response, next) => {
    response.setHeader('Link', `<${publicUrl}${MANUAL_PATH}>; rel="help"`);
    next();
  };

/** Downloads are left alone, so that they keep their Content-Length. */
const compress = (): RequestHandler =>
  compression({
    filter: (request, response) => !response.hasHeader('Content-Disposition') && compression.filter(request, response),
  });

/** Sets up everything that a request passes through, in order. */
export const serveHttp = (app: NestExpressApplication, around: Around): void => {
  const { config, logRequests, anonymous, interceptors, filter, detailedSchemas } = around;
  const { role, publicUrl, access } = config;
  app.disable('x-powered-by');
  // Our ETags are versions of single resources, not hashes of the answer.
  app.set('etag', false);
  app.set('trust proxy', access.trustProxy.length > 0 ? [...access.trustProxy] : false);
  app.use(giveRequestId);
  app.use(measureRequests(app.get(Metrics)));
  if (role === 'worker') app.use(onlyHealth);
  app.use(logRequests);
  // There may be no TLS in front of us, so our pages must not require it.
  app.use(helmet({ contentSecurityPolicy: { directives: { upgradeInsecureRequests: null } } }));
  if (publicUrl !== null) app.use(linkToManual(publicUrl));
  app.use(compress());
  app.getHttpServer().on('connection', (socket) => anonymous.add(socket));
  limitHeads(app.getHttpServer());
  app.getHttpServer().keepAliveTimeout = KEEP_ALIVE_MS;
  app.use(dashboard(), requireReadablePath);
  app.useGlobalPipes(validationPipe());
  const reflector = app.get(Reflector);
  app.useGlobalInterceptors(
    new AdmitRequest(anonymous),
    ...interceptors,
    new ResourceHeaders(reflector),
    new AnswerCheck(reflector),
  );
  app.useGlobalFilters(new ProblemFilter(around.onError), filter);
  if (role !== 'worker') serveOpenApi(app, detailedSchemas, around.webhookMessage);
};
