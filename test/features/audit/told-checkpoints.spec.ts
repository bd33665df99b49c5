import { describe, expect, it } from 'vitest';
import { NoticeRow } from '../../../src/delivery/delivery.entity.ts';
import { DAY_MS, HOUR_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp } from '../app.ts';
import { ALLOWED } from '../delivery/receiver.ts';

describe('a stored checkpoint of the audit log', () => {
  const web = forAllTests(startWebServer);
  const app = forAllTests(() => startApp({ config: ALLOWED }));

  const webhook = (at: string, more: object) =>
    app.admin
      .post('/v1/webhooks')
      .send({ name: at, url: `http://127.0.0.1:${web.port}/${at}`, ...more })
      .expect(201);

  it('is delivered only to subscribed webhooks, of any customer', async () => {
    const customerId = await app.customer('Acme');
    await webhook('of-the-customer', { customerId, events: ['audit.checkpoint'] });
    await webhook('of-the-msp', { events: ['audit.checkpoint', 'alert.opened'] });
    await webhook('all-it-says', {});
    await webhook('alerts', { events: ['alert.opened'] });
    app.clock.advance(HOUR_MS);
    await app.tick('store-checkpoints');
    const kept = ((await app.admin.get('/v1/audit/checkpoints').expect(200)).body as { items: { text: string }[] })
      .items;
    await expect.poll(() => web.seen.length).toBe(2 * kept.length);
    expect(kept).toHaveLength(1);
    expect(new Set(web.seen.map(({ path }) => path))).toEqual(new Set(['/of-the-customer', '/of-the-msp']));
    const told = web.seen.map(({ body }) => JSON.parse(body) as { type: string; data: { checkpoint: string } });
    expect(new Set(told.map(({ type }) => type))).toEqual(new Set(['audit.checkpoint']));
    expect(new Set(told.map(({ data }) => data.checkpoint))).toEqual(new Set(kept.map(({ text }) => text)));
  });

  it('is reported to the MSP once if it no longer matches', async () => {
    const before = web.seen.length;
    await app.database.write((tx) => tx.manager.query("UPDATE audit_events SET data = '{}' WHERE seq = 1"));
    app.clock.advance(DAY_MS);
    await app.tick('store-checkpoints');
    await expect.poll(() => web.seen.length).toBe(before + 1);
    const { path, body } = web.seen.at(-1) ?? { path: '', body: '' };
    expect(path).toBe('/all-it-says');
    expect(JSON.parse(body)).toMatchObject({
      type: 'audit.damaged',
      data: { detail: expect.stringContaining('event 1 was changed') as string },
    });
    await app.tick('store-checkpoints', 'store-checkpoints');
    expect(await app.database.read.manager.countBy(NoticeRow, { event: 'audit.damaged' })).toBe(1);
    expect(web.seen).toHaveLength(before + 1);
  });
});
