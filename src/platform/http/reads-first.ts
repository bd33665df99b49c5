import type { NextFunction, Request, Response } from 'express';
import { rightOfWay } from '../clock/right-of-way.ts';

/** Somebody is waiting for the answer to a read, so it overtakes background work. */
export const readsFirst = (request: Request, response: Response, next: NextFunction): void => {
  if (request.method === 'GET' && request.url.startsWith('/v1/')) response.once('close', rightOfWay.take());
  next();
};
