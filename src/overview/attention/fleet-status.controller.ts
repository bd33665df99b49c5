import { Controller, Get, Header, Query } from '@nestjs/common';
import { z } from 'zod';
import { approvalSchema } from '../../access/approvals/approvals.schema.ts';
import { freezeSchema } from '../../changes/freeze/freeze.schema.ts';
import { incidentSchema } from '../../incidents/incidents.schema.ts';
import type { Caller } from '../../kernel/caller.ts';
import { onboardingSchema } from '../../onboardings/onboardings.schema.ts';
import { waitingCluster } from '../../onboardings/waiting/waiting.controller.ts';
import { lockSchema } from '../../patching/reboot-locks.schema.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { findingSchema, resource, uuid } from '../../platform/http/schemas.ts';
import { fleetSummarySchema, instanceSchema } from '../../reports/fleet/fleet.schema.ts';
import { listedClusterSchema } from '../cluster-list.schema.ts';
import { MakeFleetStatus, MOST_NAMED } from './make-fleet-status.ts';

const statusQuery = z.strictObject({
  withClusters: z.enum(['true', 'false']).default('false').describe('true: add `clusters`, which can be thousands.'),
});

const trouble = resource('Trouble', {
  total: z.int(),
  first: z.array(listedClusterSchema).describe(`At most ${MOST_NAMED}, the most urgent first.`),
  inMaintenance: z.array(uuid).describe('Those of `first` for which a maintenance window is open.'),
});

const statusSchema = resource('FleetStatus', {
  needsAttention: z.boolean().describe('As in `summary`, or Umpire is not ready.'),
  notReady: z.array(findingSchema).describe('The findings of `/readyz`. No incident reports these.'),
  summary: fleetSummarySchema,
  freeze: freezeSchema,
  incidents: z.array(incidentSchema).describe('The open ones: the most severe first, and last those that are over.'),
  troubles: z.array(trouble).describe('The clusters that are not ok and have no incident for it, by their diagnosis.'),
  qnetds: z.array(instanceSchema).describe('Those that are not ok, unless an incident or a diagnosis already says so.'),
  clusters: z.array(listedClusterSchema).optional().describe('All that are not ok, the most urgent first.'),
  invitations: z.array(onboardingSchema).describe('The recent onboardings by invitation that are unfinished.'),
  waiting: z.array(waitingCluster),
  approvals: z.array(approvalSchema).describe('Those that wait for a decision.'),
  rebootLocks: z.array(lockSchema).describe('Those that are held, oldest first. An overdue one also is an incident.'),
});

@Controller('v1/fleet/status')
export class FleetStatusController {
  constructor(private readonly status: MakeFleetStatus) {}

  @Get()
  @Operation('fleet.status', 'Get all that needs attention', '`umpire status` shows this. No host is contacted.')
  @Requires('read')
  @Header('Cache-Control', 'no-store')
  @Answers(200, 'Each fault once, and what waits for a person.', statusSchema)
  get(@TheCaller() caller: Caller, @Query({ schema: statusQuery }) query: z.output<typeof statusQuery>) {
    return this.status.run(caller, query.withClusters === 'true');
  }
}
