import type { Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import type { Instant } from '../../kernel/time.ts';
import type { AlertRuleName, SubjectKind } from './rule.ts';

/**
 * `bad`: the problem exists. `fine`: there is evidence that it does not. `unclear`: neither is known, so no alert is opened and
 * none is resolved (invariant 21: unknown never counts as ok).
 */
export type SymptomVerdict = 'bad' | 'fine' | 'unclear';

/** One alert rule applied to one subject. */
export interface Symptom {
  readonly rule: AlertRuleName;
  readonly verdict: SymptomVerdict;
  /** When the problem began, as far as is known. Meaningful only for a bad verdict. */
  readonly since: Instant;
  /** Replaces the rule's default delay, but not one that an operator has set. */
  readonly afterSeconds?: number | undefined;
  /** Names the subject and says what is wrong. */
  readonly summary: string;
  /** The summary has figures about the present, so an open alert is rewritten even while the verdict is unclear. */
  readonly hasFigures?: boolean;
  /** The verdict is unclear because a host does not answer, and the problem counts as lasting only when it is seen again. */
  readonly needsConfirmation?: boolean;
  /** The verdict is unclear, but the problem is known to have had a break. */
  readonly restartsDelay?: boolean;
  /** The evidence for a bad verdict, most important first. */
  readonly findings: readonly Finding[];
  /** Data for the reader, such as the vote's state or the end of a certificate. */
  readonly details: Readonly<Record<string, unknown>>;
}

export interface AlertSubject {
  readonly kind: SubjectKind;
  readonly id: string;
}

/** The cluster or the arbiter that something is about. All are null for Umpire itself. */
export interface Owner {
  readonly customerId: string | null;
  readonly clusterId: string | null;
  readonly arbiterId: string | null;
}

/** Never changes for a rule and a subject, so that ticket systems find earlier tickets by it. */
export const dedupKeyOf = (rule: AlertRuleName, { kind, id }: AlertSubject): string => `${rule}:${kind}:${id}`;

export const bad = (holds: boolean): SymptomVerdict => (holds ? 'bad' : 'fine');

/** @param isBlind whether the findings may be incomplete */
export const verdictFrom = (found: readonly Finding[], isBlind: boolean): SymptomVerdict =>
  found.length > 0 ? 'bad' : isBlind ? 'unclear' : 'fine';

export const withCodes = (findings: readonly Finding[], codes: readonly FindingCode[]): readonly Finding[] =>
  findings.filter(({ code }) => codes.includes(code));

/** For a rule that applies while there are findings for it. */
export const symptomOf = (
  rule: AlertRuleName,
  findings: readonly Finding[],
  { isBlind, since, details = {} }: { isBlind: boolean; since: Instant; details?: Symptom['details'] },
  summary: string,
): Symptom => ({ rule, verdict: verdictFrom(findings, isBlind), since, summary, findings, details });
