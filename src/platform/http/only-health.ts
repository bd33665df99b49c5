import type { NextFunction, Request, Response } from 'express';
import { Problem } from './problem.ts';

export const HEALTH_PATHS = ['/healthz', '/readyz', '/metrics'];

/** A worker process serves only its health and metrics. */
export const onlyHealth = (request: Request, _: Response, next: NextFunction): void => {
  next(
    HEALTH_PATHS.includes(request.path)
      ? undefined
      : new Problem(404, 'not_found', 'This process does not serve the API.'),
  );
};
