import { join } from 'node:path';
import { expect, it } from 'vitest';
import { LeftBehindClusters1764000049100 } from '../../../migrations/1764000049100-left-behind-clusters.ts';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { DependenciesStore } from '../../../src/inventory/arbiters/dependencies.store.ts';
import { sealedKeyPlace } from '../../../src/inventory/hosts/reach-hosts.ts';
import { FileKeyring, makeKekFile } from '../../../src/platform/config/kek-file.ts';
import { seal } from '../../../src/platform/crypto/sealing.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { onEachEarlierDatabase, type Insert } from '../access/earlier-data.ts';

const idOf = (number: number): string => `01900000-0000-7000-8000-${String(number).padStart(12, '0')}`;
const [CUSTOMER, LOGIN, ARBITER, STANDBY, INSTANCE, CA, CAMPAIGN, OLD, COPY, NEW] = Array.from(
  { length: 10 },
  (_, index) => idOf(index),
) as [string, string, string, string, string, string, string, string, string, string];
const A = '192.0.2.1';
const B = '192.0.2.2';
const PROMOTED_AT = 1_000;
const ROW = { version: 1, created_at: 1 };

const addHosts = async (insert: Insert, kekFile: string): Promise<void> => {
  const keyring = new FileKeyring(kekFile, makeKekFile(kekFile));
  await insert('customers', { id: CUSTOMER, name: 'Acme', ...ROW, updated_at: 1 });
  await insert('ssh_credentials', {
    id: LOGIN,
    name: 'login',
    login_user: 'root',
    ...ROW,
    sealed_private_key: seal(new Secret('a key'), sealedKeyPlace(LOGIN), keyring),
    public_key: '',
    fingerprint: '',
  });
  for (const [id, address, standby_for] of [
    [ARBITER, B, null],
    [STANDBY, A, ARBITER],
  ] as const) {
    await insert('host_keys', { id, address, port: 22, status: 'unconfirmed', ...ROW });
    const access = { ssh_port: 22, credential_id: LOGIN, host_key_id: id };
    await insert('arbiters', { id, name: address, address, ...access, isolation: 'per-customer', standby_for, ...ROW });
  }
  const place = { arbiter_id: ARBITER, customer_id: CUSTOMER, name: '5410', port: 5410 };
  await insert('qnetd_instances', { id: INSTANCE, ...place, state: 'prepared', server_certificate_id: NEW });
  const validity = { pem: '', sha256: '', not_before: 1, not_after: 2 };
  await insert('certificate_authorities', {
    id: CA,
    instance_id: INSTANCE,
    generation: 1,
    subject: '',
    ...validity,
    created_at: 1,
  });
  const copy = { ca_id: CA, arbiter_id: STANDBY, purpose: 'server', subject: '', serial: '1', state: 'issued' };
  await insert('certificates', { id: COPY, ...copy, job_id: COPY, version: 1, created_at: PROMOTED_AT + 9 });
};

const addJob = async (
  insert: Insert,
  id: string,
  job: Readonly<Record<string, string>>,
  name: string,
  input = {},
): Promise<void> => {
  const at = { created_at: PROMOTED_AT + 1, planned_at: PROMOTED_AT + 1 };
  const ended = { state: 'done', direction: 'forward', options: '{}', plan: '{}', cancel_requested: false, version: 1 };
  await insert('jobs', { id, arbiter_id: ARBITER, instance_id: INSTANCE, ...job, ...ended, ...at });
  const step = { position: 0, stage: 0, name, subject: '', state: 'done', attempts: 1 };
  await insert('job_steps', { job_id: id, ...step, input: JSON.stringify(input) });
};

/** A promotion from A to B, after which the old version has parked A. */
const addPromotion = async (insert: Insert, dataDirectory: string): Promise<void> => {
  await addHosts(insert, join(dataDirectory, 'kek'));
  for (const [number, kind, address, at] of [
    [20, 'arbiter.registered', A, 1],
    [21, 'arbiter.changed', B, PROMOTED_AT],
  ] as const) {
    const data = JSON.stringify({ arbiterId: ARBITER, address });
    await insert('audit_events', { id: idOf(number), at, kind, actor: '{}', data, seq: 1_000 + number, leaf_hash: '' });
  }
  const campaign = { kind: 'rebuild', reason: '', pace: '{}', options: '{}', state: 'done', losses_since: 1 };
  await insert('campaigns', { id: CAMPAIGN, ...campaign, version: 1, created_at: PROMOTED_AT });
  await addJob(insert, idOf(22), { kind: 'prepare-arbiter' }, 'record-preparation', { replacedId: OLD });
  for (const [number, name, state] of [
    [30, 'followed', 'done'],
    [31, 'later', 'refused'],
    [32, 'dark', 'refused'],
  ] as const) {
    const id = idOf(number);
    const owners = { customer_id: CUSTOMER, arbiter_id: ARBITER };
    const cluster = { name, folded_name: name, kind: 'corosync', state: 'onboarded', updated_at: 1 };
    await insert('clusters', { id, ...owners, instance_id: INSTANCE, ...cluster, ...ROW });
    await insert('campaign_members', {
      id,
      campaign_id: CAMPAIGN,
      cluster_id: id,
      ...owners,
      phase: 'clusters',
      wave: 1,
      state,
    });
  }
  await addJob(insert, idOf(23), { kind: 'reconcile', cluster_id: idOf(31) }, 'write-config');
};

onEachEarlierDatabase('A cluster that a promotion left behind before the upgrade', (upgrade) => {
  it('holds the old host, whose certificate nodes will refuse', async () => {
    const app = await upgrade(LeftBehindClusters1764000049100, addPromotion, { config: { role: 'api' } });
    try {
      const { body } = await app.admin.get(`/v1/arbiters/${ARBITER}/tests`).expect(200);
      expect(body.standby).toMatchObject({ ready: false, neededBy: [{ clusterName: 'dark' }] });
      const session = app.database.read;
      expect(await app.umpire.app.get(DependenciesStore, { strict: false }).needs(session)).toMatchObject([
        { dependency: { kind: 'left-behind', address: A, unit: 'umpire-qnetd@5410.service', certificateId: COPY } },
      ]);
      expect(await session.manager.findOneBy(QnetdInstance, { id: INSTANCE })).toMatchObject({
        formerHosts: [{ kind: 'left', address: A, certificateId: COPY, caIds: [CA] }],
      });
      expect(await session.manager.findOneBy(Certificate, { id: COPY })).toMatchObject({
        state: 'superseded',
        arbiterId: ARBITER,
      });
    } finally {
      await app.close();
    }
  });
});
