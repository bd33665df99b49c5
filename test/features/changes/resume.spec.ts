import { expect, it } from 'vitest';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { addressOf } from '../fake-cluster.ts';
import { startJobsApp } from './jobs-app.ts';

const app = forAllTests(() => startJobsApp({ app: { config: { resumesJobs: true } } }));

it('a job that froze because a node was away ends by itself when the node is back, but not during a freeze', async () => {
  const { down } = app.hosts.cluster;
  app.ssh.answer = (target, options) =>
    down.has(2) && target.address === addressOf(2)
      ? Promise.reject(new SshFailure('ssh_connect_timeout', target.address))
      : app.hosts.connect(target, options);
  app.hosts.before('complete-database.sh', () => void down.add(2), addressOf(2));
  const id = await app.onboard();
  expect(await app.ended(id)).toMatchObject({
    state: 'frozen',
    finding: { code: 'job_frozen', message: expect.stringMatching(/10\.77\.1\.2.*continues by itself/) },
  });
  const retries = async (): Promise<unknown[]> => {
    await app.tick('resume-jobs');
    return (await app.admin.get('/v1/audit/events?kind=job.retried').expect(200)).body.items;
  };
  expect(await retries()).toEqual([]);

  await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
  down.clear();
  expect(await retries()).toEqual([]);

  await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
  expect(await retries()).toMatchObject([{ actor: { kind: 'service' }, data: { jobId: id } }]);
  expect(await app.ended(id)).toMatchObject({ state: 'undone' });
});
