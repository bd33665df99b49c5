import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readRequest } from '../../../../src/certificates/x509/request.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { PROJECT } from '../../../machine/build.ts';
import { Sandbox } from './sandbox/sandbox.ts';

const OURS = ['cluster-1', 1, 'ours'];
const LIVE = '/etc/corosync/qdevice/net/nssdb';
const STAGE = `${LIVE}.umpire-new`;

describe('a host’s private key (invariant 16)', () => {
  it('stays on the host, which prints its request and nothing else', { tags: 'nss' }, async () => {
    using host = new Sandbox();
    // A first key, one that replaces it, and a repetition.
    const runs = [[LIVE], [STAGE, LIVE, 'Cluster Cert'], [STAGE, LIVE, 'Cluster Cert']];
    for (const [database = '', ...inherited] of runs) {
      const { exitCode, stdout, stderr } = await host.run(SCRIPTS.requestKey, [
        ...OURS,
        database,
        'office',
        ...inherited,
      ]);
      const request = readFileSync(host.path(`${database}/request.der`));
      expect([exitCode, stdout]).toEqual([0, request.toString('base64')]);
      // certutil says a sentence or two. No encoding of a key consists of short words.
      expect(stderr).toMatch(/^(\s|[A-Za-z]{1,12}\b\.*){0,60}$/);
      expect(readRequest(request, 'office')).toMatchObject({ ok: true });
    }
  });

  it('is exported by no script, and its file is only copied on the host', () => {
    const lines = globSync('src/**/*.sh', { cwd: PROJECT })
      .flatMap((file) => readFileSync(join(PROJECT, file), 'utf8').split('\n'))
      .map((line) => line.trim())
      .filter((line) => !line.startsWith('#') && /key[34]\.db|pk12util|\.p12\b|PRIVATE KEY/.test(line));
    // These copy, remove or look at the file. Two loops over both files of a database write to them in place.
    const harmless = /^(rm -f |cp |if ! \{ mkdir .* && cp -p |modes\(\) \{ stat |for file in cert9\.db key4\.db; do$)/;
    expect(lines).not.toEqual([]);
    expect(lines.filter((line) => !harmless.test(line))).toEqual([]);
  });
});
