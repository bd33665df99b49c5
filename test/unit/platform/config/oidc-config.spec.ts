import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { readOidc } from '../../../../src/platform/config/oidc-config.ts';
import { directoryForAllTests } from '../../../runner/set-up.ts';

describe('the configuration of the identity provider', () => {
  let file: string;
  const directory = directoryForAllTests();
  beforeAll(() => {
    file = join(directory, 'mapping.json');
    writeFileSync(file, JSON.stringify([{ group: 'noc', scopes: ['read'] }]));
  });

  const read = (change: object = {}) =>
    readOidc({
      UMPIRE_OIDC_ISSUER: 'https://id.example/realms/msp',
      UMPIRE_OIDC_AUDIENCE: 'umpire',
      UMPIRE_OIDC_MAPPING_FILE: file,
      ...change,
    });
  const problems = (change: object): readonly string[] => {
    const result = read(change);
    return result.ok ? [] : result.problems;
  };

  it('never lets the secret of the dashboard become that of the command, which is public', () => {
    const [web, tv] = ['web', 'tv'].map((name) => join(directory, name)) as [string, string];
    for (const path of [web, tv]) writeFileSync(path, `secret in ${path}`);
    const withDevice = (id: string | undefined, secretFile: string) =>
      problems({
        UMPIRE_OIDC_CLIENT_SECRET_FILE: web,
        UMPIRE_OIDC_DEVICE_CLIENT_ID: id,
        UMPIRE_OIDC_DEVICE_CLIENT_SECRET_FILE: secretFile,
      });
    expect(withDevice('tv', tv)).toEqual([]);
    for (const refused of [withDevice(undefined, tv), withDevice('umpire', tv), withDevice('tv', web)])
      expect(refused).toEqual([expect.stringContaining('needs a client of its own')]);
  });

  it('is optional, but must be complete', () => {
    expect(readOidc({})).toEqual({ ok: true, oidc: null });
    expect(problems({ UMPIRE_OIDC_AUDIENCE: undefined })).toEqual([expect.stringContaining('must be set together')]);
    expect(read()).toEqual({
      ok: true,
      oidc: {
        issuer: 'https://id.example/realms/msp',
        audience: 'umpire',
        groupsClaim: 'groups',
        mapping: [{ group: 'noc', scopes: ['read'], customerId: null }],
      },
    });
  });

  it.each([
    'http://id.example',
    'http://127.0.0.1.evil.example',
    'file:///issuer',
    'id.example',
    'https://id.example?x=1',
  ])('refuses the issuer %s: keys need TLS', (issuer) => {
    expect(problems({ UMPIRE_OIDC_ISSUER: issuer })).toEqual([
      expect.stringContaining('UMPIRE_OIDC_ISSUER must be an https:// URL'),
    ]);
  });

  it.each(['http://127.0.0.1:8080', 'http://[::1]:8080/realms/msp', 'http://localhost'])('accepts %s', (issuer) => {
    expect(problems({ UMPIRE_OIDC_ISSUER: issuer })).toEqual([]);
  });

  it.each([
    'no JSON',
    '[]',
    '{"group": "noc"}',
    '[{"group": "noc", "scopes": []}]',
    '[{"group": "noc", "scopes": ["root"]}]',
    '[{"group": "noc", "scopes": ["read"], "customer": "x"}]',
    '[{"group": "noc", "scopes": ["read"], "customerId": "bakery"}]',
  ])('refuses the mapping %s', (text) => {
    const other = join(directory, 'other.json');
    writeFileSync(other, text);
    expect(problems({ UMPIRE_OIDC_MAPPING_FILE: other })).toEqual([
      expect.stringMatching(/^UMPIRE_OIDC_MAPPING_FILE (must be|is not valid JSON)/),
    ]);
  });

  it('refuses an admin token that looks like a JWT, because it would never be accepted', () => {
    const secret = 'an-admin-token.of-three-parts.that-is-long-enough';
    const [problem, ...others] = problems({ UMPIRE_ADMIN_TOKEN: secret });
    expect(problem).toContain('UMPIRE_ADMIN_TOKEN would be taken for a token of the identity provider');
    expect([problem?.includes(secret), others]).toEqual([false, []]);
    expect(problems({ UMPIRE_ADMIN_TOKEN: secret.replaceAll('.', '-') })).toEqual([]);
    expect(readOidc({ UMPIRE_ADMIN_TOKEN: secret })).toEqual({ ok: true, oidc: null });
  });

  it('says which mapping cannot be read', () => {
    expect(problems({ UMPIRE_OIDC_MAPPING_FILE: '/nowhere' })).toEqual([
      'UMPIRE_OIDC_MAPPING_FILE cannot be read: /nowhere',
    ]);
  });
});
