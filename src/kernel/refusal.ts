import type { Finding } from './finding.ts';
import type { FindingCode } from './findings/catalogue.ts';

/** Why a request was refused. */
export type RefusalReason =
  | 'not-found'
  | 'invalid'
  | 'conflict'
  | 'unprocessable'
  | 'unauthenticated'
  | 'forbidden'
  | 'version-missing'
  | 'version-changed'
  | 'too-often'
  | 'unavailable';

/**
 * Thrown by a use case that refuses a request. It is an exception and not a `Result`, because most refusals happen inside a transaction, which
 * the exception rolls back. Over HTTP it becomes a problem document (`platform/http/problem.ts`).
 */
export class Refusal extends Error {
  constructor(
    readonly reason: RefusalReason,
    /** Stable, machine-readable, `snake_case`; callers may switch on it. */
    readonly code: FindingCode,
    readonly detail: string,
    readonly findings: readonly Finding[] = [],
    /** After how many seconds the same request may succeed, if known. */
    readonly retryAfter: number | null = null,
  ) {
    super(`${code}: ${detail}`);
  }
}

const because =
  (reason: RefusalReason) =>
  (code: FindingCode, detail: string, findings: readonly Finding[] = []): Refusal =>
    new Refusal(reason, code, detail, findings);

/** Also used for resources outside the caller's scope, so that the caller cannot tell whether they exist. */
export const notFound = (what: string): Refusal => new Refusal('not-found', 'not_found', `There is no such ${what}.`);

/** The request clashes with the current state. */
export const conflict = because('conflict');

/** @param findings why this is not possible now */
export const refused = (findings: readonly Finding[]): Refusal => {
  const first = findings.find((finding) => finding.severity === 'error');
  return conflict('refused', first ? first.message : 'This is not possible at the moment.', findings);
};

/** The request itself is wrong. */
export const invalid = because('invalid');

/** The request is valid, but cannot be carried out. */
export const unprocessable = because('unprocessable');

/** The token is missing, wrong or expired. */
export const unauthenticated = because('unauthenticated');

/** The caller is known, but not allowed to do this. */
export const forbidden = because('forbidden');

/** The caller sends too many requests. @param seconds after which it may try again */
export const tooOften = (code: FindingCode, detail: string, seconds: number): Refusal =>
  new Refusal('too-often', code, detail, [], Math.max(1, Math.ceil(seconds)));

/** A required component is unavailable. @param seconds after which the caller may try again */
export const unavailable = (code: FindingCode, detail: string, seconds: number): Refusal =>
  new Refusal('unavailable', code, detail, [], seconds);
