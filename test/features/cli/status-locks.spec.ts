import { describe, expect, it } from 'vitest';
import { User } from '../../cli/user.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { startLockApp } from '../changes/lock-app.ts';

describe('umpire status', () => {
  const app = forEachTest(() => startLockApp());

  it('has a line for a reboot lock while it is held', async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const lock = await app.grant(1, { owner: 'night' });
    const line = new RegExp(
      `^Reboot lock: ${lock.nodeName} of .+ is granted, held by night.* See "umpire locks"\\.$`,
      'm',
    );
    expect((await user.run('status')).out).toMatch(line);
    expect(JSON.parse((await user.run('status', '--json')).out)).toMatchObject({ rebootLocks: [{ id: lock.id }] });
    await app.finish(lock);
    expect((await user.run('status')).out).not.toContain('Reboot lock');
  });
});
