import { beforeEach, describe, expect, it } from 'vitest';
import { reconcileOptions } from '../../../src/changes/kinds/reconcile/reconcile-options.ts';
import { QUESTIONS } from '../../../src/changes/rules/jobs/questions.ts';
import { User } from '../../cli/user.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { created, dryRun, startOnboardedApp } from '../changes/jobs-app.ts';
import { CLUSTER_NAME } from '../fake-cluster.ts';

describe('three nodes whose device was removed by hand', () => {
  const app = forEachTest(() => startOnboardedApp({ nodeCount: 3 }));
  const newUser = (): User => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  const request = (options: object = {}) => ({ kind: 'reconcile', clusterId: app.clusterId, options });
  const expectLms = (): void =>
    expect(app.hosts.cluster.nodes.map(({ config }) => config)).toEqual(
      Array(3).fill(expect.stringContaining('algorithm: lms')),
    );

  beforeEach(() => {
    const { nodes, config } = app.hosts.cluster;
    for (const node of nodes) Object.assign(node, { config, runningVersion: '7', runsDevice: false });
  });

  it('are skipped by a campaign, which says why (invariant 53)', async () => {
    using user = newUser();
    const campaign = user.start('campaign', 'reconcile', '--all', '--reason', 'support files', '--yes');
    const exitCode = async (): Promise<number | null> => {
      await app.tick('drive-campaigns');
      return campaign.process.exitCode;
    };
    await expect.poll(exitCode).not.toBeNull();
    expect(app.hosts.changes).toEqual([]);
    expect(await campaign.ended()).toMatchObject({
      exitCode: 1,
      out: expect.stringMatching(/1 refused[^]*needs the algorithm lms[^]*--accept-odd-node-risk/),
    });
  });

  it('get lms from a request only with the option for that (invariant 53)', async () => {
    const { outline: confirmed } = await dryRun(app, request({ acceptOddNodeRisk: true }));
    for (const asked of [request(), request({ takeBack: true }), { ...request(), confirmed }]) {
      const { body } = await app.admin.post('/v1/jobs').send(asked).expect(409);
      expect(body.findings).toContainEqual(expect.objectContaining({ code: 'switches_to_lms', severity: 'error' }));
    }
    expect(app.hosts.changes).toEqual([]);
    const { allowed, questions } = await dryRun(app, request());
    expect([allowed, questions]).toMatchObject([false, [{ options: { acceptOddNodeRisk: true } }]]);
    const id = await created(app.admin, '/v1/jobs', request(questions[0].options), 202);
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    expectLms();
  });

  it('get no lms from --yes, but from a yes to the question itself (invariant 53)', async () => {
    using user = newUser();
    expect(await user.run('reconcile', CLUSTER_NAME, '--yes')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('--accept-odd-node-risk'),
    });
    expect(await user.type('reconcile', CLUSTER_NAME, '--yes').ended()).toMatchObject({ exitCode: 1 });
    const declining = user.type('reconcile', CLUSTER_NAME);
    await declining.answer(/to lms\? \[y\/N/, '');
    expect(await declining.ended()).toMatchObject({ exitCode: 1 });
    expect(app.hosts.changes).toEqual([]);

    const agreeing = user.type('reconcile', CLUSTER_NAME);
    await agreeing.answer(/to lms\? \[y\/N/, 'y');
    await agreeing.answer(/Continue\? \[y\/N/, 'y');
    expect(await agreeing.ended()).toMatchObject({ exitCode: 0 });
    expectLms();
  });
});

it('gives each question an option of its own, which is off by default and has a flag (invariant 53)', async () => {
  using user = new User();
  const { out: help } = await user.run('reconcile', '--help');
  const options = Object.values(QUESTIONS).map(({ option }) => option);
  expect([...new Set(options)]).toEqual(options);
  for (const option of options) {
    expect(reconcileOptions.parse({})).toHaveProperty(option, false);
    expect(help).toContain(` --${option.replace(/[A-Z]/g, '-$&').toLowerCase()} `);
  }
});
