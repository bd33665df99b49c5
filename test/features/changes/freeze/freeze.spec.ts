import { expect, it } from 'vitest';
import { forAllTests } from '../../../runner/set-up.ts';
import { onEachDatabase } from '../../each-database.ts';

const NOT_FROZEN = { frozen: false, reason: null, since: null, by: null };

onEachDatabase('the freeze switch', (start) => {
  const app = forAllTests(start);

  const stands = async () => app.admin.get('/v1/freeze').expect(200);
  const freeze = (reason: string) => app.admin.post('/v1/freeze').send({ reason });
  const kinds = async () => {
    const { items } = (await app.admin.get('/v1/audit/events').expect(200)).body as {
      items: { kind: string; data: object; actor: object }[];
    };
    return items.filter(({ kind }) => kind.startsWith('freeze.'));
  };

  it('is not set initially', async () => {
    expect((await stands()).body).toMatchObject(NOT_FROZEN);
  });

  it('shows why, when and by whom it was set, and is audited', async () => {
    const set = await freeze('storage is on fire').expect(200);
    const { body, headers } = await stands();
    expect(set.body).toEqual(body);
    expect(set.headers['etag']).toBe(headers['etag']);
    expect(body).toMatchObject({
      frozen: true,
      reason: 'storage is on fire',
      since: '2026-11-22T10:00:00.000Z',
      by: { tokenId: expect.any(String) as string, remoteAddress: expect.any(String) as string },
    });
    expect(await kinds()).toEqual([
      expect.objectContaining({ kind: 'freeze.set', data: { reason: 'storage is on fire' } }),
    ]);
  });

  it('keeps the first reason when set again, and is reported once', async () => {
    const before = (await stands()).body as object;
    expect((await freeze('another reason').expect(200)).body).toEqual(before);
    expect(await kinds()).toHaveLength(1);
  });

  it('can only be released with its current version', async () => {
    expect((await app.admin.delete('/v1/freeze').expect(428)).body).toMatchObject({ code: 'precondition_required' });
    await app.admin.delete('/v1/freeze').set('If-Match', '"1"').expect(412);
    expect((await stands()).body).toMatchObject({ frozen: true });
    const etag = (await stands()).headers['etag'] ?? '';
    await app.admin.delete('/v1/freeze').set('If-Match', etag).expect(204);
    expect((await stands()).body).toMatchObject(NOT_FROZEN);
    expect((await kinds()).map(({ kind }) => kind)).toEqual(['freeze.released', 'freeze.set']);
  });

  it('does nothing when released again', async () => {
    const before = (await stands()).body as object;
    await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    expect((await stands()).body).toEqual(before);
    expect(await kinds()).toHaveLength(2);
  });

  it('needs a reason', async () => {
    await app.admin.post('/v1/freeze').send({}).expect(400);
    await freeze('  ').expect(400);
    expect((await stands()).body).toMatchObject({ frozen: false });
  });

  it('can be seen by all readers, but customers cannot see who set it, or why', async () => {
    const customerId = await app.customer('One of many');
    const operate = (await app.tokenFor({ scopes: ['operate'] })).agent;
    const theirs = (await app.tokenFor({ scopes: ['admin'], customerId })).agent;
    await freeze('maintenance').expect(200);
    expect((await operate.get('/v1/freeze').expect(200)).body).toMatchObject({
      frozen: true,
      by: { tokenId: expect.any(String) as string },
    });
    expect((await theirs.get('/v1/freeze').expect(200)).body).toMatchObject({
      frozen: true,
      reason: null,
      by: null,
    });
    await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
  });

  it('is not set when the audit log cannot record it', async () => {
    await app.database.write((tx) => tx.manager.query('ALTER TABLE audit_events RENAME TO audit_away'));
    await freeze('never').expect(500);
    await app.database.write((tx) => tx.manager.query('ALTER TABLE audit_away RENAME TO audit_events'));
    expect((await stands()).body).toMatchObject({ frozen: false });
  });
});
