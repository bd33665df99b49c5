import { Approval } from '../../../src/access/approvals/approval.entity.ts';
import { Alert } from '../../../src/alerts/alert.entity.ts';
import { AuditCheckpointRow } from '../../../src/audit/audit-checkpoint.entity.ts';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { Campaign } from '../../../src/campaigns/campaign.entity.ts';
import { Proof } from '../../../src/changes/engine/proofs/proof.entity.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { GuestState } from '../../../src/guests/guests.entity.ts';
import { Incident } from '../../../src/incidents/incident.entity.ts';
import { MaintenanceWindowRow } from '../../../src/inventory/maintenance/maintenance-window.entity.ts';
import { theJob } from '../../../src/kernel/actor.ts';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { Onboarding } from '../../../src/onboardings/onboarding.entity.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import { Report } from '../../../src/reports/report.entity.ts';
import type { World } from '../access/world.ts';
import { putEvent, putState } from '../vote-rows.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { Tunnel } from '../../../src/inventory/tunnels/tunnel.entity.ts';
import { RotationSchedule } from '../../../src/renewal/rotation-schedules.store.ts';

const each = (route: string, ...filters: string[]): string[] => filters.map((filter) => `${route}?${filter}`);

/** The lists that lack a filter although their items have its field. */
export const NO_MEANING: readonly string[] = [
  // Parts of one thing, which are read whole.
  ...each('/v1/jobs/{id}/transcript', 'from', 'to'),
  ...each('/v1/incidents/{id}/timeline', 'customerId', 'clusterId', 'from', 'to'),
  // These say how things are now, and forget how they were.
  ...each('/v1/renewals', 'from', 'to'),
  ...each('/v1/fleet/exposure', 'from', 'to'),
  // `q` is the name.
  ...each('/v1/search', 'name'),
  // Counts for the customers in `customerIds`.
  ...each('/v1/fleet/customers', 'customerId', 'state'),
  // One cluster has a check of its own.
  ...each('/v1/fleet/check', 'clusterId'),
];

/** The filters that are not a plain comparison with a field of the items. Each has a test of its own. */
export const TESTED_APART: readonly string[] = [
  ...each('/v1/audit/events', 'customerId', 'clusterId'),
  ...each('/v1/audit/activity', 'customerId', 'clusterId'),
  ...each('/v1/maintenance-windows', 'state'),
  ...each('/v1/search', 'customerId'),
  // It also takes the states of the vote: lists.spec.ts.
  ...each('/v1/clusters', 'state'),
  // Its rows have the fields in their event or their incident: history.spec.ts.
  ...each('/v1/history', 'customerId', 'clusterId'),
  // It takes only `not-ok`: ../monitoring.
  ...each('/v1/fleet/check', 'state'),
  // Whose settings are shown: ../alerts and ../renewal.
  ...each('/v1/alert-rules', 'customerId'),
  ...each('/v1/renewal-policies', 'customerId'),
  // Weeks have no cluster: ../renewal.
  ...each('/v1/renewals/weeks', 'clusterId'),
  // It needs an onboarding that has made its plan: ../onboardings/waiting.spec.ts.
  ...each('/v1/waiting-clusters', 'clusterId'),
  // It needs a qnetd that answers: ../votes/risk.
  ...each('/v1/arbiters/{id}/clients', 'customerId', 'clusterId'),
];

/** The fields in which the items of a list begin and end. */
export const PERIODS: Readonly<Record<string, readonly [begin: string, end?: string]>> = {
  '/v1/alerts': ['since', 'resolvedAt'],
  '/v1/approvals': ['askedAt'],
  '/v1/arbiters/{id}/proofs': ['at'],
  '/v1/audit/activity': ['at'],
  '/v1/audit/checkpoints': ['createdAt'],
  '/v1/audit/events': ['at'],
  '/v1/campaigns': ['createdAt', 'endedAt'],
  '/v1/campaigns/{id}/members': ['begunAt', 'endedAt'],
  '/v1/cluster-events': ['from', 'to'],
  '/v1/clusters/{id}/outages': ['from', 'to'],
  '/v1/clusters/{id}/vote-history': ['at'],
  '/v1/history': ['from', 'to'],
  '/v1/incidents': ['since', 'resolvedAt'],
  '/v1/jobs': ['createdAt', 'endedAt'],
  '/v1/mail-recipients/{id}/deliveries': ['createdAt'],
  '/v1/maintenance-windows': ['from', 'to'],
  '/v1/onboardings': ['createdAt'],
  '/v1/reboot-locks': ['createdAt', 'endedAt'],
  '/v1/reports': ['from', 'to'],
  '/v1/webhooks/{id}/deliveries': ['createdAt'],
};

/** Fills the lists that are empty in a new world. What the second customer has is moved to between six and three hours ago. */
export const putHistory = async (world: World): Promise<void> => {
  const { ours, theirs, clock } = world;
  const { arbiterId, customerId, jobId } = ours;
  const [from, to] = [plus(clock.now(), -6 * HOUR_MS), plus(clock.now(), -3 * HOUR_MS)];
  const window = { customerId, from: iso(clock.now()), to: iso(plus(clock.now(), HOUR_MS)), reason: 'under way' };
  await world.admin.post('/v1/maintenance-windows').send(window).expect(201);
  for (const whose of [ours, theirs]) await putState(world, whose, 'lost');
  for (const whose of [ours, theirs])
    for (const times of [{ from, to }, {}])
      await putEvent(world, whose, { kind: 'node_down', address: 'one.example', cause: 'crashed', ...times });
  await world.database.write(async (tx) => {
    const { manager } = tx;
    const resolved = { state: 'resolved', openKey: null, since: from, resolvedAt: to } as const;
    await manager.update(Alert, { id: theirs.alertId }, resolved);
    await manager.update(Incident, { id: theirs.incidentId }, resolved);
    await manager.update(Job, { id: theirs.jobId }, { state: 'done', createdAt: from, endedAt: to });
    await manager.update(Campaign, { id: theirs.campaignId }, { state: 'done', createdAt: from, endedAt: to });
    await manager.update(Report, { id: theirs.reportId }, { from, to });
    await manager.update(MaintenanceWindowRow, { id: theirs.windowId }, { from, to });
    await manager.update(Approval, { id: theirs.approvalId }, { askedAt: to, expiresAt: to });
    await manager.update(Onboarding, { id: theirs.onboardingId }, { createdAt: to, clusterId: theirs.clusterId });
    await manager.update(Cluster, { arbiterId }, { kind: 'pve' });
    await manager.delete(GuestState, { customerId });
    await manager.update(RotationSchedule, { id: theirs.scheduleId }, { clusterId: theirs.clusterId });
    const nodes = [{ nodeId: 1, name: 'borealis-3', isMember: true, hostKeys: [] }];
    const reading = { at: to, cluster: { name: 'newcomer', self: 1, nodes }, findings: [] };
    await manager.update(Tunnel, { id: theirs.tunnelId }, { reading });
    const step = { kind: 'step.started', data: { jobId, step: 'look', subject: 'aurora-1', attempt: 1 } } as const;
    await world.umpire.app.get(AuditStore, { strict: false }).record(tx, theJob(jobId), customerId, step);
    const proof = {
      arbiterId,
      instanceId: arbiterId,
      kind: 'prove-arbiter',
      outcome: 'passed',
      hasJob: false,
    } as const;
    for (const [size, at] of [to, clock.now()].entries()) {
      const id = randomUUIDv7();
      await insertRows(tx, Proof, { ...proof, id, at, cause: null, serial: null });
      await insertRows(tx, AuditCheckpointRow, { id, size, rootHash: 'AA==', text: '', createdAt: at, filedAt: null });
    }
  });
};
