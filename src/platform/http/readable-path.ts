import type { NextFunction, Request, Response } from 'express';
import { httpProblem } from './problem.ts';

/** Express only notices a broken escape in the parameters of a route that it knows. */
export const requireReadablePath = ({ path }: Request, _: Response, next: NextFunction): void => {
  try {
    decodeURIComponent(path);
  } catch {
    return next(httpProblem(400, 'bad_request', { reason: 'path-unreadable' }));
  }
  next();
};
