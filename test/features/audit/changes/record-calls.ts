import { HOUR_MS, iso, plus } from '../../../../src/kernel/time.ts';
import { created } from '../../changes/jobs-app.ts';
import { ALL, call, CIRRUS, fingerprint, madeAt, NOBODY, NORTH, PRIVATE, PROVIDERS } from './call.ts';
import type { Call, Stage } from './call.ts';

const WEEKLY = { cron: '0 3 * * 0', timeZone: 'UTC', durationMinutes: 60, reason: PROVIDERS };
const node = ({ made, ours }: Stage): string => `/v1/clusters/${ours.clusterId}/nodes/${made['node']}`;
const forAurora =
  (body: object) =>
  ({ ours: { customerId } }: Stage): object => ({ ...body, customerId });
const window = ({ clock }: Stage, subject: object): object => ({
  from: iso(clock.now()),
  to: iso(plus(clock.now(), HOUR_MS)),
  reason: PROVIDERS,
  ...subject,
});

const CUSTOMERS_AND_TOKENS = [
  call('post /v1/customers', 'customer.created', ['name: Another', 'notes: changed'], {
    ...NOBODY,
    body: { name: 'Another', notes: PRIVATE, requiresApproval: false },
  }),
  call('patch /v1/customers/{id}', 'customer.changed', ['id: aurora-4711 → aurora-4712', 'notes: changed'], {
    body: { notes: PRIVATE, externalRefs: [{ system: 'psa', id: 'aurora-4712' }] },
  }),
  call('delete /v1/customers/{id}', 'customer.deleted', 'name: Another', { ...NOBODY, at: madeAt('/v1/customers') }),
  call('post /v1/customers/{id}/removal', 'customer.removal-begun', 'name: Leaving', {
    ...NOBODY,
    first: async (stage) => (stage.made['leaving'] = await stage.customer('Leaving')),
    at: ({ made }) => `/v1/customers/${made['leaving']}/removal`,
    body: {},
  }),
  call('post /v1/customers/{id}/erasure', 'customer.erasure-begun', 'name: Gone', {
    ...NOBODY,
    first: async (stage) => (stage.made['gone'] = await stage.customer('Gone')),
    at: ({ made }) => `/v1/customers/${made['gone']}/erasure`,
    body: { name: 'Gone' },
  }),
  call('post /v1/customers/{id}/status-page', 'status-page.shared', 'Aurora'),
  call('delete /v1/customers/{id}/status-page', 'status-page.withdrawn', 'Aurora'),
  call('post /v1/tokens', 'token.created', ['name: another', 'scopes: read'], ALL),
  call('post /v1/tokens/{id}/rotate', 'token.rotated', 'oldUntil: 2026', {
    ...ALL,
    at: madeAt('/v1/tokens', '/rotate'),
  }),
  call('delete /v1/tokens/{id}', 'token.revoked', 'scopes: read', { ...ALL, at: madeAt('/v1/tokens') }),
  call('delete /v1/tokens/{id}', 'token.revoked', 'scopes: read'),
  call('post /session/links', 'sign-in-link.created', 'link: ', NOBODY),
  call('post /v1/refused-subjects', 'subject.refused', 'reason: has left', NOBODY),
  call('delete /v1/refused-subjects/{id}', 'subject.admitted', 'subject: anna', {
    ...NOBODY,
    at: madeAt('/v1/refused-subjects'),
  }),
];

const HOSTS = [
  call('post /v1/ssh-credentials', 'ssh-credential.created', ['user: root', 'fingerprint: SHA256:'], {
    body: forAurora({ name: 'another', user: 'root', generate: true }),
  }),
  call('patch /v1/ssh-credentials/{id}', 'ssh-credential.changed', 'user: root → umpire', {
    at: madeAt('/v1/ssh-credentials'),
    body: { user: 'umpire' },
  }),
  call('patch /v1/ssh-credentials/{id}', 'ssh-credential.changed', 'name: common → usual', {
    ...CIRRUS,
    at: ({ cirrus }) => `/v1/ssh-credentials/${cirrus.credentialId}`,
    body: { name: 'usual' },
  }),
  call('post /v1/ssh-credentials/default', 'ssh-credential.created', 'user: backup', {
    body: forAurora({ user: 'backup' }),
  }),
  call('post /v1/jump-hosts', 'jump-host.registered', ['address: jump.example', 'credentialId: aurora-key']),
  call('patch /v1/jump-hosts/{id}', 'jump-host.changed', 'sshPort: 22 → 2222'),
  call('patch /v1/jump-hosts/{id}', 'jump-host.changed', 'name: gate → door', {
    ...CIRRUS,
    at: ({ cirrus }) => `/v1/jump-hosts/${cirrus.jumpHostId}`,
    body: { name: 'door' },
  }),
  call('post /v1/clusters/{id}/nodes', 'node.added', 'address: third.example', {
    body: { address: 'third.example', hostKeyFingerprint: fingerprint('B') },
  }),
  call('patch /v1/clusters/{id}/nodes/{nodeId}', 'node.changed', 'sshPort: 22 → 2222'),
  call('patch /v1/clusters/{id}/nodes/{nodeId}', 'node.changed', 'via: – → aurora-bastion', {
    first: async ({ admin, ours, made }) => {
      made['node'] = (await admin.get(`/v1/clusters/${ours.clusterId}`)).body.nodes[2].id;
    },
    at: node,
    body: ({ ours }) => ({ via: ours.jumpHostId, hostKeyFingerprint: fingerprint('B') }),
  }),
  call('delete /v1/clusters/{id}/nodes/{nodeId}', 'node.deleted', 'via: aurora-bastion', { at: node }),
  call('post /v1/host-keys/{id}/confirm', 'host-key.confirmed', `→ ${fingerprint('D')}`, {
    first: ({ ssh }) => ssh.shown.set('aurora-1.example', fingerprint('D')),
    body: { fingerprint: fingerprint('D') },
  }),
  call('delete /v1/jump-hosts/{id}', 'jump-host.deleted', 'sshPort: 2222'),
  call('delete /v1/ssh-credentials/{id}', 'ssh-credential.deleted', 'user: umpire', {
    at: madeAt('/v1/ssh-credentials'),
  }),
  call('post /v1/arbiters', 'arbiter.registered', ['address: 192.0.2.8', 'credentialId: usual'], {
    ...NOBODY,
    body: ({ cirrus: { credentialId } }) => ({ name: 'south', address: '192.0.2.8', credentialId }),
  }),
  call('patch /v1/arbiters/{id}', 'arbiter.changed', 'name: north → polar', { ...NORTH, body: { name: 'polar' } }),
  call('delete /v1/arbiters/{id}', 'arbiter.deleted', 'address: 192.0.2.8', { ...NOBODY, at: madeAt('/v1/arbiters') }),
  call('post /v1/arbiters/{id}/forget', 'arbiter.deleted', 'name: lost', {
    ...NOBODY,
    first: async ({ admin, cirrus: { credentialId }, made }) => {
      made['lost'] = await created(admin, '/v1/arbiters', { name: 'lost', address: '192.0.2.7', credentialId });
    },
    at: ({ made }) => `/v1/arbiters/${made['lost']}/forget`,
    body: {},
  }),
  call('post /v1/clusters', 'cluster.registered', ['arbiterId: polar', 'nodes.2.address: another-2.example']),
  call('patch /v1/clusters/{id}', 'cluster.changed', 'name: another → renamed', {
    at: madeAt('/v1/clusters'),
    body: { name: 'renamed' },
  }),
  call('post /v1/clusters/{id}/removal', 'cluster.deleted', 'nodes.1.sshPort: 22', {
    at: madeAt('/v1/clusters', '/removal'),
    body: {},
  }),
];

const SETTINGS = [
  call('put /v1/alert-rules/{rule}', 'alert-rule.set', 'enabled: true → false'),
  call('delete /v1/alert-rules/{rule}', 'alert-rule.reset', 'enabled: false → true'),
  call('put /v1/alert-rules/{rule}', 'alert-rule.set', 'enabled: true → false', {
    ...ALL,
    at: () => '/v1/alert-rules/vote_lost',
  }),
  call('put /v1/renewal-policies/{certificates}', 'renewal-policy.set', '→ 20160', {
    ...ALL,
    at: () => '/v1/renewal-policies/client',
  }),
  call('patch /v1/renewal-policies/{certificates}', 'renewal-policy.set', 'validityMinutes: 20160 → 40320', {
    body: { validityMinutes: 40_320 },
  }),
  call('delete /v1/renewal-policies/{certificates}', 'renewal-policy.reset', 'validityMinutes: 40320 → 20160'),
  call('post /v1/rotation-schedules', 'rotation-schedule.created', 'reason: changed', { ...ALL, body: WEEKLY }),
  call('post /v1/rotation-schedules', 'rotation-schedule.created', ['cron: 0 3 * * 0', 'arbiterId: polar'], {
    ...NORTH,
    body: ({ ours: { arbiterId } }) => ({ ...WEEKLY, arbiterId }),
  }),
  call('delete /v1/rotation-schedules/{id}', 'rotation-schedule.deleted', 'timeZone: Europe/Paris'),
  call('post /v1/fleet/apply', 'renewal-policy.set', 'validityMinutes: 20160 → 43200', {
    body: ({ ours: { customerId } }) => ({
      fleet: { renewalPolicies: [{ certificates: 'client', customer: customerId, validityMinutes: 43_200 }] },
    }),
  }),
  call('post /v1/maintenance-windows', 'maintenance.planned', 'to: 2026', {
    ...NORTH,
    body: (stage) => window(stage, { arbiterId: stage.ours.arbiterId }),
  }),
  call('delete /v1/maintenance-windows/{id}', 'maintenance.ended', ['to: 2026-11-22T11', '→ 2026-11-22T10'], {
    ...NORTH,
    at: madeAt('/v1/maintenance-windows'),
  }),
  call('delete /v1/maintenance-windows/{id}', 'maintenance.cancelled', 'from: 2026-11-22T11'),
  call('post /v1/reports', 'report.requested', 'reportKind: changes'),
  call('delete /v1/reports/{id}', 'report.deleted', 'format: json'),
  call('post /v1/report-schedules', 'report-schedule.created', ['covers: month', 'deliver: mail']),
  call('post /v1/report-schedules', 'report-schedule.created', 'forEachCustomer: true', {
    ...ALL,
    body: {
      kind: 'summary',
      format: 'pdf',
      covers: 'month',
      cron: '0 6 1 * *',
      timeZone: 'UTC',
      deliver: ['mail'],
      forEachCustomer: true,
    },
  }),
  call('patch /v1/report-schedules/{id}', 'report-schedule.changed', '→ Europe/Rome'),
  call('delete /v1/report-schedules/{id}', 'report-schedule.deleted', 'format: csv'),
];

const RECEIVERS = [
  // The provider's receivers are its own, even if they are about one customer.
  call('post /v1/webhooks', 'webhook.created', ['url: http://127.0.0.1:65000/…', 'credential: changed'], {
    ...NOBODY,
    body: forAurora({ name: 'desk', url: `http://127.0.0.1:65000/${PRIVATE}`, format: 'gotify', credential: PRIVATE }),
  }),
  call('patch /v1/webhooks/{id}', 'webhook.changed', ['monthlyTest: false → true', 'urlDigest: changed'], {
    body: { url: `https://203.0.114.9/${PRIVATE}2`, monthlyTest: true },
    first: ({ admin, ours }) =>
      admin
        .patch(`/v1/webhooks/${ours.webhookId}`)
        .set('If-Match', '*')
        .send({ url: `https://203.0.114.9/${PRIVATE}` }),
  }),
  call('post /v1/webhooks/{id}/rotate-secret', 'webhook.secret-rotated', 'secret: changed'),
  call('post /v1/webhooks/{id}/test', 'webhook.test-requested', 'name: aurora-hook'),
  call('post /v1/webhooks/{id}/deliveries/{deliveryId}/redeliver', 'delivery.requested-again', 'alert.opened'),
  call('delete /v1/webhooks/{id}', 'webhook.deleted', 'monthlyTest: true'),
  call('post /v1/mail-recipients', 'mail-recipient.created', 'address: boss@aurora.example', NOBODY),
  call('patch /v1/mail-recipients/{id}', 'mail-recipient.changed', 'monthlyTest: false → true', {
    body: { monthlyTest: true },
  }),
  call('post /v1/mail-recipients/{id}/test', 'mail-recipient.test-requested', 'noc@aurora.example'),
  call('post /v1/mail-recipients/{id}/deliveries/{deliveryId}/redeliver', 'delivery.requested-again', 'alert.opened'),
  call('delete /v1/mail-recipients/{id}', 'mail-recipient.deleted', 'language: en'),
  call('patch /v1/alerts/{id}', 'alert.ticket-changed', 'ticket: – → psa 1'),
  call('patch /v1/alerts/{id}', 'alert.note-changed', 'note: changed', { body: { note: PRIVATE } }),
  call('patch /v1/incidents/{id}', 'incident.ticket-changed', 'ticket: psa 1 → psa 2', {
    body: { ticket: { system: 'psa', id: '2' } },
  }),
  call('patch /v1/incidents/{id}', 'incident.muted', 'mutedUntil: – → 2026-11-23', {
    body: { mutedUntil: '2026-11-23T10:00:00.000Z' },
  }),
];

/** Calls that change Umpire's records and settings. */
export const RECORD_CALLS: readonly Call[] = [...CUSTOMERS_AND_TOKENS, ...HOSTS, ...SETTINGS, ...RECEIVERS];
