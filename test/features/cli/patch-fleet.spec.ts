/** @module-tag ps */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { SshConnection } from '../../../src/platform/ssh/ssh.ts';
import { STOCK_PORT } from '../../fleet/arbiter.ts';
import { SimulatedCluster } from '../../fleet/cluster.ts';
import { SimulatedFleet } from '../../fleet/fleet.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { presentClock, startApp } from '../app.ts';
import { created, eventually, takeForPrepared } from '../changes/jobs-app.ts';
import { ARBITER_ADDRESS } from '../fake-cluster.ts';
import { commandOf, locksIn, Operator, toItsEnd, UNTIL_GO } from './patch-night.ts';

/** One customer with the plain clusters a, b and c, of which a and b have a tag. */
const startFleet = async () => {
  const app = await startApp({ clock: presentClock() });
  const { admin, clock } = app;
  const fleet = new SimulatedFleet(clock);
  app.ssh.answer = ({ address }): Promise<SshConnection> => {
    const host = fleet.hosts.get(address) ?? assert.fail(address);
    const close = (): Promise<void> => Promise.resolve();
    return Promise.resolve({
      host: address,
      isOpen: true,
      run: () => assert.fail(),
      forward: () => assert.fail(),
      script: async (...call) => ({ ...(await host.run(...call)), startedAt: clock.now(), durationMs: 1 }),
      close,
      [Symbol.asyncDispose]: close,
    });
  };
  const customerId = await app.customer('ACME');
  const login = { name: 'fleet', user: 'root', generate: true, isShared: true };
  const credentialId = await created(admin, '/v1/ssh-credentials', login);
  const hostAt = ({ address }: { address: string }) => {
    return { address, credentialId, hostKeyFingerprint: `SHA256:${hash('sha256', address, 'base64').slice(0, -1)}` };
  };
  const arbiter = fleet.addArbiter(ARBITER_ADDRESS);
  arbiter.qnetdOn(STOCK_PORT).prepare();
  const arbiterId = await created(admin, '/v1/arbiters', { name: 'north', isolation: 'shared', ...hostAt(arbiter) });
  await takeForPrepared(app, arbiterId);
  for (const [at, name] of ['a', 'b', 'c'].entries()) {
    const { nodes } = fleet.addCluster(new SimulatedCluster(fleet, name, `10.1.${at}.`));
    const tags = name === 'c' ? [] : ['ring-1'];
    const cluster = { customerId, arbiterId, name, kind: 'corosync', tags, nodes: nodes.map(hostAt) };
    const clusterId = await created(admin, '/v1/clusters', cluster);
    const jobId = await created(admin, '/v1/jobs', { kind: 'onboard', clusterId }, 202);
    const job = await eventually(
      async () => (await admin.get(`/v1/jobs/${jobId}`)).body,
      ({ endedAt }) => endedAt !== null,
    );
    assert.equal(job.state, 'done', JSON.stringify(job.finding));
  }
  return { ...app, fleet };
};

describe('umpire patch on several clusters', () => {
  const app = forEachTest(startFleet);
  const PATCH = ['patch', '--yes', '--no-reboot', '--json'];
  const statesIn = (out: string): string[] =>
    JSON.parse(out).items.map(({ name, state }: Record<string, string>) => `${name} ${state}`);
  const clustersOf = ({ ran }: Operator): string => ran.map((line) => line[0]).join('');

  it('does a few at once, begins no node after a failure, and begins with that one next time', async () => {
    using operator = new Operator(app);
    const selection = [...PATCH, '--customer', 'ACME'];
    const failing = commandOf(
      `[ $UMPIRE_CLUSTER = a ] || { until [ -e fail ]; do sleep 0.1; done; exit 1; }; ${UNTIL_GO}`,
    );
    const running = operator.start(...selection, '--at-once', '2', ...failing);
    await expect.poll(() => operator.ran).toHaveLength(2);
    operator.file('fail', '');
    await running.says(/has failed with 1/);
    operator.file('go', '');
    const first = await toItsEnd(app, running);
    expect([first.exitCode, statesIn(first.out)]).toEqual([1, ['a postponed', 'b failed', 'c postponed']]);
    expect((await locksIn(app)).map(({ state }) => state).toSorted()).toEqual(['granted', 'released']);

    const second = await toItsEnd(app, operator.start(...selection, '--at-once', '1', ...commandOf()));
    expect([second.exitCode, statesIn(second.out)]).toEqual([0, ['b patched', 'a patched', 'c patched']]);
    expect(clustersOf(operator).slice(2)).toBe('bbacc');
  });

  it('takes those with a tag, leaves out one that is blocked, and lets no guest stop in several', async () => {
    using operator = new Operator(app);
    const selection = [...PATCH, '--tag', 'ring-1'];
    expect(await operator.run(...selection, '--may-stop', '100', ...commandOf())).toMatchObject({ exitCode: 2 });
    Object.assign(app.fleet.clusters[0]?.nodes[1] ?? {}, { isCutOff: true });
    const plan = await operator.run(...selection, '--plan');
    expect([plan.exitCode, statesIn(plan.out)]).toEqual([1, ['a blocked', 'b ready']]);
    const { exitCode, out } = await toItsEnd(app, operator.start(...selection, ...commandOf()));
    expect([exitCode, statesIn(out), clustersOf(operator)]).toEqual([1, ['a blocked', 'b patched'], 'bb']);
  });
});
