/** @module-tag thorough */
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { User } from '../cli/user.ts';
import { PROJECT } from '../machine/build.ts';
import { ADMIN_TOKEN } from './app.ts';

const built = (file: string): string => join(PROJECT, 'dist/src', file);

describe('the settings file of the installed service', () => {
  let user: User;
  beforeEach(() => void (user = new User({}, [process.execPath, built('with-settings.js')])));
  afterEach(() => user[Symbol.dispose]());

  const fileWith = (lines: string): string =>
    user.file('umpire.env', `UMPIRE_LISTEN=127.0.0.1:0\nUMPIRE_DATA=${user.home}/data\n${lines}\n`);
  const seenBy = async (mode: string, file: string, name: string): Promise<string> =>
    (await user.run(mode, file, '/usr/bin/printenv', name)).out.trim();

  it('means the same to the service and to the commands', async () => {
    const file = fileWith(
      `\ufeffexport UMPIRE_REQUIRE_APPROVAL=offboard\r\nexport UMPIRE_ADMIN_TOKEN="${ADMIN_TOKEN}"\nUMPIRE_BACKUP_DIR=${user.home}/nas#1 # nightly`,
    );
    const service = user.start('service', file, process.execPath, built('main.js'));
    try {
      await service.says(/listening on \S+\n/);
      const url = /listening on (\S+)/.exec(service.out)?.[1] ?? '';
      expect((await fetch(`${url}/v1/me`, { headers: { Authorization: `Bearer ${ADMIN_TOKEN}` } })).status).toBe(200);
      expect(await seenBy('service', file, 'UMPIRE_REQUIRE_APPROVAL')).toBe('offboard');
      expect(await seenBy('service', file, 'UMPIRE_BACKUP_DIR')).toBe(`${user.home}/nas#1`);
      const backup = await user.run('command', file, process.execPath, built('local-commands.js'), 'backup');
      expect(backup).toMatchObject({ exitCode: 0, out: expect.stringContaining(`${user.home}/nas#1/`) });
    } finally {
      expect((await service.stop()).exitCode).toBe(0);
    }
  });

  it('stops the start at a line that cannot be used, or whose value is wrong', async () => {
    const start = (lines: string) => user.run('service', fileWith(lines), process.execPath, built('main.js'));
    expect(await start('UMPIRE_REQUIRE_APPROVAL offboard')).toMatchObject({
      exitCode: 78,
      err: expect.stringContaining('umpire.env, line 3: this is neither NAME=value'),
    });
    expect(await start('\nUMPIRE_REQUIRE_APPROVAL=ofboard')).toMatchObject({
      exitCode: 78,
      err: expect.stringContaining('umpire.env, line 4: UMPIRE_REQUIRE_APPROVAL must be'),
    });
  });

  it('overrides the environment of the service, but not that of a command', async () => {
    user.env['UMPIRE_BACKUP_DIR'] = '/mnt/once';
    const file = fileWith('UMPIRE_BACKUP_DIR=/mnt/nightly');
    expect(await seenBy('service', file, 'UMPIRE_BACKUP_DIR')).toBe('/mnt/nightly');
    expect(await seenBy('command', file, 'UMPIRE_BACKUP_DIR')).toBe('/mnt/once');
  });

  it('counts for a command that names the same database, and not for one that names another', async () => {
    const file = fileWith('UMPIRE_KEK_FILE=/etc/its-key');
    user.env['UMPIRE_DATA'] = `${user.home}/data/`;
    expect(await seenBy('command', file, 'UMPIRE_KEK_FILE')).toBe('/etc/its-key');
    user.env['UMPIRE_DATA'] = `${user.home}/copy`;
    expect(await seenBy('command', file, 'UMPIRE_KEK_FILE')).toBe('');
  });

  it('says when a later line replaces an earlier one', async () => {
    const file = fileWith('UMPIRE_REQUIRE_APPROVAL=offboard\nUMPIRE_REQUIRE_APPROVAL=campaigns');
    expect((await user.run('service', file, '/bin/true')).err).toContain(
      'line 3: UMPIRE_REQUIRE_APPROVAL is set again in line 4',
    );
  });

  it('names the lines that would change their meaning in an upgrade from a version that let systemd read them', async () => {
    expect(await user.run('compare', fileWith('TZ="Europe/Paris"\r'))).toMatchObject({ exitCode: 0, err: '' });
    const { exitCode, err } = await user.run(
      'compare',
      fileWith('export DATABASE_URL=postgres://s3cret@db/umpire\nUMPIRE_BACKUP_DIR=/mnt # nightly'),
    );
    expect([exitCode, err.match(/line \d+/g)]).toEqual([78, ['line 3', 'line 4']]);
    expect(err).not.toContain('s3cret');
  });
});
