import compression from 'compression';
import type { NextFunction, Request, RequestHandler, Response } from 'express';

/** Browsers prefer Brotli, whose encoder takes megabytes for each answer and so causes a full garbage collection every few seconds. */
const withoutBrotli = ({ headers }: Request, _: Response, next: NextFunction): void => {
  headers['accept-encoding'] &&= headers['accept-encoding'].replace(/\bbr\b(;[^,]*)?/, 'br;q=0');
  next();
};

/** Downloads are left alone, so that they keep their Content-Length. */
export const compress = (): RequestHandler[] => [
  withoutBrotli,
  compression({
    filter: (request, response) => !response.hasHeader('Content-Disposition') && compression.filter(request, response),
  }),
];
