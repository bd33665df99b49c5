import { Injectable } from '@nestjs/common';
import { ignoreOvertaken, Overtaken } from '../alerts/keep-alerts.ts';
import { Outbox } from '../alerts/outbox.ts';
import { SendAlertNotice } from '../alerts/send-alert-notice.ts';
import { Clock, MINUTE_MS, plus } from '../kernel/time.ts';
import { Loops } from '../platform/clock/loops.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import { DigestStore } from './digest.store.ts';
import type { Incident } from './incident.entity.ts';
import { IncidentsStore } from './incidents.store.ts';
import { digestOf, isDigestDue, type OldOutage } from './rules/digest.ts';

/** Tells the provider once of all the outages that had ended before a restore, and that the backup did not have. */
@Injectable()
export class SendDigest {
  constructor(
    private readonly database: Database,
    private readonly store: DigestStore,
    private readonly incidents: IncidentsStore,
    private readonly events: ClusterEventsStore,
    private readonly alerts: SendAlertNotice,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    loops.add('send-digest', () => this.run());
  }

  /** Safe beside other workers: the slower one sends nothing. */
  private async run(): Promise<void> {
    const [session, now] = [this.database.read, this.clock.now()];
    const restoredAt = await this.store.restoredAt(session, now);
    if (restoredAt === null) return;
    const old = await this.store.oldOutages(session, restoredAt);
    if (old.length === 0 || old.some(({ notified }) => notified !== null)) return;
    const unread = await this.store.unread(session, restoredAt);
    // What was learned just now may not be an incident yet.
    const fresh = await this.events.stopsAndCrashes(session, plus(now, -MINUTE_MS));
    if (!isDigestDue(restoredAt, unread.length + fresh.length === 0, now)) return;
    const send = async (tx: Transaction): Promise<void> => {
      const outages: OldOutage[] = [];
      for (const incident of old) outages.push(await this.include(tx, incident));
      await this.outbox.run(tx, digestOf(outages, unread, now));
    };
    await this.database.write(send).catch(ignoreOvertaken);
  }

  private async include(tx: Transaction, incident: Incident): Promise<OldOutage> {
    const { key, severity, assessment, since } = incident;
    const notified = { severity, assessment, topics: [], isForProviderOnly: true } as const;
    if (!(await this.incidents.change(tx, incident, { notified }))) throw new Overtaken(key);
    const { customer, cluster } = await this.alerts.namesOf(tx, incident);
    return { path: [customer?.name, cluster?.name].filter(Boolean).join('/'), since, assessment };
  }
}
