import { readerIn } from '../../diagnosis/diagnosis.schema.ts';
import { diagnosisOf, type Diagnosis } from '../../diagnosis/rules/diagnosis.ts';
import type { Incident } from '../../incidents/incident.entity.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';
import { standingOf, type IncidentStanding } from './rules/standing.ts';

export interface OpenIncident extends Pick<Incident, 'key' | 'severity' | 'customerId' | 'clusterId' | 'arbiterId'> {
  readonly standing: IncidentStanding;
  readonly diagnosis: Diagnosis;
}

/** An open incident as monitoring systems see it. */
export const asMonitored = (incident: Incident, scope: Scope, now: Instant): OpenIncident => ({
  ...incident,
  standing: standingOf(incident, now),
  diagnosis: diagnosisOf(incident.assessment.remaining ?? incident.assessment, readerIn(scope)),
});
