import { createTransport } from 'nodemailer';
import { subjectLine } from '../../kernel/mail-text.ts';
import type { SmtpConfig } from '../config/smtp-config.ts';
import type { Secret } from '../crypto/secret.ts';
import { AppToken } from '../oidc/app-token.ts';
import { IssuerUnavailable } from '../oidc/issuer-keys.ts';

/** For one whole message. RFC 5321, 4.5.3.2 allows minutes per command. */
const TIMEOUT_MS = 30_000;
/** How much of a server's answer is kept. */
const REPLY_CHARACTERS = 500;

const EXCHANGE_ONLINE = 'https://outlook.office365.com/.default';

export interface MailMessage {
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  /** The same in every attempt, so that a mailbox can recognise repetitions. */
  readonly id: string;
  readonly attachments?: readonly {
    readonly fileName: string;
    readonly mediaType: string;
    readonly bytes: Uint8Array;
  }[];
}

export type MailAnswer =
  | { readonly kind: 'taken'; readonly reply: string }
  /** `forGood`: the server refused this message permanently (RFC 5321, 4.2.1: 5yz). */
  | { readonly kind: 'refused'; readonly status: number; readonly reply: string; readonly forGood: boolean }
  /** nodemailer's code, such as `ESOCKET`, `ETLS`, `EAUTH`. */
  | { readonly kind: 'unreached'; readonly code: string };

/** What nodemailer adds to its errors. Their messages may quote what was sent, so they are not kept. */
interface SmtpFailure {
  readonly code?: string;
  readonly response?: string;
  readonly responseCode?: number;
  readonly permanent?: boolean;
}

/** Sends messages through the configured mail server, if there is one. */
export class Mailer {
  readonly #smtp: SmtpConfig | null;
  readonly #token: AppToken | null;

  constructor(smtp: SmtpConfig | null) {
    this.#smtp = smtp;
    this.#token = smtp?.oauth ? new AppToken(smtp.oauth, EXCHANGE_ONLINE) : null;
  }

  get isConfigured(): boolean {
    return this.#smtp !== null;
  }

  /** @returns null if no mail server is configured; never rejects */
  async send(message: MailMessage, signal: AbortSignal): Promise<MailAnswer | null> {
    if (this.#smtp === null) return null;
    const { from } = this.#smtp;
    const { to, subject, text, id, attachments = [] } = message;
    try {
      const { response } = await transportTo(this.#smtp, await this.#token?.get()).sendMail({
        from: { name: 'Umpire', address: from },
        to: { name: '', address: to },
        envelope: { from, to: [to] },
        subject: subjectLine(subject),
        text,
        attachments: attachments.map(({ fileName, mediaType, bytes }) => ({
          filename: fileName,
          contentType: mediaType,
          content: Buffer.from(bytes),
        })),
        messageId: `<${id}@${from.split('@')[1] ?? 'umpire'}>`,
        // RFC 3834: prevents automatic replies.
        headers: { 'Auto-Submitted': 'auto-generated' },
        disableFileAccess: true,
        disableUrlAccess: true,
        signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
      });
      return { kind: 'taken', reply: response.slice(0, REPLY_CHARACTERS) };
    } catch (thrown) {
      if (thrown instanceof IssuerUnavailable)
        return { kind: 'unreached', code: `no token for the login, because ${thrown.message}` };
      if ((thrown as SmtpFailure).code === OF_THE_LOGIN) this.#token?.forget();
      return answerOf(thrown as SmtpFailure);
    }
  }
}

/** The server's answer to the message or to the login; neither if there was no conversation. */
const OF_THE_MESSAGE = ['EENVELOPE', 'EMESSAGE'];
const OF_THE_LOGIN = 'EAUTH';
/** A server may answer this at any time, even in place of its greeting (RFC 5321, 4.2.3). */
const NOT_AVAILABLE = 421;

const answerOf = ({ code = 'UNKNOWN', response, responseCode, permanent }: SmtpFailure): MailAnswer => {
  const isOfTheMessage = OF_THE_MESSAGE.includes(code);
  const isRefusal = isOfTheMessage || code === OF_THE_LOGIN || responseCode === NOT_AVAILABLE;
  if (responseCode === undefined || !isRefusal) return { kind: 'unreached', code };
  const reply = (response ?? '').slice(0, REPLY_CHARACTERS);
  // A refused login is a configuration error. Once it is fixed, the same message will be accepted.
  return { kind: 'refused', status: responseCode, reply, forGood: permanent === true && isOfTheMessage };
};

const transportTo = ({ host, port, isTls, login, oauth }: SmtpConfig, token?: Secret) =>
  createTransport({
    host,
    port,
    secure: isTls,
    // A password or token is never sent unencrypted. Without one, TLS is used if the server offers it.
    requireTLS: !isTls && (login !== null || oauth !== undefined) && !isLoopback(host),
    ...(login === null ? {} : { auth: { user: login.user, pass: login.password.reveal() } }),
    ...(oauth && { auth: { type: 'OAuth2' as const, user: oauth.user, accessToken: token?.reveal() } }),
    connectionTimeout: 10_000,
    greetingTimeout: 10_000,
    socketTimeout: 20_000,
    maxResponseSize: 16_384,
    allowInternalNetworkInterfaces: true,
    logger: false,
  });

const isLoopback = (host: string): boolean =>
  host === 'localhost' || host === '::1' || /^127\.\d+\.\d+\.\d+$/.test(host);
