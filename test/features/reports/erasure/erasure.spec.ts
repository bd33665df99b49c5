import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { Approval } from '../../../../src/access/approvals/approval.entity.ts';
import { runVerify } from '../../../../src/audit/verify-command.ts';
import { DAY_MS, iso, plus } from '../../../../src/kernel/time.ts';
import { ENTITIES } from '../../../../src/entities.ts';
import { ErasureStore } from '../../../../src/reports/erasure/erasure.store.ts';
import { ERASURE_RULES } from '../../../../src/reports/erasure/rules/erasure-rules.ts';
import { SshCredential } from '../../../../src/inventory/hosts/ssh-credential.entity.ts';
import { Job, JobStep, TranscriptEntry } from '../../../../src/changes/engine/records/job.entity.ts';
import { Steps } from '../../../../src/changes/engine/steps.ts';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../../src/platform/database/rows.ts';
import { VoteTransition } from '../../../../src/votes/store/vote.entity.ts';
import { GENEROUS, startApp, type TestApp } from '../../app.ts';
import { exported } from '../../audit/filled-log.ts';
import { onEachDatabase } from '../../each-database.ts';
import { CLUSTER_NAME } from '../../fake-cluster.ts';
import { created, startJobsApp, type JobsApp } from '../../changes/jobs-app.ts';
import { ask, ended } from '../reports-app.ts';

const erase = (app: TestApp, customerId: string, name: string, agent = app.admin) =>
  agent.post(`/v1/customers/${customerId}/erasure`).send({ name });
const remove = (app: TestApp, path: string) => app.admin.delete(path).set('If-Match', '*').expect(204);

describe('the erasure rules', () => {
  let app: TestApp;
  beforeAll(async () => {
    app = await startApp();
  });
  afterAll(() => app.close());

  it('cover every table', () => {
    const tables = app.database.read.manager.connection.entityMetadatas.map(({ tableName }) => tableName);
    expect([...new Set(ERASURE_RULES.map(({ table }) => table))].toSorted()).toEqual(tables.toSorted());
    expect(tables).toHaveLength(ENTITIES.length);
  });
});

onEachDatabase('the erasure of a customer', (start) => {
  let app: JobsApp;
  /** An arbiter job that saw the customer's cluster. */
  let rotation: string;
  beforeAll(async () => {
    app = await startJobsApp({ start, app: { config: { access: { ...GENEROUS, requireApproval: ['campaigns'] } } } });
    await app.ended(await app.onboard());
    // Nothing listens on the arbiter's qnetd port.
    vi.spyOn(app.umpire.app.get(Steps, { strict: false }).named('probe-qnetd'), 'do').mockResolvedValue(null);
    rotation = await app.rotateServer();
    expect(await app.ended(rotation)).toMatchObject({ state: 'done' });
    const { customerId } = app;
    await app.tokenFor({ scopes: ['read'], customerId });
    const own = { name: 'of the customer', user: 'root', generate: true, customerId };
    await app.admin.post('/v1/ssh-credentials').send(own).expect(201);
  });
  afterAll(() => app.close());

  const rows = () => app.database.read.manager;

  it('is refused while the customer has resources in use', async () => {
    const { body } = await erase(app, app.customerId, 'The customer').expect(409);
    expect(body).toMatchObject({ code: 'customer_in_use', findings: [{ code: 'cluster_still_there' }] });
    expect((await erase(app, app.customerId, 'Another').expect(400)).body.code).toBe('name_not_confirmed');
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId: app.customerId });
    await erase(app, app.customerId, 'The customer', agent).expect(403);
  });

  it('leaves nothing in the database files except the audit log', async () => {
    const campaign = { kind: 'rotation', reason: 'Yearly', selector: { everything: true } };
    await app.admin.post('/v1/campaigns').send(campaign).expect(201);
    const name = new RegExp(`["\\s]${CLUSTER_NAME}["\\s]`);
    const mentionsCustomer = async () => [
      (await rows().findBy(TranscriptEntry, { jobId: rotation })).some(({ stdout }) => name.test(stdout)),
      name.test(JSON.stringify(await rows().findBy(JobStep, { jobId: rotation }))),
      name.test(JSON.stringify(await rows().find(Approval))),
    ];
    expect(await mentionsCustomer()).toEqual([true, true, true]);
    const evidence = async () => (await app.admin.get(`/v1/jobs/${rotation}/evidence`).expect(200)).body;
    const proven = await evidence();

    await app.ended(await app.offboard());
    await app.admin.post(`/v1/clusters/${app.clusterId}/removal`).expect(200);
    const config = Buffer.from(app.hosts.cluster.node('10.77.1.1').config, 'latin1').toString('base64').slice(0, 200);
    expect(JSON.stringify(await rows().find(JobStep))).toContain(config);
    const [credential] = await rows().findBy(SshCredential, { customerId: app.customerId });
    const sealed = credential?.sealedPrivateKey ?? '';
    expect(sealed.length).toBeGreaterThan(100);
    const { body } = await erase(app, app.customerId, 'The customer').expect(200);
    expect(body).toMatchObject({
      customerId: app.customerId,
      erased: { customers: 1, jobs: 2, tokens: 2, ssh_credentials: 1, approvals: 1 },
      otherRuns: 0,
    });
    const kept = body.kept.map(({ table }: { table: string }) => table);
    for (const table of ['audit_events', 'certificates', 'reports', 'readings']) expect(kept).toContain(table);
    await app.admin.get(`/v1/customers/${app.customerId}`).expect(404);
    const jobs = await rows().findBy(Job, { customerId: app.customerId });
    expect(jobs.map(({ options, plan }) => [options, plan.steps])).toEqual(jobs.map(() => [{}, []]));
    const stored = app.stored();
    for (const trace of [sealed, config]) {
      expect(JSON.stringify([await rows().find(JobStep), await rows().find(SshCredential)])).not.toContain(trace);
      expect(stored.includes(trace), `${trace.slice(0, 40)} is there still`).toBe(false);
    }
    expect(await mentionsCustomer()).toEqual([false, false, false]);
    expect(await evidence()).toEqual(proven);
  });

  it('is in the audit log, which can still be verified', async () => {
    const of = `customerId=${app.customerId}`;
    const { body } = await app.admin.get(`/v1/audit/events?${of}&kind=customer.erased`).expect(200);
    expect(body.items).toMatchObject([{ data: { customerId: app.customerId, name: 'The customer' } }]);
    expect((await app.admin.get(`/v1/audit/events?${of}`)).body.items.length).toBeGreaterThan(5);
    const { vkey } = (await app.admin.get('/v1/audit/key').expect(200)).body as { vkey: string };
    const file = join(app.config.dataDirectory, 'export.ndjson');
    writeFileSync(file, await exported(app.admin, 'format=ndjson'));
    expect(await runVerify([file, '--key', vkey])).toMatchObject({ exitCode: 0 });
  });

  it('cannot be repeated', { tags: 'thorough' }, async () => {
    await erase(app, app.customerId, 'The customer').expect(404);
  });

  it('also works for a deleted customer', { tags: 'thorough' }, async () => {
    const id = await app.customer('Gone before');
    const period = { from: iso(plus(app.clock.now(), -DAY_MS)), to: iso(app.clock.now()) };
    await ended(app.admin, await ask(app.admin, { kind: 'changes', format: 'csv', customerId: id, ...period }));
    await remove(app, `/v1/customers/${id}`);
    expect((await erase(app, id, 'Another').expect(400)).body.code).toBe('name_not_confirmed');
    const { body } = await erase(app, id, 'Gone before').expect(200);
    expect(body.erased).toMatchObject({ customers: 0, reports: 1, report_parts: 1 });
    await erase(app, id, 'Gone before').expect(404);
  });

  describe('of a long history', { tags: 'thorough' }, () => {
    let customerId: string;
    beforeEach(async () => {
      // An earlier test may have left its customer, who has this name too.
      const externalRefs = [{ system: 'psa', id: crypto.randomUUID() }];
      customerId = await created(app.admin, '/v1/customers', { name: 'Old', externalRefs });
      const job = { ...(await rows().findOneByOrFail(Job, { kind: 'onboard' })), customerId, options: { told: 'all' } };
      const change = {
        customerId,
        from: null,
        to: 'ok',
        presence: 'present',
        findings: [],
        at: app.clock.now(),
      } as const;
      await app.database.write(async (tx) => {
        for (let more = 0; more < 3; more += 1) {
          const clusterId = randomUUIDv7();
          await insertRows(tx, Job, { ...job, id: randomUUIDv7(), clusterId });
          await insertRows(tx, VoteTransition, { ...change, id: randomUUIDv7(), clusterId });
        }
      });
    });

    const rename = (from: string, to: string) =>
      app.database.write((tx) => tx.manager.query(`ALTER TABLE ${from} RENAME TO ${to}`));
    const transitions = () => rows().countBy(VoteTransition, { customerId });
    const onRecord = async () => {
      const { body } = await app.admin.get(`/v1/audit/events?customerId=${customerId}`).expect(200);
      return (body as { items: { kind: string; actor: object; data: object }[] }).items;
    };

    it('records all erased rows in the audit log', async () => {
      await rename('audit_events', 'audit_away');
      await erase(app, customerId, 'Old').expect(500);
      await rename('audit_away', 'audit_events');
      expect(await transitions()).toBe(3);
      expect((await onRecord()).map(({ kind }) => kind)).toEqual(['customer.created']);
    });

    it('is recorded before anything is erased, and can be repeated after an interruption', async () => {
      await rename('job_events', 'events_away');
      await erase(app, customerId, 'Old').expect(500);
      await rename('events_away', 'job_events');
      expect(await transitions()).toBe(0);
      const [begun] = await onRecord();
      expect(begun).toMatchObject({
        kind: 'customer.erasure-begun',
        data: { customerId, name: 'Old' },
        actor: { kind: 'token', tokenId: expect.any(String) as string },
      });
      await app.admin.get(`/v1/customers/${customerId}`).expect(200);

      const { body } = await erase(app, customerId, 'Old').expect(200);
      expect(body).toMatchObject({ erased: { vote_transitions: 0, jobs: 3 }, otherRuns: 1 });
      const [erased, ...before] = await onRecord();
      expect(erased).toMatchObject({ kind: 'customer.erased', data: { erased: body.erased, otherRuns: 1 } });
      expect(before.map(({ kind }) => kind).slice(0, 2)).toEqual(['customer.erasure-begun', 'customer.erasure-begun']);
    });

    it('overwrites the output of the proofs of its own and of the shared qnetd, and of no other', async () => {
      const job = await rows().findOneByOrFail(Job, { customerId });
      const entry = await rows().findOneByOrFail(TranscriptEntry, { jobId: rotation });
      const proofs = [{ customerId }, {}, { customerId: randomUUIDv7() }].map((options) => ({
        ...job,
        id: randomUUIDv7(),
        kind: 'prove-arbiter',
        customerId: null,
        clusterId: null,
        options,
      }));
      await app.database.write(async (tx) => {
        await insertRows(tx, Job, ...proofs);
        for (const { id: jobId } of proofs)
          await insertRows(tx, TranscriptEntry, { ...entry, id: randomUUIDv7(), jobId, stdout: 'a node' });
      });
      await erase(app, customerId, 'Old').expect(200);
      const entries = await Promise.all(proofs.map(({ id }) => rows().findOneByOrFail(TranscriptEntry, { jobId: id })));
      expect(entries.map(({ stdout }) => stdout)).toEqual(['', '', 'a node']);
    });

    it('stops if a new job was created in the meantime', async () => {
      const store = app.umpire.app.get(ErasureStore, { strict: false });
      const asked = { ...(await rows().findOneByOrFail(Job, { customerId })), id: randomUUIDv7() };
      vi.spyOn(store, 'erase').mockImplementationOnce(async (tx) => {
        await insertRows(tx, Job, { ...asked, state: 'frozen' });
        return 1;
      });
      const { body } = await erase(app, customerId, 'Old').expect(409);
      expect(body).toMatchObject({ code: 'customer_in_use', findings: [{ code: 'job_still_there' }] });
      expect((await rows().findOneByOrFail(Job, { id: asked.id })).options).toEqual({ told: 'all' });
      expect((await onRecord())[0]?.kind).toBe('customer.erasure-begun');
    });
  });
});
