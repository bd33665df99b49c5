/** @module-tag thorough */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { User } from '../../cli/user.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ALLOWED } from '../delivery/receiver.ts';
import { answering, KEY, SERVICES } from '../delivery/services.ts';
import { ADMIN_TOKEN, startApp } from '../app.ts';
import { putInstanceState, putState } from '../vote-rows.ts';

const WARNING = 'Nobody would hear of a lost vote. No receiver is set up.\nTo change that: umpire notify\n';

describe('umpire notify', () => {
  let app: AlertsApp;
  let user: User;
  let web: WebServer;
  let mail: MailServer;
  let url: string;
  beforeAll(async () => {
    [web, mail] = [await startWebServer(), await startMailServer()];
    url = `http://127.0.0.1:${web.port}`;
    const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
    app = await startAlertsApp(startApp, { config: { ...ALLOWED, smtp } });
    await putState(app, app, 'ok');
    await putInstanceState(app, app, 'ok');
    user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await app.close();
    await Promise.all([web.close(), mail.close()]);
    vi.restoreAllMocks();
  });

  it('is offered by status, whose exit code stays', async () => {
    expect(await user.run('status')).toMatchObject({ exitCode: 0, out: expect.stringContaining(WARNING) });
  });

  it('reads the URL and the key from standard input, and saves only a receiver that passes the test', async () => {
    web.answer = answering(SERVICES.gotify);
    expect(await user.feed(`${url}\nwrong\n`, 'notify', '--format', 'gotify')).toMatchObject({
      exitCode: 1,
      err: expect.stringMatching(/401.*Check the credential.*not saved/s),
    });
    expect(await user.feed(`${url}\n${KEY}\n`, 'notify', '--format', 'gotify')).toEqual({
      exitCode: 0,
      out: 'Saved. "gotify" has accepted a test message.\n',
      err: '',
    });
    expect(await user.run('notify', 'remove', 'gotify', '--yes')).toMatchObject({ exitCode: 0, err: WARNING });
  });

  it('tests a workflow of Teams every month, until that is switched off', async () => {
    web.answer = (response) => void response.writeHead(202).end();
    await user.run('notify', `${url}/workflow`, '--format', 'teams');
    const isOn = async () => JSON.parse((await user.run('notify', 'list', '--json')).out).items[0].monthlyTest;
    expect(await isOn()).toBe(true);
    expect((await user.run('export')).out).toContain('monthlyTest: true');
    await user.run('notify', 'monthly-test', 'teams', 'off');
    expect(await isOn()).toBe(false);
    expect(await user.run('notify', 'monthly-test', 'teams', 'on')).toMatchObject({ exitCode: 0 });
    expect(await isOn()).toBe(true);
    await user.run('notify', 'remove', 'teams', '--yes');
  });

  it('asks for the URL without showing it, guesses the format, and does not add it twice', async () => {
    const secret = 'a1'.repeat(13);
    web.answer = (response) => void response.end('ok');
    const asking = user.type('notify');
    await asking.answer(/Where should alerts go/, `${url}/hooks/${secret}`);
    const { exitCode, out } = await asking.ended();
    expect([exitCode, out]).toEqual([0, expect.stringContaining('"mattermost" has accepted')]);
    expect((await user.run('notify', `${url}/hooks/${secret}`)).exitCode).toBe(0);
    const listed = await user.run('notify', 'list');
    expect(listed.out).toMatch(/^NAME.*\nmattermost +mattermost +127\S+ +all +active\n$/);
    expect(out + listed.out).not.toContain(secret);
  });

  it('asks for the format if the URL does not show it, and sends nothing until it knows', async () => {
    const sent = web.seen.length;
    expect(await user.run('notify', `${url}/noc`)).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('Add --format'),
    });
    expect(web.seen).toHaveLength(sent);
    const asking = user.type('notify', `${url}/noc`);
    await asking.answer(/Which kind of receiver/, 'Ntfy');
    expect((await asking.ended()).out).toContain('"ntfy" has accepted');
    await user.run('notify', 'remove', 'ntfy', '--yes');
  });

  it('ends the warning with the command that the warning offers', async () => {
    const offered = async (): Promise<string[]> =>
      /To change that: umpire (.+)/.exec((await user.run('status')).out)?.[1]?.split(' ') ?? [];
    const [{ id }] = (await app.admin.get('/v1/webhooks')).body.items;
    await app.admin.patch(`/v1/webhooks/${id}`).set('If-Match', '*').send({ state: 'disabled' }).expect(200);
    await user.run('rule', 'vote_lost', 'off', '--customer', 'Bakery');
    for (const command of ['notify', 'rule']) {
      const words = await offered();
      expect([words[0], (await user.run(...words)).exitCode]).toEqual([command, 0]);
    }
    expect(await offered()).toEqual([]);
    expect(await user.json('rule', 'vote_lost', 'on', '--customer', 'Bakery')).toMatchObject({ source: 'default' });
  });

  it('says what to set instead, where it cannot change the settings of the service', async () => {
    const elsewhere = (names: string) => ({ exitCode: 2, err: expect.stringContaining(`set ${names}`) });
    expect(await user.run('notify', 'a@msp.example', '--smtp', 'smtp://localhost')).toMatchObject(
      elsewhere("UMPIRE_SMTP_URL, UMPIRE_SMTP_PASSWORD_FILE and UMPIRE_MAIL_FROM in Umpire's environment"),
    );
    expect(await user.run('notify', url, '--ca-file', 'ca.pem')).toMatchObject(elsewhere('NODE_EXTRA_CA_CERTS'));
    expect(await user.run('--context', 'other', 'set', 'TZ=UTC')).toMatchObject(elsewhere('TZ'));
  });

  it('takes an e-mail address', async () => {
    expect(await user.json('notify', 'it@bakery.example', '--customer', 'Bakery', '--language', 'de')).toMatchObject({
      receiver: { customerId: app.customerId, language: 'de' },
      delivery: { state: 'delivered' },
    });
    expect(mail.seen).toMatchObject([
      { to: ['it@bakery.example'], source: expect.stringContaining('Subject: Umpire: Testnachricht') },
    ]);
    mail.refuse = { code: 550, words: 'no such mailbox' };
    expect(await user.run('notify', 'test', 'it@bakery.example')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('no such mailbox'),
    });

    // Given again, it is tested, and stays although that fails. Other settings are not silently dropped.
    const again = (...flags: string[]) => user.run('notify', 'it@bakery.example', '--customer', 'Bakery', ...flags);
    expect(await again()).toMatchObject({ exitCode: 1, out: expect.stringContaining('no such mailbox') });
    expect(await again('--reports-only')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('differs in events'),
    });
    expect((await app.admin.get('/v1/mail-recipients')).body.items).toMatchObject([{ language: 'de' }]);
  });
});
