import { beforeAll, expect, it } from 'vitest';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { AuditTreeStore } from '../../../src/audit/audit-tree.store.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import type { AuditEvent } from '../../../src/audit/rules/event.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { recomputed, storedEvents } from './recomputed.ts';

const event = (reason: string): AuditEvent => ({ kind: 'freeze.set', data: { reason } });

onEachDatabase('the tree over the audit log', (start) => {
  let audit: AuditStore;
  let tree: AuditTreeStore;
  const app = forAllTests(start);
  beforeAll(() => {
    audit = app.umpire.app.get(AuditStore);
    tree = app.umpire.app.get(AuditTreeStore);
  });

  const manager = () => app.database.read.manager;
  const write = (reason: string) => app.database.write((tx) => audit.record(tx, THE_SERVICE, null, event(reason)));

  it('gives concurrent writers gapless positions in commit order, and none to rolled-back events', async () => {
    const writers = Array.from({ length: 400 }, (_, index) =>
      index % 7 === 0
        ? app.database
            .write(async (tx) => {
              await audit.record(tx, THE_SERVICE, null, event(`undone ${index}`));
              throw new Error('undone');
            })
            .catch(() => undefined)
        : write(`of writer ${index}`),
    );
    await Promise.all(writers);
    const stored = await storedEvents(manager());
    expect(stored.filter(({ data }) => data.includes('of writer'))).toHaveLength(342);
    expect(stored.filter(({ data }) => data.includes('undone'))).toEqual([]);
    expect((await recomputed(manager())).wrong).toEqual([]);
  });

  it('keeps several events of one unit of work together, in their order', async () => {
    await Promise.all([
      app.database.write(async (tx) => {
        await audit.record(tx, THE_SERVICE, null, event('together 0'));
        await tx.manager.query('SELECT 1');
        await audit.recordAll(
          tx,
          THE_SERVICE,
          Array.from({ length: 600 }, (_, index) => ({ customerId: null, event: event(`together ${index + 1}`) })),
        );
      }),
      ...Array.from({ length: 20 }, (_, index) => write(`beside ${index}`)),
    ]);
    const together = (await storedEvents(manager())).filter(({ data }) => data.includes('together'));
    const first = Number(together[0]?.seq);
    expect(together.map(({ seq, data }) => [Number(seq) - first, data])).toEqual(
      Array.from({ length: 601 }, (_, index) => [index, `{"reason":"together ${index}"}`]),
    );
  });

  it('computes the RFC 6962 root at every size from the stored hashes', async () => {
    const { size, root, tiers, wrong } = await recomputed(manager());
    expect(wrong).toEqual([]);
    expect(size).toBeGreaterThan(900);
    expect(await tree.size(app.database.read)).toBe(size);
    expect((await tree.head(app.database.read, { from: 0, to: size })).toBase64()).toBe(root);
    const nodes =
      await manager().query<{ tier: number; position: number; hash: string }[]>('SELECT * FROM audit_nodes');
    expect(new Map(nodes.map(({ tier, position, hash }) => [`${tier} ${position}`, hash]))).toEqual(tiers);
    expect(tiers.size).toBeGreaterThanOrEqual(3);
  });

  it('fails the audited change if it cannot be extended (invariant 22)', async () => {
    const before = await storedEvents(manager());
    for (const table of ['audit_tree', 'audit_events']) {
      await app.database.write((tx) => tx.manager.query(`ALTER TABLE ${table} RENAME TO away`));
      await app.admin
        .post('/v1/customers')
        .send({ name: `without ${table}` })
        .expect(500);
      await app.database.write((tx) => tx.manager.query(`ALTER TABLE away RENAME TO ${table}`));
    }
    expect(await storedEvents(manager())).toEqual(before);
    const names = ((await app.admin.get('/v1/customers').expect(200)).body as { items: { name: string }[] }).items;
    expect(names.filter(({ name }) => name.startsWith('without'))).toEqual([]);
  });
});
