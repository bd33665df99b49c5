import { vi } from 'vitest';
import { Alert } from '../../../../src/alerts/alert.entity.ts';
import { Job } from '../../../../src/changes/engine/records/job.entity.ts';
import { Installation } from '../../../../src/inventory/hosts/installation.ts';
import { HOUR_MS, plus, SECOND_MS } from '../../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../../src/platform/database/rows.ts';
import { BeginCopy } from '../../../../src/standby/begin-copy.ts';
import { SettingsFiles } from '../../../../src/standby/settings-files.ts';
import { created, eventually, takeForPrepared } from '../../changes/jobs-app.ts';
import { jobRow } from '../../stored-rows.ts';
import { part } from '../../windows/restricted-app.ts';
import { ALL, call, CIRRUS, fingerprint, madeAt, NOBODY, PRIVATE, PROVIDERS, type Call, type Stage } from './call.ts';
import { Cluster } from '../../../../src/inventory/clusters/cluster.entity.ts';
import { WatchVotes } from '../../../../src/votes/watch/watch-votes.ts';
import { Site } from '../../../unit/guests/site.ts';

const untilIdle = ({ admin }: Stage): Promise<unknown> =>
  eventually(
    async () => (await admin.get('/v1/jobs?limit=500').expect(200)).body.items as { state: string }[],
    (jobs) => jobs.every(({ state }) => state !== 'queued' && state !== 'running'),
  );

/** A call about a job of Aurora that is in this state. */
const aboutJob = (action: string, state: Job['state']): Partial<Call> => ({
  first: ({ database, clock, made, ours: { customerId, clusterId, arbiterId } }) => {
    const id = (made['job'] = randomUUIDv7());
    const job = jobRow(clock.now(), { id, kind: 'verify', customerId, clusterId, arbiterId, state, endedAt: null });
    return database.write((tx) => insertRows(tx, Job, job));
  },
  at: ({ made }) => `/v1/jobs/${made['job']}/${action}`,
});

const JOBS = [
  call('post /v1/onboardings', 'onboarding.created', 'restricted: false', {
    ...CIRRUS,
    body: ({ cirrus: { clusterId } }) => ({ clusterId, options: { password: PRIVATE } }),
  }),
  call('post /v1/onboardings/{id}/continue', 'onboarding.changed', 'options.acceptOddNodeRisk: – → true', {
    ...CIRRUS,
    at: madeAt('/v1/onboardings', '/continue'),
    body: { options: { acceptOddNodeRisk: true } },
  }),
  call('post /v1/onboardings/{id}/approve', 'job.requested', ['jobKind: onboard', 'acceptOddNodeRisk'], {
    ...CIRRUS,
    first: async (stage) => {
      const { body } = await stage.admin.get(madeAt('/v1/onboardings')(stage)).expect(200);
      stage.made['outline'] = JSON.stringify(body.plan?.outline ?? body);
    },
    at: madeAt('/v1/onboardings', '/approve'),
    body: ({ made }) => ({ confirmed: JSON.parse(made['outline'] ?? '') }),
  }),
  call('post /v1/reboot-locks', 'reboot-lock.draining', 'owner: night', {
    ...CIRRUS,
    first: untilIdle,
    body: ({ cirrus: { clusterId } }) => ({ clusterId, node: '1', owner: 'night' }),
  }),
  call('post /v1/reboot-locks/{id}/release', 'reboot-lock.returning', 'owner: night', {
    ...CIRRUS,
    first: untilIdle,
    at: madeAt('/v1/reboot-locks', '/release'),
    body: { owner: 'night' },
  }),
  call('post /v1/reboot-locks/{id}/break', 'reboot-lock.broken', 'owner: night', {
    ...CIRRUS,
    at: madeAt('/v1/reboot-locks', '/break'),
  }),
  call('post /v1/jobs', 'job.requested', 'jobKind: rotate', {
    ...CIRRUS,
    first: untilIdle,
    body: ({ cirrus: { clusterId } }) => ({ kind: 'rotate', clusterId }),
  }),
  call('post /v1/certificates/{id}/revoke', 'job.requested', 'superseded', {
    ...CIRRUS,
    first: async (stage) => {
      await untilIdle(stage);
      const { body } = await stage.admin.get(`/v1/certificates?clusterId=${stage.cirrus.clusterId}&state=superseded`);
      stage.made['certificate'] = body.items[0].id;
    },
    at: ({ made }) => `/v1/certificates/${made['certificate']}/revoke`,
    body: { reason: 'superseded' },
  }),
  call('post /v1/jobs/{id}/cancel', 'job.cancelled', 'verify', aboutJob('cancel', 'queued')),
  call('post /v1/jobs/{id}/abandon', 'job.abandoned', 'verify', aboutJob('abandon', 'frozen')),
  call('post /v1/jobs/{id}/retry', 'job.retried', 'verify', aboutJob('retry', 'frozen')),
  call('post /v1/jobs/{id}/undo', 'job.undo-requested', 'verify', aboutJob('undo', 'frozen')),
  call('post /v1/campaigns/{id}/resume', 'campaign.resumed', 'rotation'),
  call('post /v1/campaigns/{id}/pause', 'campaign.paused', 'rotation'),
  call('post /v1/campaigns/{id}/abort', 'campaign.aborted', 'rotation'),
  call('post /v1/campaigns', 'campaign.started', 'campaignKind: rotation', {
    first: untilIdle,
    body: ({ ours }) => ({ kind: 'rotation', reason: PROVIDERS, selector: { clusterIds: [ours.clusterId] } }),
  }),
  call('post /v1/approvals/{id}/reject', 'approval.rejected', 'offboard', { body: { reason: PROVIDERS } }),
  call('post /v1/customers/{id}/waive-approvals', 'approval.asked', 'waive-approvals', {
    first: ({ admin, ours }) =>
      admin.patch(`/v1/customers/${ours.customerId}`).set('If-Match', '*').send({ requiresApproval: true }),
  }),
  call('post /v1/approvals/{id}/approve', 'approval.approved', 'waive-approvals', {
    // Anna's token comes from the first admin token, so its holder could be the same person.
    first: async ({ ben, theirs, admin, made }) => {
      const path = `/v1/customers/${theirs.customerId}`;
      await admin.patch(path).set('If-Match', '*').send({ requiresApproval: true }).expect(200);
      made['approval'] = (await ben.post(`${path}/waive-approvals`)).body.id;
    },
    at: ({ made }) => `/v1/approvals/${made['approval']}/approve`,
    concerns: ['Borealis'],
  }),
  call('post /v1/alerts/{id}/resolve', 'alert.guests-checked', [], {
    first: ({ database, ours }) =>
      database.write((tx) => tx.manager.update(Alert, ours.alertId, { rule: 'split_brain_unchecked' })),
  }),
];

/** Gives Cirrus a guest on a storage that Umpire does not know. */
const readUnknownGuest = async (stage: Stage): Promise<void> => {
  const {
    admin,
    hosts,
    clock,
    cirrus: { clusterId },
  } = stage;
  await stage.database.write((tx) => tx.manager.update(Cluster, clusterId, { kind: 'pve' }));
  const nodes: { name: string; address: string }[] = (await admin.get(`/v1/clusters/${clusterId}`)).body.nodes;
  using site = new Site(nodes.map(({ name }) => name));
  site.now = Math.floor(clock.now() / SECOND_MS);
  site.write('storage.cfg', 'drbd: linstor\n\tcontroller 192.0.2.9\n');
  site.guest(105, 'scsi0: linstor:pm-1234_105');
  for (const { name, address } of nodes) hosts.printed.set(address, { guestFacts: site.printedOn(name) });
  await part(stage, WatchVotes).soon(clusterId);
  await stage.tick('read-after-job', 'read-guests');
};

const CONFIRMATION: Partial<Call> = {
  ...CIRRUS,
  at: ({ cirrus }) => `/v1/clusters/${cirrus.clusterId}/guests/105/confirmation`,
};

const GUESTS = [
  call('put /v1/clusters/{id}/guests/{guestId}/not-needed', 'cluster.guest-not-needed', 'guestId: 100'),
  call('delete /v1/clusters/{id}/guests/{guestId}/not-needed', 'cluster.guest-needed', 'guestId: 100'),
  call('put /v1/clusters/{id}/guests/{guestId}/confirmation', 'cluster.guest-confirmed', 'guestId: 105', {
    ...CONFIRMATION,
    first: readUnknownGuest,
  }),
  call(
    'delete /v1/clusters/{id}/guests/{guestId}/confirmation',
    'cluster.guest-unconfirmed',
    'guestId: 105',
    CONFIRMATION,
  ),
];

const TUNNELS = [
  call('post /v1/invitations', 'invitation.created', 'expiresAt: 2026'),
  call('delete /v1/invitations/{id}', 'invitation.revoked', 'reason: ', { at: madeAt('/v1/invitations') }),
  call('post /v1/onboardings/{id}/invite', 'invitation.created', 'lines: ', {
    ...CIRRUS,
    first: async ({ admin, cirrus: { customerId, arbiterId }, made }) => {
      made['invited'] = await created(admin, '/v1/onboardings', { customerId, arbiterId, invitation: {} });
    },
    at: ({ made }) => `/v1/onboardings/${made['invited']}/invite`,
    body: {},
  }),
  call('delete /v1/onboardings/{id}', 'onboarding.deleted', 'aurora-3.example'),
  call('post /v1/tunnel-address/move', 'tunnel.move-requested', 'address: 127.0.0.1:', {
    body: ({ ours: { customerId } }) => ({ customerId }),
  }),
  call('delete /v1/tunnels/{id}', 'tunnel.deleted', 'name: aurora-3'),
  call('post /v1/tunnel-keys/replacement', 'tunnel-keys.replacement-begun', 'SHA256:', { concerns: ['Borealis'] }),
  call('post /v1/tunnel-keys/retry', 'tunnel-keys.retried', [], { concerns: ['Borealis'] }),
  call('post /v1/tunnel-keys/switch', 'tunnel-keys.switched', 'SHA256:', {
    concerns: ['Borealis'],
    first: ({ admin, made }) => admin.delete(`/v1/onboardings/${made['invited']}`).set('If-Match', '*'),
    body: ({ theirs }) => ({ without: [theirs.tunnelId] }),
  }),
];

const KEYS = [
  call('post /v1/restrictions/signers', 'signer.added', 'name: ben', {
    ...ALL,
    body: ({ signer }) => ({ name: 'ben', publicKey: signer.publicKey }),
  }),
  call('post /v1/restrictions/permits', 'access-window.opened', ['signer: ben', 'until: 2026'], {
    ...ALL,
    first: async (stage) => (stage.made['installation'] = await part(stage, Installation).id()),
    body: ({ signer, clock, made: { installation = '' } }) => {
      const times = { issuedAt: clock.now(), until: plus(clock.now(), HOUR_MS) };
      return signer.sign({ kind: 'window', installation, customers: 'all', ...times });
    },
  }),
  call('post /v1/restrictions/close', 'access-window.closed', 'signer: ben'),
  call('delete /v1/restrictions/signers/{id}', 'signer.removed', 'name: ben', {
    ...ALL,
    at: madeAt('/v1/restrictions/signers'),
  }),
  call('post /v1/ssh-credentials/{id}/rotation', 'ssh-credential.rotation-begun', 'otherFingerprint: SHA256:'),
  call('delete /v1/ssh-credentials/{id}/rotation', 'ssh-credential.rotation-cancelled', 'name: aurora-key'),
  call('post /v1/sealing/rekey', 'sealing.rekey-begun', 'left: ', NOBODY),
];

const THE_SERVER = [
  call('post /v1/backups', 'backup.requested', [], NOBODY),
  call('post /v1/standby', 'standby-copy.requested', 'address: 10.77.0.9', {
    ...NOBODY,
    first: async (stage) => {
      const local = { name: 'local', address: '127.0.0.1', voteAddress: 'votes.example', isolation: 'shared' };
      const login = { credentialId: stage.cirrus.credentialId, hostKeyFingerprint: fingerprint('E') };
      stage.made['local'] = await created(stage.admin, '/v1/arbiters', { ...local, ...login });
      await takeForPrepared(stage, stage.made['local']);
      // What is done on the two servers is in standby/copy.spec.ts.
      vi.spyOn(part(stage, SettingsFiles), 'read').mockResolvedValue({ text: '', files: [] });
      for (const work of ['stopUmpireOn', 'request'] as const)
        vi.spyOn(part(stage, BeginCopy), work).mockResolvedValue(undefined);
    },
    body: ({ cirrus: { credentialId } }) => ({
      name: 'second',
      address: '10.77.0.9',
      credentialId,
      hostKeyFingerprint: fingerprint('F'),
    }),
  }),
  call('post /v1/arbiters/{id}/promote-standby', 'arbiter.changed', 'address: 127.0.0.1 → 10.77.0.9', {
    ...NOBODY,
    at: ({ made }) => `/v1/arbiters/${made['local']}/promote-standby`,
    body: { takesVoteAddress: true, oldHostIsOff: true, ignoreFailedTests: true },
  }),
  call('post /v1/arbiters/{id}/rebuild', 'arbiter.changed', 'sshPort: 22 → 2200', {
    ...CIRRUS,
    first: async (stage) => {
      await untilIdle(stage);
      for (const number of [1, 2]) stage.hosts.cluster.down.add(number);
    },
    at: ({ cirrus }) => `/v1/arbiters/${cirrus.arbiterId}/rebuild`,
    body: { sshPort: 2200, oldHostIsOff: true, hostKeyFingerprint: fingerprint('G') },
  }),
  call('post /v1/clusters/{id}/forget', 'cluster.forgotten', 'name: borealis-cluster', {
    concerns: ['Borealis'],
    at: ({ theirs }) => `/v1/clusters/${theirs.clusterId}/forget`,
    body: {},
  }),
  call('post /v1/ssh-credentials/separation', 'ssh-credential.created', 'user: root', {
    concerns: ['Aurora', 'Cirrus'],
    first: ({ admin, ours: { customerId, arbiterId }, cirrus: { credentialId } }) => {
      const nodes = ['H', 'I'].map((one) => ({
        address: `shares-${one}.example`,
        credentialId,
        hostKeyFingerprint: fingerprint(one),
      }));
      return created(admin, '/v1/clusters', { customerId, arbiterId, name: 'shares', kind: 'corosync', nodes });
    },
  }),
  call('post /v1/freeze', 'freeze.set', 'reason: ', { ...ALL, body: { reason: PROVIDERS } }),
  call('delete /v1/freeze', 'freeze.released', 'reason: ', ALL),
  call('post /v1/restore', 'restore.noticed', 'cause: request', ALL),
  call('post /v1/restore/keep', 'restore.access-kept', 'ids: ', {
    ...NOBODY,
    first: ({ admin, annasId }) => admin.post('/v1/restore/keep').send({ ids: [annasId] }),
    body: ({ theirs }) => ({ ids: [theirs.tokenId] }),
  }),
];

/** Calls that begin or steer work on hosts. */
export const WORK_CALLS: readonly Call[] = [...JOBS, ...GUESTS, ...TUNNELS, ...KEYS, ...THE_SERVER];
