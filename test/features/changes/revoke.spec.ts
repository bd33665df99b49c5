import { afterEach, describe, expect, it } from 'vitest';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { addressOf } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { failing } from './interferences.ts';
import { startJobsApp, type JobsApp, type ShownJob, type Wishes } from './jobs-app.ts';

let app: JobsApp;
afterEach(() => app.close());

const FIRST = addressOf(1);
const SECOND = addressOf(2);

interface Shown {
  readonly id: string;
  readonly serial: string;
  readonly sha256: string;
  readonly state: string;
  readonly revokedAt: string | null;
  readonly revocationReason: string | null;
}

const certificates = async (): Promise<Shown[]> =>
  (await app.admin.get(`/v1/clusters/${app.clusterId}/certificates`).expect(200)).body.items as Shown[];

/** The service with an onboarded cluster, and the certificate that its first node presents. */
const onboarded = async (wishes: Wishes = {}): Promise<Shown> => {
  app = await startJobsApp(wishes);
  expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  app.hosts.calls.length = 0;
  const { nodes } = (await app.admin.get(`/v1/clusters/${app.clusterId}`).expect(200)).body;
  const first = nodes.find(({ address }: { address: string }) => address === FIRST);
  const all = (await certificates()) as (Shown & { nodeId: string })[];
  const shown = all.find(({ nodeId }) => nodeId === first.id);
  if (!shown) throw new Error('the first node has no certificate');
  return shown;
};

const revoke = async (id: string, body: object = {}): Promise<ShownJob> => {
  const answer = await app.admin.post(`/v1/certificates/${id}/revoke`).send(body).expect(202);
  expect(answer.headers['location']).toBe(`/v1/jobs/${answer.body.id}`);
  return app.ended(answer.body.id as string);
};

const unreachable = (address: string): void =>
  app.hosts.before('gather-node.sh', failing('ssh_connect_timeout'), address);

const stepNames = ({ steps }: ShownJob) => steps.map(({ name }) => name);
const changes = () => app.hosts.changes.map(({ script }) => script);
const serialsListed = () => app.hosts.cluster.revocations?.entries.map(({ serial }) => serial) ?? null;
const refusals = async (id: string, body: object = {}): Promise<string[]> =>
  (await app.admin.post(`/v1/certificates/${id}/revoke`).send(body).expect(409)).body.findings.map(
    ({ code }: { code: string }) => code,
  );

describe('a revocation', () => {
  it('only publishes a list with the certificate, proves that it is refused, and records its history (invariant 27)', async () => {
    const { id, serial, sha256 } = await onboarded();
    const job = await revoke(id, { reason: 'keyCompromise' });
    expect(job).toMatchObject({ state: 'done', finding: null });
    expect(stepNames(job)).toEqual([
      'prove-acceptance',
      'publish-revocations',
      'prove-revocation',
      'record-revocation',
    ]);
    expect(job.steps.map(({ finding }) => finding)).toEqual([null, null, null, null]);
    expect(changes()).toEqual(['publish-revocations.sh']);
    expect(app.hosts.cluster.revocations).toMatchObject({ number: 1, entries: [{ serial, reasonCode: 1 }] });
    const shown = await certificates();
    expect(shown.map(({ state }) => state).toSorted()).toEqual(['installed', 'revoked']);
    expect(shown.find((other) => other.id === id)).toMatchObject({ revocationReason: 'keyCompromise' });
    const rows = await app.database.read.manager.find(AuditEventRow, { order: { id: 'ASC' } });
    const life = rows.filter(({ data }) => (data as { serial?: string }).serial === serial);
    expect(life.map(({ kind }) => kind)).toEqual([
      'certificate.reserved',
      'certificate.issued',
      'certificate.installed',
      'certificate.revocation-ordered',
      'certificate.revoked',
    ]);
    expect(life.slice(1).map(({ data }) => (data as { sha256?: string }).sha256)).toEqual(Array(4).fill(sha256));
  });

  it('with "now" also ends that connection, once the arbiter distrusts the certificate (invariants 4, 7)', async () => {
    const { id } = await onboarded();
    const plan = await app.admin.post(`/v1/certificates/${id}/revoke`).send({ now: true, dryRun: true }).expect(200);
    expect(plan.body).toMatchObject({ allowed: true });
    expect(changes(), 'after a dry run').toEqual([]);
    const job = await revoke(id, { now: true });
    expect(job).toMatchObject({ state: 'done', finding: null });
    expect(changes()).toEqual(['publish-revocations.sh', 'distrust-certificate.sh', 'end-connection.sh']);
    expect(app.hosts.changes.find(({ script }) => script === 'end-connection.sh')?.address).toBe(FIRST);
    expect([...app.hosts.cluster.disconnected]).toEqual([1]);
  });

  it('of a second certificate keeps the first on the list, under a higher number', async () => {
    const first = await onboarded();
    const second = (await certificates()).find(({ id }) => id !== first.id);
    await revoke(first.id);
    app.hosts.cluster.distrusted.clear();
    expect(await revoke(second?.id ?? '')).toMatchObject({ state: 'done' });
    expect(app.hosts.cluster.revocations?.number).toBe(2);
    expect(serialsListed()?.toSorted()).toEqual([first.serial, second?.serial].toSorted());
  });

  it('names the node in its plan, and lists it until it has another certificate', async () => {
    const { id, serial } = await onboarded();
    const unreplaced = async (state?: string) =>
      (await app.admin.get('/v1/certificates').query({ state, unreplaced: true }).expect(200)).body.items;
    const { body } = await app.admin.post(`/v1/certificates/${id}/revoke`).send({ dryRun: true }).expect(200);
    expect(body.findings).toMatchObject([
      { code: 'certificate_to_revoke', subject: FIRST, params: { serial, isInUse: true } },
    ]);
    await revoke(id);
    expect(await unreplaced()).toMatchObject([{ id }]);
    expect(await unreplaced('revoked')).toMatchObject([{ id }]);
    expect(await unreplaced('installed')).toEqual([]);
    // The fake refuses every certificate while its list has one.
    app.hosts.cluster.revocations = null;
    const rotation = await app.admin.post('/v1/jobs').send({ kind: 'rotate', clusterId: app.clusterId }).expect(202);
    expect(await app.ended(rotation.body.id as string)).toMatchObject({ state: 'done' });
    expect(await unreplaced()).toEqual([]);
  });

  it('for an unreachable node still succeeds, and reports that it could not be tested', async () => {
    const { id } = await onboarded();
    unreachable(FIRST);
    const job = await revoke(id);
    expect(job).toMatchObject({
      state: 'done',
      findings: [{ code: 'refusal_cannot_be_tried' }, { code: 'certificate_to_revoke' }],
    });
    expect(stepNames(job)).toEqual(['publish-revocations', 'record-revocation']);
    expect(app.hosts.cluster.revocations?.entries).toHaveLength(1);
  });

  it('requested twice happens once: the second has nothing to do, and a retried request gets its own job', async () => {
    const { id } = await onboarded();
    await revoke(id);
    const again = await app.admin.post(`/v1/certificates/${id}/revoke`).send({}).expect(202);
    expect(await app.ended(again.body.id)).toMatchObject({
      state: 'done',
      findings: [{ code: 'already_revoked' }],
      steps: [],
    });
    expect(app.hosts.cluster.revocations?.number).toBe(1);
  });
});

describe('a revocation with "now" stays in effect (invariant 27)', () => {
  const left = async (id: string): Promise<void> => {
    const job = await revoke(id, { now: true });
    expect(job).toMatchObject({ state: 'done', finding: null });
    const ending = job.steps.find(({ name }) => name === 'end-connection');
    expect(ending).toMatchObject({ state: 'done', finding: { code: 'connection_not_ended', severity: 'warning' } });
    expect((await certificates()).find((other) => other.id === id)).toMatchObject({ state: 'revoked' });
    expect(app.hosts.cluster.revocations?.entries).toHaveLength(1);
    expect(app.hosts.cluster.distrusted.size).toBe(1);
  };

  it('if quorum needs the device’s vote by then: the connection is left open and reported', async () => {
    const { id } = await onboarded();
    app.hosts.before('end-connection.sh', () => refusing('votes_missing'));
    await left(id);
  });

  it('if the node disappears and the gates cannot probe it', async () => {
    const { id } = await onboarded();
    app.hosts.before('distrust-certificate.sh', () => {
      for (const script of ['look-gates.sh', 'end-connection.sh'])
        app.hosts.before(script, failing('ssh_connect_timeout'), FIRST);
    });
    await left(id);
    expect(changes()).not.toContain('end-connection.sh');
  });
});

describe('a revocation with a failing step', () => {
  it('before qnetd refuses the certificate is undone: no list, no revocation (invariant 9)', async () => {
    const { id } = await onboarded();
    app.hosts.before('distrust-certificate.sh', () => refusing('certificate_not_distrusted'));
    expect(await revoke(id, { now: true })).toMatchObject({
      state: 'undone',
      finding: { code: 'certificate_not_distrusted' },
    });
    expect(app.hosts.cluster.revocations).toBeNull();
    expect([...app.hosts.cluster.distrusted]).toEqual([]);
    expect((await certificates()).map(({ state, revokedAt }) => [state, revokedAt])).toEqual([
      ['installed', null],
      ['installed', null],
    ]);
  });

  it('keeps other entries on the list, under a higher number (invariants 9, 10)', async () => {
    const first = await onboarded();
    const second = (await certificates()).find(({ id }) => id !== first.id);
    await revoke(first.id);
    app.hosts.before('distrust-certificate.sh', () => refusing('certificate_not_distrusted'));
    expect(await revoke(second?.id ?? '', { now: true })).toMatchObject({ state: 'undone' });
    expect(serialsListed()).toEqual([first.serial]);
    expect(app.hosts.cluster.revocations?.number).toBe(3);
  });

  it('publishes its list idempotently (invariant 10)', async () => {
    const { id, serial } = await onboarded();
    let tries = 0;
    app.hosts.before('publish-revocations.sh', () => {
      tries += 1;
      if (tries === 1) throw new SshFailure('ssh_connection_lost', FIRST as never);
    });
    expect(await revoke(id)).toMatchObject({ state: 'done' });
    expect(serialsListed()).toEqual([serial]);
  });
});

describe('a revocation is refused', () => {
  it('with "now" if a node is offline (invariants 3, 4), and nothing is touched', async () => {
    const { id } = await onboarded();
    unreachable(SECOND);
    expect(await refusals(id, { now: true })).toEqual(['ssh_connect_timeout']);
    expect(changes()).toEqual([]);
  });

  it('for another customer’s certificate, as if it did not exist', async () => {
    const { id } = await onboarded();
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId: await app.customer('Another') });
    await agent.post(`/v1/certificates/${id}/revoke`).send({}).expect(404);
    const reader = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
    await reader.agent.post(`/v1/certificates/${id}/revoke`).send({}).expect(403);
    const owner = await app.tokenFor({ scopes: ['operate'], customerId: app.customerId });
    const { body } = await owner.agent.post(`/v1/certificates/${id}/revoke`).send({}).expect(202);
    await app.ended(body.id);
  });

  it('for a reason that is not in RFC 5280, or with an unknown field', async () => {
    const { id } = await onboarded();
    await app.admin.post(`/v1/certificates/${id}/revoke`).send({ reason: 'because' }).expect(400);
    await app.admin.post(`/v1/certificates/${id}/revoke`).send({ soon: true }).expect(400);
    const both = { kind: 'revoke', clusterId: app.clusterId, options: { certificateId: id, nodeId: 1 } };
    await app.admin.post('/v1/jobs').send(both).expect(400);
    const other = { ...both, options: { nodeId: 9 } };
    const { body } = await app.admin.post('/v1/jobs').send(other).expect(409);
    expect(body.findings[0].code).toBe('certificate_not_of_cluster');
  });
});
