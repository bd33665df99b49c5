import type { RuleInForce } from '../../alerts/rules/settings.ts';
import type { Owner } from '../../alerts/rules/symptom.ts';
import type { Assessment } from '../../diagnosis/rules/cause.ts';
import type { MaintenanceWindow } from '../../inventory/maintenance/rules/window.ts';
import type { Instant } from '../../kernel/time.ts';
import type { MemberAlert, Subject } from './alert-cause.ts';
import type { IncidentState } from './incident-state.ts';
import type { Sighting } from './sighting.ts';

/** What is known about clusters and arbiters now, by their ids. */
export interface FleetEvidence {
  readonly subjects: ReadonlyMap<string, Subject>;
  /** None for what is healthy. */
  readonly assessments: ReadonlyMap<string, Assessment>;
}

/** A cluster, an arbiter or Umpire itself, with all that is stored about it. */
export interface Watched extends Owner {
  readonly id: string;
  /** When it last changed, but not before the last round. */
  readonly changedAt: Instant;
  readonly alerts: readonly MemberAlert[];
  readonly sightings: readonly Sighting[];
  /** The alert rules that an operator has set for it. */
  readonly setRules: readonly RuleInForce[];
}

/** Everything that a round decides by. */
export interface Facts<Incident extends IncidentState = IncidentState> extends FleetEvidence {
  readonly now: Instant;
  /** How long Umpire has been running. At first, what it knows may be from before its downtime. */
  readonly uptimeMs: number;
  /** By their keys. */
  readonly open: ReadonlyMap<string, Incident>;
  readonly watched: readonly Watched[];
  /** Those of the subjects that have not changed, and are left for another round. */
  readonly otherSightings: readonly Sighting[];
  /** The maintenance windows that are open now. */
  readonly windows: readonly (MaintenanceWindow & Owner)[];
  /** No cluster is known and some are silent, but too few to blame Umpire's own network. */
  readonly isFallingSilent: boolean;
  /** Sites seem dark, but Umpire's own network may have failed instead. */
  readonly mayBeCutOff: boolean;
  /** The alert rules that an operator has set for a customer, or for everybody. */
  readonly setRulesOf: (customerId: string | null) => readonly RuleInForce[];
  readonly newId: () => string;
}
