import { Injectable, type CallHandler, type ExecutionContext, type NestInterceptor } from '@nestjs/common';
import type { Response } from 'express';
import { catchError, concatMap, from, type Observable } from 'rxjs';
import { Secret } from '../platform/crypto/secret.ts';
import type { Authenticated } from '../platform/http/decorators.ts';
import { documentOf } from '../platform/http/problem.ts';
import { invalid } from '../kernel/refusal.ts';
import { PROBLEM_JSON } from '../platform/http/problem.filter.ts';
import { problemOf } from '../platform/http/problem-of.ts';
import { requestIdOf } from '../platform/http/request-id.ts';
import { IdempotentAnswers, type GivenAnswer } from './idempotent-answers.ts';
import type { SentRequest } from './idempotency-key.ts';
import type { Claim } from './idempotency.store.ts';
import { ReplayedAnswer } from './replay.filter.ts';

const KEY = /^[\x20-\x7e]{1,255}$/;

/** These depend on the token or the time, not on the request, so a repeated request may succeed. */
const NOT_REMEMBERED = [401, 403, 429];

/** Answers a repeated POST with the same Idempotency-Key as the first time. */
@Injectable()
export class IdempotencyInterceptor implements NestInterceptor {
  constructor(private readonly answers: IdempotentAnswers) {}

  async intercept(context: ExecutionContext, next: CallHandler): Promise<Observable<unknown>> {
    const request = context.switchToHttp().getRequest<Authenticated>();
    const response = context.switchToHttp().getResponse<Response>();
    const sent = sentRequest(request);
    if (!sent) return next.handle();
    const begun = await this.answers.begin(sent);
    if ('body' in begun) throw new ReplayedAnswer(begun);
    if (request.umpireCaller) request.umpireCaller = { ...request.umpireCaller, newResourceId: begun.newResourceId };
    return next.handle().pipe(
      catchError((thrown: unknown) => from(this.failed(sent, begun, request, thrown))),
      concatMap((answer: unknown) => this.answered(sent, begun, response, answer)),
    );
  }

  private async answered(sent: SentRequest, claim: Claim, response: Response, answer: unknown): Promise<unknown> {
    const body = answer === undefined ? '' : JSON.stringify(answer);
    const headers = {
      ...(body === '' ? {} : { 'content-type': 'application/json; charset=utf-8' }),
      ...named(response),
    };
    await this.answers.remember(sent, claim, { status: response.statusCode, headers, body });
    return answer;
  }

  private async failed(sent: SentRequest, claim: Claim, request: Authenticated, thrown: unknown): Promise<never> {
    const problem = problemOf(thrown);
    if (!problem || problem.status >= 500 || NOT_REMEMBERED.includes(problem.status)) {
      await this.answers.release(claim);
    } else {
      const body = JSON.stringify(documentOf(problem, requestIdOf(request)));
      const headers = { 'content-type': `${PROBLEM_JSON}; charset=utf-8` };
      await this.answers.remember(sent, claim, { status: problem.status, headers, body });
    }
    throw thrown;
  }
}

const sentRequest = (request: Authenticated): SentRequest | null => {
  const key = request.header('idempotency-key');
  if (request.method !== 'POST' || key === undefined || !request.umpireCaller) return null;
  if (!KEY.test(key)) throw invalid('invalid_idempotency_key');
  const text = JSON.stringify([request.method, request.originalUrl, request.body]);
  return { tokenId: request.umpireCaller.tokenId, key: new Secret(key), text };
};

const named = (response: Response): GivenAnswer['headers'] => {
  const location = response.getHeader('location');
  const etag = response.getHeader('etag');
  return {
    ...(typeof location === 'string' ? { location } : {}),
    ...(typeof etag === 'string' ? { etag } : {}),
  };
};
