import type { Finding } from './finding.ts';
import { refusalFor, type FindingCode, type RefusalCode, type ValuesOf } from './findings/catalogue.ts';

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

/** Whose request was refused, as far as that is known. */
export interface Refused {
  readonly tokenId: string | null;
  readonly customerId: string | null;
  readonly name: string | null;
}

/**
 * Thrown by a use case that refuses a request. It is an exception and not a `Result`, because most refusals happen inside a transaction, which
 * the exception rolls back. Over HTTP it becomes a problem document (`platform/http/problem.ts`).
 */
export class Refusal extends Error {
  /** Only for the audit log, and only if the request got no caller. */
  who: Refused | null = null;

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

  of(who: Refused): this {
    this.who = who;
    return this;
  }

  withFindings(findings: readonly Finding[]): Refusal {
    return new Refusal(this.reason, this.code, this.detail, findings, this.retryAfter);
  }

  /**
   * Says which field of the request is wrong, so that a form can show the refusal there, with any limits in its own unit.
   * @param field by default the subject of each finding
   */
  atField(field?: string): Refusal {
    const findings = this.findings.length > 0 ? this.findings : [this.asFinding(field ?? 'body')];
    return this.withFindings(
      findings.map((finding) => {
        const { min: minimum, max: maximum } = finding.params;
        const limits = minimum !== undefined && maximum !== undefined && { minimum, maximum };
        return { ...finding, params: { ...finding.params, ...limits, field: field ?? finding.subject } };
      }),
    );
  }

  /** Its code and its sentence, for a place that stores findings. */
  asFinding(subject: string): Finding {
    return { code: this.code, severity: 'error', subject, message: this.detail, params: {} };
  }
}

interface RefusalMaker {
  /** With the sentence from the catalogue. */
  <Code extends RefusalCode>(code: Code, ...values: ValuesOf<Code>): Refusal;
  /** With the code and the sentence of its first finding. */
  (findings: Finding | readonly Finding[]): Refusal;
}

const because =
  (reason: RefusalReason): RefusalMaker =>
  (cause: RefusalCode | Finding | readonly Finding[], values?: unknown): Refusal => {
    if (typeof cause === 'string') return new Refusal(reason, cause, refusalFor(cause, values));
    const findings = [cause].flat();
    const [first] = findings;
    if (!first) throw new Error('A refusal needs a code or a finding.');
    return new Refusal(reason, first.code, first.message, findings);
  };

/** Also used for resources outside the caller's scope, so that the caller cannot tell whether they exist. */
export const notFound = (what: string): Refusal => because('not-found')('not_found', { what });

/** The request clashes with the current state. */
export const conflict = because('conflict');

/** @param findings why this is not possible now */
export const refused = (findings: readonly Finding[]): Refusal => {
  const first = findings.find((finding) => finding.severity === 'error');
  return conflict('refused', { cause: first?.message }).withFindings(findings);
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
export const tooOften = <Code extends RefusalCode>(code: Code, seconds: number, ...values: ValuesOf<Code>): Refusal =>
  new Refusal('too-often', code, refusalFor(code, values[0]), [], Math.max(1, Math.ceil(seconds)));

/** A required component is unavailable. @param seconds after which the caller may try again */
export const unavailable = <Code extends RefusalCode>(
  code: Code,
  seconds: number,
  ...values: ValuesOf<Code>
): Refusal => new Refusal('unavailable', code, refusalFor(code, values[0]), [], seconds);
