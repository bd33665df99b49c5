import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CheckCluster } from '../../../src/conformance/check-cluster.ts';
import { HOUR_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { output } from '../../unit/conformance/rules/seen.ts';
import { created } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf } from '../fake-cluster.ts';
import { startConformanceApp, unmetIn, type ConformanceApp } from './conformance-app.ts';

onEachDatabase('the checks of conformance around a job', (start) => {
  let app: ConformanceApp;
  beforeEach(async () => {
    app = await startConformanceApp(start);
    await app.turn();
  });
  afterEach(() => app.close());

  const setBoot = (state: string): void =>
    void app.hosts.printed.set(addressOf(2), { ...app.hosts.printed.get(addressOf(2)), boot: output(state) });
  const runJob = async (): Promise<void> => {
    app.clock.advance(SECOND_MS);
    await app.ended(await created(app.admin, '/v1/jobs', { kind: 'verify', clusterId: app.clusterId }, 202));
    app.clock.advance(SECOND_MS);
  };
  const probes = (): number => app.hosts.calls.filter(({ script }) => script === 'look-conformance-node.sh').length;
  const restart = async (): Promise<void> => {
    await app.stop();
    const { config, clock, hosts } = app;
    const login = hosts.connect.bind(hosts);
    app = { ...app, ...(await start({ dataDirectory: config.dataDirectory, config, clock, login })) };
  };
  const state = async (): Promise<string> =>
    (await app.admin.get(`/v1/clusters/${app.clusterId}/conformance`).expect(200)).body.state;

  it('do not store what they read while a job that began after them was changing the hosts', async () => {
    const check = app.umpire.app.get(CheckCluster, { strict: false });
    const read = check.run.bind(check);
    vi.spyOn(check, 'run').mockImplementationOnce(async (...args) => {
      setBoot('disabled');
      const checked = await read(...args);
      setBoot('ready');
      await runJob();
      return checked;
    });
    const before = await app.shown('clusters');
    app.clock.advance(6 * HOUR_MS);
    await app.turn();
    expect(await app.shown('clusters')).toMatchObject({ checkedAt: before.checkedAt, checks: before.checks });

    await app.turn();
    const after = await app.shown('clusters');
    expect(unmetIn(after)).toEqual([]);
    expect(after.checkedAt).not.toBe(before.checkedAt);
  });

  it('see a repair although Umpire was restarted right after it, and check only once', async () => {
    setBoot('disabled');
    await app.checkNow('clusters');
    setBoot('ready');
    await runJob();
    await restart();
    expect(await state()).toBe('not-conformant');
    await app.tick('check-conformance');
    expect(await state()).toBe('conformant');

    const before = probes();
    await restart();
    await app.tick('check-conformance');
    expect(probes()).toBe(before);
  });
});
