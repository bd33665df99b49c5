import { readFile, stat, writeFile } from 'node:fs/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import { UMPIRE_SUPERVISOR } from '../../../../src/corosync/node-support.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';

const OWN_HOSTS = '127.0.0.1 localhost\n';

const path = (name: string): string => `${host.directory}/${name}`;
const textOf = (name: string): Promise<string | null> => readFile(path(name), 'utf8').catch(() => null);

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  await writeFile(path('own-hosts'), OWN_HOSTS);
  await writeFile(path('own-nsswitch'), 'passwd: files ldap\nhosts: resolve [!UNAVAIL=return] dns\n');
});

/** Starts a device that dials this name, for which the resolver has these addresses. */
const startWith = async (name: string, ...addresses: readonly string[]): Promise<void> => {
  await host.program('corosync-cmapctl', `echo 'quorum.device.net.host (str) = ${name}'`);
  const lines = addresses.flatMap((address) => [`${address} STREAM canonical.example`, `${address} DGRAM`]);
  await host.program('getent', lines.length > 0 ? `printf '%s\\n' '${lines.join("' '")}'` : 'exit 2');
  const text = UMPIRE_SUPERVISOR.text
    .replace(/^PATH=.*$/m, '')
    .replace('runtime=/run/umpire-supervisor', `runtime=${path('run')}`)
    .replace('addresses=/var/lib/umpire-supervisor', `addresses=${path('lib')}`)
    .replaceAll(' /etc/hosts', ` ${path('own-hosts')}`)
    .replaceAll(' /etc/nsswitch.conf', ` ${path('own-nsswitch')}`);
  expect(await host.runAlone(text, 'before-start')).toMatchObject({ exitCode: 0, stdout: '' });
};

describe('the files of a device that dials a name (invariant 38)', () => {
  it("have every address of the name before the node's own, and are read before any name server", async () => {
    await startWith('votes.example', '2001:db8::2', '192.0.2.2');
    expect(await textOf('run/hosts')).toBe(`192.0.2.2 votes.example\n2001:db8::2 votes.example\n${OWN_HOSTS}`);
    expect(await textOf('run/nsswitch.conf')).toBe('passwd: files ldap\nhosts: files resolve [!UNAVAIL=return] dns\n');
  });

  it.each([[[]], [['0.0.0.0', '::']], [['127.0.1.1', '::1']]])(
    'keep the address if the answer is %j',
    async (answer) => {
      await startWith('votes.example', '192.0.2.2');
      await startWith('votes.example', ...answer);
      expect(await textOf('run/hosts')).toBe(`192.0.2.2 votes.example\n${OWN_HOSTS}`);
    },
  );

  it('follow a name that moves, in the file that the device has mounted', async () => {
    await startWith('votes.example', '192.0.2.2');
    const { ino } = await stat(path('run/hosts'));
    await startWith('votes.example', '192.0.2.4');
    expect(await textOf('run/hosts')).toBe(`192.0.2.4 votes.example\n${OWN_HOSTS}`);
    expect(await stat(path('run/hosts'))).toMatchObject({ ino });
  });

  it('follow it even if the new address cannot be stored', async () => {
    await startWith('votes.example', '192.0.2.2');
    await host.program('sync', 'exit 1');
    await startWith('votes.example', '192.0.2.4');
    expect(await textOf('run/hosts')).toBe(`192.0.2.4 votes.example\n${OWN_HOSTS}`);
    expect(await textOf('lib/addresses')).toBe('192.0.2.2 votes.example\n');
  });

  it('are not written to disk again while the answer stays the same', async () => {
    await startWith('votes.example', '192.0.2.2', '192.0.2.3');
    const { ino, mtimeMs } = await stat(path('lib/addresses'));
    await startWith('votes.example', '192.0.2.3', '192.0.2.2');
    expect(await stat(path('lib/addresses'))).toMatchObject({ ino, mtimeMs });
  });

  it('still have the previous name when a hand-over goes back', async () => {
    await startWith('old.example', '192.0.2.2');
    await startWith('new.example', '192.0.2.4');
    await startWith('old.example');
    expect(await textOf('run/hosts')).toContain('192.0.2.2 old.example\n');
  });

  it.each(['192.0.2.9', 'fd00::9'])('are gone when it dials %s', async (address) => {
    await startWith('votes.example', '192.0.2.2');
    await startWith(address);
    expect(await Promise.all(['name', 'hosts', 'nsswitch.conf'].map((name) => textOf(`run/${name}`)))).toEqual([
      null,
      null,
      null,
    ]);
  });
});
