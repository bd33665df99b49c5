import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { User } from '../../cli/user.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startWorld } from '../access/world.ts';
import { ADMIN_TOKEN, startApp, TestClock } from '../app.ts';

describe('what the command selects', () => {
  const world = forAllTests(() => {
    const clock = new TestClock();
    clock.advance(Date.now() - clock.now());
    return startWorld((options) => startApp({ ...options, clock }));
  });
  let user: User;
  beforeAll(async () => {
    user = new User({ UMPIRE_URL: world.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    for (const { name } of [world.ours, world.theirs]) await user.run('colleagues', 'add', 'ben', '--customer', name);
  });
  afterAll(() => user[Symbol.dispose]());

  const LISTS = ['jobs', 'alerts', 'approvals', 'campaign', 'jump-hosts', 'colleagues', 'tunnels', 'invitations'];

  it.each([...LISTS, 'keys', 'schedules', 'notify list', 'maintenance', 'maintenance list'])(
    '%s takes --customer',
    async (line) => {
      const { items } = await user.json<{ items: { customerId: string }[] }>(
        ...line.split(' '),
        '--customer',
        'Borealis',
      );
      expect(new Set(items.map(({ customerId }) => customerId))).toEqual(new Set([world.theirs.customerId]));
    },
  );

  it.each(['invitations keep', 'keys confirm', 'colleagues remove ben --yes', 'maintenance aurora-cluster 1h'])(
    '%s refuses --customer, which it would ignore',
    async (line) => {
      const answer = await user.run(...line.split(' '), '--customer', 'Borealis');
      expect(answer).toMatchObject({ exitCode: 2, err: expect.stringContaining('--customer') });
    },
  );

  it('tag changes no cluster if a name is wrong, and else selects for lists and campaigns', async () => {
    const tagged = async () => (await user.run('clusters', '--tag', 'ring-1', '-q')).out;
    expect(await user.run('tag', 'ring-1', 'aurora-cluster', 'nobody')).toMatchObject({ exitCode: 2 });
    expect(await user.run('tag', 'ring 1', 'aurora-cluster')).toMatchObject({ exitCode: 2 });
    expect(await tagged()).toBe('');
    await user.run('tag', 'lab', 'aurora-cluster');
    expect((await user.run('tag', 'Ring-1', 'aurora-cluster', 'borealis-cluster')).out).toBe(
      'aurora-cluster (Aurora): lab ring-1\nborealis-cluster (Borealis): ring-1\n',
    );
    await user.run('tag', 'RING-1', 'borealis-cluster', '--remove');
    expect(await tagged()).toBe('Aurora/aurora-cluster\n');
    expect((await user.run('clusters')).out).toMatch(/ TAGS\n.* lab ring-1\n/);
    expect(await user.json('campaign', 'rotate', '--tag', 'ring-1', '--reason', 'a test', '--plan')).toMatchObject({
      waves: [{ clusters: [{ name: 'aurora-cluster' }] }],
    });
  });
});
