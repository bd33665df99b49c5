import { describe, expect, it } from 'vitest';
import { ConformanceRow, ConformanceStore } from '../../../src/conformance/conformance.store.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { putState } from '../vote-rows.ts';
import { startConformanceApp } from './conformance-app.ts';

describe('a restart of an arbiter after which the vote would not return (invariant 52)', () => {
  const app = forEachTest(() => startConformanceApp());

  const impact = async () => (await app.admin.get(`/v1/arbiters/${app.arbiterId}/restart-impact`).expect(200)).body;

  it.each([
    ['can_reconnect', 'cluster'],
    ['qnetd_starts_at_boot', 'arbiter'],
  ] as const)('is unsafe while %s has failed, until the check is repeated', async (code, kind) => {
    await app.tick('read-after-job');
    await putState(app, app, 'ok');
    const subjectId = kind === 'cluster' ? app.clusterId : app.arbiterId;
    await app.checkNow(`${kind}s`);
    expect(await impact()).toMatchObject({ safe: true });
    await app.database.write(async (tx) => {
      const row = await tx.manager.findOneByOrFail(ConformanceRow, { subjectId });
      const failed = row.checks.map((one) =>
        one.code === code ? { ...one, result: 'failed' as const, mend: 'Why.' } : one,
      );
      await new ConformanceStore().keep(tx, { ...row, state: 'not-conformant', checks: failed });
    });
    const places = kind === 'cluster' ? ['one node', 'the other'] : ['qnetd'];
    const message = expect.stringMatching(/Why\..*"umpire conformance .+ --now"/);
    expect(await impact()).toMatchObject({
      safe: false,
      verdict: 'unsafe',
      instances: [{ safe: false, findings: places.map(() => ({ code: 'restart_loses_vote', message })) }],
    });
    await app.checkNow(`${kind}s`);
    expect(await impact()).toMatchObject({ safe: true, verdict: 'safe' });
  });
});
