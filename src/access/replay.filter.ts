import { Catch, type ArgumentsHost, type ExceptionFilter } from '@nestjs/common';
import type { Response } from 'express';

export interface GivenAnswer {
  readonly status: number;
  /** `Content-Type`, `Location` and `ETag`, if the answer had them. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Thrown instead of running a request that was already answered. */
export class ReplayedAnswer extends Error {
  constructor(readonly answer: GivenAnswer) {
    super('this request was answered before');
  }
}

/** Repeats an earlier answer, byte for byte. */
@Catch(ReplayedAnswer)
export class ReplayFilter implements ExceptionFilter {
  catch({ answer }: ReplayedAnswer, host: ArgumentsHost): void {
    const response = host.switchToHttp().getResponse<Response>();
    response.status(answer.status).set(answer.headers).set('Idempotent-Replayed', 'true').end(answer.body);
  }
}
