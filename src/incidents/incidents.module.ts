import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { DiagnosisModule } from '../diagnosis/diagnosis.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { MaintenanceModule } from '../inventory/maintenance/maintenance.module.ts';
import { NamesModule } from '../names/names.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { BreaksSource } from './breaks-source.ts';
import { UpdateIncidents } from './update-incidents.ts';
import { DigestStore } from './digest.store.ts';
import { EventLinksStore } from './event-links.store.ts';
import { GatherEvidence, GatherFacts } from './gather-facts.ts';
import { IncidentGuests } from './incident-guests.ts';
import { IncidentsController } from './incidents.controller.ts';
import { IncidentsStore } from './incidents.store.ts';
import { Incidents } from './incidents.ts';
import { LinkEvents } from './link-events.ts';
import { MembersStore } from './members.store.ts';
import { ReportOutages } from './report-outages.ts';
import { SendDigest } from './send-digest.ts';
import { SendIncidentNotice } from './send-incident-notice.ts';
import { SightingsStore } from './sightings.store.ts';
import { StoreOutage } from './store-outage.ts';

@Module({
  imports: [MaintenanceModule, ArbitersModule, ClustersModule, NamesModule, VotesModule, DiagnosisModule, AlertsModule],
  controllers: [IncidentsController],
  providers: [
    ReportOutages,
    StoreOutage,
    DigestStore,
    SendDigest,
    BreaksSource,
    IncidentsStore,
    MembersStore,
    EventLinksStore,
    LinkEvents,
    Incidents,
    IncidentGuests,
    GatherEvidence,
    GatherFacts,
    SightingsStore,
    UpdateIncidents,
    SendIncidentNotice,
  ],
  exports: [IncidentsStore, MembersStore, EventLinksStore, Incidents, SendIncidentNotice],
})
export class IncidentsModule {}
