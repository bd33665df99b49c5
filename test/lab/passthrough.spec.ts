import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const SIGNAL_AT_SPAWN = join(import.meta.dirname, '../machine/signal-at-spawn.ts');
const PASSTHROUGH = JSON.stringify(join(import.meta.dirname, 'passthrough.ts'));

it('forwards a signal that arrives while the program starts', async () => {
  const script = `import { runInPlace } from ${PASSTHROUGH}; process.exitCode = await runInPlace(['sleep', '20']);`;
  const parent = spawn(process.execPath, ['--import', SIGNAL_AT_SPAWN, '--eval', script], { stdio: 'ignore' });
  expect(await once(parent, 'close')).toEqual([143, null]);
});
