import { expect, it } from 'vitest';
import { StepWatch } from '../../../src/changes/engine/run/step-watch.ts';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { InstanceStateRow } from '../../../src/votes/store/vote.entity.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { created } from '../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { CLUSTER_NAME } from '../fake-cluster.ts';
import { codesOf, sourcesOf, startWellApp } from './sources.ts';

const app = forEachTest(startWellApp);

const { rows, newest, saying, keep } = sourcesOf(() => app);

it('a member is no stranger at the other qnetd of a move that is frozen or given up (invariant 40)', async () => {
  const before = await newest();
  /** The findings of the old qnetd when it lists the nodes under this name. */
  const foundWith = async (name: string): Promise<string[]> => {
    app.clock.advance(SECOND_MS);
    await keep(
      await saying(
        'arbiter',
        ({ clients = '', ...outputs }) => ({ ...outputs, clients: clients.replaceAll(CLUSTER_NAME, name) }),
        before,
      ),
    );
    return codesOf((await rows(InstanceStateRow)).find((row) => row.instanceId === before.arbiter.instanceId) ?? null);
  };
  const expectOnlyStrangersReported = async (): Promise<void> => {
    expect(await foundWith('another')).toContain('client_of_unknown_cluster');
    expect(await foundWith(CLUSTER_NAME)).toEqual([]);
  };

  const own = await takeOwnForPrepared(app, app.arbiterId, app.customerId);
  app.umpire.app.get(StepWatch, { strict: false }).observe(async (moment, { name }) => {
    if (moment === 'intended' && name === 'hand-over-devices')
      await app.admin.post('/v1/freeze').send({ reason: 'a test' });
  });
  const move = { kind: 'move', clusterId: app.clusterId, options: { to: 'own' } };
  const job = await app.ended(await created(app.admin, '/v1/jobs', move, 202));
  expect(job).toMatchObject({ state: 'frozen' });
  expect((await app.admin.get(`/v1/clusters/${app.clusterId}`)).body).toMatchObject({ instanceId: own.id });
  await expectOnlyStrangersReported();

  await app.admin.post(`/v1/jobs/${job.id}/abandon`).expect(200);
  await expectOnlyStrangersReported();
});
