/** @module-tag thorough */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Job } from '../../../client/umpire.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { CLUSTER_NAME as DUO } from '../fake-cluster.ts';

describe('the umpire command, when jobs are stopped, frozen or need approval', () => {
  let app: JobsApp;
  let user: User;
  beforeAll(async () => {
    app = await startJobsApp();
    user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await app.close();
  });

  /** Holds the next job at its first change on a node. @returns what lets it go on */
  const hold = (): (() => void) => {
    const { promise, resolve } = Promise.withResolvers<undefined>();
    app.hosts.before('request-key.sh', () => promise);
    return () => (app.hosts.leave('request-key.sh'), resolve(undefined));
  };
  /** Starts an onboarding, and has a freeze stop it. */
  const frozenJob = async (): Promise<void> => {
    const release = hold();
    const onboarding = user.start('onboard', DUO, '--yes');
    await expect.poll(async () => (await user.run('jobs', DUO)).out).toMatch(/^running/m);
    await user.run('freeze', 'a test');
    release();
    expect(await onboarding.ended()).toMatchObject({
      exitCode: 4,
      out: expect.stringContaining(`"umpire retry 'The customer/${DUO}'"`),
    });
    expect((await user.run('retry', DUO, '--yes')).exitCode).toBe(4);
    await user.run('unfreeze');
    for (const verb of ['retry', 'abandon']) {
      const { err } = await user.run(verb, DUO);
      expect(err).toContain('--yes');
      expect(err).not.toMatch(/error:|unfreeze/);
    }
  };

  it('shows a plan with its diff, and changes nothing without a yes', async () => {
    const { exitCode, out } = await user.run('onboard', DUO, '--plan');
    expect([exitCode, out]).toEqual([
      0,
      expect.stringMatching(/→ ■■│◆, survives 1 loss[^]*Write the new corosync.conf[^]*\n\+ +model: net/),
    ]);
    expect((await app.admin.get('/v1/onboardings')).body.items).toEqual([]);
    expect(await user.run('onboard', DUO)).toMatchObject({ exitCode: 2, err: expect.stringContaining('--yes') });
    const asking = user.type('onboard', DUO.slice(0, 2));
    await asking.answer(/\(The customer\)[^]*\[y\/N, d shows/, 'd');
    await asking.answer(/model: net[^]*\[y\/N/, '');
    expect((await asking.ended()).exitCode).toBe(1);
    expect(app.hosts.changes).toEqual([]);
  });

  it('leaves a job running at Ctrl-C, and stops it on request', async () => {
    const release = hold();
    await user.run('onboard', DUO, '--yes', '--detach');
    expect(await user.run('wait', DUO, '--for', 'done', '--timeout', '1s')).toMatchObject({ exitCode: 3 });
    const stopping = user.start('stop', DUO, '--yes');
    await expect.poll(async () => (await user.json<{ items: Job[] }>('jobs')).items[0]?.cancelRequested).toBe(true);
    expect(await stopping.stop('SIGINT')).toMatchObject({
      exitCode: 130,
      err: expect.stringContaining('The job continues'),
    });
    release();
    expect(await user.run('watch', DUO)).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('was stopped, and everything was restored'),
    });
  });

  it('gives up a frozen job by the command that it prints, and says what repairs the rest', async () => {
    await frozenJob();
    const [, name = ''] = /"umpire abandon '(.+?)'"/.exec((await user.run('watch', DUO)).out) ?? [];
    expect(await user.run('abandon', name, '--yes')).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/The onboard job was given up[^]*umpire\s+reconcile/),
    });
    expect(await user.run('abandon', DUO, '--yes')).toMatchObject({ exitCode: 1 });
  });

  it('undoes a frozen job', async () => {
    await frozenJob();
    expect(await user.run('undo', DUO, '--yes')).toMatchObject({ exitCode: 0 });
  });

  it('continues a frozen job, and shows its commands', async () => {
    await frozenJob();
    expect(await user.json('retry', DUO, '--yes')).toMatchObject({ state: 'done' });
    expect(await user.run('log', DUO, '--follow')).toMatchObject({
      exitCode: 0,
      out: expect.stringContaining('Onboarded, with the vote.'),
    });
    expect((await user.run('onboard', DUO, '--yes')).out).toContain('already onboarded');
  });

  it('prints the whole command that prepares the qnetd which a move needs', async () => {
    const { out, err } = await user.run('move', DUO, '--to', 'own', '--yes');
    expect(`${out}${err}`.replaceAll(/\s+/g, ' ')).toContain("umpire prepare north --customer 'The customer'");
  });

  it('waits for a second person, who sees the plan', async () => {
    await app.admin
      .patch(`/v1/customers/${app.customerId}`)
      .set('If-Match', '*')
      .send({ requiresApproval: true })
      .expect(200);
    const person = async () =>
      new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: (await app.tokenFor({ scopes: ['operate'] })).token });
    using anna = await person();
    using ben = await person();
    expect(await anna.run('offboard', DUO, '--yes')).toMatchObject({
      exitCode: 4,
      err: expect.stringContaining(`umpire approve ${DUO}`),
    });
    expect((await ben.run('approvals')).out).toMatch(/^offboard .* of a test/m);
    expect((await ben.run('reject', DUO, 'not', 'today')).exitCode).toBe(0);
    await anna.run('offboard', DUO, '--yes');
    expect((await ben.run('status')).out).toMatch(/is waiting for approval: offboard .*To decide: umpire approve \S+/);
    expect((await anna.run('approve', DUO, '--yes')).exitCode).toBe(1);
    expect(await anna.run('approve', DUO)).toMatchObject({ exitCode: 1, err: expect.not.stringContaining('--yes') });
    expect(await ben.run('approve', DUO, '--yes')).toMatchObject({
      exitCode: 0,
      err: expect.stringMatching(/no way back[^]*\n- +model: net/),
    });
    expect((await ben.run('wait', DUO, '--for', 'done')).exitCode).toBe(0);
  });

  it('removes an off-boarded cluster only after a yes, and says what stays on its nodes', async () => {
    expect((await user.run('remove', DUO)).exitCode).toBe(2);
    const removed = await user.run('remove', DUO, '--yes');
    expect(removed).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/^Deleted [^]*key stays in authorized_keys .* Something else .* needs it/),
    });
    expect(removed.out, 'a command that would lock Umpire out').not.toContain('sed -i');
    await app.admin.get(`/v1/clusters/${app.clusterId}`).expect(404);
  });
});

it('umpire remove takes a cluster with its vote out of Umpire, after one question', async () => {
  const app = await startJobsApp();
  onTestFinished(() => app.close());
  using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  await app.ended(await app.onboard());
  expect(await user.run('remove', 'north', '--yes')).toMatchObject({
    exitCode: 1,
    err: expect.stringContaining('still has 1 cluster'),
  });
  expect(await user.run('remove', DUO, '--yes')).toMatchObject({
    exitCode: 1,
    err: expect.stringContaining('Add --offboard'),
  });
  const removing = user.type('remove', DUO);
  await removing.answer(/Take its vote away, delete .* SSH key/, 'y');
  expect(await removing.ended()).toMatchObject({
    exitCode: 0,
    out: expect.stringMatching(/Took the vote away[^]*Deleted/),
  });
  await app.admin.get(`/v1/clusters/${app.clusterId}`).expect(404);
});
