import { afterEach, describe, expect, it } from 'vitest';
import { report } from '../../unit/corosync/facts/frames.ts';
import { told } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { eventually, startJobsApp, type JobsApp } from './jobs-app.ts';
import { NODES, prepareRestriction, RESTRICTED, UNRESTRICTED, type Restrictable } from './restrictable.ts';

const [FIRST, SECOND] = NODES;
const LIFT = { lift: true };
const GATE_REMOVAL = /authorized_keys && rm -rf \/usr\/local\/sbin\/umpire-gate /;

let app: JobsApp;
let cluster: Restrictable;

const startRestricted = async ({ isFileShared = false, hasWindow = true, isOnboarded = false } = {}): Promise<void> => {
  app = await startJobsApp();
  cluster = await prepareRestriction(app, isFileShared);
  if (isOnboarded) await app.ended(await app.onboard());
  expect(await cluster.run()).toMatchObject({ state: 'done' });
  if (hasWindow) await cluster.openWindow();
};
const removal = (options = {}) => app.admin.post(`/v1/clusters/${app.clusterId}/removal`).send(options);

afterEach(() => app.close());

describe('lifting a restriction', () => {
  it('removes the gates last, and costs no reading over a login that went through one', async () => {
    await startRestricted();
    await cluster.watch();
    app.hosts.calls.length = 0;
    expect(await cluster.run(LIFT)).toMatchObject({ state: 'done', findings: [] });
    const scripts = app.hosts.changes.map(({ script }) => script);
    expect(scripts).toEqual(['authorize-key.sh', 'authorize-key.sh', 'remove-gate.sh', 'remove-gate.sh']);
    expect(await cluster.state()).toEqual(UNRESTRICTED);
    expect(await cluster.watch()).toEqual(NODES);
    expect(await cluster.plan(LIFT)).toMatchObject({ steps: [], findings: [{ code: 'restriction_unchanged' }] });
  });

  it('keeps the record while a node with a file of its own is down', async () => {
    await startRestricted();
    app.hosts.cluster.down.add(2);
    expect(await cluster.run(LIFT)).toMatchObject({
      state: 'done',
      findings: [{ code: 'restriction_left_on_node', action: { command: expect.stringMatching(/ --lift$/) } }],
    });
    expect(await cluster.state()).toEqual({ restricted: [SECOND], gates: [SECOND], isRecorded: true });
    app.hosts.cluster.down.clear();
    await cluster.run(LIFT);
    expect(await cluster.state()).toEqual(UNRESTRICTED);
  });

  it('also frees a dead node that shares the file, whose gate goes later', async () => {
    await startRestricted({ isFileShared: true });
    app.hosts.cluster.down.add(2);
    await cluster.run(LIFT);
    expect(await cluster.state()).toEqual({ ...UNRESTRICTED, gates: [SECOND] });
    app.hosts.cluster.down.clear();
    await cluster.run(LIFT);
    expect(await cluster.state()).toEqual(UNRESTRICTED);
  });

  it('is the way to a node that shares the file and has no gate', async () => {
    await startRestricted({ isFileShared: true });
    app.hosts.gates.delete(SECOND);
    app.hosts.access.withoutGate.add(SECOND);
    expect(await cluster.plan()).toMatchObject({ allowed: false, findings: [{ code: 'gate_missing' }] });
    expect(await cluster.run(LIFT)).toMatchObject({ state: 'done', findings: [] });
    expect(await cluster.run()).toMatchObject({ state: 'done' });
    expect(await cluster.state()).toEqual(RESTRICTED);
  });

  it('is undone if a new login still goes through the gate', async () => {
    await startRestricted();
    const gated = { user: told('0'), gate: told('routine\n') };
    app.hosts.before('look-login.sh', ({ args: [nonce = ''] }) => told(report(gated, nonce)), SECOND);
    expect(await cluster.run(LIFT)).toMatchObject({ state: 'undone', finding: { code: 'restriction_not_lifted' } });
    expect(await cluster.state()).toEqual(RESTRICTED);
    app.hosts.leave('look-login.sh');
    expect(await cluster.run(LIFT)).toMatchObject({ state: 'done' });
  });

  it('only warns of a gate that stays, which another job removes', async () => {
    await startRestricted();
    app.hosts.before('remove-gate.sh', () => refusing('gate_not_removed'), SECOND);
    const { state, steps } = await cluster.run(LIFT);
    expect([state, steps.at(-1)]).toMatchObject(['done', { finding: { code: 'gate_left_on_node', action: null } }]);
    app.hosts.leave('remove-gate.sh');
    await cluster.run(LIFT);
    expect(await cluster.state()).toEqual(UNRESTRICTED);
  });
});

describe('a restricted cluster that leaves', () => {
  it('keeps neither the key, nor the gate, nor the record of it after an off-boarding', async () => {
    await startRestricted({ isFileShared: true, isOnboarded: true });
    expect((await cluster.plan({}, 'offboard')).findings).toContainEqual(
      expect.objectContaining({ code: 'key_not_removed', message: expect.stringContaining('what their gate allows') }),
    );
    const { state, steps } = await app.ended(await app.offboard({ removeKey: true }));
    expect([state, steps.flatMap(({ finding }) => finding ?? [])]).toEqual(['done', []]);
    expect(app.hosts.authorizedKeys.get(FIRST)?.size).toBe(0);
    expect(await cluster.state()).toEqual(UNRESTRICTED);
  });

  it('is not deleted without a window, unless its key is to stay', async () => {
    await startRestricted({ hasWindow: false });
    const refused = { findings: [{ code: 'window_needed' }] };
    expect((await removal({ dryRun: true }).expect(200)).body).toMatchObject({ ...refused, allowed: false });
    expect((await app.admin.post(`/v1/clusters/${app.clusterId}/removal`).expect(409)).body).toMatchObject(refused);
    expect((await removal({ dryRun: true, keepKey: true }).expect(200)).body).toMatchObject({
      allowed: true,
      findings: NODES.map(() => ({ params: { command: expect.stringMatching(GATE_REMOVAL) } })),
    });
    await cluster.openWindow();
    expect((await removal().expect(200)).body).toMatchObject({ findings: [] });
    expect(NODES.filter((node) => app.hosts.access.installedOn(node))).toEqual([]);
  });

  it('goes with its customer only in a window, and then leaves nothing on the nodes', async () => {
    await startRestricted({ hasWindow: false, isOnboarded: true });
    const path = `/v1/customers/${app.customerId}/removal`;
    const remove = () => app.admin.post(path).send({ offboard: true });
    expect((await remove().expect(409)).body.findings).toContainEqual(
      expect.objectContaining({ code: 'window_needed' }),
    );
    await cluster.openWindow();
    await remove().expect(202);
    const { body } = await eventually(
      () => app.admin.get(path),
      (answer) => answer.body.state !== 'running',
    );
    expect(body).toMatchObject({ state: 'done', deletedClusters: [{ findings: [] }] });
    expect(NODES.filter((node) => app.hosts.access.installedOn(node))).toEqual([]);
  });

  it('keeps the gate on a node that keeps the key', async () => {
    await startRestricted();
    app.hosts.before('authorize-key.sh', () => refusing('run_not_written'), SECOND);
    expect((await removal().expect(200)).body).toMatchObject({
      findings: [{ code: 'key_left_on_node', subject: SECOND }, { code: 'gate_left_on_node' }],
    });
    expect(NODES.filter((node) => app.hosts.access.installedOn(node))).toEqual([SECOND]);
  });
});
