import { Inject, Controller, Get } from '@nestjs/common';
import { z } from 'zod';
import { backupsSchema, presentBackups } from '../../backups/backups.controller.ts';
import { RegularBackups } from '../../backups/regular-backups.ts';
import { SendHeartbeat } from '../../health/send-heartbeat.ts';
import { incidentSchema } from '../../incidents/incidents.schema.ts';
import { Incidents } from '../../incidents/incidents.ts';
import { windowSchema, presentWindow } from '../../inventory/maintenance/maintenance.schema.ts';
import type { Caller } from '../../kernel/caller.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Clock, DAY_MS, plus, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { resource } from '../../platform/http/schemas.ts';
import { Metrics } from '../../platform/metrics/metrics.ts';
import { BriefingStore } from './briefing.store.ts';
import { WATCHER_STATES, watcherOf, type Watcher } from './rules/watcher.ts';

const total = z.int().min(0);

const endedSchema = resource('EndedIncidents', {
  total,
  first: z.array(incidentSchema).describe('The three that ended last.'),
});

const watcherSchema = resource('Watcher', {
  state: z
    .enum(WATCHER_STATES)
    .describe(
      'heartbeat: the watcher at `UMPIRE_HEARTBEAT_URL` took the last beat. failing: it did not get it. metrics: `/metrics` was fetched in the last five minutes. unknown: the process that answers has sent no beat, but another may.',
    ),
  problem: z.string().nullable().describe('Why the beat fails.'),
});

const briefingSchema = resource('Briefing', {
  days: z.int().min(1).describe('How far it looks back, and how far ahead.'),
  notified: endedSchema.describe('The incidents that have ended, and of which people were told.'),
  silent: endedSchema.describe('Those that ended before a message was due.'),
  maintenance: z
    .object({ total, first: z.array(windowSchema).describe('The three that end first.') })
    .describe('The maintenance windows that are open, or about to open.'),
  renewals: z.object({
    due: total.describe('Clusters and qnetds whose certificates are due, or about to be. Umpire renews them.'),
    failing: total.describe('Those whose last rotation was refused or undone.'),
  }),
  backups: backupsSchema.nullable().describe('null for a customer’s token.'),
  watcher: watcherSchema.nullable().describe('What would notice that Umpire has stopped; null for a customer’s token.'),
});

const DAYS = 7;
const LISTED = 3;

/** What somebody on call wants to know while nothing is wrong. Its size does not depend on that of the fleet. */
@Controller('v1/fleet/briefing')
export class BriefingController {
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

  @Get()
  @Operation('fleet.briefing', 'Get the past and the coming week', 'For what is wrong now, use `fleet.summary`.')
  @Requires('read')
  @Answers(200, 'What happened, what is due, the last backup, and what watches Umpire itself.', briefingSchema)
  async get(@TheCaller() { scope }: Caller) {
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
