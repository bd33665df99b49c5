/** @module-tag ps */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { runCommand } from '../../../src/cli/patch/operator-command.ts';

const ENV = { ...process.env };
const IGNORING = 'trap "" TERM; echo $$; exec sleep 20';

/** Stops a line of shell as soon as it has printed the id of a process. @returns the last line that it printed */
const stop = async (line: string): Promise<string> => {
  const ending = new AbortController();
  const lines: string[] = [];
  const say = (printed: string): void => {
    lines.push(printed);
    ending.abort(new Error('stopped'));
  };
  await expect(runCommand(['sh', '-c', line], ENV, say, ending.signal)).rejects.toThrow('stopped');
  return lines.at(-1) ?? '';
};

const stateOf = (pid: string): string => spawnSync('ps', ['-o', 'stat=', pid], { encoding: 'utf8', env: ENV }).stdout;

describe('the operator’s command, when it is stopped (invariant 55)', () => {
  afterEach(() => vi.unstubAllEnvs());

  it.each([
    ['a child that ignores SIGTERM', `sh -c '${IGNORING}' && true`],
    ['a child that it starts after SIGTERM', `trap 'sleep 20 & echo $!; wait' TERM; echo $$; sleep 20; echo over`],
  ])('leaves no process, not even %s', async (_, line) => {
    const pid = await stop(line);
    expect(pid).toMatch(/^\d+$/);
    await expect.poll(() => stateOf(pid), { timeout: 5_000 }).toMatch(/^(Z|$)/);
  });

  it('is killed even if ps fails', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'umpire-'));
    writeFileSync(join(folder.path, 'ps'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    vi.stubEnv('PATH', folder.path);
    expect(await stop('trap "" TERM; echo begun; for _ in $(seq 100); do sleep 0.1; done; echo rebooting')).toBe(
      'begun',
    );
  });
});
