import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readConfig } from '../../../../src/platform/config/config.ts';
import { directoryForAllTests } from '../../../runner/set-up.ts';

const directory = directoryForAllTests();

const fileWith = (content: string | Uint8Array): string => {
  writeFileSync(join(directory, 'file'), content);
  return join(directory, 'file');
};
const PNG = readFileSync(join(import.meta.dirname, '../../reports/pdf/logo.png'));
const withLogo = (content: string | Uint8Array) => readConfig({ UMPIRE_REPORTS_LOGO_FILE: fileWith(content) });
const refusal = (words: string) => ({ problems: [expect.stringContaining(words)] });

it.each(['#0A6', '0a6', '00AA66'])('reads the colour %s', (UMPIRE_REPORTS_COLOR) => {
  expect(readConfig({ UMPIRE_REPORTS_COLOR })).toMatchObject({ config: { brand: { color: '#00aa66' } } });
});

it('takes a logo as PNG, and names the cause for any other file', () => {
  expect(withLogo(PNG)).toMatchObject({ config: { brand: { logo: PNG } } });
  expect(withLogo('<svg/>')).toMatchObject(refusal('not a PNG or JPEG'));
  expect(withLogo(Buffer.alloc(600_000))).toMatchObject(refusal('larger than 512 KiB'));
  expect(readConfig({ UMPIRE_REPORTS_LOGO_FILE: directory })).toMatchObject(refusal('cannot be read'));
});

it('refuses a logo that is cut off or has a damaged byte', async () => {
  const property = fc.property(fc.integer({ min: 8, max: PNG.length - 1 }), (at) => {
    for (const bytes of [PNG.subarray(0, at), PNG.with(at, PNG[at]! ^ 0x10)])
      expect(withLogo(bytes)).toMatchObject(refusal('damaged'));
  });
  await fc.assert(property, { seed: 19, numRuns: 100 });
});

it.each([
  ['https://hc-ping.com/0b1f', 'ping', 15_000],
  ['http://10.0.0.9:9093/api/v2/alerts', 'alertmanager', 2_000],
])('knows the watcher at %s', (UMPIRE_HEARTBEAT_URL, watcher, everyMs) => {
  expect(readConfig({ UMPIRE_HEARTBEAT_URL })).toMatchObject({ config: { heartbeat: { watcher, everyMs } } });
});

it('logs in to Microsoft 365 as the sender, with a secret as Notepad saves it', () => {
  const env = {
    UMPIRE_SMTP_URL: 'smtp://smtp.office365.com',
    UMPIRE_MAIL_FROM: 'umpire@msp.example',
    UMPIRE_SMTP_OAUTH_URL: 'https://login.microsoftonline.com/msp.example/oauth2/v2.0/token',
    UMPIRE_SMTP_OAUTH_CLIENT_ID: 'app',
  };
  expect(readConfig(env)).toMatchObject(refusal('must be set together'));
  const read = readConfig({
    ...env,
    UMPIRE_SMTP_OAUTH_SECRET_FILE: fileWith(Buffer.from('\ufeffs3~cret\r\n', 'utf16le')),
  });
  const oauth = read.ok ? read.config.smtp?.oauth : undefined;
  expect([oauth?.user, oauth?.clientSecret.reveal()]).toEqual(['umpire@msp.example', 's3~cret']);
});
