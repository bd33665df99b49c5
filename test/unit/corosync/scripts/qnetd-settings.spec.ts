import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { loadScript, type Script } from '../../../../src/platform/ssh/script.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';

const CHANGE = loadScript(new URL('../../../../src/corosync/scripts/change.sh', import.meta.url)).text;
const VARIABLE = 'NSS_DISABLE_PKIX_VERIFY=1';
const OPTIONS = 'COROSYNC_QNETD_OPTIONS="-s req -S listen_backlog=1024"';
const PACKAGED = '# Options of the daemon\nCOROSYNC_QNETD_OPTIONS=""\n';
/** As written by releases that predate the variable. */
const PREPARED = '# Options of the daemon\nCOROSYNC_QNETD_OPTIONS="-s req"\n';

const file = (path: string) => join(host.directory, 'etc', path);
const defaults = () => readFile(file('default/corosync-qnetd'), 'utf8');
const template = () => readFile(file('systemd/system/umpire-qnetd@.service'), 'utf8');
const told = () => readFile(join(host.directory, 'told'), 'utf8').catch(() => '');

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  await host.program(
    'systemctl',
    `case "$*" in *is-active*) exec grep -qs restart ${host.directory}/told ;; esac\necho "$*" >>${host.directory}/told`,
  );
  await host.program('stat', 'echo 106');
  // A database that accepts every certificate and then lists it as distrusted.
  await host.program('certutil', `case "$*" in *' -n '*) ;; *) echo 'revoked-1   p,,  ' ;; esac`);
  for (const place of ['default', 'systemd/system/multi-user.target.wants'])
    await mkdir(file(place), { recursive: true });
  await mkdir(join(host.directory, 'nssdb'));
  await writeFile(join(host.directory, 'nssdb/cert9.db'), '');
});

const run = ({ text }: Script, ...args: readonly string[]) => {
  const own = text.replace(CHANGE, '').replaceAll('/etc/', `${host.directory}/etc/`);
  return host.run(own.replaceAll('/run/', `${host.directory}/`), 'instance-1', '1', 'ours', ...args);
};
const distrust = (instance: string) =>
  run(SCRIPTS.distrustCertificate, join(host.directory, 'nssdb'), 'revoked-1', instance);

describe('the environment that qnetd is started with', () => {
  it('is restored byte for byte by an undo on the shared instance', async () => {
    await writeFile(file('default/corosync-qnetd'), PACKAGED);
    expect(await run(SCRIPTS.startQnetd)).toMatchObject({ exitCode: 0 });
    expect((await defaults()).split('\n')).toEqual(expect.arrayContaining([VARIABLE, OPTIONS]));
    expect(await run(SCRIPTS.stopQnetd, 'yes', 'yes')).toMatchObject({ exitCode: 0 });
    expect(await defaults()).toBe(PACKAGED);
    expect(await readdir(file('default'))).toEqual(['corosync-qnetd']);
  });

  it('is updated when a certificate is distrusted, without restarting qnetd', async () => {
    await writeFile(file('default/corosync-qnetd'), PREPARED);
    await writeFile(file('systemd/system/umpire-qnetd@.service'), '[Service]\nExecStart=/usr/bin/corosync-qnetd\n');
    for (const instance of ['stock', '5410']) expect(await distrust(instance)).toMatchObject({ exitCode: 0 });
    expect(await defaults()).toBe(`# Options of the daemon\n${VARIABLE}\n${OPTIONS}\n`);
    expect(await template()).toContain(`\nEnvironment=${VARIABLE}\n`);
    expect(await told()).toBe('daemon-reload\n');
  });

  it('is left unchanged if the service has not prepared anything yet', async () => {
    await writeFile(file('default/corosync-qnetd'), PACKAGED);
    for (const instance of ['stock', '5410']) expect(await distrust(instance)).toMatchObject({ exitCode: 0 });
    expect(await defaults()).toBe(PACKAGED);
    expect(await readdir(file('systemd/system'))).toEqual(['multi-user.target.wants']);
  });
});

describe('the unit of a firewall or a redirect that an earlier release wrote', () => {
  const EARLIER = '[Service]\nExecStart=/usr/sbin/nft\n';
  const unit = (kind: string) => file(`systemd/system/umpire-${kind}@.service`);
  const renew = () => run(SCRIPTS.renewSettings, '5410', '');
  const TIMER = 'umpire-rules.timer';

  beforeEach(() =>
    host.program(
      'systemctl',
      `case "$*" in *' is-'*) grep -qs 'start ${TIMER}' ${host.directory}/told ;; *) echo "$*" >>${host.directory}/told ;; esac`,
    ),
  );

  it.each(['firewall', 'redirect'])('is updated once, and its rules stay loaded: %s', async (kind) => {
    await writeFile(unit(kind), EARLIER);
    for (const _ of [1, 2]) expect(await renew()).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await readFile(unit(kind), 'utf8')).toMatch(
      new RegExp(`\nExecStart=/usr/sbin/nft -f .*/umpire-${kind}/%i.nft\n[^]*\nCapabilityBoundingSet=CAP_NET_ADMIN\n`),
    );
    expect(await told()).toBe(`-q enable umpire-rules.service ${TIMER}\nstart ${TIMER}\ndaemon-reload\n`);
    expect(await readdir(file('systemd/system'))).toEqual([
      'multi-user.target.wants',
      `umpire-${kind}@.service`,
      'umpire-rules.service',
      TIMER,
    ]);
  });

  it('stays whole if the new one cannot be written', async () => {
    await writeFile(unit('redirect'), EARLIER);
    await host.program('sync', 'exit 1');
    expect(await renew()).toMatchObject({ exitCode: 0 });
    expect([await readFile(unit('redirect'), 'utf8'), await told()]).toEqual([EARLIER, '']);
    expect(await readdir(file('systemd/system'))).toEqual(['multi-user.target.wants', 'umpire-redirect@.service']);
  });
});
