import { describe, expect, it } from 'vitest';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { User } from '../../cli/user.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { dryRun, startJobsApp } from '../changes/jobs-app.ts';
import { ARBITER_ADDRESS, CLUSTER_NAME, told } from '../fake-cluster.ts';

describe('Debian’s own qnetd on an arbiter that gets the first one of a customer (invariant 53)', () => {
  const app = forEachTest(async () => {
    const started = await startJobsApp({ prepared: false });
    const { arbiterId, customerId } = started;
    await started.database.write((tx) => tx.manager.update(QnetdInstance, { arbiterId }, { customerId, port: 5404 }));
    return started;
  });

  const stockRuns = (exitCode: number): void => {
    app.hosts.printed.set(ARBITER_ADDRESS, { stockRuns: { ...told(''), exitCode }, database: told('absent\n') });
  };
  const warnings = async (): Promise<string[]> => {
    const request = { kind: 'prepare-arbiter', arbiterId: app.arbiterId, options: { customerId: app.customerId } };
    return (await dryRun(app, request)).findings.map(({ code }: { code: string }) => code);
  };

  it('is named by the plan only if it runs', async () => {
    stockRuns(1);
    expect(await warnings()).toEqual([]);
    stockRuns(0);
    expect(await warnings()).toEqual(['stock_qnetd_stops']);
  });

  it('is named by an onboarding before it asks', async () => {
    stockRuns(0);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const { exitCode, err } = await user.run('onboard', CLUSTER_NAME);
    expect([exitCode, err]).toEqual([2, expect.stringMatching(/stops\s+and\s+disables[^]*--yes/)]);
    expect(app.hosts.changes).toEqual([]);
  });
});
