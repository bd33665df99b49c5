import type { NextFunction, Request, Response } from 'express';
import { Problem } from './problem.ts';

/** Express only notices a broken escape in the parameters of a route that it knows. */
export const demandReadablePath = ({ path }: Request, _: Response, next: NextFunction): void => {
  try {
    decodeURIComponent(path);
  } catch {
    return next(new Problem(400, 'bad_request', 'The path is not percent-encoded UTF-8.'));
  }
  next();
};
