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
