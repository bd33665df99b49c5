import { CONTROLLER_ADDRESS } from '../../lab/plan.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { selfSigned, startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import type { Manual } from './describe-manual.ts';

const NTFY = 'ntfy.msp.example';

export interface Receivers {
  readonly ntfy: WebServer;
  readonly mail: MailServer;
  readonly close: () => Promise<unknown>;
}

/** The pager and the mail server of the examples. In the lab they have a private address and their own CA, which takes settings. */
export const startReceivers = async (manual: Manual): Promise<Receivers> => {
  const tls = selfSigned(NTFY);
  const ntfy = await startWebServer(tls, { host: CONTROLLER_ADDRESS, port: 443 });
  const mail = await startMailServer({}, CONTROLLER_ADDRESS);
  const settings = [
    `UMPIRE_WEBHOOK_ALLOW=${CONTROLLER_ADDRESS}/32`,
    'NODE_EXTRA_CA_CERTS=/etc/ntfy.pem',
    `UMPIRE_SMTP_URL=smtp://${CONTROLLER_ADDRESS}:${mail.port}`,
    'UMPIRE_MAIL_FROM=umpire@msp.example',
  ];
  await manual.publishNames({ [NTFY]: CONTROLLER_ADDRESS });
  await manual.server.writeFile('/etc/ntfy.pem', tls.cert);
  await manual.server.run('cat >>/etc/umpire.env && systemctl restart umpire', { input: `${settings.join('\n')}\n` });
  return { ntfy, mail, close: () => Promise.all([ntfy.close(), mail.close()]) };
};
