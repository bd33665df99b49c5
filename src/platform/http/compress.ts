import compression from 'compression';
import type { RequestHandler } from 'express';

/** Downloads are left alone, so that they keep their Content-Length. */
export const compress = (): RequestHandler =>
  compression({
    filter: (request, response) => !response.hasHeader('Content-Disposition') && compression.filter(request, response),
  });
