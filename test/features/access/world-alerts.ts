import { Incident } from '../../../src/incidents/incident.entity.ts';
import { Alert } from '../../../src/alerts/alert.entity.ts';
import type { Transaction } from '../../../src/platform/database/database.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import type { TestApp } from '../app.ts';
import type { OwnRows, Whose } from './world-rows.ts';

/** An open alert with its incident. */
export const putAlert = async (
  tx: Transaction,
  { clock }: TestApp,
  whose: Whose,
  { alertId, incidentId }: OwnRows,
): Promise<void> => {
  const { low, customerId, clusterId, arbiterId } = whose;
  const at = clock.now();
  const dedupKey = `vote_absent cluster ${clusterId}`;
  const key = `cluster:${clusterId}`;
  const cause = {
    code: 'node_down',
    key,
    culprits: [`${low}-1`],
    subject: low,
    isAboutArbiter: false,
    action: null,
  } as const;
  await insertRows(tx, Incident, {
    id: incidentId,
    key,
    openKey: key,
    state: 'open',
    severity: 'critical',
    assessment: { key, causes: [cause], meaning: 'next_failure_stops_it' },
    customerId,
    clusterId,
    arbiterId,
    since: at,
    openedAt: at,
    changedAt: at,
    clearedAt: null,
    resolvedAt: null,
    resolution: null,
    notified: null,
    updateSentAt: null,
    notifiedCustomerIds: [],
    ticket: null,
    takenBy: null,
    takenAt: null,
    note: null,
    mutedUntil: null,
    version: 1,
  });
  await insertRows(tx, Alert, {
    id: alertId,
    incidentId,
    dedupKey,
    openKey: dedupKey,
    rule: 'vote_absent',
    severity: 'critical',
    state: 'open',
    subjectKind: 'cluster',
    subjectId: clusterId,
    customerId,
    clusterId,
    arbiterId,
    jobId: null,
    summary: `The vote of ${low} is absent`,
    findings: [],
    details: {},
    since: at,
    openedAt: at,
    updatedAt: at,
    clearedAt: null,
    lastingSince: at,
    resolvedAt: null,
    resolution: null,
    updates: 0,
    recurrences: 0,
    essence: '',
    told: '',
    toldAt: at,
    ticket: null,
    takenBy: null,
    takenAt: null,
    note: null,
    mutedUntil: null,
    version: 1,
  });
};
