import {
  isFindingCode,
  messageFor,
  scriptMessageFor,
  type FindingCode,
  type ParamsOf,
  type WordedCode,
} from './findings/catalogue.ts';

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

/** Makes a finding with the sentence from the catalogue. */
export type FindingMaker<Code extends FindingCode = FindingCode, Made extends Finding = Finding> = <
  Worded extends Code & WordedCode,
>(
  code: Worded,
  subject: string | CalledSubject,
  ...params: ParamsOf<Worded>
) => Made;

const finding = (severity: Severity): FindingMaker => {
  const make = (code: WordedCode, about: string | CalledSubject, given: Params = {}): Finding => {
    const { subject, called } = typeof about === 'string' ? { subject: about, called: about } : about;
    const { detail: _onlyForTheSentence, ...params } = given;
    return { code, severity, subject, message: messageFor(code, called, given), params };
  };
  return make as FindingMaker;
};

/** A finding because of which a request fails or is refused. */
export const error = finding('error');
/** A finding that users should know about, but that stops nothing. */
export const warning = finding('warning');
/** A finding for information only. */
export const info = finding('info');

/** The finding for `refuse code 'said'` in a shell script; null if the catalogue has no such code for scripts. */
export const scriptError = (code: string, host: string, said: string): Finding | null => {
  if (!isFindingCode(code)) return null;
  const message = scriptMessageFor(code, host, said);
  return message === null ? null : { code, severity: 'error', subject: host, message, params: {} };
};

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

/** These parameters change with every reading, even if nothing else does. */
const TIMES = new Set(['ageMs', 'from', 'to']);

/** A device that cannot connect alternates between "connecting" and "connect-failed". */
const isVolatile = (code: string, name: string): boolean =>
  TIMES.has(name) || (code === 'device_not_connected' && name === 'state');

/** A key for comparing findings. It leaves out times and messages, so it only changes if the situation changes. */
export const findingsKey = (findings: readonly Finding[]): string =>
  JSON.stringify(
    findings.map(({ code, severity, subject, params }) => [
      code,
      severity,
      subject,
      Object.entries(params).filter(([name]) => !isVolatile(code, name)),
    ]),
  );
