import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempDisposableSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { asOneWord, pastedLine } from '../../../src/inventory/tunnels/enrolment-texts.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { ServerKey } from '../../../src/platform/tunnel/server-key.ts';

const SHELLS = ['dash', 'bash', 'zsh', 'fish', 'tcsh', 'bsd-csh'];
const PROXIES = [null, new URL('http://user:password@proxy.example:3128')];
const SCRIPT = 'read -r code; echo "${code%.*}"; exit 42';
const RAN = { status: 42, stdout: 'token\n' };
const SCRIPT_OF_MANUAL = /```sh\n(line=[^`]*)```/.exec(readFileSync('docs/how-to/many-sites.md', 'utf8'))![1]!;

const key = new ServerKey(await generateSshKey(''));

const fakeNode = () => {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'umpire-line-'));
  // Stands in for ssh, so nothing is dialled.
  writeFileSync(join(folder.path, 'ssh'), `#!/bin/sh\necho '${SCRIPT}'\n`, { mode: 0o755 });
  const env = { PATH: `${folder.path}:${process.env['PATH']}`, HOME: folder.path };
  return {
    file: join(folder.path, 'umpire-setup.sh'),
    line: (proxy: URL | null) =>
      pastedLine({ server: { host: '2001:db8::1', port: 443 }, key, token: new Secret('token'), proxy, script: SCRIPT })
        .reveal()
        .replaceAll('/run/', `${folder.path}/`),
    run: (shell: string, command: string, UMPIRE_COMMAND = '') =>
      spawnSync(shell, ['-c', command], { env: { ...env, UMPIRE_COMMAND }, encoding: 'utf8' }),
    [Symbol.dispose]: () => folder.remove(),
  };
};

it.each(SHELLS)('the line of an invitation works in %s, with or without a proxy', { tags: 'shells' }, (shell) => {
  using node = fakeNode();
  for (const proxy of PROXIES) expect(node.run(shell, node.line(proxy))).toMatchObject(RAN);
});

it('works with a carriage return at its end', () => {
  using node = fakeNode();
  for (const proxy of PROXIES) expect(node.run('sh', `${node.line(proxy)}\r`)).toMatchObject(RAN);
});

it('runs a file that nobody else can change, whatever the umask and an earlier run have left', () => {
  using node = fakeNode();
  writeFileSync(node.file, '');
  chmodSync(node.file, 0o666);
  expect(node.run('sh', `umask 0; ${node.line(null)}`)).toMatchObject(RAN);
  expect(statSync(node.file).mode & 0o777).toBe(0o600);
});

it.each(PROXIES)('runs as one word with the script of the manual, unless it is cut off (proxy %s)', (proxy) => {
  using node = fakeNode();
  const word = asOneWord(new Secret(node.line(proxy))).reveal();
  expect(word).toMatch(/^[\w-]+$/);
  for (const end of ['', '\r', '\r\n']) expect(node.run('sh', SCRIPT_OF_MANUAL, word + end)).toMatchObject(RAN);

  const lengths = [...Array(word.length).keys()].filter((at) => at % 97 === 0 || at > word.length - 6);
  for (const length of lengths)
    expect(node.run('sh', SCRIPT_OF_MANUAL, word.slice(0, length))).toMatchObject({ status: 77, stdout: '' });
});
