import { CONTROLLER_ADDRESS } from '../../lab/plan.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { selfSigned, startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import type { Manual } from './describe-manual.ts';

const NAMES = ['ntfy.msp.example', 'chat.msp.example'];

/** With everything that a shell, a URL or the file of the settings could misread. */
export const MAIL_PASSWORD = ` it's "$HOME" #1 \\ 100%@ü `;

export interface Receivers {
  /** Also the chat. */
  readonly ntfy: WebServer;
  readonly watcher: WebServer;
  readonly mail: MailServer;
  readonly close: () => Promise<unknown>;
}

/** The receivers of the examples. In the lab they have a private address and their own CA, which the reader gets as our-ca.pem. */
export const startReceivers = async (manual: Manual): Promise<Receivers> => {
  const tls = selfSigned(...NAMES, CONTROLLER_ADDRESS);
  const ntfy = await startWebServer(tls, { host: CONTROLLER_ADDRESS, port: 443 });
  const watcher = await startWebServer(null, { host: CONTROLLER_ADDRESS, port: 0 });
  const mail = await startMailServer(
    {
      ...tls,
      disabledCommands: [],
      onAuth: ({ username, password }, _session, done) =>
        password === MAIL_PASSWORD ? done(null, { user: username }) : done(new Error('Wrong password')),
    },
    CONTROLLER_ADDRESS,
  );
  await manual.publishNames(Object.fromEntries(NAMES.map((name) => [name, CONTROLLER_ADDRESS])));
  await manual.reader.saves('our-ca.pem', tls.cert);
  return { ntfy, watcher, mail, close: () => Promise.all([ntfy.close(), watcher.close(), mail.close()]) };
};
