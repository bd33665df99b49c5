import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readConfig } from '../../../../src/platform/config/config.ts';
import { directoryForAllTests } from '../../../runner/set-up.ts';

describe('settings as people write them', () => {
  const directory = directoryForAllTests();

  it.each([
    ['UMPIRE_DATA', '"/var/lib/umpire"', 'UMPIRE_DATA has quotes around its value'],
    ['UMPIRE_ADMIN_TOKEN', `'${'s3cret'.repeat(8)}'`, 'has quotes'],
    ['UMPIRE_RATE_LIMIT_PER_MINUTE', '"600"', 'has quotes'],
    ['UMPIRE_DATA', '/var/lib/umpire\r', 'carriage return'],
    ['DATABASE_URL', 'postgres://db/umpire ', 'ends with a space'],
    ['UMPIRE_REQUIRE_APPROVALS', 'offboard', 'Did you mean UMPIRE_REQUIRE_APPROVAL?'],
    ['UMPIRE_DATA_DIR', '/srv', 'Did you mean UMPIRE_DATA?'],
    ['UMPIRE_DATABASE_URL', 'postgres://db/umpire', 'Did you mean DATABASE_URL?'],
    ['umpire_listen', '0.0.0.0:1', 'Did you mean UMPIRE_LISTEN?'],
    ['\ufeffUMPIRE_DATA', '/srv', 'Did you mean UMPIRE_DATA?'],
  ])('%s=%j stops the start', (name, value, message) => {
    const read = readConfig({ [name]: value });
    expect(read).toEqual({ ok: false, problems: [expect.stringContaining(message)] });
    expect(JSON.stringify(read)).not.toContain('s3cret');
  });

  it('only mentions a name that resembles no setting, and accepts those of the command', () => {
    const read = readConfig({
      UMPIRE_PORT: 'tcp://10.0.0.1:80',
      UMPIRE_URL: 'https://umpire.example',
      UMPIRE_TOKEN: 'x',
    });
    expect(read).toMatchObject({ ok: true, warnings: [expect.stringMatching(/^UMPIRE_PORT is not a setting/)] });
  });

  const withMapping = (content: string | Buffer) => {
    writeFileSync(join(directory, 'groups.json'), content);
    return readConfig({
      UMPIRE_OIDC_ISSUER: 'https://login.example',
      UMPIRE_OIDC_AUDIENCE: 'umpire',
      UMPIRE_OIDC_MAPPING_FILE: join(directory, 'groups.json'),
    });
  };
  const MAPPING = '\ufeff[\r\n{"group": "Büro", "scopes": ["read"]}\r\n]';

  it('refuses a mapping file that is not Unicode, whose groups would never match', () => {
    expect(withMapping(Buffer.from(MAPPING.slice(1), 'latin1'))).toMatchObject({
      problems: [expect.stringContaining('has letters that are not UTF-8')],
    });
  });

  it.each(['utf8', 'utf16le'] as const)('reads a mapping file in %s with a byte order mark', (encoding) => {
    expect(withMapping(Buffer.from(MAPPING, encoding))).toMatchObject({
      config: { oidc: { mapping: [{ group: 'Büro' }] } },
    });
  });

  it('says where a mapping file has a trailing comma', () => {
    expect(withMapping(MAPPING.replace('}', '},'))).toMatchObject({
      problems: [expect.stringContaining('trailing comma in line 2')],
    });
  });

  it('says where else a mapping file is broken, and never quotes it', () => {
    expect(withMapping(MAPPING.replace('",', '"'))).toMatchObject({
      problems: [expect.stringContaining('check line 2')],
    });
    const refused = withMapping('hunter2');
    expect(refused).toMatchObject({ problems: [expect.stringContaining('the right file')] });
    expect(JSON.stringify(refused)).not.toContain('hunter2');
  });
});
