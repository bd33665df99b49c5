/**
 * @module-tag script
 * @module-tag thorough
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Campaign } from '../../../client/umpire.ts';
import { StepWatch } from '../../../src/changes/engine/run/step-watch.ts';
import { DecideMove } from '../../../src/campaigns/decide-move.ts';
import { User, type Running } from '../../cli/user.ts';
import { Signer } from '../../unit/corosync/gate/signer.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { created, eventually, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { Restrictable, RESTRICTED } from '../changes/restrictable.ts';
import { addressOf, CLUSTER_NAME as DUO } from '../fake-cluster.ts';
import { patch, shown } from '../records/requests.ts';
import { RealClock } from './real-clock.ts';

const SIGN = /Sign this access window\? \[y\/N/;

let app: JobsApp, cluster: Restrictable, user: User;

beforeEach(async () => {
  app = await startJobsApp({ app: { clock: new RealClock() } });
  cluster = new Restrictable(app);
  await cluster.useOwnKey(false);
  await app.ended(await app.onboard());
  user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  mkdirSync(join(user.home, '.ssh'));
  const anna = new Signer(join(user.home, '.ssh'), 'anna');
  expect(await user.run('restrict', DUO, '--key', anna.keyFile, '--yes')).toMatchObject({ exitCode: 0 });
});
afterEach(async () => {
  user[Symbol.dispose]();
  await app.close();
  vi.restoreAllMocks();
});

const open = async () => expect(await user.run('window', '--all', '--yes')).toMatchObject({ exitCode: 0 });
const close = () => app.admin.post('/v1/restrictions/close').send({}).expect(200);
const windows = async () => (await shown(app.admin, '/v1/restrictions')).windows;

const closeAfterFirstStep = (): void => {
  const watch = cluster.part(StepWatch);
  watch.observe(async (moment) => {
    if (moment !== 'recorded') return;
    watch.observe(() => Promise.resolve());
    await close();
  });
};

describe('umpire onboard', () => {
  it('asks for the window, unless it is only to plan or not to ask', async () => {
    await open();
    await app.ended(await app.offboard());
    await close();
    for (const flag of ['--plan', '--yes'])
      expect(await user.type('onboard', DUO, flag).ended()).toMatchObject({
        exitCode: 1,
        out: expect.stringContaining('[window_needed]'),
      });
    const onboarding = user.type('onboard', DUO);
    await onboarding.answer(SIGN, 'y');
    await onboarding.answer(/Onboard it\?/, 'y');
    expect(await onboarding.ended()).toMatchObject({ exitCode: 0, out: expect.stringContaining('has its vote') });
    expect([await windows(), await cluster.state()]).toMatchObject([[{ customerId: app.customerId }], RESTRICTED]);
  });
});

describe('a job whose window has ended', () => {
  let jobId: string;
  beforeEach(async () => {
    await open();
    closeAfterFirstStep();
    jobId = await app.offboard();
    expect(await app.ended(jobId)).toMatchObject({ state: 'frozen' });
  });

  it.each([
    ['retry', /Continue it\?/, /^done/],
    ['undo', /Undo it\?/, /undone|cancelled/],
  ])('goes on after one more question of umpire %s', async (verb, question, state) => {
    const running = user.type(verb, DUO);
    await running.answer(question, 'y');
    await running.answer(SIGN, 'y');
    expect(await running.ended()).toMatchObject({ exitCode: 0 });
    expect((await app.job(jobId)).state).toMatch(state);
    expect(await windows()).toMatchObject([{ customerId: app.customerId }]);
  });

  it('stays frozen unless a person signs, and while it is only watched', async () => {
    expect((await user.type('retry', DUO, '--yes').ended()).exitCode).toBe(4);
    expect(await user.type('watch', DUO).ended()).toMatchObject({ exitCode: 4, out: expect.not.stringMatching(SIGN) });
    const retrying = user.type('retry', DUO);
    await retrying.answer(/Continue it\?/, 'y');
    await retrying.answer(SIGN, '');
    expect([(await retrying.ended()).exitCode, await windows()]).toEqual([4, []]);
  });
});

describe('a campaign whose window has ended', () => {
  let id: string;
  const driven = async (): Promise<Campaign> => {
    await app.tick('drive-campaigns');
    return (await app.admin.get(`/v1/campaigns/${id}`).expect(200)).body;
  };
  const signAndFinish = async (running: Running): Promise<void> => {
    await running.answer(SIGN, 'y');
    await eventually(driven, ({ state }) => state === 'done');
    expect(await running.ended()).toMatchObject({ exitCode: 0 });
    expect(await windows()).toMatchObject([{ customerId: app.customerId }]);
  };

  beforeEach(async () => {
    await open();
    app.hosts.cluster.node(addressOf(2)).runsDevice = false;
    const decide = vi.spyOn(cluster.part(DecideMove), 'run').mockResolvedValue({ kind: 'wait' });
    id = await created(
      app.admin,
      '/v1/campaigns',
      { kind: 'move', reason: 'a test', selector: { everything: true } },
      202,
    );
    await close();
    decide.mockRestore();
  });

  it('asks whoever follows it', async () => {
    await eventually(driven, ({ waitsFor }) => waitsFor !== null);
    const watching = user.type('campaign', 'watch');
    await expect.poll(() => watching.out, { timeout: 100_000 }).toMatch(SIGN);
    await signAndFinish(watching);
  });

  it('asks whoever resumes it', async () => {
    await user.run('campaign', 'pause');
    const resuming = user.type('campaign', 'resume');
    await resuming.answer(/Resume the move/, 'y');
    await signAndFinish(resuming);
  });

  it('is refused in a plan', async () => {
    await user.run('campaign', 'abort', '--yes');
    expect(await user.run('campaign', 'reconcile', '--all', '--reason', 'a test', '--plan')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('[window_needed]'),
    });
  });
});

describe('umpire approve', () => {
  it('does not use up a request whose window has ended, and asks for a new one', async () => {
    await open();
    await patch(app.admin, `/v1/customers/${app.customerId}`, { requiresApproval: true }).expect(200);
    const [asker, approver] = [await app.tokenFor({ scopes: ['operate'] }), await app.tokenFor({ scopes: ['admin'] })];
    await asker.agent.post('/v1/jobs').send({ kind: 'offboard', clusterId: app.clusterId }).expect(201);
    await close();
    user.env['UMPIRE_TOKEN'] = approver.token;
    expect(await user.run('approve', DUO, '--yes')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('[window_needed]'),
    });
    const approving = user.type('approve', DUO);
    await approving.answer(/Approve it\?/, 'y');
    await approving.answer(SIGN, 'y');
    expect(await approving.ended()).toMatchObject({ exitCode: 0, out: expect.stringContaining('It has begun') });
  });
});
