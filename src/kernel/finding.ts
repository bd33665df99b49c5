import { messageFor, type FindingCode, type FreeText, type ParamsOf, type WordedCode } from './findings/catalogue.ts';

/**
 * Problems are data: a stable code, a severity, a subject and the figures behind it. Only `message` is text for users. Findings know nothing
 * of HTTP.
 */
type Severity = 'error' | 'warning' | 'info';

export type Params = Readonly<Record<string, string | number | boolean | readonly string[] | readonly number[]>>;

export interface Finding {
  /** Stable; callers may switch on it. A finding that an older version stored can have a code that is no longer declared. */
  readonly code: FindingCode;
  readonly severity: Severity;
  /** What it is about: the address of a node, the name of a cluster, the path of a field. */
  readonly subject: string;
  /** One or two sentences for users: what was found, and what to do about it. Never contains a secret. */
  readonly message: string;
  readonly params: Params;
}

/** A subject that the sentence calls by other words, such as `node 1 (10.0.0.1)` for its address. */
export interface CalledSubject {
  readonly subject: string;
  readonly called: string;
}

export interface FindingMaker<Code extends FindingCode = FindingCode, Made extends Finding = Finding> {
  /** With the sentence from the catalogue. */
  <Worded extends Code & WordedCode>(code: Worded, subject: string | CalledSubject, ...params: ParamsOf<Worded>): Made;
  /** For a code that has no sentence there, or to pass on the code and the message of another finding. */
  <Given extends Code>(code: Given, subject: string, message: FreeText<Given, WordedCode>, params?: Params): Made;
}

const finding = (severity: Severity): FindingMaker => {
  const make = (
    code: FindingCode,
    about: string | CalledSubject,
    third: unknown = {},
    params: Params = {},
  ): Finding => {
    const { subject, called } = typeof about === 'string' ? { subject: about, called: about } : about;
    if (typeof third === 'string') return { code, severity, subject, message: third, params };
    const given = third as Params;
    const { detail: _onlyForTheSentence, ...shown } = given;
    return { code, severity, subject, message: messageFor(code as WordedCode, called, given), params: shown };
  };
  return make as FindingMaker;
};

/** A finding because of which a request fails or is refused. */
export const error = finding('error');
/** A finding that users should know about, but that stops nothing. */
export const warning = finding('warning');
/** A finding for information only. */
export const info = finding('info');

export const hasError = (findings: readonly Finding[]): boolean => findings.some((f) => f.severity === 'error');

/** Either a value, or the findings that explain why there is none. Findings of a successful result are warnings and infos. */
export type Result<T> =
  | { readonly ok: true; readonly value: T; readonly findings: readonly Finding[] }
  | { readonly ok: false; readonly findings: readonly Finding[] };

export const succeed = <T>(value: T, findings: readonly Finding[] = []): Result<T> => ({ ok: true, value, findings });
export const fail = (
  ...findings: readonly Finding[]
): { readonly ok: false; readonly findings: readonly Finding[] } => ({
  ok: false,
  findings,
});
