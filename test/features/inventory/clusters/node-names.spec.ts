import { beforeAll, describe, expect, it } from 'vitest';
import { Node } from '../../../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS } from '../../../../src/kernel/time.ts';
import { User } from '../../../cli/user.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../../app.ts';
import { startOnboardedApp } from '../../changes/jobs-app.ts';
import { addressOf } from '../../fake-cluster.ts';

describe('a node that is given by its name', () => {
  const app = forAllTests(() => startOnboardedApp({ nodeCount: 4 }));
  const path = (rest = ''): string => `/v1/clusters/${app.clusterId}${rest}`;
  const nodes = async (): Promise<{ id: string; sshPort: number }[]> => (await app.admin.get(path())).body.nodes;
  const update = (nodeId: number, change: Partial<Node>) =>
    app.database.write((tx) => tx.manager.update(Node, { nodeId }, change));
  const plan = (kind: string, options: object) =>
    app.admin.post('/v1/jobs').send({ kind, clusterId: app.clusterId, options, dryRun: true });

  beforeAll(async () => {
    for (const nodeId of [1, 2, 3, 4]) await update(nodeId, { name: `pve-${nodeId}` });
  });

  it('is the same in what-if as by its number', async () => {
    const answer = async (query: string) => (await app.admin.get(path(`/what-if?${query}`)).expect(200)).body;
    expect(await answer(`down=PVE-1,${addressOf(2)}`)).toEqual(await answer('down=1,2'));
    expect(await answer('partitions=pve-1|pve-2,3,pve-4')).toMatchObject({ quorate: [2, 3, 4] });
    const { body } = await app.admin.get(path('/what-if?down=pve-9')).expect(400);
    expect(body.detail).toMatch(/"pve-9" is not one node of \S+ Give one of pve-1, pve-2, pve-3, pve-4/);
  });

  it('selects the certificate that is revoked', async () => {
    const subjectsOf = async (nodeId: string | number) =>
      (await plan('revoke', { nodeId, reason: 'superseded' }).expect(200)).body.outline;
    expect(await subjectsOf('pve-2')).toEqual(await subjectsOf(2));
    expect(await subjectsOf('pve-2')).not.toEqual(await subjectsOf(1));
    await plan('revoke', { nodeId: 'pve-9', reason: 'superseded' }).expect(400);
  });

  it('is passed on by the command, for which a wrong name is wrong usage', async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const split = await user.json('what-if', app.clusterId, '--split', 'pve-1/pve-2, pve-3,4');
    expect(split).toMatchObject({ quorate: [2, 3, 4] });
    for (const [command = '', ...flags] of [
      ['what-if', '--down', 'pve-9'],
      ['offboard', '--plan', '--absent', 'pve-9'],
      ['revoke', '--plan', '--reason', 'superseded', '--node', 'pve-9'],
    ])
      expect(await user.run(command, app.clusterId, ...flags)).toMatchObject({
        exitCode: 2,
        err: expect.stringContaining('"pve-9" is not one node'),
      });
  });

  it('is refused if the name fits two', async () => {
    await update(2, { name: addressOf(1) });
    await plan('offboard', { absentNodes: [addressOf(1)] }).expect(400);
    await app.admin
      .delete(path(`/nodes/${addressOf(1)}`))
      .set('If-Match', '*')
      .expect(400);
    await update(2, { name: 'pve-2' });
  });

  it('is stored by its id in a job, and is not contacted if it is absent', async () => {
    const ids = (await nodes()).map(({ id }) => id);
    app.hosts.cluster.down.add(4);
    const job = await app.ended(await app.offboard({ absentNodes: ['pve-4'] }));
    expect(job).toMatchObject({ state: 'done', options: { absentNodes: [ids[3]] } });
  });

  it('is changed and deleted at its path', async () => {
    await app.admin.patch(path('/nodes/pve-9')).set('If-Match', '*').send({ sshPort: 2222 }).expect(404);
    await app.admin.patch(path('/nodes/Pve-3')).set('If-Match', '*').send({ sshPort: 2222 }).expect(200);
    // Until the last reading is stale, its device counts as connected.
    app.clock.advance(HOUR_MS);
    await app.admin.delete(path('/nodes/pve-1')).set('If-Match', '*').expect(200);
    expect((await nodes()).map(({ sshPort }) => sshPort)).toEqual([22, 2222, 22]);
  });
});
