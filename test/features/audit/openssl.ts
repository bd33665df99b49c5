import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Whether OpenSSL, which knows nothing about notes, accepts the signature of a checkpoint. */
export const opensslVerifies = (publicKeyPem: string, note: string): boolean => {
  const folder = mkdtempSync(join(tmpdir(), 'umpire-note-'));
  try {
    const [body = '', lines = ''] = note.split('\n\n');
    const [, , encoded = ''] = lines.trim().split(' ');
    const file = (name: string, content: string | Buffer): string => {
      writeFileSync(join(folder, name), content);
      return join(folder, name);
    };
    const { status } = spawnSync('openssl', [
      'pkeyutl',
      '-verify',
      '-pubin',
      '-inkey',
      file('key.pem', publicKeyPem),
      '-rawin',
      '-in',
      file('body', `${body}\n`),
      '-sigfile',
      file('sig', Buffer.from(encoded, 'base64').subarray(4)),
    ]);
    return status === 0;
  } finally {
    rmSync(folder, { recursive: true });
  }
};
