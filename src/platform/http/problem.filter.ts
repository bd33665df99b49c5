import { Catch, Logger, type ArgumentsHost, type ExceptionFilter } from '@nestjs/common';
import type { Request, Response } from 'express';
import { documentOf, httpProblem, Problem } from './problem.ts';
import { problemOf } from './problem-of.ts';
import { requestIdOf } from './request-id.ts';

export const PROBLEM_JSON = 'application/problem+json';

/** Turns every error into a problem document. Unexpected errors are logged in full and answered without details. */
@Catch()
export class ProblemFilter implements ExceptionFilter {
  private readonly log = new Logger('http');

  /** @param beforeAnswer must not reject */
  constructor(private readonly beforeAnswer: (request: Request, thrown: unknown) => Promise<void>) {}

  async catch(thrown: unknown, host: ArgumentsHost): Promise<void> {
    const request = host.switchToHttp().getRequest<Request>();
    const response = host.switchToHttp().getResponse<Response>();
    const problem = problemOf(thrown) ?? this.unexpected(thrown);
    if (problem.code === 'database_unavailable') this.log.warn(thrown);
    await this.beforeAnswer(request, thrown);
    if (response.headersSent) {
      response.end();
      return;
    }
    if (problem.status === 401) response.setHeader('WWW-Authenticate', 'Bearer');
    if (problem.retryAfter !== null) response.setHeader('Retry-After', String(problem.retryAfter));
    response
      .status(problem.status)
      .type(PROBLEM_JSON)
      .send(JSON.stringify(documentOf(problem, requestIdOf(request))));
  }

  private unexpected(thrown: unknown): Problem {
    this.log.error(thrown instanceof Error ? thrown : new Error(`thrown: ${typeof thrown}`));
    return httpProblem(500, 'internal_error');
  }
}
