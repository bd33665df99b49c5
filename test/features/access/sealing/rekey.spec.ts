import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { AuditEventRow } from '../../../../src/audit/audit-event.entity.ts';
import { Authorities } from '../../../../src/certificates/authorities.ts';
import { SshCredential } from '../../../../src/inventory/hosts/ssh-credential.entity.ts';
import { Webhook } from '../../../../src/delivery/webhook.entity.ts';
import { WebhookSecrets } from '../../../../src/delivery/webhook-secrets.ts';
import { Keyring, seal } from '../../../../src/platform/crypto/sealing.ts';
import { Secret } from '../../../../src/platform/crypto/secret.ts';
import { SealedStore } from '../../../../src/access/sealing/sealed.store.ts';
import { must } from '../../../unit/certificates/x509/authority.ts';
import type { TestApp } from '../../app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { authoritiesOf, closedTo, fillSealedColumns, freshKek, putKeys, sealedTexts } from './sealed-rows.ts';

interface Told {
  readonly keyId: string;
  readonly keys: readonly { readonly id: string; readonly role: string; readonly sealed: number }[];
  readonly findings: readonly { readonly code: string; readonly severity: string }[];
  readonly resealed: Readonly<Record<string, number>>;
  readonly unreadable: number;
}

onEachDatabase('a new key-encryption key', (start) => {
  let app: TestApp;
  let old: { readonly line: string };
  const next = freshKek();
  beforeEach(async () => {
    app = await start({ config: { webhookAllow: ['127.0.0.0/8'] } });
    old = { line: readFileSync(app.config.kekFile, 'utf8') };
    await fillSealedColumns(app);
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    await app.close();
  });

  const told = async (): Promise<Told> => (await app.admin.get('/v1/sealing').expect(200)).body as Told;
  const rekey = async (): Promise<Told> => (await app.admin.post('/v1/sealing/rekey').expect(200)).body as Told;
  const roles = ({ keys }: Told) => keys.map(({ role, sealed }) => [role, sealed > 0]);
  const addCredentials = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i += 1)
      await app.admin
        .post('/v1/ssh-credentials')
        .send({ name: randomUUID(), user: 'root', generate: true })
        .expect(201);
  };

  it('reseals every column while the service runs, so the old key can be removed', async () => {
    const before = await sealedTexts(app);
    expect(roles(await told())).toEqual([['seals', true]]);
    putKeys(app, next, old);
    const between = await told();
    expect(roles(between)).toEqual([
      ['seals', false],
      ['opens', true],
    ]);
    expect(between.findings).toEqual([expect.objectContaining({ code: 'kek_still_needed', severity: 'warning' })]);
    const done = await rekey();
    expect(done.unreadable).toBe(0);
    expect(Object.keys(done.resealed).length).toBeGreaterThanOrEqual(5);
    for (const [column, count] of Object.entries(done.resealed))
      expect(count, column).toBe(before.filter((text) => text.column === column).length);
    for (const [column, count] of Object.entries(done.resealed)) expect(count, column).toBeGreaterThan(0);
    expect(await closedTo(app, next.kek)).toEqual([]);
    expect(roles(done)).toEqual([
      ['seals', true],
      ['opens', false],
    ]);
    expect(done.findings).toEqual([]);

    putKeys(app, next);
    await app.stop();
    app = await start({ dataDirectory: app.config.dataDirectory, config: app.config, clock: app.clock });
    expect(roles(await told())).toEqual([['seals', true]]);
    const [authority] = await authoritiesOf(app);
    if (!authority) throw new Error('no CA');
    await app.umpire.app.get(Authorities).issuerOf(authority);
  });

  it('is audited with its counts, and no key is shown or logged', async () => {
    putKeys(app, next, old);
    const { resealed } = await rekey();
    const rows = await app.database.read.manager.findBy(AuditEventRow, { kind: 'sealing.rekeyed' });
    expect(rows.map(({ data }) => data)).toEqual([{ keyId: next.kek.id, resealed, unreadable: 0, left: 0 }]);
    for (const text of [app.logged(), JSON.stringify(await told())])
      for (const { line } of [next, old]) expect(text).not.toContain(line.trim());
  });

  it('seals new secrets as soon as it is first in the file', async () => {
    putKeys(app, next, old);
    const before = await closedTo(app, next.kek);
    await addCredentials(2);
    expect(await closedTo(app, next.kek)).toEqual(before);
  });

  it('loses no concurrent write', async () => {
    await addCredentials(60);
    putKeys(app, next, old);
    const [done] = await Promise.all([rekey(), addCredentials(20), fillSealedColumns(app)]);
    expect(done.unreadable).toBe(0);
    expect(await closedTo(app, next.kek)).toEqual([]);
    expect(
      (await sealedTexts(app)).filter(({ column }) => column === 'ssh_credentials.sealed_private_key'),
    ).toHaveLength(82);
  });

  it('does not overwrite a row that changed after it was read', async () => {
    putKeys(app, next, old);
    const [webhook] = await app.database.read.manager.find(Webhook);
    const store = app.umpire.app.get(SealedStore, { strict: false });
    const look = store.notSealedWith.bind(store);
    let rotated = '';
    vi.spyOn(store, 'notSealedWith').mockImplementation(async (...given) => {
      const texts = await look(...given);
      if (rotated === '' && given[1].column === 'sealed_secret') {
        const path = `/v1/webhooks/${webhook?.id}/rotate-secret`;
        const { body } = await app.admin.post(path).set('If-Match', '*').send({ overlapHours: 24 }).expect(200);
        rotated = (body as { secret: string }).secret;
      }
      return texts;
    });
    await rekey();
    const after = await app.database.read.manager.findOneByOrFail(Webhook, { id: webhook?.id ?? '' });
    const signing = must(app.umpire.app.get(WebhookSecrets, { strict: false }).signing(after));
    expect(signing[0]?.reveal()).toBe(rotated);
    expect(await closedTo(app, next.kek)).toEqual([]);
  });

  it('resumes after a crash, even in the middle of a table', async () => {
    await addCredentials(120);
    putKeys(app, next, old);
    const store = app.umpire.app.get(SealedStore, { strict: false });
    const replace = store.replace.bind(store);
    let left = 70;
    vi.spyOn(store, 'replace').mockImplementation((...given) => {
      left -= 1;
      return left < 0 ? Promise.reject(new Error('the process dies')) : replace(...given);
    });
    const all = (await sealedTexts(app)).length;
    await app.admin.post('/v1/sealing/rekey').expect(500);
    vi.restoreAllMocks();
    const begun = await app.database.read.manager.findBy(AuditEventRow, { kind: 'sealing.rekey-begun' });
    expect(begun.map(({ data }) => data)).toEqual([{ keyId: next.kek.id, left: all }]);
    const open = (await closedTo(app, next.kek)).length;
    expect(open).toBeGreaterThan(0);
    expect(open).toBeLessThan((await sealedTexts(app)).length);
    expect(Object.values((await rekey()).resealed).reduce((sum, count) => sum + count, 0)).toBe(open);
    expect(await closedTo(app, next.kek)).toEqual([]);
  });

  it('still opens secrets if removed from the file by mistake, and is reported as needed', async () => {
    putKeys(app, next);
    const state = await told();
    expect(roles(state)).toEqual([
      ['seals', false],
      ['forgotten', true],
    ]);
    expect(state.findings).toEqual([expect.objectContaining({ code: 'kek_forgotten', severity: 'error' })]);
    expect((await rekey()).findings).toEqual([]);
    expect(await closedTo(app, next.kek)).toEqual([]);
  });

  it.each([
    ['is rubbish', 'rubbish\n'],
    ['is half written', next.line.slice(0, 20)],
    ['is empty', ''],
  ])('changes nothing when the file %s: 409, and the previous keys stay in use', async (_, content) => {
    const before = await sealedTexts(app);
    writeFileSync(app.config.kekFile, content);
    expect((await app.admin.post('/v1/sealing/rekey').expect(409)).body).toMatchObject({ code: 'kek_file_unusable' });
    expect((await told()).findings).toEqual([expect.objectContaining({ code: 'kek_file_unusable' })]);
    expect(await sealedTexts(app)).toEqual(before);
    await addCredentials(1);
    putKeys(app, next, old);
    expect((await rekey()).findings).toEqual([]);
  });

  it('leaves secrets that no available key opens unchanged, and names their rows', async () => {
    const [row] = await app.database.read.manager.find(SshCredential);
    if (!row) throw new Error('no credential');
    const place = { table: 'ssh_credentials', column: 'sealed_private_key', id: row.id };
    const lost = freshKek();
    const sealedPrivateKey = seal(new Secret('x'), place, new Keyring(lost.kek));
    await app.database.write(async (tx) => {
      await tx.manager.update(SshCredential, { id: row.id }, { sealedPrivateKey });
    });
    putKeys(app, next, old);
    const done = await rekey();
    expect(done.unreadable).toBe(1);
    expect(done.findings).toEqual([
      expect.objectContaining({ code: 'kek_missing', params: { keyId: lost.kek.id, sealed: 1 } }),
      expect.objectContaining({ code: 'seal_key_unknown', params: { id: row.id } }),
    ]);
    expect(roles(done)).toContainEqual(['missing', true]);
    expect(await closedTo(app, next.kek)).toEqual([expect.objectContaining({ sealed: sealedPrivateKey })]);
  });
});
