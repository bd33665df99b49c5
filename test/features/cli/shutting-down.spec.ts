import { beforeEach, describe, expect, it } from 'vitest';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { User } from '../../cli/user.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { startOnboardedApp } from '../changes/jobs-app.ts';
import { addressOf, told } from '../fake-cluster.ts';

describe('a node whose vote is fine', () => {
  const app = forAllTests(() => startOnboardedApp());
  const run = async (command: string, ...words: string[]) => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    return await user.run(command, app.clusterId, ...words);
  };
  /** On a busy machine, the time can run out before the first answer. So tests poll this. */
  const waitInVain = async (): Promise<string> => {
    const { exitCode, err } = await run('wait', '--timeout', '2s');
    expect.soft(exitCode, err).toBe(3);
    return err;
  };
  const vote = async (path: string) => (await app.admin.get(`/v1/clusters/${app.clusterId}/${path}`).expect(200)).body;
  /** After the last reading, as with a reboot that somebody has just begun. */
  const systemdSays = (state: string): void => {
    app.hosts.printed.set(addressOf(1), { systemState: told(`${state}\n`) });
    app.clock.advance(100);
  };

  beforeEach(async () => {
    await app.database.write((tx) => tx.manager.update(Node, { nodeId: 1 }, { name: 'pve-1' }));
    app.hosts.printed.clear();
    app.clock.advance(100);
    expect(await vote('fresh-vote')).toMatchObject({ state: 'ok', notReady: [] });
  });

  it('ends the wait at once', async () => {
    expect(await run('wait')).toMatchObject({ exitCode: 0 });
  });

  it.each(['stopping', 'starting'])('does not end the wait while it is %s', async (state) => {
    systemdSays(state);
    await expect
      .poll(waitInVain)
      .toContain(`pve-1 is shutting down or still starting, according to systemd (${state})`);
    expect(await vote('vote')).toMatchObject({ state: 'ok', notReady: [{ code: 'host_going_down' }] });
  });

  it('does not end the wait in HA’s maintenance mode, but its vote can be verified', async () => {
    app.hosts.printed.set(addressOf(2), { haPause: told('maintenance pve-1\n') });
    app.clock.advance(100);
    await expect.poll(waitInVain).toContain('pve-1 is in maintenance mode');
    expect(await run('verify')).toMatchObject({ exitCode: 0 });
  });

  it('is down for what-if while it shuts down', async () => {
    systemdSays('stopping');
    expect(await run('what-if', '--down', '2')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('Shutting down, and so counted as down'),
    });
  });

  it.each([
    ['stopping', 1],
    ['starting', 3],
  ])('makes a restart of the arbiter wait while it is %s', async (state, exitCode) => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect(await user.run('restart-safe', app.arbiterId)).toMatchObject({ exitCode: 0 });
    systemdSays(state);
    expect(await vote('fresh-vote')).toMatchObject({ state: 'ok' });
    expect(await user.run('restart-safe', app.arbiterId)).toMatchObject({
      exitCode,
      out: expect.stringContaining('pve-1 is shutting down or still starting'),
    });
  });

  it('is not verified before its shutdown is over', async () => {
    systemdSays('stopping');
    expect(await run('verify', '--detach')).toMatchObject({ exitCode: 0 });
    expect(await run('wait', '--for', 'done', '--timeout', '3s')).toMatchObject({ exitCode: 3 });
    app.hosts.printed.clear();
    app.clock.advance(100);
    expect(await run('wait', '--for', 'done')).toMatchObject({ exitCode: 0 });
  });
});
