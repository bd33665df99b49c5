import { z } from 'zod';
import { incidentSchema } from '../../incidents/incidents.schema.ts';
import { backupsSchema } from '../../backups/backups.controller.ts';
import { windowSchema } from '../../inventory/maintenance/maintenance.schema.ts';
import { resource } from '../../platform/http/schemas.ts';
import { WATCHER_STATES } from './rules/watcher.ts';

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

export const briefingSchema = resource('Briefing', {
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
