import type { Resolution } from '../../alerts/rules/judge.ts';
import type { AlertSeverity } from '../../alerts/rules/rule.ts';
import type { Owner } from '../../alerts/rules/symptom.ts';
import type { Assessment, CauseCode } from '../../diagnosis/rules/cause.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Timer } from './sighting.ts';

/** `merged`: the trouble goes on in another incident. */
export type IncidentResolution = Resolution | 'merged';

/** What the last notice of an incident said. */
export interface Notified {
  readonly severity: AlertSeverity;
  readonly assessment: Assessment;
  /** Those of the timers that people know of. */
  readonly topics: readonly string[];
  /** What each customer was told of its part in an incident of the provider, by its id. */
  readonly parts?: Readonly<Record<string, readonly CauseCode[]>>;
  /** Set when the first notice is sent, so that no customer gets an update without it. */
  readonly isForProviderOnly?: true;
}

/** An outage of one host that ended within its grace period. An incident has several if they follow each other closely. */
export interface Break {
  readonly host: string;
  readonly endedAt: Instant;
}

/** What is stored about an incident that has sent no message. */
export interface Waiting {
  /** The oldest of each topic among its sightings. None while its cause is over, or announced by a maintenance window. */
  readonly timers: readonly Timer[];
  /** Of its earlier assessments, the one that lasted longest. It says what happened better than the last one, of a host that boots. */
  readonly longest: { readonly assessment: Assessment; readonly ms: number } | null;
  /** Those that have ended within their grace period in the last hour. */
  readonly breaks: readonly Break[];
}

export interface Reviewed {
  readonly since: Instant;
  readonly openedAt: Instant;
  readonly severity: AlertSeverity;
  readonly assessment: Assessment;
  readonly changedAt: Instant;
  readonly clearedAt: Instant | null;
  readonly notified: Notified | null;
  readonly waiting?: Waiting | null | undefined;
  readonly updateSentAt: Instant | null;
  readonly mutedUntil: Instant | null;
}

/** What the rules need of an open incident. */
export interface IncidentState extends Reviewed, Owner {
  readonly id: string;
  readonly key: string;
  /** `remaining`: what is still wrong, although its own cause has ended. Until that ends too, it is not shown as over. */
  readonly assessment: Assessment & { readonly remaining?: Assessment | undefined };
  readonly notifiedCustomerIds: readonly string[];
}
