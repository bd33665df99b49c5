import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { pastedLine } from '../../../src/inventory/tunnels/enrolment-texts.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { ServerKey } from '../../../src/platform/tunnel/server-key.ts';

const SHELLS = ['dash', 'bash', 'zsh', 'fish', 'tcsh', 'bsd-csh'];

it.each(SHELLS)('the line of an invitation works in %s, with or without a proxy', { tags: 'shells' }, async (shell) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'umpire-line-'));
  const script = 'read -r code; echo "${code%.*}"; exit 77';
  // Stands in for ssh, so nothing is dialled.
  writeFileSync(join(folder.path, 'ssh'), `#!/bin/sh\necho '${script}'\n`, { mode: 0o755 });
  const key = new ServerKey(await generateSshKey(''));
  const env = { PATH: `${folder.path}:${process.env['PATH']}`, HOME: folder.path };
  for (const proxy of [null, new URL('http://user:password@proxy.example:3128')]) {
    const parts = { server: { host: '2001:db8::1', port: 443 }, key, token: new Secret('token'), proxy, script };
    const line = pastedLine(parts).reveal().replaceAll('/run/', `${folder.path}/`);
    expect(spawnSync(shell, ['-c', line], { env, encoding: 'utf8' })).toMatchObject({ status: 77, stdout: 'token\n' });
  }
});
