import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Finding } from '../../../client/umpire.ts';
import { StepWatch } from '../../../src/changes/engine/run/step-watch.ts';
import { StepFailure } from '../../../src/changes/engine/step.ts';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { STORAGES } from '../../unit/guests/site.ts';
import { addressOf, refusing, told } from '../fake-cluster.ts';
import type { FakeProxmox } from '../fake-proxmox.ts';
import { part, startRestrictedApp } from '../windows/restricted-app.ts';
import { lockingIn, SHARED, startLockApp, whenWaiting, type LockApp } from './lock-app.ts';

const ISO = `${SHARED}\nide2: local:iso/windows.iso,media=cdrom`;
const OUTSIDE_HA = { ha: null };
const OTHER_LOCK = '01900000-0000-7000-8000-000000000001';
const FAILURE = new StepFailure(anyError('command_failed', 'a host', 'It has failed.'));

const codesIn = (findings: readonly Finding[]): string[] =>
  findings.map(({ code, params }) => [code, params?.['reason'], params?.['guestId']].filter(Boolean).join(' '));

/** Why the lock is refused, to a new request or to its owner. */
const refusalBy = async (app: LockApp, more: object = {}): Promise<string[]> =>
  codesIn((await app.admin.post('/v1/reboot-locks').send(app.asking(1, more)).expect(409)).body.findings);

const marksIn = ({ hosts }: LockApp) => hosts.cluster.nodes.map(({ lockMark }) => lockMark);

describe('The jobs of a reboot lock on a plain cluster', () => {
  const app = forEachTest(startLockApp);

  it('grant it without a drain, say whose task that is, and mark every node until the release', async () => {
    const lock = await app.grant();
    expect(lock.findings).toMatchObject([{ code: 'drain_left_to_owner', severity: 'info' }]);
    expect(marksIn(app)).toEqual([1, 2].map(() => `${lock.id} ${app.names[0]}`));
    expect(await app.finish(lock)).toMatchObject({ findings: [] });
    expect(marksIn(app)).toEqual([null, null]);
    expect(new Set(app.hosts.changes.map(({ script }) => script))).toEqual(new Set(['mark-lock.sh']));
  });

  it('invariant 55: refuse it with every reason, and change nothing', async () => {
    app.hosts.printed.set(addressOf(1), { signs: told('package-lock apt 7 /var/lib/dpkg/lock\n') });
    app.hosts.printed.set(addressOf(2), { signs: told('going-down /run/nologin\nreboot-required /run/x\n') });
    app.hosts.cluster.unconnected.add(2);
    expect(await refusalBy(app)).toEqual(
      expect.arrayContaining(['package_manager_locked', 'host_going_down', 'device_not_connected']),
    );
    expect(app.hosts.changes).toEqual([]);
  });

  it('invariant 55: refuse it without the peer, the arbiter, or a readable node', async () => {
    app.hosts.cluster.down.add(2);
    expect(await refusalBy(app)).toEqual(['ssh_connect_timeout']);
    app.hosts.cluster.down.clear();
    app.hosts.cluster.arbiterIsDown = true;
    expect(await refusalBy(app)).toContain('one_failure_from_loss');
    app.hosts.cluster.arbiterIsDown = false;
    app.hosts.printed.set(addressOf(2), { lockMark: told('nonsense\n') });
    expect(await refusalBy(app)).toEqual(['node_not_ready unreadable']);
  });

  it('invariant 55: grant nothing if the arbiter fails after the plan', async () => {
    app.hosts.before('mark-lock.sh', () => void (app.hosts.cluster.arbiterIsDown = true));
    const id = await app.take();
    const { jobId } = await whenWaiting(app, id, 'ssh_connect_timeout');
    await app.passInJob(MINUTE_MS);
    expect(await app.ended(jobId)).toMatchObject({ state: 'undone', finding: { code: 'waited_in_vain' } });
    app.hosts.leave('mark-lock.sh');
    app.hosts.cluster.arbiterIsDown = false;
    await app.round(id);
    expect(await app.round(id)).toMatchObject({ state: 'failed', grantedAt: null });
    expect(marksIn(app)).toEqual([null, null]);
    await app.grant();
  });

  it('invariant 55: release it only after a reboot, once the node has finished starting', async () => {
    const { id } = await app.grant();
    const waitsFor = async () => codesIn((await app.round(id)).findings);
    await app.release(id);
    expect(await waitsFor()).toEqual(['node_not_back same-boot']);
    app.hosts.cluster.down.add(1);
    expect(await waitsFor()).toEqual(['node_not_back away']);
    app.reboot();
    app.hosts.printed.set(addressOf(1), { systemState: told('starting\n') });
    expect(await waitsFor()).toEqual(['node_not_back unsettled']);
    app.hosts.printed.clear();
    expect(await app.round(id)).toMatchObject({ state: 'released' });
  });

  it('do not take a reboot before the grant for the one that the release needs', async () => {
    app.hosts.before('mark-lock.sh', () => app.reboot(), addressOf(1));
    const { id } = await app.grant();
    await app.release(id);
    expect(codesIn((await app.round(id)).findings)).toEqual(['node_not_back same-boot']);
  });

  it('release it without a reboot if it needs none, but not while the node shuts down', async () => {
    const { id } = await app.grant(1, { reboots: false });
    app.hosts.printed.set(addressOf(1), { systemState: told('stopping\n') });
    await app.release(id);
    expect(codesIn((await app.round(id)).findings)).toEqual(['node_not_back unsettled']);
    app.clock.advance(60 * MINUTE_MS);
    expect(codesIn((await app.round(id)).findings)).toEqual(['host_going_down']);
    app.clock.advance(MINUTE_MS);
    app.hosts.printed.clear();
    expect(await app.round(id)).toMatchObject({ state: 'released' });
  });

  it('invariant 55: refuse it while a node has the mark of a lock that the database does not know', async () => {
    app.hosts.cluster.node(addressOf(2)).lockMark = `${OTHER_LOCK} pve2`;
    const { body } = await app.admin.post('/v1/reboot-locks').send(app.asking()).expect(409);
    expect(body.findings).toMatchObject([
      { code: 'lock_unknown', message: expect.stringContaining('rm /run/umpire/reboot-lock') },
      { code: 'drain_left_to_owner' },
    ]);
    app.hosts.cluster.node(addressOf(2)).lockMark = null;
    await app.grant();
  });

  it('replace the mark of a lock that was broken', async () => {
    await app.admin.post(`/v1/reboot-locks/${(await app.grant()).id}/break`).expect(200);
    const { id } = await app.grant(2);
    expect(marksIn(app)).toEqual([1, 2].map(() => `${id} ${app.names[1]}`));
  });

  it('let its owner ask again after the node has rebooted, but not after the peer has', async () => {
    const { id } = await app.grant();
    app.reboot(1);
    expect(await app.take()).toBe(id);
    app.reboot(2);
    expect(await refusalBy(app)).toEqual(['lock_mark_missing']);
    await app.finish(await app.lock(id));
    await app.grant();
  });

  it('cannot be started without one', async () => {
    for (const kind of ['drain-node', 'return-node']) {
      const job = { kind, clusterId: app.clusterId, options: { node: '1' } };
      expect(JSON.stringify((await app.admin.post('/v1/jobs').send(job).expect(409)).body)).toContain('lock_missing');
    }
    expect(app.hosts.changes).toEqual([]);
  });
});

describe('The jobs of a reboot lock on Proxmox VE', () => {
  const app = forEachTest(startLockApp);
  let pve: FakeProxmox, first: string, second: string;
  const places = () => [...pve.site.guests.keys()].map((id) => pve.placeOf(id));

  beforeEach(async () => {
    pve = await app.becomeProxmox();
    [first = '', second = ''] = app.names;
    pve.site.guest(100, SHARED).guest(101, SHARED, OUTSIDE_HA).guest(102, SHARED, { node: second });
  });
  afterEach(() => pve[Symbol.dispose]());

  it('move the guests in and outside HA away and back, and stop none', async () => {
    const lock = await app.grant();
    expect(lock).toMatchObject({ moved: [{ id: 101 }], stopped: [], findings: [] });
    expect([places(), [...pve.inMaintenance]]).toEqual([[second, second, second], [first]]);
    expect(await app.finish(lock)).toMatchObject({ findings: [] });
    expect([places(), [...pve.inMaintenance], pve.stops]).toEqual([[first, first, second], [], []]);
  });

  it('leave HA alone where it has no guest', async () => {
    for (const id of [100, 102]) pve.site.remove(id);
    await app.finish(await app.grant());
    expect(app.hosts.cluster.nodes.flatMap(({ pveCommands }) => pveCommands)).toEqual(
      [second, first].map((to) => `qm migrate 101 ${to} --online --with-local-disks`),
    );
  });

  it('refuse it for every guest that cannot move, a backup, and a node in maintenance mode', async () => {
    pve.site.guest(103, ISO).guest(104, 'rootfs: nas:104/vm-104-disk-0.raw', { type: 'ct' });
    pve.work.set(second, ['task vzdump']);
    expect(await refusalBy(app)).toEqual(['node_busy backup', 'guest_cannot_move 103', 'guest_cannot_move 104']);
    pve.work.clear();
    pve.inMaintenance.add(second);
    expect(await refusalBy(app, { mayStop: [103, 104] })).toContain('host_in_maintenance');
    expect(app.hosts.changes).toEqual([]);
  });

  it('refuse it if the guests cannot be read', async () => {
    app.hosts.printed.set(addressOf(2), { guestFacts: told('node pve2\n') });
    expect(await refusalBy(app)).toEqual(['node_not_ready unreadable']);
    app.hosts.printed.set(addressOf(1), { work: told('guest 100\n') });
    expect(await refusalBy(app)).toEqual(['node_not_ready unreadable']);
  });

  it('stop only those of `mayStop` that cannot move, under HA before it tries, and start them again', async () => {
    pve.site.guest(103, ISO).guest(104, ISO, OUTSIDE_HA);
    const lock = await app.grant(1, { mayStop: [100, 101, 103, 104] });
    expect(codesIn(lock.findings)).toEqual(['guest_will_stop 103', 'guest_will_stop 104']);
    expect(app.hosts.cluster.node(addressOf(1)).pveCommands).toEqual([
      'ha-manager set vm:103 --state stopped',
      `ha-manager crm-command node-maintenance enable ${first}`,
      `qm migrate 101 ${second} --online --with-local-disks`,
      'qm shutdown 104 --timeout 300',
    ]);
    await app.finish(lock);
    expect([places(), pve.stops]).toEqual([
      [first, first, second, first, first],
      [103, 104],
    ]);
  });

  it.each([
    [100, 'node_not_drained moves 100'],
    [101, 'guest_command_failed 101'],
  ])('invariant 55: undo a drain in which guest %i is stuck, and grant nothing', async (stuck, why) => {
    pve.site.guest(103, `${SHARED}\nmemory: 1024`, OUTSIDE_HA);
    pve.unmovable.add(stuck);
    const id = await app.take();
    expect(await app.ended((await app.lock(id)).jobId)).toMatchObject({ state: 'undone' });
    expect([...pve.inMaintenance]).toEqual([]);
    await app.round(id);
    const lock = await app.round(id);
    expect([lock.state, lock.grantedAt, codesIn(lock.findings)]).toEqual(['failed', null, [why]]);
    expect([places(), pve.stops]).toEqual([[first, first, second, first], []]);
    pve.unmovable.clear();
    await app.grant();
  });

  const observe: StepWatch['observe'] = (watcher) => part(app, StepWatch).observe(watcher);
  const addGuestsThatStop = () => (pve.site.guest(103, ISO).guest(104, ISO, OUTSIDE_HA), { mayStop: [103, 104] });
  const expectAtHome = () =>
    expect([places(), [...pve.inMaintenance], marksIn(app)]).toEqual([
      [first, first, second, first, first],
      [],
      [null, null],
    ]);

  it('invariant 10: come to the same end if every step runs twice', async () => {
    const repeated = new Set<string>();
    observe((moment, { jobId, position }) => {
      const key = `${jobId} ${position}`;
      if (moment !== 'effected' || repeated.has(key)) return Promise.resolve();
      repeated.add(key);
      return Promise.reject(new StepFailure(anyError('ssh_connection_lost', 'a host', 'It is lost.')));
    });
    await app.finish(await app.grant(1, addGuestsThatStop()));
    expectAtHome();
    expect([repeated.size, pve.stops]).toEqual([16, [103, 104]]);
    const commands = app.hosts.cluster.nodes.flatMap(({ pveCommands }) => pveCommands);
    expect(commands.filter((command) => command.startsWith('qm '))).toHaveLength(4);
  });

  it.each(['note-drain', 'mark-lock', 'stop-guest', 'begin-maintenance', 'move-guest'])(
    'invariant 9: leave everything as it was if the drain fails at %s',
    async (name) => {
      observe((moment, step, direction) =>
        moment === 'effected' && direction === 'do' && step.name === name ? Promise.reject(FAILURE) : Promise.resolve(),
      );
      const id = await app.take(1, addGuestsThatStop());
      await app.ended((await app.lock(id)).jobId);
      await app.round(id);
      expect(await app.round(id)).toMatchObject({ state: 'failed', grantedAt: null });
      expectAtHome();
    },
  );

  it.each(['end-maintenance', 'start-guest', 'move-guest-back', 'await-return', 'unmark-lock'])(
    'invariant 55: keep it, and try again later, if the return fails at %s',
    async (name) => {
      const { id } = await app.grant(1, addGuestsThatStop());
      observe((moment, step, direction) =>
        moment === 'effected' && direction === 'do' && step.name === name ? Promise.reject(FAILURE) : Promise.resolve(),
      );
      await app.release(id, { rebooted: false });
      const { state, jobId } = await app.round(id);
      expect([state, (await app.job(jobId)).state]).toEqual(['returning', 'undone']);
      observe(() => Promise.resolve());
      app.clock.advance(5 * MINUTE_MS);
      expect(await app.round(id)).toMatchObject({ state: 'released' });
      expectAtHome();
    },
  );

  it('keep a node in maintenance mode whose lock was granted, even if somebody cancels the job at that moment', async () => {
    observe(async (moment, { name, jobId }, direction) => {
      if (moment === 'effected' && direction === 'do' && name === 'grant-lock')
        await app.admin.post(`/v1/jobs/${jobId}/cancel`);
    });
    const { jobId } = await app.grant();
    expect([(await app.job(jobId)).state, [...pve.inMaintenance]]).toEqual(['cancelled', [first]]);
  });

  it('do not begin the maintenance mode if the peer has failed since the plan', async () => {
    observe((moment, { name }) => {
      if (moment === 'intended' && name === 'begin-maintenance') app.hosts.cluster.down.add(2);
      return Promise.resolve();
    });
    const { jobId } = await whenWaiting(app, await app.take(), 'ssh_connect_timeout');
    expect([places(), [...pve.inMaintenance]]).toEqual([[first, first, second], []]);
    await app.passInJob(MINUTE_MS);
    expect(await app.ended(jobId)).toMatchObject({ state: 'undone' });
  });

  it('refuse it until HA speaks, the replication works, and no guest elsewhere needs the node', async () => {
    pve.work.set(second, ['stopped pve-ha-lrm']);
    pve.site.replicated(100, { last_sync: pve.site.now, fail_count: 1 });
    pve.site.write('storage.cfg', `${STORAGES}\nnfs: own\n\tpath /mnt/pve/own\n\tserver 192.0.2.1\n`);
    pve.site.guest(103, 'scsi0: own:103/vm-103-disk-0.raw', { ...OUTSIDE_HA, node: second });
    expect(await refusalBy(app)).toEqual([
      'node_not_ready ha-silent',
      'guest_needs_node 103',
      'replication_failing 100',
    ]);
    pve.work.clear();
    pve.site.replicated(100, { last_sync: pve.site.now });
    pve.run('qm shutdown 103');
    await app.grant();
  });

  it('fail it if HA takes no request, and grant the next once it does', async () => {
    app.hosts.before('set-maintenance.sh', ({ args }) =>
      args.includes('enable') ? refusing('ha_request_failed') : undefined,
    );
    const id = await app.take();
    await app.ended((await app.lock(id)).jobId);
    await app.round(id);
    expect(await app.round(id)).toMatchObject({ state: 'failed', findings: [{ code: 'ha_request_failed' }] });
    app.hosts.leave('set-maintenance.sh');
    await app.grant();
  });

  it('invariant 55: keep it until a guest that was stopped runs again', async () => {
    const { id } = await app.grant(1, addGuestsThatStop());
    app.hosts.before('change-guest.sh', ({ args }) => (args.includes('started') ? told('') : undefined));
    await app.release(id, { rebooted: false });
    const ended = app.round(id);
    expect(await whenWaiting(app, id, 'guest_not_running')).toMatchObject({ state: 'returning' });
    pve.run('ha-manager set vm:103 --state started');
    expect(await ended).toMatchObject({ state: 'released' });
  });

  it('give up a drain in which nothing happens any more', async () => {
    app.hosts.before('set-maintenance.sh', () => told(''));
    const { jobId } = await whenWaiting(app, await app.take(), 'node_not_drained');
    await app.passInJob(3 * MINUTE_MS);
    expect(await app.ended(jobId)).toMatchObject({ state: 'undone', finding: { code: 'waited_in_vain' } });
  });

  it('end the maintenance mode from the peer if the node dies during its drain, and do not freeze', async () => {
    app.hosts.before('change-guest.sh', () => void app.hosts.cluster.down.add(1));
    const { jobId } = await whenWaiting(app, await app.take(), 'ssh_connect_timeout');
    await app.passInJob(MINUTE_MS);
    expect(await app.ended(jobId)).toMatchObject({ state: 'undone' });
    expect([...pve.inMaintenance]).toEqual([]);
  });

  it('wait for a migration that is under way, also when its owner has withdrawn the lock', async () => {
    app.hosts.before('change-guest.sh', () => (pve.work.set(first, ['command 101']), told('')));
    const id = await app.take();
    const { jobId } = await whenWaiting(app, id, 'node_busy');
    app.hosts.leave('change-guest.sh');
    await app.release(id);
    expect(await app.ended(jobId)).toMatchObject({ state: 'cancelled', finding: { code: 'lock_taken_back' } });
    const ended = app.round(id);
    await whenWaiting(app, id, 'node_busy');
    pve.site.move(101, second);
    pve.work.clear();
    expect(await ended).toMatchObject({ state: 'failed' });
    expect(places()).toEqual([first, first, second]);
    await app.grant();
  });

  it('release it with a warning if a guest cannot come back', async () => {
    const lock = await app.grant();
    pve.unmovable.add(101);
    expect((await app.finish(lock)).findings).toMatchObject([{ code: 'guest_not_returned', severity: 'warning' }]);
    expect(places()).toEqual([first, second, second]);
  });

  it('release it with a warning if a guest that they have moved is off', async () => {
    const lock = await app.grant();
    pve.run('qm shutdown 101');
    const { findings } = await app.finish(lock);
    expect(findings).toMatchObject([{ code: 'guest_not_running', severity: 'warning', params: { guestId: 101 } }]);
  });

  it('tell its owner if the node is no longer drained', async () => {
    await app.grant();
    pve.site.move(101, first);
    expect(await refusalBy(app)).toEqual(['node_not_drained guest 101']);
  });

  it('end the maintenance mode if the peer fails, and release nothing', async () => {
    const { id } = await app.grant();
    const rescue = { kind: 'return-node', clusterId: app.clusterId, options: { node: first, peerIsDown: true } };
    const { body } = await app.admin.post('/v1/jobs').send({ ...rescue, dryRun: true });
    expect(codesIn(body.findings)).toEqual(['no_peer_down']);
    app.hosts.cluster.down.add(2);
    await app.admin.post('/v1/reboot-locks').send(app.asking()).expect(409);
    expect(await app.round(id)).toMatchObject({ state: 'granted' });
    expect([...pve.inMaintenance]).toEqual([]);
    app.hosts.cluster.down.clear();
    expect(await refusalBy(app)).toContain('node_not_drained maintenance');
  });
});

describe('The jobs of a reboot lock on four nodes', () => {
  const app = forEachTest(() => startLockApp({ nodeCount: 4 }));

  it('spread the guests by the free memory of the others', async () => {
    using pve = await app.becomeProxmox();
    for (const id of [100, 101, 102]) pve.site.guest(id, `${SHARED}\nmemory: 20480`, OUTSIDE_HA);
    const lock = await app.grant();
    expect([100, 101, 102].map((id) => pve.placeOf(id))).toEqual(app.names.slice(1));
    await app.finish(lock);
    expect([100, 101, 102].map((id) => pve.placeOf(id))).toEqual([1, 2, 3].map(() => app.names[0]));
  });
});

describe('The jobs of a reboot lock on restricted nodes', () => {
  const app = forEachTest(async () => {
    const restricted = await startRestrictedApp();
    return { ...restricted, ...(await lockingIn(restricted)) };
  });

  it('need a window only for a drain', async () => {
    await app.finish(await app.grant());
    using pve = await app.becomeProxmox();
    pve.site.guest(100, SHARED, { ...OUTSIDE_HA, node: app.names[1] ?? '' });
    await app.finish(await app.grant(1));
    pve.site.move(100, app.names[0] ?? '');
    expect(await refusalBy(app)).toEqual([expect.stringMatching(/^window_needed/)]);
    await app.openWindow(60);
    // It would close before the lock is due.
    expect(await refusalBy(app, { minutes: 120 })).toEqual([expect.stringMatching(/^window_/)]);
    await app.finish(await app.grant());
    expect(app.refusals()).toEqual([]);
  });
});
