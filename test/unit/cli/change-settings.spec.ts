import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { changeSettings, type SettingsChange, type Trial } from '../../../src/cli/installed/change-settings.ts';
import { valuesIn, withValues, type InstalledService } from '../../../src/cli/installed/service.ts';
import { allowing, isAddressOf, mailSettings, trusting } from '../../../src/cli/receivers/needed-settings.ts';
import { readSmtp } from '../../../src/platform/config/smtp-config.ts';
import { directoryForEachTest } from '../../runner/set-up.ts';
import { selfSigned } from '../platform/webhook/web-server.ts';

const BEFORE = '# ours\r\nA=1\r\n';

const folder = directoryForEachTest();

describe('a value in the file of the settings', () => {
  it.each(['a b', ' a ', 'a #b', '#a', '$HOME/x', '${a}', '~/a', '"a"', "it's", `'$(a)' \\" \`b\` #\\`, 'ü=€'])(
    'is read back as %j',
    (value) => expect(valuesIn(withValues(BEFORE, { B: value }))).toEqual({ A: '1', B: value }),
  );

  it.each(['s3cret\nA=2', "s3cret'\rA='2", 's3cret\0', 's3cret'.repeat(700)])('is refused, unquoted: %#', (value) => {
    expect(() => withValues(BEFORE, { B: value })).toThrow(/^B (?!.*s3cret)/);
  });

  it('replaces every line with its name, also a broken one, and no other', () => {
    const text = '# B=0\nexport B=1\nB="open\nBB=3\nconstructor=4\nC=5\n';
    expect(withValues(text, { B: '2', C: undefined })).toBe('# B=0\nBB=3\nconstructor=4\nB=2\n');
  });
});

describe('a change of the settings', () => {
  /** The settings of each restart. */
  let started: string[];
  let said: string[];
  let service: InstalledService;
  const unlock = vi.fn<() => void>();
  const at = (name: string): string => join(folder, name);
  const contents = () => Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(at(name), 'utf8')]));
  const UNCHANGED = { env: BEFORE, old: 'old' };
  const run = (trial?: Trial, values: SettingsChange['values'] = { A: '2' }): Promise<boolean> =>
    changeSettings(
      (text) => said.push(text),
      { values, files: { [at('old')]: null, [at('new')]: 'new' } },
      trial,
      service,
    );

  beforeEach(() => {
    [started, said] = [[], []];
    unlock.mockClear();
    writeFileSync(at('env'), BEFORE);
    writeFileSync(at('old'), 'old');
    service = {
      settingsFile: at('env'),
      lock: () => unlock,
      objectionsTo: () => '',
      restart: () => Promise.resolve(started.push(readFileSync(at('env'), 'utf8')) > 0),
      lastLogLines: () => 'port taken',
    };
  });

  it('stays after one restart, in files that others cannot read', async () => {
    expect(await run()).toBe(true);
    expect([contents(), started.length, said]).toEqual([{ env: '# ours\nA=2\n', new: 'new' }, 1, []]);
    expect(['env', 'new'].map((name) => statSync(at(name)).mode & 0o777)).toEqual([0o640, 0o640]);
  });

  it('needs no restart for files alone', async () => {
    await run(undefined, {});
    expect([contents(), started]).toEqual([{ env: BEFORE, new: 'new' }, []]);
  });

  it('leaves the service running if it objects, and numbers only the lines that the user has', async () => {
    service.objectionsTo = (file) => `${file}, line 1: C is wrong\n${file}, line 2: A must be 1`;
    await expect(run()).rejects.toThrow(`${at('env')}, line 1: C is wrong\nA must be 1\nNothing was changed.`);
    expect([contents(), started]).toEqual([UNCHANGED, []]);
  });

  it('is undone if the service does not start', async () => {
    service.restart = () => Promise.resolve(readFileSync(at('env'), 'utf8') === BEFORE);
    await expect(run()).rejects.toThrow(/^port taken\n.* The earlier settings are back\.$/);
    expect(contents()).toEqual(UNCHANGED);
  });

  it('says so if the earlier settings do not start either', async () => {
    service.restart = () => Promise.resolve(false);
    await expect(run()).rejects.toThrow('does not start with them');
  });

  const interrupt: Trial = () => new Promise(() => process.listeners('SIGHUP').at(-1)?.('SIGHUP'));
  it.each<[string, Trial, unknown]>([
    ['fails', () => Promise.resolve(false), false],
    ['throws', () => Promise.reject(new Error('no answer')), 'no answer'],
    ['is interrupted', interrupt, 'Stopped. The earlier settings are back.'],
  ])('is undone if its trial %s', async (_how, trial, result) => {
    expect(await run(trial).catch(({ message }: Error) => message)).toBe(result);
    expect([contents(), started, unlock.mock.calls.length]).toEqual([UNCHANGED, ['# ours\nA=2\n', BEFORE], 1]);
  });
});

describe('the settings for a receiver', () => {
  it('allow exactly its addresses, beside the earlier ranges', () => {
    expect(allowing({ UMPIRE_WEBHOOK_ALLOW: '10.1.0.0/16' }, ['10.1.2.3', '10.2.0.1', 'fd00::1', '10.2.0.1'])).toEqual({
      added: ['10.2.0.1', 'fd00::1'],
      values: { UMPIRE_WEBHOOK_ALLOW: '10.1.0.0/16,10.2.0.1/32,fd00::1/128' },
    });
  });

  it.each(['169.254.1.1', '::ffff:169.254.1.1', 'fe80::1', '0.0.0.0'])('never allow %s', (address) => {
    expect(allowing({}, ['10.2.0.1', address])).toBeNull();
  });

  it('are not changed for a command that talks to another service', () => {
    const settings = { UMPIRE_LISTEN: '0.0.0.0:8750', UMPIRE_PUBLIC_URL: 'https://umpire.example:8443' };
    const own = ['http://127.0.0.1:8750', 'http://localhost:8750', 'https://umpire.example:8443'];
    const all = [...own, 'http://127.0.0.1:8751', 'https://other.example:8443'];
    expect(all.filter((url) => isAddressOf(settings, url))).toEqual(own);
  });

  it('add a CA to the earlier ones, once, and without a key that is in its file', () => {
    const [earlier, added] = [selfSigned('a.example'), selfSigned('b.example')];
    const [inUse, file] = [join(folder, 'in-use'), join(folder, 'added')];
    writeFileSync(inUse, earlier.cert);
    writeFileSync(file, added.key + added.cert + earlier.cert);
    expect(trusting({ NODE_EXTRA_CA_CERTS: inUse }, file, '/cas').files).toEqual({ '/cas': earlier.cert + added.cert });
    writeFileSync(file, added.key);
    expect(() => trusting({}, file)).toThrow('has no certificate');
  });

  const mail = (server: string, password = '') =>
    mailSettings(server, 'a@msp.example', () => Promise.resolve(password));

  it.each(['a@msp.example', 'a%40msp.example'])('give the service the user %s and its password', async (user) => {
    const password = ` it's "$x" #1 \\ 100%@:/ü `;
    const earlier = 'UMPIRE_SMTP_PASSWORD_FILE=/old\nUMPIRE_SMTP_OAUTH_CLIENT_ID=old\n';
    const read = readSmtp(valuesIn(withValues(earlier, await mail(`smtps://${user}@mail.example`, password))));
    const { login, port } = (read.ok && read.smtp) || {};
    expect([login?.user, login?.password.reveal(), port]).toEqual(['a@msp.example', password, 465]);
  });

  it('need no password without a user, and take none from the URL', async () => {
    expect(await mail('smtp://localhost:25')).toMatchObject({ UMPIRE_SMTP_URL: 'smtp://localhost:25' });
    await expect(mail('smtp://a:s3cret@mail.example', 'x')).rejects.toThrow('Leave the password out');
    await expect(mail('smtp://a@mail.example')).rejects.toThrow('Give the password');
    await expect(mail('mail.example')).rejects.toThrow('smtp://USER@HOST:PORT');
  });
});
