import { beforeAll, expect, it } from 'vitest';
import { DAY_MS, iso, plus } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN, presentClock } from '../app.ts';
import { STORAGES } from '../../unit/guests/site.ts';
import { readJson } from '../reports/reports-app.ts';
import { ISO, LOCAL, SHARED, startGuestsApp } from './guests-app.ts';

const app = forAllTests(() => startGuestsApp(undefined, { clock: presentClock() }));
const user = forAllTests(() => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN }));
beforeAll(() => {
  app.site.guest(100, `name: mail\n${SHARED}`).guest(101, `name: till\n${LOCAL}`).guest(102, SHARED, { ha: null });
  app.site.guest(103, 'scsi0: tank:vm-103-disk-0').replicated(103, { last_sync: app.site.now - 600 });
  app.site.guest(104, SHARED, { node: app.names[1] });
});

it('what-if lists the guests that would not restart, and counts them in its exit code only if asked', async () => {
  const { exitCode, out } = await user.run('what-if', 'c1', '--down', app.names[0]);
  expect(exitCode).toBe(0);
  expect(out).toMatch(
    /^2 of 4 guests would restart\.\n {2}1 would start from a replica, with data that is up to 1\d ?m/m,
  );
  expect(out).toMatch(
    /VM 101 \(till\) on \S+: stays down\n +A disk is on local storage.*\(scsi0: local-lvm\) Fix: Move/,
  );
  expect(out).toMatch(/VM 102 on \S+: can be started by hand\n[^]* && qm start 102$/m);
  expect(out).not.toContain('mail');
  const counted = await Promise.all(app.names.map((node) => user.run('what-if', 'c1', '--down', node, '--guests')));
  expect(counted.map((one) => one.exitCode)).toEqual([1, 0]);
  expect((await user.run('what-if', 'c1', '--guests')).exitCode).toBe(2);
});

it('vote has one line, and keeps its exit code', async () => {
  const { exitCode, out } = await user.run('vote', 'c1');
  expect([exitCode, out]).toEqual([
    0,
    expect.stringMatching(/^3 of 5 guests would restart\. To see why: umpire guests /m),
  ]);
});

it('guests lists the fleet, and marks guests by id or name', async () => {
  expect(await user.run('guests')).toMatchObject({
    exitCode: 1,
    out: expect.stringMatching(/The customer +c1 +yes +3 of 5/),
  });
  expect(await user.run('guests', 'c1', '--not-needed', '102,999')).toMatchObject({ exitCode: 2 });
  expect(await user.run('guests', 'c1', '--not-needed', '')).toMatchObject({ exitCode: 2 });
  expect((await app.guests()).counts.total).toBe(5);
  expect(await user.run('guests', 'c1', '--not-needed', 'TILL, vm:102')).toMatchObject({ exitCode: 0 });
  expect(await user.run('guests', 'c1')).toMatchObject({ exitCode: 0, out: expect.stringContaining('3 of 3 guests') });
  expect((await user.run('guests')).exitCode).toBe(0);
  await user.run('guests', 'c1', '--needed', '101');
  expect((await user.run('guests', 'c1', '--csv')).out).toMatch(/^101,vm,till,\S+,stays down,yes$/m);
});

it('check keeps its exit code during an incident about a guest', async () => {
  app.site.guest(100, ISO);
  for (let hour = 0; hour < 8; hour += 1) await app.pass(60);
  expect((await app.incidents()).map(({ diagnosis }) => diagnosis.cause)).toEqual(['guest_unprotected']);
  const checks = await Promise.all([user.run('check', '--customer', 'The customer'), user.run('check', 'c1')]);
  expect(checks.map(({ exitCode }) => exitCode)).toEqual([0, 0]);
});

it('guests confirms one that Umpire cannot evaluate, until its disks change', async () => {
  const row = async () => (await user.run('guests', 'c1', '--csv')).out.match(/^105,.*$/m)?.[0];
  app.site.write('storage.cfg', `${STORAGES}\ndrbd: linstor\n\tcontroller 192.0.2.9\n`);
  app.site.guest(105, 'scsi0: linstor:pm-1234_105');
  await app.pass(60);
  expect((await user.run('guests', 'c1')).out).toContain('To confirm a guest: umpire guests CLUSTER --confirm ID');
  expect(await user.run('guests', 'c1', '--confirm', '101')).toMatchObject({
    exitCode: 1,
    err: expect.stringContaining('nothing to confirm'),
  });
  expect((await user.run('guests', 'c1', '--confirm', '105')).err).toContain('Confirmed until');
  expect(await row()).toContain('confirmed by a person');

  for (const disks of ['scsi0: linstor:pm-1234_105\nscsi1: linstor:pm-5678_105', 'scsi0: linstor:pm-1234_105']) {
    app.site.guest(105, disks);
    await app.pass(60);
    expect(await row()).not.toContain('confirmed');
  }
});

it('guests answers nothing_to_confirm with advice that leads to a restart', async () => {
  const row = async () => (await user.run('guests', 'c1', '--csv')).out.match(/^106,.*$/m)?.[0];
  app.site.guest(106, LOCAL);
  await app.pass(60);
  expect((await user.run('guests', 'c1', '--confirm', '106')).err).toMatch(/nothing to confirm[^]*umpire guests/);
  expect(await row()).toContain('stays down');
  app.site.guest(106, SHARED);
  await app.pass(60);
  expect(await row()).toContain('restarts');
});

it('status and the summary do not call a cluster well while a guest is down after a failover', async () => {
  app.power(false);
  await app.pass(1);
  app.site.move(103, app.names[1], { startedAt: null, haState: 'error' });
  await app.pass(10);
  app.power(true);
  for (const minutes of [1, 5, 15]) await app.pass(minutes);
  const { out } = await user.run('status');
  expect(out).toMatch(/^The votes are ok, but \d guests? (is|are) down\./);
  expect(out).toMatch(/^Down in .* since a node failed: .*VM 103/m);
  const { summary } = await readJson(app.admin, {
    kind: 'summary',
    from: iso(plus(app.clock.now(), -DAY_MS)),
    to: iso(app.clock.now()),
  });
  expect(summary.guestsDown).toBeGreaterThan(0);
});
