import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { DependenciesStore } from '../../../src/inventory/arbiters/dependencies.store.ts';
import type { Dependency } from '../../../src/inventory/arbiters/rules/dependency.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { addressOf, told, type FakeNode } from '../fake-cluster.ts';
import { created, startOnboardedApp } from './jobs-app.ts';

let first: FakeNode, second: FakeNode, config: string;

const request = () => ({ kind: 'start-device', clusterId: app.clusterId });
const start = async () => app.ended(await created(app.admin, '/v1/jobs', request(), 202));
const running = (): boolean[] => [first.runsDevice, second.runsDevice];
const depend = (dependencies: readonly Dependency[]): Promise<void> =>
  app.database.write((tx) =>
    app.umpire.app.get(DependenciesStore, { strict: false }).change(tx, app.clusterId, () => dependencies),
  );
const runsAlone = ({ address }: FakeNode) => app.hosts.printed.set(address, { voteSettings: told('alone (u8) = 1\n') });
const expectsOneVote = ({ address }: FakeNode) => {
  const nodelist = [0, 1, 2, 3].map((at) => `nodelist.node.${at}.ring0_addr (str) = ${addressOf(at + 1)}\n`);
  app.hosts.printed.set(address, { voteSettings: told(nodelist.join('')) });
};
const nameOtherArbiter = (node: FakeNode) => (node.config = config.replace(/host: .*/, 'host: 192.0.2.9'));

const app = forAllTests(startOnboardedApp);
beforeAll(() => {
  [first, second] = [app.hosts.cluster.node(addressOf(1)), app.hosts.cluster.node(addressOf(2))];
  config = first.config;
});
beforeEach(async () => {
  for (const node of [first, second]) {
    Object.assign(node, { config, hasCertificates: true, runsDevice: node === second, startsAtBoot: node === second });
    Object.assign(node.handOver, { isHeld: false, side: null });
  }
  app.hosts.cluster.down.clear();
  app.hosts.cluster.arbiterIsDown = false;
  app.hosts.printed.clear();
  app.hosts.calls.length = 0;
  await depend([]);
});

describe('start-device', () => {
  it('starts and enables the stopped device, and touches no other node', async () => {
    expect(await start()).toMatchObject({ state: 'done', findings: [] });
    expect(first).toMatchObject({ runsDevice: true, startsAtBoot: true });
    expect(app.hosts.changes.map(({ address }) => address)).toEqual([first.address]);
  });

  it('has nothing to do if all devices run', async () => {
    first.runsDevice = true;
    const { body } = await app.admin.post('/v1/jobs').send({ ...request(), dryRun: true });
    expect(body).toMatchObject({ allowed: true, steps: [] });
  });

  it('works while the other node is down, also after "pvecm expected 1"', async () => {
    app.hosts.cluster.down.add(2);
    expectsOneVote(first);
    expect(await start()).toMatchObject({ state: 'done', findings: [{ code: 'node_not_checked' }] });
    expect(first.runsDevice).toBe(true);
  });

  it('works while the arbiter is down, and says that there is no vote', async () => {
    app.hosts.cluster.arbiterIsDown = true;
    expect(await start()).toMatchObject({ state: 'done', steps: [{ finding: { code: 'vote_not_cast' } }] });
    expect(first.runsDevice).toBe(true);
  });

  it('leaves out a node without a certificate, and says so', async () => {
    Object.assign(second, { runsDevice: false, hasCertificates: false });
    const skipped = { code: 'device_start_refused', severity: 'warning', subject: second.address };
    expect(await start()).toMatchObject({ state: 'done', findings: [skipped] });
    expect(running()).toEqual([true, false]);
  });

  const afterGivenUpMove = () => {
    app.hosts.cluster.down.add(2);
    const host = { address: '192.0.2.9', hostKey: null, certificateId: null };
    return depend([{ id: 'd', kind: 'unfinished-move', instanceId: 'i', unit: 'corosync-qnetd', ...host }]);
  };

  it.each<[string, () => unknown, RegExp]>([
    ['the device is held', () => (first.handOver.isHeld = true), /hand-over has not finished/],
    ['its peer is in a hand-over', () => (second.handOver.side = '192.0.2.9 5403 required'), /hand-over has not/],
    ['the node runs alone', () => runsAlone(first), /runs alone/],
    ['its peer runs alone', () => runsAlone(second), /runs alone/],
    ['its peer expects fewer votes', () => expectsOneVote(second), /set votes by hand/],
    ['it would ask another qnetd', () => nameOtherArbiter(first), /qnetd at 192.0.2.9:5403 instead of 10.77.0.2:5403/],
    [
      'its peer would ask another qnetd',
      () => Object.assign(second, { runsDevice: false, config: nameOtherArbiter(second) }),
      /qnetd at 192.0.2.9:5403/,
    ],
    ['its silent peer may be at the other qnetd of a move', afterGivenUpMove, /not certain which one/],
  ])('is refused, and says why, if %s (invariant 32)', async (_, cause, why) => {
    await cause();
    const { body } = await app.admin.post('/v1/jobs').send(request()).expect(409);
    expect(body).toMatchObject({ findings: [{ message: expect.stringMatching(why) }] });
    expect(app.hosts.changes).toEqual([]);
  });

  describe.each(['lone-node', 'nodes 3', 'arbiter'])('beside a node that waits: %s (invariant 47)', (wait) => {
    const stated = () => ({ ...request(), options: { otherNodesAreOff: true } });
    beforeEach(() => void app.hosts.printed.set(first.address, { wait: told(`${wait}\n`) }));

    it('is refused until a person states that the silent node is off', async () => {
      app.hosts.cluster.down.add(2);
      const { body } = await app.admin.post('/v1/jobs').send(request()).expect(409);
      expect(body).toMatchObject({ findings: [{ code: 'device_waits', params: { reason: 'unconfirmed' } }] });
      expect(app.hosts.changes).toEqual([]);
      const job = await app.ended(await created(app.admin, '/v1/jobs', stated(), 202));
      expect(job).toMatchObject({ state: 'done', findings: [{ code: 'device_waits' }, { code: 'node_not_checked' }] });
    });
  });

  it('is refused by the node if a hold arrives after the plan', async () => {
    app.hosts.before('start-stopped-device.sh', () => void (first.handOver.isHeld = true));
    expect(await start()).toMatchObject({ state: 'undone', finding: { code: 'device_start_refused' } });
    expect(running()).toEqual([false, true]);
  });
});
