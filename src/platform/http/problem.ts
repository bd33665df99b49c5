import type { z } from 'zod';
import type { Finding } from '../../kernel/finding.ts';
import { refusalFor, type FindingCode, type RefusalCode, type ValuesOf } from '../../kernel/findings/catalogue.ts';
import type { Refusal, RefusalReason } from '../../kernel/refusal.ts';
import { problemSchema } from './schemas.ts';

/** An answer that says why a request failed: RFC 9457, with a stable code. The problem filter writes it. */
export class Problem extends Error {
  constructor(
    readonly status: number,
    readonly code: FindingCode,
    readonly detail: string,
    readonly findings: readonly Finding[] = [],
    /** For `Retry-After`, in seconds. */
    readonly retryAfter: number | null = null,
  ) {
    super(`${code}: ${detail}`);
  }
}

/** For what only HTTP can get wrong, with the sentence from the catalogue. Use cases throw a `Refusal`. */
export const httpProblem = <Code extends RefusalCode>(status: number, code: Code, ...values: ValuesOf<Code>): Problem =>
  new Problem(status, code, refusalFor(code, values[0]));

const STATUSES: Readonly<Record<RefusalReason, number>> = {
  invalid: 400,
  unauthenticated: 401,
  forbidden: 403,
  'not-found': 404,
  conflict: 409,
  'version-changed': 412,
  unprocessable: 422,
  'version-missing': 428,
  'too-often': 429,
  unavailable: 503,
};

/** How a refusal is answered. */
export const problemOfRefusal = ({ reason, code, detail, findings, retryAfter }: Refusal): Problem =>
  new Problem(STATUSES[reason], code, detail, findings, retryAfter);

/** `unknown_field` reads "Unknown field". */
export const titleOf = (code: FindingCode): string => code.charAt(0).toUpperCase() + code.slice(1).replaceAll('_', ' ');

export const documentOf = (problem: Problem, requestId: string): z.output<typeof problemSchema> =>
  problemSchema.parse({
    type: `urn:umpire:problem:${problem.code}`,
    title: titleOf(problem.code),
    status: problem.status,
    detail: problem.detail,
    code: problem.code,
    requestId,
    ...(problem.findings.length > 0 ? { findings: [...problem.findings] } : {}),
  });
