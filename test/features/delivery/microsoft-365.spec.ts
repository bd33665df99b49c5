import { afterAll, beforeAll, expect, it } from 'vitest';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp, type TestApp } from '../app.ts';
import { deliveriesOf, enqueueIncident } from './receiver.ts';

/* After Microsoft's "Authenticate an IMAP, POP or SMTP connection using OAuth". */
const USER = 'umpire@msp.example';
const SECRET = 'the-secret-of-the-application';
const GRANT = { grant_type: 'client_credentials', client_id: 'app', scope: 'https://outlook.office365.com/.default' };

let issued = 0;
let valid = 1;
let secret = 'expired';
let app: TestApp;
let mail: MailServer;
let entra: WebServer;
let recipient: string;

beforeAll(async () => {
  entra = await startWebServer();
  entra.answer = (response, { body }) => {
    const sent = new URLSearchParams(body);
    if (Object.entries({ ...GRANT, client_secret: secret }).every(([name, value]) => sent.get(name) === value))
      return void response.end(
        JSON.stringify({ token_type: 'Bearer', expires_in: 3599, access_token: `token-${++issued}` }),
      );
    const refusal = { error: 'invalid_client', error_description: `AADSTS7000215: Invalid client secret: ${body}` };
    response.writeHead(401).end(JSON.stringify(refusal));
  };
  mail = await startMailServer({
    disabledCommands: ['STARTTLS'],
    authMethods: ['LOGIN', 'XOAUTH2'],
    allowInsecureAuth: true,
    onAuth: ({ method, username, accessToken }, _session, done) =>
      method === 'XOAUTH2' && username === USER && accessToken === `token-${valid}`
        ? done(null, { user: username })
        : done(new Error('5.7.3 Authentication unsuccessful')),
  });
  const tokenUrl = `http://127.0.0.1:${entra.port}/tenant/oauth2/v2.0/token`;
  const oauth = { tokenUrl, clientId: 'app', clientSecret: new Secret(SECRET), user: USER };
  app = await startApp({
    config: { smtp: { host: '127.0.0.1', port: mail.port, isTls: false, login: null, oauth, from: USER } },
  });
  recipient = (await app.admin.post('/v1/mail-recipients').send({ address: 'noc@msp.example' }).expect(201)).headers[
    'location'
  ]!;
});
afterAll(async () => {
  await app.close();
  await Promise.all([mail.close(), entra.close()]);
});

const PATIENT = { timeout: 50_000 };
const lastAttempt = async () => JSON.stringify((await deliveriesOf(app, recipient))[0]?.log.at(-1) ?? null);
const arrived = (count: number) => expect.poll(() => mail.seen.length, PATIENT).toBe(count);

it('says why Microsoft 365 gives no token, and sends the mail once it does', async () => {
  await enqueueIncident(app);
  await expect.poll(lastAttempt, PATIENT).toContain('invalid_client, AADSTS7000215');
  expect((await lastAttempt()) + app.logged()).not.toContain(SECRET);
  secret = SECRET;
  app.clock.advance(10_000);
  await app.tick('deliver-notices');
  await arrived(1);
});

it('keeps a token until it is refused', async () => {
  await enqueueIncident(app);
  await arrived(2);
  expect(issued).toBe(1);
  valid = 2;
  await enqueueIncident(app);
  await expect.poll(lastAttempt, PATIENT).toContain('5.7.3');
  app.clock.advance(10_000);
  await app.tick('deliver-notices');
  await arrived(3);
});
