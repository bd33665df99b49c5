import { readFile } from 'node:fs/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost, scriptText } from './change-script.ts';

const START_QNETD = scriptText(
  'qnetd-instance',
  'duplicate-address',
  'qnetd-settings',
  'restart-unit',
  'run-qnetd',
  'start-qnetd',
);

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  await host.program('stat', 'echo 106');
});

/** Starts qnetd on a host where its unit is in this state. @returns the result, and the calls to systemd */
const start = async (unit: 'active' | 'inactive' | 'skipped') => {
  const isActive = { active: 'true', inactive: `grep -qs restart ${host.directory}/told`, skipped: 'false' }[unit];
  await host.program(
    'systemctl',
    `case "$*" in *is-active*) ${isActive} ;; *MainPID*) echo 4711 ;; *) echo "$*" >>${host.directory}/told ;; esac`,
  );
  const own = START_QNETD.replaceAll('/etc/', `${host.directory}/etc/`).replaceAll(
    '/run/umpire',
    `${host.directory}/umpire`,
  );
  const ended = await host.run(
    `mkdir -p ${host.directory}/etc/default ${host.directory}/etc/systemd/system/multi-user.target.wants\n${own}`,
    'arbiter-1',
    '1',
    'ours',
  );
  const told = await readFile(`${host.directory}/told`, 'utf8').catch(() => '');
  return { ...ended, restarted: told.includes('restart corosync-qnetd') };
};

describe('qnetd is started with its options', () => {
  it('and the start is recorded as planned', async () => {
    expect(await start('inactive')).toMatchObject({ exitCode: 0, restarted: true });
    expect(await host.remembered('qnetd')).toBe('4711\n');
    expect(await readFile(`${host.directory}/etc/default/corosync-qnetd`, 'utf8')).toBe(
      'NSS_DISABLE_PKIX_VERIFY=1\nCOROSYNC_QNETD_OPTIONS="-s req -S listen_backlog=1024"\n',
    );
  });

  it('or the job says why systemd has skipped the unit', async () => {
    const cause = 'Failed to set up special execution directory in /var/lib: File exists';
    await host.program('journalctl', `[ "$1" = --sync ] || printf 'corosync-qnetd.service: %s\\n' '${cause}' more`);
    const { exitCode, stderr } = await start('skipped');
    expect(exitCode).toBe(70);
    expect(stderr).toContain(`qnetd_not_started: corosync-qnetd.service did not start: ${cause}\n`);
  });

  it('or the job points to syslog if the journal has no cause', async () => {
    await host.program(
      'journalctl',
      "echo 'Failed to start corosync-qnetd.service - Corosync Qdevice Network daemon.'",
    );
    expect((await start('skipped')).stderr).toContain('did not start: see its messages in syslog');
  });

  it('and never restarted while it runs and hangs (invariant 5)', async () => {
    await host.program('corosync-qnetd-tool', 'sleep 60');
    const { exitCode, stderr, restarted } = await start('active');
    expect({ exitCode, restarted }).toEqual({ exitCode: 70, restarted: false });
    expect(stderr).toContain('umpire: qnetd_in_use: ');
  });
});
