import { Injectable, type CallHandler, type ExecutionContext, type NestInterceptor } from '@nestjs/common';
import type { Response } from 'express';
import { catchError, concatMap, from, type Observable } from 'rxjs';
import { Secret } from '../platform/crypto/secret.ts';
import type { Authenticated } from '../platform/http/decorators.ts';
import { documentOf } from '../platform/http/problem.ts';
import { invalid, conflict, unprocessable } from '../kernel/refusal.ts';
import { PROBLEM_JSON } from '../platform/http/problem.filter.ts';
import { problemOf } from '../platform/http/problem-of.ts';
import { requestIdOf } from '../platform/http/request-id.ts';
import { type GivenAnswer, ReplayedAnswer } from './replay.filter.ts';
import { type SentRequest, keyringOf, storedFormOf } from './idempotency-key.ts';
import { type Claim, IdempotencyStore, type KeyedRequest } from './idempotency.store.ts';
import { Clock } from '../kernel/time.ts';
import { Keyring, seal, unseal } from '../platform/crypto/sealing.ts';
import { retryIfDuplicate } from '../platform/database/constraint.ts';
import { Database } from '../platform/database/database.ts';

const KEY = /^[\x20-\x7e]{1,255}$/;

/** These depend on the token or the time, not on the request, so a repeated request may succeed. */
const NOT_REMEMBERED = [401, 403, 429];

/** Answers a repeated POST with the same Idempotency-Key as the first time. Only a request with that key can open the stored answer. */
@Injectable()
export class IdempotencyInterceptor implements NestInterceptor {
  constructor(
    private readonly database: Database,
    private readonly store: IdempotencyStore,
    private readonly keyring: Keyring,
    private readonly clock: Clock,
  ) {}

  async intercept(context: ExecutionContext, next: CallHandler): Promise<Observable<unknown>> {
    const request = context.switchToHttp().getRequest<Authenticated>();
    const response = context.switchToHttp().getResponse<Response>();
    const sent = sentRequest(request);
    if (!sent) return next.handle();
    const begun = await this.begin(sent);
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
    await this.remember(sent, claim, { status: response.statusCode, headers, body });
    return answer;
  }

  private async failed(sent: SentRequest, claim: Claim, request: Authenticated, thrown: unknown): Promise<never> {
    const problem = problemOf(thrown);
    if (!problem || problem.status >= 500 || NOT_REMEMBERED.includes(problem.status)) {
      await this.database.write((tx) => this.store.release(tx, claim));
    } else {
      const body = JSON.stringify(documentOf(problem, requestIdOf(request)));
      const headers = { 'content-type': `${PROBLEM_JSON}; charset=utf-8` };
      await this.remember(sent, claim, { status: problem.status, headers, body });
    }
    throw thrown;
  }

  /**
   * @returns the right to run the request, or its earlier answer
   * @throws a problem: `idempotency_key_reused`, `request_in_progress`
   */
  private async begin(sent: SentRequest): Promise<Claim | GivenAnswer> {
    const request = storedFormOf(sent);
    const now = this.clock.now();
    const outcome = await retryIfDuplicate(() => this.database.write((tx) => this.store.claim(tx, request, now)));
    switch (outcome.kind) {
      case 'granted':
        return outcome.claim;
      case 'answered':
        return this.open(sent, request, outcome.sealedAnswer);
      case 'running':
        throw conflict('request_in_progress');
      case 'other-request':
        throw unprocessable('idempotency_key_reused');
    }
  }

  private async remember(sent: SentRequest, claim: Claim, answer: GivenAnswer): Promise<void> {
    const inner = seal(new Secret(JSON.stringify(answer)), placeOf(claim), keyringOf(sent));
    const sealed = seal(new Secret(inner), placeOf(claim), this.keyring);
    await this.database.write((tx) => this.store.remember(tx, claim, answer.status, sealed));
  }

  private open(sent: SentRequest, request: KeyedRequest, sealedAnswer: string): GivenAnswer {
    const inner = unsealed(sealedAnswer, request, this.keyring);
    return JSON.parse(unsealed(inner, request, keyringOf(sent))) as GivenAnswer;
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

const unsealed = (sealed: string, request: KeyedRequest, keyring: Keyring): string => {
  const opened = unseal(sealed, placeOf(request), keyring);
  if (!opened.ok) throw new Error(opened.findings[0]?.code);
  return opened.value.reveal();
};

const placeOf = ({ tokenId, key }: KeyedRequest) => ({
  table: 'idempotent_answers',
  column: 'sealed_answer',
  id: `${tokenId} ${key}`,
});
