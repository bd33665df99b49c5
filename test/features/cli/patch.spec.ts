/** @module-tag ps */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { RebootLock } from '../../../client/umpire.ts';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import type { Ran, Running } from '../../cli/user.ts';
import { exampleOn } from '../../e2e/manual/pages.ts';
import { freePort } from '../../machine/free-port.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { ADMIN_TOKEN, presentClock, startApp } from '../app.ts';
import { SHARED, startLockApp, type LockApp } from '../changes/lock-app.ts';
import { addressOf, CLUSTER_NAME, told } from '../fake-cluster.ts';
import { putState } from '../vote-rows.ts';
import { commandOf, locksIn, Operator, toItsEnd, UNTIL_GO } from './patch-night.ts';

const PATCH = ['patch', CLUSTER_NAME, '--yes'];
const ISO = `${SHARED}\nide2: local:iso/windows.iso,media=cdrom`;

const rebootIn =
  (app: LockApp) =>
  ({ nodeName, reboots }: RebootLock): void => {
    if (reboots) app.reboot(app.names.indexOf(nodeName) + 1);
  };
const withReboots = (app: LockApp, running: Running): Promise<Ran> => toItsEnd(app, running, rebootIn(app));
const statesIn = async (app: LockApp): Promise<string[]> => (await locksIn(app)).map(({ state }) => state);
const runsOn = ({ names }: LockApp, ...nodes: number[]): string[] =>
  nodes.map((node) => `${CLUSTER_NAME} ${names[node - 1]}`);

describe('umpire patch', () => {
  const app = forEachTest(() => startLockApp({ app: { clock: presentClock() } }));

  it('runs the command for each drained node in turn, without the token, and then skips them', async () => {
    using operator = new Operator(app, { UMPIRE_ADMIN_TOKEN: ADMIN_TOKEN });
    using pve = await app.becomeProxmox();
    const [first, second] = app.names;
    pve.site.guest(100, SHARED).guest(101, SHARED, { node: second });
    const running = operator.start(...PATCH, ...commandOf(`env; echo to stderr >&2; ${UNTIL_GO}`));
    await running.says(/\| working/);
    expect([await statesIn(app), pve.placeOf(100)]).toEqual([['granted'], second]);
    operator.file('go', '');
    const { exitCode, out, err } = await withReboots(app, running);
    expect([exitCode, out]).toEqual([0, `${CLUSTER_NAME} (The customer): patched\n`]);
    const printed = [`UMPIRE_NODE_ADDRESS=${addressOf(2)}`, 'UMPIRE_NODE_PORT=22', 'UMPIRE_CUSTOMER=The customer'];
    for (const line of [...printed, 'to stderr'])
      expect(err).toContain(`\n[The customer/${CLUSTER_NAME} ${second}] | ${line}\n`);
    expect(err).not.toContain(ADMIN_TOKEN);
    expect([pve.placeOf(100), pve.placeOf(101), pve.stops]).toEqual([first, second, []]);

    expect(await operator.run(...PATCH, ...commandOf())).toMatchObject({
      exitCode: 0,
      err: expect.stringContaining('--again'),
    });
    expect([operator.ran, await statesIn(app)]).toEqual([runsOn(app, 1, 2), ['released', 'released']]);
    for (const flags of [['--again'], ['--owner', 'another']])
      expect((await operator.run(...PATCH, '--plan', ...flags)).out).toContain(`ready; to do: ${first}, ${second}`);
  });

  it('changes nothing without a yes, a program that exists, or clusters', async () => {
    using operator = new Operator(app);
    for (const [args, message] of [
      [['patch', CLUSTER_NAME, ...commandOf()], 'Add --yes'],
      [[...PATCH, '--', 'ssh node reboot'], "sh -c 'LINE'"],
      [PATCH, 'after "--"'],
      [['patch', '--yes', ...commandOf()], '--customer or --tag'],
      [['patch', '--yes', '--tag', 'none', ...commandOf()], 'No cluster'],
      [[...PATCH, '--at-once', '0', ...commandOf()], 'above 0'],
    ] as const)
      expect(await operator.run(...args)).toMatchObject({ exitCode: 2, err: expect.stringContaining(message) });
    expect([await locksIn(app), app.hosts.changes]).toEqual([[], []]);
  });

  it('keeps the lock after a failure, and takes it up when it is run again', async () => {
    using operator = new Operator(app);
    const failing = commandOf(`[ "$UMPIRE_NODE" = ${app.names[0]} ] || exit 100`);
    expect(await withReboots(app, operator.start(...PATCH, ...failing))).toMatchObject({
      exitCode: 1,
      out: expect.stringMatching(/failed with 100\.\n.*keeps its lock, which is granted.*\n.*umpire locks release/),
    });
    expect(await statesIn(app)).toEqual(['released', 'granted']);
    expect(await withReboots(app, operator.start(...PATCH, ...commandOf()))).toMatchObject({ exitCode: 0 });
    expect([operator.ran, await statesIn(app)]).toEqual([runsOn(app, 1, 2, 2), ['released', 'released']]);
  });

  it('invariant 55: does not run the command on a grant that no longer holds', async () => {
    using operator = new Operator(app);
    app.hosts.before('mark-lock.sh', () => {
      // The command is stopped while the lock is granted, and the arbiter fails.
      running.process.kill('SIGSTOP');
    });
    const running = operator.start(...PATCH, ...commandOf());
    await expect.poll(() => statesIn(app)).toEqual(['granted']);
    app.hosts.cluster.arbiterIsDown = true;
    running.process.kill('SIGCONT');
    const kept = { exitCode: 1, out: expect.stringContaining('keeps its lock') };
    expect(await running.ended()).toMatchObject(kept);
    expect(await operator.run(...PATCH, ...commandOf())).toMatchObject(kept);
    expect([operator.ran, await statesIn(app)]).toEqual([[], ['granted']]);
  });

  it('invariant 55: stops the command when the other node fails, and says not to reboot', async () => {
    using operator = new Operator(app);
    const running = operator.start(
      ...PATCH,
      ...commandOf(`sh -c 'echo $$ >inner; ${UNTIL_GO}; echo rebooting' && true`),
    );
    await running.says(/\| working/);
    const inner = readFileSync(`${operator.home}/inner`, 'utf8').trim();
    await putState(app, app, 'at-risk', { findings: [anyError('node_offline', addressOf(2), '')] });
    await app.tick('continue-locks');
    const { exitCode, out, err } = await running.ended();
    expect([exitCode, out]).toEqual([1, expect.stringMatching(/was stopped[^]*Do not upgrade or reboot/)]);
    expect(out).not.toContain('finish the node yourself');
    expect(err).not.toContain('| rebooting');
    await expect.poll(() => spawnSync('ps', ['-o', 'stat=', inner], { encoding: 'utf8' }).stdout).toMatch(/^(Z|$)/);
    expect(await statesIn(app)).toEqual(['granted']);
  });

  it('drains the node anew if the failure of the other has ended its maintenance mode', async () => {
    using operator = new Operator(app);
    using pve = await app.becomeProxmox();
    pve.site.guest(100, SHARED);
    await operator.run(...PATCH, ...commandOf('false'));
    pve.site.move(100, app.names[0] ?? '');
    pve.inMaintenance.clear();
    app.reboot(2);
    const { exitCode, out, err } = await withReboots(app, operator.start(...PATCH, ...commandOf()));
    expect([exitCode, operator.ran], out).toEqual([0, runsOn(app, 1, 1, 2)]);
    expect(await statesIn(app)).toEqual(['released', 'released', 'released']);
    expect(err).not.toMatch(/End it first|is not in HA/);
  });

  it('does not take a lock that a killed run has given back for a patch with --no-reboot', async () => {
    using operator = new Operator(app);
    using pve = await app.becomeProxmox();
    pve.site.guest(100, SHARED);
    await operator.run(...PATCH, '--no-reboot', ...commandOf('false'));
    pve.site.move(100, app.names[0] ?? '');
    pve.inMaintenance.clear();
    const killed = operator.start(...PATCH, '--no-reboot', ...commandOf());
    await killed.says(/earlier run/);
    await killed.stop('SIGKILL');
    expect(await toItsEnd(app, operator.start(...PATCH, '--no-reboot', ...commandOf()))).toMatchObject({ exitCode: 0 });
    expect(operator.ran).toEqual(runsOn(app, 1, 1, 2));
  });

  it('finishes a round that --again has begun', async () => {
    using operator = new Operator(app);
    await withReboots(app, operator.start(...PATCH, ...commandOf()));
    expect(await operator.run(...PATCH, '--again', ...commandOf('false'))).toMatchObject({ exitCode: 1 });
    for (let run = 0; run < 2; run += 1) await withReboots(app, operator.start(...PATCH, ...commandOf()));
    expect(operator.ran).toEqual(runsOn(app, 1, 2, 1, 1, 2));
  });

  it('invariant 55: takes the exit code 255 for a reboot only once the node has rebooted', async () => {
    using operator = new Operator(app);
    const first = operator.start(...PATCH, ...commandOf('exit 255'));
    const ended = toItsEnd(app, first);
    await first.says(/has not rebooted/);
    first.process.kill('SIGINT');
    expect(await ended).toMatchObject({ exitCode: 130, out: expect.stringContaining('--no-reboot') });
    expect([operator.ran, await statesIn(app)]).toEqual([runsOn(app, 1), ['returning']]);

    const second = operator.start(...PATCH, ...commandOf('exit 255'));
    await second.says(/earlier run/);
    expect(await withReboots(app, second)).toMatchObject({ exitCode: 0 });
    expect(operator.ran).toEqual(runsOn(app, 1, 2));
  });

  it('takes 255 for a failure with --no-reboot, which needs no other boot id', async () => {
    using operator = new Operator(app);
    expect(await operator.run(...PATCH, '--no-reboot', ...commandOf('exit 255'))).toMatchObject({ exitCode: 1 });
    expect(await statesIn(app)).toEqual(['granted']);
    const again = operator.start(...PATCH, '--no-reboot', ...commandOf('sleep 30 &'));
    expect(await toItsEnd(app, again)).toMatchObject({ exitCode: 0 });
    expect(await statesIn(app)).toEqual(['released', 'released']);
  });

  it('lets only one run on this machine have the cluster, and keeps the lock when it is interrupted', async () => {
    using operator = new Operator(app);
    const first = operator.start(...PATCH, ...commandOf(`trap 'exit 255' TERM; ${UNTIL_GO}`));
    await first.says(/\| working/);
    for (const args of [
      [...PATCH, ...commandOf()],
      ['locks', 'release', CLUSTER_NAME],
    ]) {
      const { exitCode, out, err } = await operator.run(...args);
      expect([exitCode, out + err]).toEqual([1, expect.stringContaining('Another "umpire patch" on this machine')]);
    }
    expect(await first.stop('SIGINT')).toMatchObject({ exitCode: 130, out: expect.stringContaining('keeps its lock') });
    expect([operator.ran, await statesIn(app)]).toEqual([runsOn(app, 1), ['granted']]);
  });

  it('continues after it was killed, and patches a node again whose lock was given up', async () => {
    using operator = new Operator(app);
    const first = operator.start(...PATCH, ...commandOf(UNTIL_GO));
    await first.says(/\| working/);
    await first.stop('SIGKILL');
    app.hosts.printed.set(addressOf(1), { systemState: told('starting\n') });
    expect(await operator.run('locks', 'release', CLUSTER_NAME, '--no-reboot')).toMatchObject({
      exitCode: 0,
      out: expect.stringContaining('then skips this node'),
    });
    const second = operator.start(...PATCH, ...commandOf());
    await second.says(/earlier run/);
    app.hosts.printed.clear();
    expect(await withReboots(app, second)).toMatchObject({ exitCode: 0 });
    expect(operator.ran).toEqual(runsOn(app, 1, 1, 2));
  });

  it('waits for its node if the command of a killed run has rebooted it, and then runs the command again', async () => {
    using operator = new Operator(app);
    const first = operator.start(...PATCH, ...commandOf(UNTIL_GO));
    await first.says(/\| working/);
    await first.stop('SIGKILL');
    app.hosts.cluster.down.add(1);
    const second = operator.start(...PATCH, ...commandOf());
    await second.says(/does not answer/);
    // A node that has booted lacks the vote for a moment.
    app.hosts.cluster.arbiterIsDown = true;
    app.reboot(1);
    await second.says(/arbiter|qnetd/);
    expect(operator.ran).toEqual(runsOn(app, 1));
    app.hosts.cluster.arbiterIsDown = false;
    expect(await withReboots(app, second)).toMatchObject({ exitCode: 0 });
    expect(operator.ran).toEqual(runsOn(app, 1, 1, 2));
  });

  it('invariant 55: begins no other node after its lock was broken', async () => {
    using operator = new Operator(app);
    const running = operator.start(...PATCH, ...commandOf(UNTIL_GO));
    await running.says(/\| working/);
    expect(await operator.run('locks', 'break', CLUSTER_NAME, '--yes')).toMatchObject({ exitCode: 0 });
    operator.file('go', '');
    expect(await running.ended()).toMatchObject({ exitCode: 1, out: expect.stringContaining('has broken the lock') });
    expect(operator.ran).toEqual(runsOn(app, 1));
    expect((await operator.run(...PATCH, '--plan')).out).toContain(`to do: ${app.names.join(', ')}`);
  });

  it('waits for a backup, but not for ever, and for a node that is still starting', async () => {
    using operator = new Operator(app);
    using pve = await app.becomeProxmox();
    pve.work.set(app.names[1] ?? '', ['task vzdump']);
    expect(await operator.run(...PATCH, '--timeout', '1s', ...commandOf())).toMatchObject({
      exitCode: 3,
      out: expect.stringMatching(/Gave up after .*\n.*a backup runs/),
    });
    const running = operator.start(...PATCH, ...commandOf());
    await running.says(/\] Not now: a backup runs/);
    app.hosts.printed.set(addressOf(1), { systemState: told('starting\n') });
    pve.work.clear();
    await running.says(/\] .* still starting/);
    expect(await locksIn(app)).toEqual([]);
    app.hosts.printed.clear();
    expect(await withReboots(app, running)).toMatchObject({ exitCode: 0 });
  });

  it('names a guest of the second node that cannot move before it begins, and stops it with --may-stop', async () => {
    using operator = new Operator(app);
    using pve = await app.becomeProxmox();
    pve.site.guest(103, ISO, { node: app.names[1] });
    for (const args of [['--plan'], commandOf()])
      expect(await operator.run(...PATCH, ...args)).toMatchObject({
        exitCode: 1,
        out: expect.stringMatching(/: blocked.*\n.*103.* cannot move.*\n.*--may-stop/),
      });
    expect(app.hosts.changes).toEqual([]);
    expect(await withReboots(app, operator.start(...PATCH, '--may-stop', '103', ...commandOf()))).toMatchObject({
      exitCode: 0,
      err: expect.stringMatching(/103.* will stop/),
    });
    expect([pve.stops, pve.placeOf(103)]).toEqual([[103], app.names[1]]);
  });

  it('says why a drain has failed, and runs nothing', async () => {
    using operator = new Operator(app);
    using pve = await app.becomeProxmox();
    pve.site.guest(100, SHARED);
    pve.unmovable.add(100);
    expect(await toItsEnd(app, operator.start(...PATCH, ...commandOf()))).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('HA has failed twice to move guest 100'),
    });
    expect([operator.ran, await statesIn(app)]).toEqual([[], ['failed']]);
  });

  it('asks first, and gives the command the terminal with --interactive', { tags: 'script' }, async () => {
    using operator = new Operator(app);
    const asking = commandOf('[ -t 1 ] && printf "%s? " "$UMPIRE_NODE" && read word && [ "$word" = yes ]');
    const running = operator.type('patch', CLUSTER_NAME, '--interactive', ...asking);
    await running.answer(/drains only nodes of Proxmox[^]*Run it for 2 nodes of 1 cluster\? \[y\/N/, 'y');
    const ended = withReboots(app, running);
    for (const name of app.names) await running.answer(new RegExp(`^${name}\\? `, 'm'), 'yes');
    expect(await ended).toMatchObject({ exitCode: 0 });
  });

  it('runs Ansible with the playbook of the manual', { tags: 'ansible' }, async () => {
    using operator = new Operator(app, { LC_ALL: 'C.UTF-8' });
    operator.file('update.yaml', exampleOn('nodes', 'yaml'));
    const listing = commandOf('ansible-playbook update.yaml -i "$UMPIRE_NODE_ADDRESS," --list-hosts --list-tasks');
    expect(await withReboots(app, operator.start(...PATCH, ...listing))).toMatchObject({
      exitCode: 0,
      err: expect.stringMatching(/hosts \(1\)[^]*ansible.builtin.reboot/),
    });
  });

  it('is not needed by the script of the manual, which stops at a refusal', { tags: 'manual' }, async () => {
    using tool = new Operator(app, {}, ['bash', 'patch-node', app.clusterId]);
    tool.file('patch-node', exampleOn('nodes', 'bash'));
    const [first = '', second = ''] = app.names;
    expect(await tool.run(first, 'false')).toMatchObject({ exitCode: 1 });
    expect(await tool.run(second, 'echo', 'updated')).toMatchObject({
      exitCode: 22,
      out: '',
      err: expect.stringContaining('lock_held'),
    });
    expect(await withReboots(app, tool.start(first, 'echo', 'updated'))).toEqual({
      exitCode: 0,
      out: 'updated\n',
      err: '',
    });
    expect(await statesIn(app)).toEqual(['released']);
  });

  it('leaves the lock of another alone, which "umpire locks" shows, and breaks only after a yes', async () => {
    using operator = new Operator(app);
    using pve = await app.becomeProxmox();
    pve.site.guest(101, SHARED, { ha: null });
    const { id } = await app.grant(1, { owner: 'rmm' });
    expect(await operator.run(...PATCH, ...commandOf())).toMatchObject({
      exitCode: 1,
      out: expect.stringMatching(/: blocked.*\n.* by rmm/),
    });
    expect(await operator.run('locks', 'release', CLUSTER_NAME)).toMatchObject({ exitCode: 1 });
    expect(await operator.run('locks', 'release', CLUSTER_NAME, '--owner', 'rmm')).toMatchObject({ exitCode: 0 });
    await app.round(id);
    expect((await operator.run('locks', CLUSTER_NAME)).out).toMatch(
      /is returning\.\n.* by rmm, first admin token.*\n.*has not rebooted/,
    );
    expect(await operator.run('locks', 'break', CLUSTER_NAME)).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('the cluster stops'),
    });
    expect(await statesIn(app)).toEqual(['returning']);
    expect((await operator.run('locks', 'break', CLUSTER_NAME, '--yes')).out).toContain('Guests to move back: 101');
    expect(await operator.run('locks')).toEqual({ exitCode: 0, out: '', err: 'No reboot lock is held.\n' });
  });
});

it('umpire patch does not skip a node that it has patched more than 12 hours ago', async () => {
  const app = await startLockApp({ app: { clock: presentClock(-13 * HOUR_MS) } });
  await using _ = { [Symbol.asyncDispose]: () => app.close() };
  using operator = new Operator(app);
  await app.finish(await app.grant(1, { owner: 'anna' }));
  app.clock.advance(2 * HOUR_MS);
  await app.finish(await app.grant(2, { owner: 'anna' }));
  expect(await operator.json(...PATCH, '--plan', '--owner', 'anna')).toMatchObject({
    items: [{ state: 'ready', nodesLeft: [app.names[0]] }],
  });
});

it('umpire patch outlasts a restart of Umpire', async () => {
  const config = { listen: { host: '127.0.0.1', port: await freePort() } };
  const app = await startLockApp({ app: { clock: presentClock(), config } });
  using operator = new Operator(app);
  const running = operator.start(...PATCH, ...commandOf(UNTIL_GO));
  await running.says(/\| working/);
  await app.stop();
  operator.file('go', '');
  await running.says(/Umpire does not answer/);
  const { dataDirectory } = app.config;
  const restarted = await startApp({ dataDirectory, config, clock: app.clock, login: app.ssh.answer });
  await using _ = { [Symbol.asyncDispose]: () => restarted.close() };
  expect(await toItsEnd(restarted, running, rebootIn(app))).toMatchObject({ exitCode: 0 });
  expect(operator.ran).toEqual(runsOn(app, 1, 2));
});
