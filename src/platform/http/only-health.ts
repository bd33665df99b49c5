import type { NextFunction, Request, Response } from 'express';
import { httpProblem } from './problem.ts';

export const HEALTH_PATHS = ['/healthz', '/readyz', '/metrics'];

/** A worker process serves only its health and metrics. */
export const onlyHealth = (request: Request, _: Response, next: NextFunction): void => {
  next(HEALTH_PATHS.includes(request.path) ? undefined : httpProblem(404, 'not_found', { reason: 'no-api' }));
};
