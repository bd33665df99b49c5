import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HOUR_MS, iso, plus, type Instant } from '../../../src/kernel/time.ts';
import { output } from '../../unit/conformance/rules/seen.ts';
import type { Agent } from '../app.ts';
import { startConformanceApp, type ConformanceApp } from '../conformance/conformance-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf } from '../fake-cluster.ts';
import { readJson, type JsonReport } from './reports-app.ts';

onEachDatabase('a conformance report', (start) => {
  let app: ConformanceApp;
  let owner: Agent;
  let begun: Instant;
  beforeAll(async () => {
    app = await startConformanceApp(start);
    owner = (await app.tokenFor({ scopes: ['report'], customerId: app.customerId })).agent;
    begun = app.clock.now();
  });
  afterAll(() => app.close());

  const read = (agent: Agent): Promise<JsonReport> => {
    app.clock.advance(1_000);
    const period = { from: iso(begun), to: iso(app.clock.now()) };
    return readJson(agent, { kind: 'conformance', ...period });
  };

  describe('follows the results of the checks', () => {
    it('shows unchecked clusters as unknown', async () => {
      const { summary, tables } = await read(owner);
      expect(summary).toMatchObject({ subjects: 2, conformant: 0, unknown: 2, met: 0 });
      expect(tables['subjects']).toMatchObject([
        { kind: 'arbiter', state: 'unknown', checkedAt: null },
        { kind: 'cluster', state: 'unknown', checkedAt: null },
      ]);
    });

    it('has every relevant check, and instructions for the failed one', async () => {
      await app.checkNow('clusters');
      await app.checkNow('arbiters');
      app.clock.advance(HOUR_MS);
      const since = app.clock.now();
      const printed = app.hosts.printed.get(addressOf(2)) ?? {};
      app.hosts.printed.set(addressOf(2), { ...printed, clock: output(String(plus(since, 40_000))) });
      await app.checkNow('clusters');
      app.clock.advance(11_000);
      await app.tick('evaluate-alerts', 'update-incidents');

      const own = await read(owner);
      expect(own.summary).toMatchObject({ subjects: 2, notConformant: 1, failed: 1, met: 48, deviations: 1 });
      expect(own.tables['checks']).toHaveLength(49);
      expect(own.tables['notMet']).toEqual([
        expect.objectContaining({ host: addressOf(2), check: 'clock_right', result: 'failed', since: iso(since) }),
      ]);
      expect(own.tables['notMet']?.[0]?.['mend']).toContain(`The clock of ${addressOf(2)}`);
      expect(own.tables['deviations']).toEqual([expect.objectContaining({ from: iso(since), to: null })]);

      const all = await read(app.admin);
      expect(all.summary).toMatchObject({ subjects: 2, conformant: 1, unknown: 0, notConformant: 1 });
      expect(all.tables['subjects']?.map(({ kind }) => kind)).toEqual(['arbiter', 'cluster']);
      expect(all.tables).not.toHaveProperty('checks');
    });

    it('shows the end of a deviation', async () => {
      app.clock.advance(HOUR_MS);
      const printed = app.hosts.printed.get(addressOf(2)) ?? {};
      app.hosts.printed.set(addressOf(2), { ...printed, clock: output(String(app.clock.now())) });
      await app.checkNow('clusters');
      for (let round = 0; round < 3; round += 1) {
        app.clock.advance(HOUR_MS / 4);
        await app.tick('evaluate-alerts', 'update-incidents');
      }
      const { summary, tables } = await read(owner);
      expect(summary).toMatchObject({ conformant: 2, failed: 0, deviations: 1 });
      expect(tables['deviations']?.[0]?.['to']).not.toBeNull();
      expect(tables['deviations']?.[0]?.['lengthSeconds']).toBeGreaterThan(3_600);
    });

    it('shows nothing to other customers', async () => {
      const another = (await app.tokenFor({ scopes: ['report'], customerId: await app.customer('Another') })).agent;
      const { summary, tables } = await read(another);
      expect(summary).toMatchObject({ subjects: 0, deviations: 0 });
      expect(tables['subjects']).toEqual([]);
    });
  });
});
