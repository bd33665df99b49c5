import { JOB_ROUTES } from './job-routes.ts';
import { LOCK_ROUTES } from './lock-routes.ts';
import { RECORD_ROUTES } from './record-routes.ts';
import { RESTRICTION_ROUTES } from './restriction-routes.ts';
import { admin, open, operate, read, report, type Row } from './route-row.ts';
import { SIGN_IN_ROUTES } from './sign-in-routes.ts';
import type { Things } from './world.ts';

const NODE_KEY = `SHA256:${'A'.repeat(43)}`;

const newCluster = (own: Things, { customerId, credentialId }: Pick<Things, 'customerId' | 'credentialId'>) => ({
  customerId,
  arbiterId: own.arbiterId,
  name: 'another',
  kind: 'corosync',
  nodes: [1, 2].map((number) => ({
    address: `another-${number}.example`,
    credentialId,
    hostKeyFingerprint: NODE_KEY,
  })),
});
const window = (subject: object) => ({
  from: '2026-11-23T10:00:00.000Z',
  to: '2026-11-23T11:00:00.000Z',
  reason: 'a new disk',
  ...subject,
});
const schedule = (subject: object) => ({
  cron: '0 3 * * 0',
  timeZone: 'UTC',
  durationMinutes: 60,
  reason: 'at night',
  ...subject,
});
const RULE = { enabled: false, severity: 'info', afterSeconds: 60, resolveAfterSeconds: 60 };
const tool = { exitCode: 0, stdout: 'nothing that anybody understands', stderr: '' };
const REPORT = { sequence: 1, sentAt: '2026-11-22T10:00:00.000Z', tools: { quorum: tool, device: tool } };

const PERIOD = { kind: 'changes', format: 'json', from: '2026-10-01T00:00:00Z', to: '2026-11-01T00:00:00Z' };
const reportSchedule = ({ reportScheduleId }: Things): string => `/v1/report-schedules/${reportScheduleId}`;
const MONTHLY = {
  kind: 'changes',
  format: 'json',
  covers: 'month',
  cron: '0 6 1 * *',
  timeZone: 'UTC',
  deliver: ['mail'],
};

/** They belong to no customer, so there is one path for all. */
const NOBODY_REFUSED = '/v1/refused-subjects/01900000-0000-7000-8000-000000000000';

const statusPage: Row['at'] = ({ customerId }) => `/v1/customers/${customerId}/status-page`;
const removal: Row['at'] = ({ customerId }) => `/v1/customers/${customerId}/removal`;
const notNeeded: Row['at'] = ({ clusterId }) => `/v1/clusters/${clusterId}/guests/100/not-needed`;
const confirmation: Row['at'] = ({ clusterId }) => `/v1/clusters/${clusterId}/guests/100/confirmation`;

const NEW_NODE = { nodes: [{ address: 'new.example' }] };
const onboarding =
  (action: string): Row['at'] =>
  ({ onboardingId }) =>
    `/v1/onboardings/${onboardingId}${action}`;

export const ROUTES: Readonly<Record<string, Row>> = {
  'get /healthz': open('/healthz'),
  'get /readyz': open('/readyz'),
  'get /cli': open('/cli'),
  ...SIGN_IN_ROUTES,
  'get /v1/search': read('/v1/search?q=a'),
  'get /v1/search/vote': read(({ clusterId }) => `/v1/search/vote?q=${clusterId}`),
  'get /v1/events': read('/v1/events', { streams: true }),
  'post /v1/host-keys/scan': operate('/v1/host-keys/scan', {
    body: () => ({ address: 'new.example' }),
    naming: (_, { jumpHostId }) => [{ address: 'new.example', via: jumpHostId }],
  }),
  'get /metrics': read('/metrics', { alsoWithout: true }),

  'post /v1/customers': admin('/v1/customers', { own: 403, msp: 201, body: () => ({ name: 'Another' }) }),
  'get /v1/customers': read('/v1/customers'),
  'get /v1/customers/by-ref/{system}/{id}': read(({ ref }) => `/v1/customers/by-ref/psa/${ref}`),
  'get /v1/customers/{id}': read(({ customerId }) => `/v1/customers/${customerId}`),
  'patch /v1/customers/{id}': admin(({ customerId }) => `/v1/customers/${customerId}`, {
    body: () => ({ name: 'Aurora' }),
    naming: (_, { ref }) => [{ externalRefs: [{ system: 'psa', id: ref }] }],
  }),
  'delete /v1/customers/{id}': admin(({ customerId }) => `/v1/customers/${customerId}`, { own: 409 }),
  'post /v1/customers/{id}/removal': admin(removal, { own: 403, msp: 200, body: () => ({ dryRun: true }) }),
  'get /v1/customers/{id}/removal': read(removal, { own: 403, msp: 404 }),
  'post /v1/customers/{id}/erasure': admin(({ customerId }) => `/v1/customers/${customerId}/erasure`, {
    own: 403,
    msp: 409,
    body: ({ name }) => ({ name }),
  }),
  'post /v1/customers/{id}/waive-approvals': admin(({ customerId }) => `/v1/customers/${customerId}/waive-approvals`, {
    own: 403,
    msp: 409,
  }),

  'post /v1/tokens': admin('/v1/tokens', {
    own: 201,
    body: () => ({ name: 'another', scopes: ['read'] }),
    naming: (_, { customerId }) => [{ name: 'another', scopes: ['read'], customerId }],
  }),
  'get /v1/tokens': admin('/v1/tokens'),
  'get /v1/tokens/{id}': admin(({ tokenId }) => `/v1/tokens/${tokenId}`),
  'post /v1/tokens/{id}/rotate': admin(({ tokenId }) => `/v1/tokens/${tokenId}/rotate`, { body: () => ({}) }),
  'delete /v1/tokens/{id}': admin(({ tokenId }) => `/v1/tokens/${tokenId}`, { own: 204 }),
  'post /v1/refused-subjects': admin('/v1/refused-subjects', {
    own: 403,
    msp: 409,
    body: () => ({ subject: 'anna', reason: 'has left' }),
  }),
  'get /v1/refused-subjects': admin('/v1/refused-subjects', { own: 403, msp: 200 }),
  'get /v1/refused-subjects/{id}': admin(NOBODY_REFUSED, { own: 403, msp: 404 }),
  'delete /v1/refused-subjects/{id}': admin(NOBODY_REFUSED, { own: 403, msp: 404 }),

  'post /v1/ssh-credentials': admin('/v1/ssh-credentials', {
    own: 201,
    body: () => ({ name: 'another', user: 'root', generate: true }),
    naming: (_, { customerId }) => [{ name: 'another', user: 'root', generate: true, customerId }],
  }),
  'get /v1/ssh-credentials': read('/v1/ssh-credentials'),
  'get /v1/ssh-credentials/{id}': read(({ credentialId }) => `/v1/ssh-credentials/${credentialId}`),
  'get /v1/host-keys': read('/v1/host-keys'),
  'get /v1/host-keys/{id}': read(({ hostKeyId }) => `/v1/host-keys/${hostKeyId}`),
  'post /v1/host-keys/{id}/confirm': operate(({ hostKeyId }) => `/v1/host-keys/${hostKeyId}/confirm`),

  'post /v1/arbiters': admin('/v1/arbiters', {
    own: 403,
    msp: 400,
    body: ({ credentialId }) => ({ name: 'south', address: '192.0.2.8', credentialId }),
    naming: (_, { credentialId }) => [{ name: 'south', address: '192.0.2.8', credentialId }],
  }),
  'get /v1/arbiters': read('/v1/arbiters'),
  'get /v1/arbiters/{id}': read(({ arbiterId }) => `/v1/arbiters/${arbiterId}`, { own: 404, msp: 200 }),
  'get /v1/arbiters/{id}/diagnosis': read(({ arbiterId }) => `/v1/arbiters/${arbiterId}/diagnosis`, {
    own: 404,
    msp: 200,
  }),
  'get /v1/arbiters/{id}/restart-impact': read(({ arbiterId }) => `/v1/arbiters/${arbiterId}/restart-impact`),
  'get /v1/arbiters/{id}/clients': read(({ arbiterId }) => `/v1/arbiters/${arbiterId}/clients`),
  'get /v1/arbiters/{id}/conformance': read(({ arbiterId }) => `/v1/arbiters/${arbiterId}/conformance`, {
    own: 404,
    msp: 200,
  }),
  'post /v1/arbiters/{id}/conformance': operate(({ arbiterId }) => `/v1/arbiters/${arbiterId}/conformance`, {
    own: 404,
    msp: 200,
  }),
  'get /v1/clusters/{id}/conformance': read(({ clusterId }) => `/v1/clusters/${clusterId}/conformance`),
  'post /v1/clusters/{id}/conformance': operate(({ clusterId }) => `/v1/clusters/${clusterId}/conformance`),
  'get /v1/authorities': read('/v1/authorities'),
  'get /v1/sealing': admin('/v1/sealing', { own: 403, msp: 200 }),
  'post /v1/sealing/rekey': admin('/v1/sealing/rekey', { own: 403, msp: 202 }),
  'post /v1/arbiters/{id}/rebuild': admin(({ arbiterId }) => `/v1/arbiters/${arbiterId}/rebuild`, {
    own: 404,
    msp: 200,
    body: () => ({ dryRun: true }),
  }),
  'post /v1/arbiters/{id}/promote-standby': admin(({ arbiterId }) => `/v1/arbiters/${arbiterId}/promote-standby`, {
    own: 404,
    msp: 409,
    body: () => ({ dryRun: true }),
  }),
  'get /v1/arbiters/{id}/proofs': read(({ arbiterId }) => `/v1/arbiters/${arbiterId}/proofs`, { own: 404, msp: 200 }),
  'get /v1/arbiters/{id}/tests': read(({ arbiterId }) => `/v1/arbiters/${arbiterId}/tests`, { own: 404, msp: 200 }),
  'post /v1/standby': admin('/v1/standby', {
    body: (own) => ({
      name: 'second',
      address: 'second.example',
      credentialId: own.credentialId,
      hostKeyFingerprint: NODE_KEY,
    }),
    own: 403,
    msp: 409,
  }),
  'get /v1/backups': admin('/v1/backups', { own: 403, msp: 200 }),
  'post /v1/backups': admin('/v1/backups', { own: 403, msp: 409 }),
  'post /v1/restore': admin('/v1/restore', { own: 403, msp: 202 }),
  'post /v1/restore/keep': admin('/v1/restore/keep', {
    own: 403,
    msp: 204,
    body: ({ customerId }) => ({ ids: [customerId] }),
  }),
  'get /v1/restore': read('/v1/restore', { own: 404 }),
  'post /v1/freeze': admin('/v1/freeze', { own: 403, msp: 200, body: () => ({ reason: 'a test' }) }),
  'get /v1/freeze': read('/v1/freeze'),
  'delete /v1/freeze': admin('/v1/freeze', { own: 403, msp: 204 }),

  'post /v1/clusters': operate('/v1/clusters', {
    own: 201,
    body: (own) => newCluster(own, own),
    naming: (own, named) => [
      newCluster(own, named),
      newCluster(own, { ...own, credentialId: named.credentialId }),
      newCluster(own, { ...own, customerId: named.customerId }),
    ],
  }),
  'get /v1/clusters': read('/v1/clusters'),
  'get /v1/clusters/{id}': read(({ clusterId }) => `/v1/clusters/${clusterId}`),
  'patch /v1/clusters/{id}': operate(({ clusterId }) => `/v1/clusters/${clusterId}`, {
    body: () => ({ name: 'aurora-cluster' }),
  }),
  'get /v1/clusters/{id}/fresh-vote': read(({ clusterId }) => `/v1/clusters/${clusterId}/fresh-vote`),
  'get /v1/clusters/{id}/vote': read(({ clusterId }) => `/v1/clusters/${clusterId}/vote`),
  'get /v1/cluster-events': read('/v1/cluster-events'),
  'get /v1/clusters/{id}/outages': read(({ clusterId }) => `/v1/clusters/${clusterId}/outages`),
  'get /v1/clusters/{id}/vote-history': read(({ clusterId }) => `/v1/clusters/${clusterId}/vote-history`),
  'get /v1/clusters/{id}/certificates': read(({ clusterId }) => `/v1/clusters/${clusterId}/certificates`),
  'get /v1/clusters/{id}/what-if': read(({ clusterId }) => `/v1/clusters/${clusterId}/what-if?down=1`),
  'get /v1/clusters/{id}/guests': read(({ clusterId }) => `/v1/clusters/${clusterId}/guests`),
  'put /v1/clusters/{id}/guests/{guestId}/not-needed': operate(notNeeded, { own: 204 }),
  'delete /v1/clusters/{id}/guests/{guestId}/not-needed': operate(notNeeded, { own: 204 }),
  'put /v1/clusters/{id}/guests/{guestId}/confirmation': operate(confirmation, { own: 409 }),
  'delete /v1/clusters/{id}/guests/{guestId}/confirmation': operate(confirmation, { own: 204 }),
  'get /v1/clusters/{id}/availability': read(({ clusterId }) => `/v1/clusters/${clusterId}/availability`),
  'post /v1/clusters/{id}/readings': {
    needs: 'agent',
    at: ({ clusterId }) => `/v1/clusters/${clusterId}/readings`,
    own: 204,
    body: () => REPORT,
  },

  'get /v1/certificates': read('/v1/certificates'),
  'post /v1/certificates/{id}/revoke': operate(({ certificateId }) => `/v1/certificates/${certificateId}/revoke`, {
    body: () => ({ reason: 'superseded', dryRun: true }),
  }),

  ...JOB_ROUTES,
  ...LOCK_ROUTES,

  'get /v1/renewals': read('/v1/renewals'),
  'get /v1/renewals/weeks': read('/v1/renewals/weeks'),
  'get /v1/renewals/{id}': read(({ clusterId }) => `/v1/renewals/${clusterId}`),
  'get /v1/renewal-policies': read('/v1/renewal-policies'),
  'get /v1/renewal-policies/{certificates}': read(whosePolicy),
  'put /v1/renewal-policies/{certificates}': admin(whosePolicy, { body: () => ({ validityMinutes: 20_160 }) }),
  'patch /v1/renewal-policies/{certificates}': admin(whosePolicy, { body: () => ({ validityMinutes: 20_160 }) }),
  'delete /v1/renewal-policies/{certificates}': admin(whosePolicy, { own: 204 }),
  'post /v1/rotation-schedules': operate('/v1/rotation-schedules', {
    own: 201,
    body: ({ clusterId }) => schedule({ clusterId }),
    naming: (_, { clusterId, customerId, arbiterId }) =>
      [{ clusterId }, { customerId }, { arbiterId }].map((subject) => schedule(subject)),
  }),
  'get /v1/rotation-schedules': read('/v1/rotation-schedules'),
  'get /v1/rotation-schedules/{id}': read(({ scheduleId }) => `/v1/rotation-schedules/${scheduleId}`),
  'delete /v1/rotation-schedules/{id}': operate(({ scheduleId }) => `/v1/rotation-schedules/${scheduleId}`, {
    own: 204,
  }),

  'post /v1/maintenance-windows': operate('/v1/maintenance-windows', {
    own: 201,
    body: ({ clusterId }) => window({ clusterId }),
    naming: (_, { clusterId, customerId, arbiterId }) =>
      [{ clusterId }, { customerId }, { arbiterId }].map((subject) => window(subject)),
  }),
  'get /v1/maintenance-windows': read('/v1/maintenance-windows'),
  'get /v1/maintenance-windows/{id}': read(({ windowId }) => `/v1/maintenance-windows/${windowId}`),
  'delete /v1/maintenance-windows/{id}': operate(({ windowId }) => `/v1/maintenance-windows/${windowId}`, {
    own: 204,
  }),

  // The tunnel server is off.
  'post /v1/invitations': operate('/v1/invitations', {
    own: 409,
    body: ({ customerId }) => ({ customerId }),
    naming: (_, { customerId }) => [{ customerId }],
  }),
  'get /v1/invitations': read('/v1/invitations'),
  'get /v1/invitations/{id}': read(({ invitationId }) => `/v1/invitations/${invitationId}`),
  'delete /v1/invitations/{id}': operate(({ invitationId }) => `/v1/invitations/${invitationId}`, { own: 204 }),
  'get /v1/tunnels': read('/v1/tunnels'),
  'get /v1/tunnels/{id}': read(({ tunnelId }) => `/v1/tunnels/${tunnelId}`),
  'delete /v1/tunnels/{id}': operate(({ tunnelId }) => `/v1/tunnels/${tunnelId}`, { own: 204 }),

  'post /v1/onboardings': operate('/v1/onboardings', {
    own: 201,
    body: ({ clusterId }) => ({ clusterId }),
    naming: (own, { clusterId, customerId, credentialId, name, ref }) => [
      { clusterId },
      ...[{ customerId }, { customer: name }, { customer: `psa:${ref}` }].map((whose) => ({ ...whose, ...NEW_NODE })),
      { customerId: own.customerId, credentialId, ...NEW_NODE },
    ],
  }),
  'post /v1/onboardings/preview': operate('/v1/onboardings/preview', {
    body: ({ customerId }) => ({ customerId, ...NEW_NODE }),
    naming: (_own, { clusterId, customerId }) => [{ clusterId }, { customerId, ...NEW_NODE }],
  }),
  'get /v1/onboardings': read('/v1/onboardings'),
  'get /v1/onboardings/{id}': read(onboarding('')),
  'post /v1/onboardings/{id}/continue': operate(onboarding('/continue')),
  'post /v1/onboardings/{id}/invite': operate(onboarding('/invite'), { own: 409 }),
  'post /v1/onboardings/{id}/approve': operate(onboarding('/approve'), { own: 409, body: () => ({ confirmed: [] }) }),
  'delete /v1/onboardings/{id}': operate(onboarding(''), { own: 204 }),

  'get /v1/alerts': read('/v1/alerts'),
  'get /v1/alerts/{id}': read(({ alertId }) => `/v1/alerts/${alertId}`),
  'patch /v1/alerts/{id}': operate(({ alertId }) => `/v1/alerts/${alertId}`, {
    body: () => ({ ticket: { system: 'psa', id: '1' } }),
  }),
  'post /v1/alerts/{id}/resolve': operate(({ alertId }) => `/v1/alerts/${alertId}/resolve`, { own: 409 }),
  'get /v1/incidents': read('/v1/incidents'),
  'get /v1/incidents/{id}': read(({ incidentId }) => `/v1/incidents/${incidentId}`),
  'get /v1/incidents/{id}/timeline': read(({ incidentId }) => `/v1/incidents/${incidentId}/timeline`),
  'patch /v1/incidents/{id}': operate(({ incidentId }) => `/v1/incidents/${incidentId}`, {
    body: () => ({ ticket: { system: 'psa', id: '1' } }),
  }),
  'get /v1/alert-rules': read('/v1/alert-rules'),
  'get /v1/alert-rules/{rule}': read(whoseRule),
  'put /v1/alert-rules/{rule}': admin(whoseRule, { own: 403, msp: 200, body: () => RULE }),
  'delete /v1/alert-rules/{rule}': admin(whoseRule, { own: 403, msp: 204 }),

  'post /v1/webhooks': admin('/v1/webhooks', {
    own: 201,
    body: () => ({ name: 'another', url: 'https://203.0.114.9/hook' }),
    naming: (_, { customerId }) => [{ name: 'another', url: 'https://203.0.114.9/hook', customerId }],
  }),
  'get /v1/webhooks': admin('/v1/webhooks'),
  ...targetRoutes(
    'webhooks',
    ({ webhookId }) => webhookId,
    ({ deliveryId }) => deliveryId,
  ),
  'patch /v1/webhooks/{id}': admin(({ webhookId }) => `/v1/webhooks/${webhookId}`, {
    body: () => ({ name: 'renamed' }),
  }),
  'post /v1/webhooks/{id}/rotate-secret': admin(({ webhookId }) => `/v1/webhooks/${webhookId}/rotate-secret`, {
    body: () => ({}),
  }),
  'post /v1/mail-recipients': admin('/v1/mail-recipients', {
    own: 201,
    body: () => ({ address: 'boss@aurora.example' }),
    naming: (_, { customerId }) => [{ address: 'boss@aurora.example', customerId }],
  }),
  'patch /v1/mail-recipients/{id}': admin(({ recipientId }) => `/v1/mail-recipients/${recipientId}`, {
    body: () => ({ monthlyTest: false }),
  }),
  'get /v1/mail-recipients': admin('/v1/mail-recipients'),
  ...targetRoutes(
    'mail-recipients',
    ({ recipientId }) => recipientId,
    ({ mailDeliveryId }) => mailDeliveryId,
  ),

  ...RECORD_ROUTES,
  ...RESTRICTION_ROUTES,
  'get /v1/fleet/status': read('/v1/fleet/status?withClusters=true'),
  'get /v1/history': read('/v1/history'),
  'get /v1/fleet/briefing': read('/v1/fleet/briefing'),
  'get /v1/fleet/check': read('/v1/fleet/check'),
  'get /v1/fleet/field': read('/v1/fleet/field'),
  'get /v1/fleet/days': read(({ clusterId }) => `/v1/fleet/days?clusterIds=${clusterId}`),
  'get /v1/fleet/customers': read(({ customerId }) => `/v1/fleet/customers?customerIds=${customerId}`),
  'get /v1/fleet/guests': read('/v1/fleet/guests'),
  'get /v1/fleet/exposure': read('/v1/fleet/exposure'),
  'get /v1/customers/{id}/status-page': read(statusPage),
  'post /v1/customers/{id}/status-page': admin(statusPage, { own: 201 }),
  'delete /v1/customers/{id}/status-page': admin(statusPage, { own: 204 }),
  'post /v1/webhooks/{id}/tickets': open(({ webhookId }) => `/v1/webhooks/${webhookId}/tickets`, {
    own: 401,
    body: () => ({ ticket: { id: 1 } }),
  }),
  'get /v1/fleet/export': read('/v1/fleet/export'),
  // Each change needs the scope of its own route, which test/features/fleet-file tries.
  'post /v1/fleet/apply': read('/v1/fleet/apply', {
    body: ({ customerId }) => ({ fleet: { rotationSchedules: [schedule({ customer: customerId })] }, dryRun: true }),
    naming: (_, { customerId, clusterId }) =>
      [{ customer: customerId }, { cluster: clusterId }].map((subject) => ({
        fleet: { rotationSchedules: [schedule(subject)] },
      })),
  }),
  'get /v1/fleet/summary': read('/v1/fleet/summary'),
  'get /v1/audit/activity': read('/v1/audit/activity?limit=500'),
  'get /v1/audit/events': read('/v1/audit/events?limit=500'),
  'post /v1/reports': report('/v1/reports', {
    own: 202,
    body: ({ customerId }) => ({ ...PERIOD, customerId }),
    naming: (_, { customerId }) => [{ ...PERIOD, customerId }],
  }),
  'get /v1/reports': report('/v1/reports'),
  'get /v1/reports/customers': report('/v1/reports/customers'),
  'get /v1/reports/{id}': report(({ reportId }) => `/v1/reports/${reportId}`),
  'get /v1/reports/{id}/file': report(({ reportId }) => `/v1/reports/${reportId}/file`),
  'get /v1/reports/{id}/signature': report(({ reportId }) => `/v1/reports/${reportId}/signature`),
  'delete /v1/reports/{id}': report(({ reportId }) => `/v1/reports/${reportId}`, { own: 204 }),
  'post /v1/report-schedules': report('/v1/report-schedules', {
    own: 201,
    body: ({ customerId }) => ({ ...MONTHLY, customerId }),
    naming: (_, { customerId }) => [{ ...MONTHLY, customerId }],
  }),
  'get /v1/report-schedules': report('/v1/report-schedules'),
  'get /v1/report-schedules/{id}': report(reportSchedule),
  'patch /v1/report-schedules/{id}': report(reportSchedule, { body: () => ({ timeZone: 'Europe/Rome' }) }),
  'delete /v1/report-schedules/{id}': report(reportSchedule, { own: 204 }),
  'get /v1/audit/check': read('/v1/audit/check'),
  'post /v1/audit/check': operate('/v1/audit/check', { own: 403, msp: 200 }),
  'get /v1/audit/key': read('/v1/audit/key'),
  'get /v1/audit/checkpoint': read('/v1/audit/checkpoint'),
  'get /v1/audit/checkpoints': read('/v1/audit/checkpoints'),
  'get /v1/audit/proofs/inclusion': read(({ eventId }) => `/v1/audit/proofs/inclusion?eventId=${eventId}`),
  'get /v1/audit/proofs/consistency': read('/v1/audit/proofs/consistency?from=1'),
  'get /v1/audit/export': read('/v1/audit/export?format=ndjson'),
};

/** For routes that name a customer only in a parameter. */
function whosePolicy({ customerId }: Things): string {
  return `/v1/renewal-policies/client?customerId=${customerId}`;
}
function whoseRule({ customerId }: Things): string {
  return `/v1/alert-rules/vote_absent?customerId=${customerId}`;
}

/** Every kind of notification target has the same routes. */
function targetRoutes(kind: string, idOf: Row['at'], deliveryOf: Row['at']): Record<string, Row> {
  const at = (things: Things) => `/v1/${kind}/${idOf(things)}`;
  const delivery = (things: Things) => `${at(things)}/deliveries/${deliveryOf(things)}`;
  return {
    [`get /v1/${kind}/{id}`]: admin(at),
    [`get /v1/${kind}/{id}/deliveries`]: admin((things) => `${at(things)}/deliveries`),
    [`get /v1/${kind}/{id}/deliveries/{deliveryId}`]: admin(delivery),
    [`post /v1/${kind}/{id}/deliveries/{deliveryId}/redeliver`]: admin((things) => `${delivery(things)}/redeliver`, {
      own: 202,
    }),
    [`post /v1/${kind}/{id}/test`]: admin((things) => `${at(things)}/test`, { own: 202 }),
    [`delete /v1/${kind}/{id}`]: admin(at, { own: 204 }),
  };
}
