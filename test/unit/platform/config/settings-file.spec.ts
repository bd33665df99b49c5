import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SETTING_NAMES } from '../../../../src/platform/config/config.ts';
import { readSettingsFile } from '../../../../src/platform/config/slips.ts';

const read = (text: string) => readSettingsFile(text, SETTING_NAMES);

describe('the settings file', () => {
  it.each([
    ['export UMPIRE_REPORTS_ISSUER=ACME', 'ACME'],
    ['\ufeffUMPIRE_REPORTS_ISSUER=ACME', 'ACME'],
    ['  UMPIRE_REPORTS_ISSUER = ACME IT \r', 'ACME IT'],
    ['UMPIRE_REPORTS_ISSUER=ACME # on the cover', 'ACME'],
    ['UMPIRE_REPORTS_ISSUER= # none', ''],
    ['UMPIRE_REPORTS_ISSUER=/mnt/nas#1', '/mnt/nas#1'],
    ['UMPIRE_REPORTS_ISSUER=#7a1f5c', '#7a1f5c'],
    ["UMPIRE_REPORTS_ISSUER=O'Neill pa$$word", "O'Neill pa$$word"],
    ['UMPIRE_REPORTS_ISSUER="Team #1" # on the cover', 'Team #1'],
    ['UMPIRE_REPORTS_ISSUER="a \\"b\\" \\\\ \\n"', 'a "b" \\ \\n'],
    ["UMPIRE_REPORTS_ISSUER='${HOME} \\'", '${HOME} \\'],
  ])('reads %j', (line, value) => {
    expect(read(`# a comment\n; another\n\n${line}\n`)).toEqual({
      settings: [{ name: 'UMPIRE_REPORTS_ISSUER', value, line: 4 }],
      unusable: [],
    });
  });

  it('passes on the variables of Node and of libraries', () => {
    const names = ['TZ', 'PATH', 'NODE_EXTRA_CA_CERTS', 'https_proxy', 'PGSSLMODE', 'SOFTHSM2_CONF', 'UMPIRE_URL'];
    expect(read(names.map((name) => `${name}=x`).join('\n')).settings.map(({ name }) => name)).toEqual(names);
  });

  it.each([
    ['UMPIRE_REQUIRE_APPROVAL: s3cret', 'neither NAME=value nor a comment'],
    ['set UMPIRE_REQUIRE_APPROVAL=s3cret', 'neither NAME=value nor a comment'],
    ['UMPIRE_REPORTS_ISSUER=s3cret M\ufffdller', 'has letters that are not UTF-8'],
    ['s3cret', 'neither NAME=value nor a comment'],
    ['Environment=UMPIRE_REQUIRE_APPROVAL=s3cret', 'has UMPIRE_REQUIRE_APPROVAL in its value'],
    ['Environment="UMPIRE_REQUIRE_APPROVAL=s3cret"', 'has UMPIRE_REQUIRE_APPROVAL in its value'],
    ['UMPIRE_BACKUP_DIR=/s3cretUMPIRE_REQUIRE_APPROVAL=offboard', 'a line of its own'],
    ['REQUIRE_APPROVAL=s3cret', 'Did you mean UMPIRE_REQUIRE_APPROVAL?'],
    ['UMPIRE_REQUIRE_APROVAL=s3cret', 'Did you mean UMPIRE_REQUIRE_APPROVAL?'],
    ['database_url=s3cret', 'Did you mean DATABASE_URL?'],
    ['UMPIRE_DATABASE_URL=s3cret', 'Did you mean DATABASE_URL?'],
    ['UMPIRE_TWO_PEOPLE=s3cret', 'is not a setting'],
    ['UMPIRE_REPORTS_ISSUER=s3cret #1', 'could begin a comment'],
    ['UMPIRE_REPORTS_ISSUER="s3cret', 'closing quote'],
    ['UMPIRE_REPORTS_ISSUER="s3cret" more', 'closing quote'],
    ['UMPIRE_REQUIRE_APPROVAL=s3cret,\\', 'has a backslash'],
    ['UMPIRE_BACKUP_DIR=$HOME/s3cret', 'as in a shell'],
    ['UMPIRE_BACKUP_DIR=~/s3cret', 'as in a shell'],
    ['UMPIRE_ADMIN_TOKEN="$(cat s3cret)"', 'as in a shell'],
    ['UMPIRE_BACKUP_DIR=s3cret\0', 'control character'],
  ])('refuses %j with its line, and does not repeat the value', (line, problem) => {
    const { unusable } = read(`UMPIRE_ROLE=all\r\n${line}`);
    expect(unusable).toEqual([{ line: 2, problem: expect.stringContaining(problem) }]);
    expect(JSON.stringify(unusable)).not.toContain('s3cret');
  });

  it('refuses a line or a file that is too long', () => {
    expect(read(`${'A'.repeat(100_000)}=1`).unusable).toEqual([{ line: 1, problem: expect.stringContaining('4096') }]);
    expect(read('TZ=UTC\n'.repeat(999)).unusable).toEqual([]);
    expect(read('TZ=UTC\n'.repeat(1000))).toMatchObject({ settings: [], unusable: [{ line: 1000 }] });
  });

  it('reads back any value in single quotes', async () => {
    await fc.assert(
      fc.property(fc.stringMatching(/^[ -&(-~äß€]*$/), (value) => {
        expect(read(`TZ='${value}'`).settings).toEqual([{ name: 'TZ', value, line: 1 }]);
      }),
    );
  });
});
