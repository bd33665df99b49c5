import { Inject, Injectable } from '@nestjs/common';
import { Incidents } from '../../incidents/incidents.ts';
import { SendHeartbeat } from '../../health/send-heartbeat.ts';
import { presentBackups } from '../../backups/backups.controller.ts';
import { RegularBackups } from '../../backups/regular-backups.ts';
import { presentWindow } from '../../inventory/maintenance/maintenance.schema.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Clock, DAY_MS, plus, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Database } from '../../platform/database/database.ts';
import { Metrics } from '../../platform/metrics/metrics.ts';
import { BriefingStore } from './briefing.store.ts';
import { watcherOf, type Watcher } from './rules/watcher.ts';

const DAYS = 7;
const LISTED = 3;

/** What somebody on call wants to know while nothing is wrong. Its size does not depend on that of the fleet. */
@Injectable()
export class MakeBriefing {
  constructor(
    private readonly database: Database,
    private readonly store: BriefingStore,
    private readonly incidents: Incidents,
    private readonly backups: RegularBackups,
    private readonly heartbeat: SendHeartbeat,
    private readonly metrics: Metrics,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  async run(scope: Scope) {
    const session = this.database.read;
    const now = this.clock.now();
    const since = plus(now, -DAYS * DAY_MS);
    const until = plus(now, DAYS * DAY_MS);
    const windows = await this.store.windows(session, scope, { from: now, to: until }, LISTED);
    const isMsp = scope.kind === 'all';
    return {
      days: DAYS,
      notified: await this.ended(scope, since, true),
      silent: await this.ended(scope, since, false),
      maintenance: { total: windows.total, first: windows.first.map((window) => presentWindow(scope, window)) },
      renewals: await this.store.renewals(session, scope, until),
      backups: isMsp ? presentBackups(await this.backups.status()) : null,
      watcher: isMsp ? this.watcher(now) : null,
    };
  }

  private async ended(scope: Scope, since: Instant, isNotified: boolean) {
    const wish = { since, isNotified, limit: LISTED };
    const { total, first } = await this.store.endedIncidents(this.database.read, scope, wish);
    return { total, first: await Promise.all(first.map((incident) => this.incidents.present(scope, incident))) };
  }

  private watcher(now: Instant): Watcher {
    const signs = {
      hasHeartbeatUrl: this.config.heartbeat !== null,
      isWorker: this.config.role !== 'api',
      lastBeat: this.heartbeat.last,
      scrapedAt: this.metrics.scrapedAt,
    };
    return watcherOf(signs, now);
  }
}
