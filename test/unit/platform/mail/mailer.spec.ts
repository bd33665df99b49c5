import { createServer, type AddressInfo } from 'node:net';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { SmtpConfig } from '../../../../src/platform/config/smtp-config.ts';
import { Secret } from '../../../../src/platform/crypto/secret.ts';
import { answerOf, greetingName, Mailer } from '../../../../src/platform/mail/mailer.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { selfSigned } from '../webhook/web-server.ts';
import { startMailServer, type MailServer } from './mail-server.ts';
import { unhinderedMs } from '../../../runner/cpu-time.ts';
import { repeats } from '../../../runner/selection.ts';

const MESSAGE = { to: 'noc@msp.example', subject: 'The vote is lost', text: 'Line one.\nLine two.', id: 'delivery-1' };
const NEVER = new AbortController().signal;
/** Another name for this machine, which looks like a remote host. */
const ELSEWHERE = '0.0.0.0';

/** The unfolded headers of a message, and its body. */
const parts = (source: string): { headers: string[]; body: string } => {
  const [head = '', ...rest] = source.split('\r\n\r\n');
  return { headers: head.replace(/\r\n[ \t]+/g, ' ').split('\r\n'), body: rest.join('\r\n\r\n') };
};

describe('an outgoing e-mail', () => {
  const config = (change: Partial<SmtpConfig> = {}): SmtpConfig => ({
    host: '127.0.0.1',
    port: server.port,
    isTls: false,
    login: null,
    from: 'umpire@msp.example',
    ...change,
  });
  const server = forAllTests(startMailServer);
  beforeEach(() => {
    server.seen.length = 0;
    server.refuse = null;
  });

  it('goes to one mailbox as plain text, with a stable id, and suppresses automatic replies', async () => {
    expect(await new Mailer(config()).send(MESSAGE, NEVER)).toMatchObject({
      kind: 'taken',
      reply: expect.stringMatching(/^250/) as string,
    });
    expect(server.seen).toMatchObject([{ from: 'umpire@msp.example', to: ['noc@msp.example'] }]);
    const { headers, body } = parts(server.seen[0]?.source ?? '');
    expect(headers).toEqual(
      expect.arrayContaining([
        'From: Umpire <umpire@msp.example>',
        'To: noc@msp.example',
        'Subject: The vote is lost',
        'Message-ID: <delivery-1@msp.example>',
        'Auto-Submitted: auto-generated',
        'Content-Type: text/plain; charset=utf-8',
      ]),
    );
    expect(body.trim()).toBe('Line one.\r\nLine two.');
  });

  it.each([
    ['Lost\r\nBcc: everybody@msp.example', 'Line.'],
    ['Lost\nX-Injected: 1\n\nbody', 'Line.'],
    ['Lost', '.\r\n.\r\nMAIL FROM:<evil@msp.example>\r\n'],
    ['Lost\u2028Bcc: everybody@msp.example', 'Line.\r\n\r\n.\r\nQUIT\r\n'],
  ])('allows no header or command injection through subject or text: %j', async (subject, text) => {
    expect(await new Mailer(config()).send({ ...MESSAGE, subject, text }, NEVER)).toMatchObject({ kind: 'taken' });
    expect(server.seen).toHaveLength(1);
    const [seen] = server.seen;
    expect(seen?.to).toEqual(['noc@msp.example']);
    const names = parts(seen?.source ?? '').headers.map((line) => line.split(':')[0]?.toLowerCase());
    expect(names.toSorted()).toEqual([
      'auto-submitted',
      'content-transfer-encoding',
      'content-type',
      'date',
      'from',
      'message-id',
      'mime-version',
      'subject',
      'to',
    ]);
  });

  it('has only our headers, for any subject', async () => {
    const mailer = new Mailer(config());
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 60 }), async (subject) => {
        server.seen.length = 0;
        await mailer.send({ ...MESSAGE, subject: `a\r\nBcc: b@c.example\r\n${subject}` }, NEVER);
        expect(parts(server.seen[0]?.source ?? '').headers).toHaveLength(9);
      }),
      { numRuns: repeats(40) },
    );
  });

  it('distinguishes permanent from temporary refusals', async () => {
    server.refuse = { code: 550, words: 'no such mailbox' };
    expect(await new Mailer(config()).send(MESSAGE, NEVER)).toMatchObject({
      kind: 'refused',
      status: 550,
      forGood: true,
      reply: expect.stringContaining('no such mailbox') as string,
    });
    server.refuse = { code: 451, words: 'greylisted' };
    expect(await new Mailer(config()).send(MESSAGE, NEVER)).toMatchObject({
      kind: 'refused',
      status: 451,
      forGood: false,
    });
  });

  it('is not sent if no server is configured or reachable', async () => {
    expect(await new Mailer(null).send(MESSAGE, NEVER)).toBeNull();
    const closed = await startMailServer();
    await closed.close();
    expect(await new Mailer(config({ port: closed.port })).send(MESSAGE, NEVER)).toEqual({
      kind: 'unreached',
      reason: 'refused',
      server: `127.0.0.1:${closed.port}`,
      cause: 'ECONNREFUSED',
      reply: '',
    });
  });

  it('names smtps:// at a port without TLS', async () => {
    expect(await new Mailer(config({ isTls: true })).send(MESSAGE, NEVER)).toMatchObject({ reason: 'not-tls' });
  });

  it('passes on why a server turns the client away', async () => {
    const refusal = Object.assign(new Error('Client host rejected'), { responseCode: 554 });
    const strict = await startMailServer({ onConnect: (_session, done) => done(refusal) });
    const answer = await new Mailer(config({ port: strict.port })).send(MESSAGE, NEVER);
    await strict.close();
    expect(answer).toMatchObject({ kind: 'unreached', reason: 'turned-away', reply: '554 Client host rejected' });
  });

  it.each([
    [{ code: 'EDNS', originalCode: 'EAI_AGAIN' }, 'name'],
    [{ code: 'ETIMEDOUT', timeoutType: 'CONNECT_TIMEOUT' }, 'unreachable'],
    [{ code: 'ETIMEDOUT', timeoutType: 'GREETING_TIMEOUT' }, 'no-greeting'],
    [{ code: 'ETIMEDOUT', timeoutType: 'SOCKET_TIMEOUT' }, 'timeout'],
    [{ code: 'ESOCKET', originalCode: 'ERR_TLS_CERT_ALTNAME_INVALID' }, 'certificate-name'],
    [{ code: 'ESOCKET', originalCode: 'CERT_HAS_EXPIRED' }, 'certificate-dates'],
    [{ code: 'ESOCKET', originalCode: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE' }, 'certificate-untrusted'],
    [{ code: 'ESOCKET', originalCode: 'ERR_SSL_TLSV1_ALERT_PROTOCOL_VERSION' }, 'handshake'],
    [{ code: 'ESOCKET', originalCode: 'ECONNRESET' }, 'broken'],
  ])('that fails with %j has the reason %s', (error, reason) => {
    expect(answerOf(error, 'mail.msp.example:25')).toMatchObject({ kind: 'unreached', reason });
  });

  it.each([
    ['votes.msp.example', 'https://umpire.msp.example:8443', 'votes.msp.example'],
    ['7f7b68ef53ec', 'https://umpire.msp.example:8443', 'umpire.msp.example'],
    ['votes', 'https://192.0.2.1', 'msp.example'],
    ['votes', null, 'msp.example'],
  ])('from the machine %s with the public URL %s greets as %s', (machine, publicUrl, name) => {
    expect(greetingName(machine, publicUrl, 'umpire@msp.example')).toBe(name);
  });

  it('stops at once when aborted (invariant 28)', async () => {
    const mute = createServer();
    await new Promise<void>((resolve) => mute.listen(0, '127.0.0.1', resolve));
    const { port } = mute.address() as AddressInfo;
    const before = unhinderedMs();
    const answer = await new Mailer(config({ port })).send(MESSAGE, AbortSignal.timeout(200));
    expect(answer).toMatchObject({ kind: 'unreached' });
    expect(unhinderedMs() - before).toBeLessThan(2_000);
    mute.close();
  });
});

/* Measured: Debian 12's Postfix 3.7.11 offers STARTTLS with a self-signed certificate, which is not for the name that is dialled. */
describe('a mail server that is set up like Debian’s Postfix', () => {
  const greetings: string[] = [];
  let server: MailServer;
  const sendTo = (host: string) =>
    new Mailer({ host, port: server.port, isTls: false, login: null, from: 'umpire@msp.example' }).send(MESSAGE, NEVER);
  beforeAll(async () => {
    server = await startMailServer({
      ...selfSigned('votes', '192.0.2.1'),
      disabledCommands: ['AUTH'],
      onMailFrom: (_address, { hostNameAppearsAs }, done) => {
        greetings.push(hostNameAppearsAs);
        done();
      },
    });
  });
  afterAll(() => server.close());

  it.each(['localhost', '127.0.0.1'])('takes a mail at %s, from a client with a whole name', async (host) => {
    expect(await sendTo(host)).toMatchObject({ kind: 'taken' });
    expect(server.seen.at(-1)?.isTls).toBe(true);
    expect(greetings.at(-1)).toMatch(/^[\w-]+(\.[\w-]+)+$/);
  });

  it('gets none on another machine, because of its certificate', async () => {
    expect(await sendTo(ELSEWHERE)).toMatchObject({
      kind: 'unreached',
      reason: 'certificate-untrusted',
      cause: 'DEPTH_ZERO_SELF_SIGNED_CERT',
    });
  });
});

describe('a login at the mail server', () => {
  const certificate = selfSigned('localhost', '127.0.0.1');
  const password = 'secret-of-the-mail-server';
  const logins: string[] = [];
  let server: MailServer;
  beforeAll(async () => {
    server = await startMailServer({
      ...certificate,
      disabledCommands: [],
      authMethods: ['PLAIN'],
      allowInsecureAuth: true,
      onAuth: ({ username = '' }, _session, done) => {
        logins.push(username);
        done(null, { user: username });
      },
    });
  });
  afterAll(() => server.close());

  it('sends no password to a server with an untrusted certificate', async () => {
    const login = { user: 'umpire', password: new Secret(password) };
    const mailer = new Mailer({
      host: ELSEWHERE,
      port: server.port,
      isTls: false,
      login,
      from: 'umpire@msp.example',
    });
    expect(await mailer.send(MESSAGE, NEVER)).toMatchObject({
      kind: 'unreached',
      reason: 'certificate-untrusted',
    });
    expect(logins).toEqual([]);
    expect(server.seen).toEqual([]);
  });

  it('sends no password in the clear to a server that offers no TLS, unless it is this machine', async () => {
    const bare = await startMailServer({
      disabledCommands: ['STARTTLS'],
      authMethods: ['PLAIN'],
      allowInsecureAuth: true,
      onAuth: (auth, _session, done) =>
        auth.password === password ? done(null, { user: auth.username }) : done(new Error('wrong')),
    });
    const login = { user: 'umpire', password: new Secret(password) };
    const at = (host: string) => new Mailer({ host, port: bare.port, isTls: false, login, from: 'umpire@msp.example' });
    expect(await at('127.0.0.1').send(MESSAGE, NEVER)).toMatchObject({ kind: 'taken' });
    expect(bare.seen).toMatchObject([{ user: 'umpire' }]);
    expect(await at(ELSEWHERE).send(MESSAGE, NEVER)).toMatchObject({ kind: 'unreached', reason: 'no-starttls' });
    expect(bare.seen).toHaveLength(1);
    const wrong = { user: 'umpire', password: new Secret('another') };
    const refused = new Mailer({
      host: '127.0.0.1',
      port: bare.port,
      isTls: false,
      login: wrong,
      from: 'umpire@msp.example',
    });
    expect(await refused.send(MESSAGE, NEVER)).toMatchObject({ kind: 'refused', forGood: false });
    await bare.close();
  });
});
