import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import type { Incident, Timeline } from '../../../../client/umpire.ts';
import { OwnWords1764000117000 } from '../../../../migrations/1764000117000-own-words.ts';
import { IncidentNotes1764000166000 } from '../../../../migrations/1764000166000-incident-notes.ts';
import { verifyExport } from '../../../../src/audit/rules/check-export.ts';
import { readVkey } from '../../../../src/audit/rules/signed-note.ts';
import { Alert } from '../../../../src/alerts/alert.entity.ts';
import { JobArchivesStore } from '../../../../src/changes/engine/archive/job-archives.store.ts';
import { Job, JobEvent } from '../../../../src/changes/engine/records/job.entity.ts';
import { NoticeRow } from '../../../../src/delivery/delivery.entity.ts';
import type { Finding } from '../../../../src/kernel/finding.ts';
import { HOUR_MS, iso, plus } from '../../../../src/kernel/time.ts';
import { sha256Base64, sha256Bytes } from '../../../../src/platform/crypto/digest.ts';
import { verifyEd25519 } from '../../../../src/platform/crypto/ed25519.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import type { Agent } from '../../app.ts';
import { exported } from '../../audit/filled-log.ts';
import { created } from '../../changes/jobs-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { patch } from '../../records/requests.ts';
import { startWorld } from '../world.ts';
import { fetchAll } from './fetch-all.ts';

const WITHHELD = 'Set by the provider';

const get = async (agent: Agent, path: string) => (await agent.get(`/v1/${path}`).expect(200)).body;

onEachDatabase('the words of a customer’s own tokens (invariant 51)', (start) => {
  const world = forAllTests(() => startWorld(start));

  it.each(['alerts', 'incidents'])(
    'are kept beside the provider’s note on %s, and neither replaces the other',
    async (kind) => {
      const { admin, customers, ours } = world;
      const [alert, incident] = [`alerts/${ours.alertId}`, `incidents/${ours.incidentId}`];
      const write = (agent: Agent, note: string | null) =>
        patch(agent, `/v1/${kind === 'alerts' ? alert : incident}`, { note }).expect(200);
      const expectNotes = async (note: string | null, customerNote: string | null) => {
        for (const path of [alert, incident]) {
          expect(await get(admin, path)).toMatchObject({ note, customerNote });
          expect(await get(customers.read, path)).toMatchObject({ note: customerNote, customerNote: null });
        }
      };
      await write(admin, 'invoice unpaid');
      await write(customers.operate, 'the router is back');
      await expectNotes('invoice unpaid', 'the router is back');
      await write(admin, 'invoice paid');
      await expectNotes('invoice paid', 'the router is back');
      await write(customers.operate, null);
      await expectNotes('invoice paid', null);
    },
  );

  it('stay on an incident and its timeline when a colleague adds a note, or removes their own', async () => {
    const own = await startWorld(start);
    onTestFinished(() => own.close());
    const { admin, customers, ours } = own;
    const path = `incidents/${ours.incidentId}`;
    const { agent: colleague } = await own.tokenFor({ scopes: ['operate'] });
    const write = (agent: Agent, body: object, to = path) => patch(agent, `/v1/${to}`, body).expect(200);
    const expectTexts = async (agent: Agent, texts: string[]) => {
      const [incident, timeline]: [Incident, Timeline] = [await get(agent, path), await get(agent, `${path}/timeline`)];
      expect(incident.notes.map(({ text }) => text)).toEqual(texts);
      expect(timeline.items.flatMap(({ note }) => note ?? [])).toEqual(texts);
    };
    await write(admin, { note: null });
    await write(colleague, { note: 'do not power on' }, `alerts/${ours.alertId}`);
    await write(colleague, { note: 'do not power on' });
    await write(customers.operate, { note: 'the router is back' });
    await write(admin, { taken: true, note: 'a password' });
    await expectTexts(admin, ['do not power on', 'the router is back', 'a password']);
    await expectTexts(customers.read, ['the router is back']);
    await write(admin, { note: null });
    await expectTexts(admin, ['do not power on', 'the router is back']);

    const [{ at: removeNoteAt }] = (await get(admin, path)).notes;
    own.clock.advance(1);
    await write(colleague, { note: 'newer' });
    await write(customers.operate, { note: null });
    await patch(customers.operate, `/v1/${path}`, { removeNoteAt }).expect(404);
    await write(admin, { removeNoteAt });
    await expectTexts(admin, ['newer']);
    const { notes } = (await write(admin, { taken: false })).body;
    await write(admin, { removeNoteAt: notes[0].at });
    for (const each of [path, `alerts/${ours.alertId}`]) expect((await get(admin, each)).note).toBeNull();
  });

  it('become the first notes of an incident with the upgrade', async () => {
    const old = await startWorld(start);
    const path = `incidents/${old.ours.incidentId}`;
    await patch(old.admin, `/v1/${path}`, { note: 'it’s "ours" :id' }).expect(200);
    await patch(old.customers.operate, `/v1/${path}`, { note: 'theirs' }).expect(200);
    await old.database.write(async ({ manager }) => {
      await new IncidentNotes1764000166000().down(manager.queryRunner!);
      await manager.query(`DELETE FROM migrations WHERE name = '${IncidentNotes1764000166000.name}'`);
    });
    await old.stop();
    const app = await start({ dataDirectory: old.config.dataDirectory, config: old.config });
    onTestFinished(() => app.close());
    expect((await get(app.admin, path)).notes).toMatchObject([
      { actor: null, text: 'it’s "ours" :id', byCustomer: false },
      { actor: null, text: 'theirs', byCustomer: true },
    ]);
    const { body } = await patch(app.admin, `/v1/${path}`, { note: null }).expect(200);
    expect(body.notes).toMatchObject([{ text: 'theirs' }]);
  });

  it('are shown to both as the reason for a window, a schedule or a rejection', async () => {
    const { admin, customers, ours, clock } = world;
    const own = { clusterId: ours.clusterId, reason: 'our own words' };
    const period = { from: iso(plus(clock.now(), HOUR_MS)), to: iso(plus(clock.now(), 3 * HOUR_MS)) };
    const windowId = await created(customers.operate, '/v1/maintenance-windows', { ...own, ...period });
    const weekly = { cron: '30 2 * * 6', timeZone: 'UTC', durationMinutes: 120 };
    const scheduleId = await created(customers.operate, '/v1/rotation-schedules', { ...own, ...weekly });
    await customers.operate.post(`/v1/approvals/${ours.approvalId}/reject`).send({ reason: own.reason }).expect(200);
    for (const path of [
      `maintenance-windows/${windowId}`,
      `rotation-schedules/${scheduleId}`,
      `approvals/${ours.approvalId}`,
    ])
      for (const agent of [admin, customers.read]) expect((await get(agent, path)).reason, path).toBe(own.reason);
    for (const path of [`maintenance-windows/${ours.windowId}`, `rotation-schedules/${ours.scheduleId}`])
      expect((await get(customers.read, path)).reason, path).toBe(WITHHELD);
    await admin.delete(`/v1/maintenance-windows/${windowId}`).set('If-Match', '*').expect(204);
  });

  it('are in its audit export, which verifies without the provider’s', async () => {
    const { read } = world.customers;
    const bytes = await exported(read, 'format=ndjson');
    expect(bytes.toString().match(/our own words/g)).toHaveLength(3);
    expect(bytes.toString()).not.toContain('aurora moves');
    const key = readVkey(sha256Bytes, (await get(read, 'audit/key')).vkey);
    if (!key) throw new Error('the service gave no key');
    expect(
      await verifyExport(Readable.from([bytes]), {
        sha256: sha256Bytes,
        sha256Base64,
        verify: verifyEd25519,
        key,
        known: [],
      }),
    ).toMatchObject({ ok: true });

    const [own, theirs] = (await get(read, 'audit/events?kind=maintenance.planned')).items;
    await read.get(`/v1/audit/proofs/inclusion?eventId=${own.id}`).expect(200);
    await read.get(`/v1/audit/proofs/inclusion?eventId=${theirs.id}`).expect(403);
    expect(theirs).toMatchObject({
      actor: { requestId: '' },
      data: { windowId: world.ours.windowId, reason: WITHHELD },
    });
  });
});

const REASON = 'Breach at "Borealis" (100% sure), $& \\ :from0 ?';

const storedFinding = (words: string): Finding => ({
  code: 'service_frozen',
  severity: 'error',
  subject: 'job',
  message: `${words} (${REASON}) between two steps. The job stays frozen after "umpire unfreeze".`,
  params: { reason: REASON, steps: [] },
});

onEachDatabase('the reason for a change freeze that a release has stored in findings', (start) => {
  it('is removed from them, and stays in the provider’s audit log', async () => {
    const world = await startWorld(start);
    const { ours, theirs, clock } = world;
    const { token } = await world.tokenFor({ scopes: ['admin'], customerId: ours.customerId });
    await world.admin.post('/v1/freeze').send({ reason: REASON }).expect(200);
    const [finding, older] = [storedFinding('A change freeze began'), storedFinding('All work on hosts was frozen')];
    await world.database.write(async (tx) => {
      await tx.manager.update(Job, { id: ours.jobId }, { finding });
      await tx.manager.update(JobEvent, { jobId: ours.jobId }, { data: { finding: older } });
      await tx.manager.update(Alert, { id: ours.alertId }, { findings: [finding] });
      const notice = { data: { findings: [finding] }, text: finding.message };
      await tx.manager.update(NoticeRow, { customerId: ours.customerId }, notice);
      await world.umpire.app.get(JobArchivesStore, { strict: false }).archiveEnded(tx, plus(clock.now(), 1), 100);
      await tx.manager.insert(JobEvent, {
        jobId: theirs.jobId,
        sequence: 2,
        at: clock.now(),
        kind: 'job',
        data: { finding },
      } as object);
      const runner = tx.manager.queryRunner;
      if (!runner) throw new Error('the transaction has no runner');
      await new OwnWords1764000117000().down(runner);
      await runner.query(`DELETE FROM migrations WHERE name = '${OwnWords1764000117000.name}'`);
    });
    await world.stop();

    const app = await start({ dataDirectory: world.config.dataDirectory, config: world.config });
    onTestFinished(() => app.close());
    const texts = await fetchAll(app.as(token), ours);
    expect(texts.filter(([, text]) => text.includes('Breach')).map(([path]) => path)).toEqual([]);
    expect(new Map(texts).get(`/v1/jobs/${ours.jobId}`)).toContain('A change freeze began between two steps');
    expect(new Map(texts).get(`/v1/jobs/${ours.jobId}/events`)).toContain('was frozen between two steps');
    for (const entity of [JobEvent, NoticeRow])
      expect(JSON.stringify(await app.database.read.manager.find<object>(entity))).not.toContain('Breach');
    expect((await get(app.admin, 'audit/events?kind=freeze.set')).items[0].data).toEqual({ reason: REASON });
  });
});
