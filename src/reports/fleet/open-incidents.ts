import { Injectable } from '@nestjs/common';
import { readerIn } from '../../diagnosis/diagnosis.schema.ts';
import { diagnosisOf, type Diagnosis } from '../../diagnosis/rules/diagnosis.ts';
import type { Incident } from '../../incidents/incident.entity.ts';
import { IncidentsStore, type IncidentFilter } from '../../incidents/incidents.store.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { standingOf, type IncidentStanding } from './rules/standing.ts';

export interface OpenIncident extends Pick<Incident, 'key' | 'severity' | 'customerId' | 'clusterId' | 'arbiterId'> {
  readonly standing: IncidentStanding;
  readonly diagnosis: Diagnosis;
}

/** The open incidents as monitoring systems see them. */
@Injectable()
export class OpenIncidents {
  constructor(private readonly incidents: IncidentsStore) {}

  async all(session: Session, scope: Scope, now: Instant, filter: IncidentFilter = {}): Promise<OpenIncident[]> {
    const open = await this.incidents.allOpen(session, scope, filter);
    return open.map((incident) => ({
      ...incident,
      standing: standingOf(incident, now),
      diagnosis: diagnosisOf(incident.assessment.remaining ?? incident.assessment, readerIn(scope)),
    }));
  }
}
