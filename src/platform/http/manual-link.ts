import type { RequestHandler } from 'express';
import { MANUAL_PATH } from '../../kernel/manual.ts';

/** Tells a client that comes by loopback, such as the command on the server, where people can read the manual (RFC 8288). */
export const linkToManual =
  (publicUrl: string): RequestHandler =>
  (_request, response, next) => {
    response.setHeader('Link', `<${publicUrl}${MANUAL_PATH}>; rel="help"`);
    next();
  };
