import { mkdir, readFile, readlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { loadScript, type Script } from '../../../../src/platform/ssh/script.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';

const CHANGE = loadScript(new URL('../../../../src/corosync/scripts/change.sh', import.meta.url)).text;
const WANTS = 'etc/systemd/system/multi-user.target.wants';
/** The output of qdevice while it casts its vote. */
const CASTING = 'Quorate:\t\tYes\nPoll timer running:\tYes (cast vote)';

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  await host.program(
    'systemctl',
    `case "$*" in *is-active*) exec grep -qs "restart .*qnetd" ${host.directory}/told ;; esac\necho "$*" >>${host.directory}/told`,
  );
  await host.program('stat', 'echo 106');
  await host.program('corosync-qdevice-tool', `echo '${CASTING}'`);
  for (const place of ['umpire-agent', 'etc/default', 'etc/systemd/system', 'umpire'])
    await mkdir(join(host.directory, place), { recursive: true });
  await writeFile(join(host.directory, 'umpire-agent/answer'), '204\n');
});

const start = async ({ text: whole }: Script, args: readonly string[]) => {
  // `run` prepends this to every script.
  const text = whole.replace(CHANGE, '');
  const own = text.replaceAll('/etc/', `${host.directory}/etc/`).replaceAll('/run/', `${host.directory}/`);
  return host.run(own, 'cluster-1', '1', 'ours', ...args);
};
const told = () => readFile(join(host.directory, 'told'), 'utf8').catch(() => '');

describe.each([
  [SCRIPTS.startQdevice, ['2'], 'corosync-qdevice'],
  [SCRIPTS.startQnetd, [], 'corosync-qnetd'],
  [SCRIPTS.startInstance, ['5410', 'no'], 'umpire-qnetd@5410'],
  [SCRIPTS.startAgent, ['2'], 'umpire-agent'],
] as const)('$name', (script, args, name) => {
  const unit = `${name}.service`;

  it('starts the unit, now and at each boot', async () => {
    await mkdir(join(host.directory, WANTS), { recursive: true });
    expect(await start(script, args)).toMatchObject({ exitCode: 0 });
    expect(await readlink(join(host.directory, WANTS, unit))).toContain(unit.replace(/@\d+/, '@'));
    expect(await told()).toMatch(new RegExp(`^(re)?start ${unit}$`, 'm'));
  });
});
