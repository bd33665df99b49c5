import { describe, expect, it } from 'vitest';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { directoryForEachTest } from '../../runner/set-up.ts';
import { startApp, TestClock, type TestApp } from '../app.ts';

const FIRST = 'the-first-admin-token-of-this-installation';
const SECOND = 'the-second-admin-token-of-this-installation';

describe('the first admin token', () => {
  const dataDirectory = directoryForEachTest();

  /** One run of the service, from start to stop. */
  const during = async <T>(
    adminToken: string | null,
    look: (app: TestApp) => Promise<T>,
    clock = new TestClock(),
  ): Promise<T> => {
    const app = await startApp({ dataDirectory, clock, config: { adminToken } });
    try {
      return await look(app);
    } finally {
      await app.stop();
    }
  };

  const statusOf = async (app: TestApp, token: string) => (await app.as(token).get('/v1/tokens')).status;

  it('is generated if none is configured, and shown once', async () => {
    const made = await during(null, async (app) => {
      const text = app.umpire.madeToken?.reveal() ?? '';
      expect(text).toMatch(/^ump_[0-9a-f-]{36}_[0-9a-f]{64}$/);
      expect(await statusOf(app, text)).toBe(200);
      expect(app.logged()).not.toContain(text.split('_')[2]);
      return text;
    });
    await during(null, async (app) => {
      expect(app.umpire.madeToken).toBeNull();
      expect(await statusOf(app, made)).toBe(200);
    });
  });

  it('comes from the environment if set, and is then never shown or stored in plain text', async () => {
    await during(FIRST, async (app) => {
      expect(app.umpire.madeToken).toBeNull();
      expect(await statusOf(app, FIRST)).toBe(200);
      expect(app.logged()).not.toContain(FIRST);
      expect(app.stored().includes(FIRST)).toBe(false);
    });
  });

  it('is replaced when another is configured, and kept when none is', async () => {
    await during(FIRST, (app) => app.admin.get('/v1/tokens').expect(200));
    await during(SECOND, async (app) => {
      expect(await statusOf(app, FIRST)).toBe(401);
      expect(await statusOf(app, SECOND)).toBe(200);
    });
    await during(null, async (app) => {
      expect(app.umpire.madeToken).toBeNull();
      expect(await statusOf(app, SECOND)).toBe(200);
    });
  });

  it('stays one row, however often the service starts', async () => {
    const look = (app: TestApp) => app.admin.get('/v1/tokens').expect(200);
    await during(FIRST, look);
    await during(FIRST, look);
    await during(FIRST, async (app) => {
      const { items } = (await app.admin.get('/v1/tokens')).body as { items: object[] };
      expect(items).toEqual([expect.objectContaining({ origin: 'boot', scopes: ['admin'], customerId: null })]);
    });
  });

  it('from the environment replaces a generated one', async () => {
    const made = await during(null, (app) => Promise.resolve(app.umpire.madeToken?.reveal() ?? ''));
    await during(FIRST, async (app) => {
      expect(await statusOf(app, made)).toBe(401);
      expect(await statusOf(app, FIRST)).toBe(200);
    });
  });

  it('from the environment cannot be revoked over the API, because the next start would restore it', async () => {
    await during(FIRST, async (app) => {
      const { items } = (await app.admin.get('/v1/tokens')).body as { items: { id: string }[] };
      const revoked = await app.admin.delete(`/v1/tokens/${items[0]?.id}`).set('If-Match', '*').expect(409);
      expect(revoked.body).toMatchObject({ code: 'token_of_environment' });
      expect(await statusOf(app, FIRST)).toBe(200);
    });
  });

  it('cannot be revoked while no other valid token can administer all customers', async () => {
    const clock = new TestClock();
    await during(
      null,
      async (app) => {
        await app.tokenFor({ scopes: ['operate'] });
        await app.tokenFor({ scopes: ['admin'], customerId: await app.customer('A customer') });
        await app.tokenFor({ scopes: ['admin'], expiresAt: '2026-11-23T10:00:00.000Z' });
        clock.advance(DAY_MS);
        const { items } = (await app.admin.get('/v1/tokens')).body;
        expect(items).toMatchObject([{ expired: true }, { expired: false }, {}, { keptBy: 'last_admin' }]);
        const refused = await app.admin.delete(`/v1/tokens/${items[3].id}`).set('If-Match', '*').expect(409);
        expect(refused.body).toMatchObject({ code: 'last_admin' });
      },
      clock,
    );
  });

  it('is not generated again after revocation while the MSP has another admin token', async () => {
    await during(null, async (app) => {
      await app.tokenFor({ scopes: ['admin'], expiresAt: '2026-11-23T10:00:00.000Z' });
      await app.tokenFor({ scopes: ['admin'], customerId: await app.customer('A customer') });
      const [, made] = app.umpire.madeToken?.reveal().split('_') ?? [];
      await app.admin.delete(`/v1/tokens/${made}`).set('If-Match', '*').expect(204);
    });
    const clock = new TestClock();
    const isMade = () => during(null, (app) => Promise.resolve(app.umpire.madeToken !== null), clock);
    expect(await isMade()).toBe(false);
    clock.advance(DAY_MS);
    expect([await isMade(), await isMade()]).toEqual([true, false]);
  });

  it('leaves the tokens that were issued alone', async () => {
    const issued = await during(FIRST, (app) => app.tokenFor({ scopes: ['admin'] }));
    await during(SECOND, async (app) => {
      expect(await statusOf(app, issued.token)).toBe(200);
    });
  });

  it('is attributed to the service in the audit log', async () => {
    await during(FIRST, () => Promise.resolve());
    await during(SECOND, async (app) => {
      const { items } = (await app.as(SECOND).get('/v1/audit/events')).body as { items: object[] };
      expect(items).toHaveLength(3);
      for (const event of items) expect(event).toMatchObject({ actor: { kind: 'service' }, customerId: null });
      const kinds = items.map((event) => (event as { kind: string }).kind).sort();
      expect(kinds).toEqual(['token.created', 'token.created', 'token.revoked']);
    });
  });
});
