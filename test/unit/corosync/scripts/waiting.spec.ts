import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadScript } from '../../../../src/platform/ssh/script.ts';
import { ScriptHost } from './change-script.ts';

const textOf = (name: string): string =>
  loadScript(new URL(`../../../../src/corosync/scripts/${name}.sh`, import.meta.url)).text;

/* Otherwise the service's own deadline would pass first, and it would report a host that does not answer. */
describe('a script that waits for a daemon that answers slowly', () => {
  it.each([
    ['await-cast', 'corosync-qdevice-tool', ['1'], 'vote_not_cast'],
    ['await-config', 'corosync-cmapctl', ['digest', '3', '1'], 'config_not_running'],
  ])('gives up when its time is over, however few checks it has made: %s', async (name, tool, args, code) => {
    await using host = await ScriptHost.make();
    const checks = join(host.directory, 'checks');
    await host.program(tool, `echo check >>${checks}; sleep 2`);
    await host.program('sha256sum', 'echo "digest  -"');
    const text = textOf(name).replace('/etc/corosync/corosync.conf', '/dev/null');
    const { exitCode, stderr } = await host.run(text, 'cluster-1', '1', 'ours', ...args);
    expect([exitCode, stderr]).toEqual([70, expect.stringContaining(`umpire: ${code}: `)]);
    expect(await readFile(checks, 'utf8')).toBe('check\n');
  });
});

it('the check that confirms a late vote follows soon, however long the pauses have become (invariant 7)', async () => {
  await using host = await ScriptHost.make();
  const pauses = join(host.directory, 'pauses');
  const cast = String.raw`printf 'Quorate:\t\tYes\nPoll timer running:\tYes (cast vote)\n'`;
  await host.program('sleep', `echo "$1" >>${pauses}`);
  await host.program('corosync-qdevice-tool', `[ "$(wc -l <${pauses})" -lt 5 ] || ${cast}`);
  const { exitCode } = await host.run(textOf('await-cast'), 'cluster-1', '1', 'ours', '40');
  expect(exitCode).toBe(0);
  expect((await readFile(pauses, 'utf8')).trim().split('\n')).toEqual(['0.13', '0.02', '0.04', '0.06', '0.08', '0.02']);
});
