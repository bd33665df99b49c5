import { HttpException } from '@nestjs/common';
import { error } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { Refusal } from '../../kernel/refusal.ts';
import { isDiskFull } from '../database/constraint.ts';
import { troubleOf } from '../database/trouble.ts';
import { httpProblem, Problem, problemOfRefusal } from './problem.ts';

const CODES: Readonly<Record<number, FindingCode>> = {
  400: 'bad_request',
  401: 'unauthorized',
  403: 'forbidden',
  405: 'method_not_allowed',
  413: 'body_too_large',
  415: 'unsupported_media_type',
  429: 'too_many_requests',
};

/** The problem document for an error, or null if the error is unexpected. */
export const problemOf = (thrown: unknown): Problem | null => {
  if (thrown instanceof Problem) return thrown;
  if (thrown instanceof Refusal) return problemOfRefusal(thrown);
  if (isDiskFull(thrown)) return httpProblem(507, 'database_full');
  const trouble = troubleOf(thrown);
  if (trouble) {
    const found = error('database_unavailable', 'database', { trouble });
    return new Problem(503, found.code, found.message, [found]);
  }
  if (!(thrown instanceof HttpException)) return null;
  const status = thrown.getStatus();
  if (status >= 500) return null;
  if (status === 404) return httpProblem(404, 'not_found', { reason: 'no-route' });
  return new Problem(status, CODES[status] ?? 'http_error', thrown.message);
};
