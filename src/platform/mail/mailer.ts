import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { createTransport } from 'nodemailer';
import { subjectLine } from '../../kernel/mail-text.ts';
import type { SmtpConfig } from '../config/smtp-config.ts';
import type { Secret } from '../crypto/secret.ts';
import { AppToken } from '../oidc/app-token.ts';
import { IssuerUnavailable } from '../oidc/ask-provider.ts';
import type { MailFailure, MailUnreached } from '../../kernel/findings/mail-failures.ts';

/** How much of a server's answer is kept. */
const REPLY_CHARACTERS = 500;

export type MailAnswer =
  | { readonly kind: 'taken'; readonly reply: string }
  /** `forGood`: the server refused this message permanently (RFC 5321, 4.2.1: 5yz). */
  | { readonly kind: 'refused'; readonly status: number; readonly reply: string; readonly forGood: boolean }
  /** `reply` is empty unless the server has said why. */
  | ({ readonly kind: 'unreached'; readonly reply: string } & MailUnreached);

/** What nodemailer adds to its errors. Their messages may quote what was sent, so they are not kept. */
export interface SmtpError {
  readonly code?: string;
  /** That of the socket or of TLS. */
  readonly originalCode?: string;
  readonly timeoutType?: string;
  readonly command?: string;
  readonly response?: string;
  readonly responseCode?: number;
  readonly permanent?: boolean;
}

/** The server's answer to the message or to the login; neither if there was no conversation. */
const OF_THE_MESSAGE = ['EENVELOPE', 'EMESSAGE'];
const OF_THE_LOGIN = 'EAUTH';
/** A server may answer this at any time, even in place of its greeting (RFC 5321, 4.2.3). */
const NOT_AVAILABLE = 421;

/** By cause. The first match counts. */
const FAILURES: readonly (readonly [RegExp, MailFailure])[] = [
  [/^ECONNREFUSED$/, 'refused'],
  [/^(CONNECT_TIMEOUT|EHOSTUNREACH|ENETUNREACH|EADDRNOTAVAIL)$/, 'unreachable'],
  [/^GREETING_TIMEOUT$/, 'no-greeting'],
  [/^ERR_TLS_CERT_ALTNAME/, 'certificate-name'],
  [/^CERT_(HAS_EXPIRED|NOT_YET_VALID)$/, 'certificate-dates'],
  [/^ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG)$/, 'not-tls'],
  [/^(ERR_SSL_|ERR_TLS_|UPGRADE_TIMEOUT$|ETLS$)/, 'handshake'],
  [/CERT|^UNABLE_TO_VERIFY|^INVALID_(CA|PURPOSE)$/, 'certificate-untrusted'],
  [/TIMEOUT$|^ETIMEDOUT$|^EABORT$/, 'timeout'],
];

const causeOf = ({ code, originalCode, timeoutType }: SmtpError): string =>
  timeoutType ?? originalCode ?? code ?? 'UNKNOWN';

const reasonOf = (error: SmtpError): MailFailure => {
  const { code, command, response } = error;
  if (code === 'EDNS') return 'name';
  if (response !== undefined) return command === 'STARTTLS' ? 'no-starttls' : 'turned-away';
  return FAILURES.find(([pattern]) => pattern.test(causeOf(error)))?.[1] ?? 'broken';
};

export const answerOf = (error: SmtpError, server: string): MailAnswer => {
  const { code = '', response = '', responseCode, permanent } = error;
  const reply = response.slice(0, REPLY_CHARACTERS);
  const isOfTheMessage = OF_THE_MESSAGE.includes(code);
  const isRefusal = isOfTheMessage || code === OF_THE_LOGIN || responseCode === NOT_AVAILABLE;
  if (responseCode === undefined || !isRefusal)
    return { kind: 'unreached', reason: reasonOf(error), server, cause: causeOf(error), reply };
  // A refused login is a configuration error. Once it is fixed, the same message will be accepted.
  return { kind: 'refused', status: responseCode, reply, forGood: permanent === true && isOfTheMessage };
};

/** For one whole message. RFC 5321, 4.5.3.2 allows minutes per command. */
const TIMEOUT_MS = 30_000;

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

/** Sends messages through the configured mail server, if there is one. */
export class Mailer {
  readonly #smtp: SmtpConfig | null;
  readonly #token: AppToken | null;
  readonly #publicUrl: string | null;

  constructor(smtp: SmtpConfig | null, publicUrl: string | null = null) {
    this.#publicUrl = publicUrl;
    this.#smtp = smtp;
    this.#token = smtp?.oauth ? new AppToken(smtp.oauth, EXCHANGE_ONLINE) : null;
  }

  get isConfigured(): boolean {
    return this.#smtp !== null;
  }

  /** @returns null if no mail server is configured; never rejects */
  async send(message: MailMessage, signal: AbortSignal): Promise<MailAnswer | null> {
    if (this.#smtp === null) return null;
    const { from, host, port } = this.#smtp;
    const server = `${host.includes(':') ? `[${host}]` : host}:${port}`;
    const name = greetingName(hostname(), this.#publicUrl, from);
    const { to, subject, text, id, attachments = [] } = message;
    try {
      const { response } = await transportTo(this.#smtp, name, await this.#token?.get()).sendMail({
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
        messageId: `<${id}@${domainOf(from)}>`,
        // RFC 3834: prevents automatic replies.
        headers: { 'Auto-Submitted': 'auto-generated' },
        disableFileAccess: true,
        disableUrlAccess: true,
        signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
      });
      return { kind: 'taken', reply: response.slice(0, REPLY_CHARACTERS) };
    } catch (thrown) {
      if (thrown instanceof IssuerUnavailable)
        return { kind: 'unreached', reason: 'token', server, cause: thrown.message, reply: '' };
      if ((thrown as SmtpError).code === OF_THE_LOGIN) this.#token?.forget();
      return answerOf(thrown as SmtpError, server);
    }
  }
}

/**
 * A server may refuse or delay a client that does not greet with a whole name (RFC 5321, 4.1.4).
 * A container, and Debian by default, has only a short one.
 */
export const greetingName = (machine: string, publicUrl: string | null, sender: string): string => {
  const names = [machine, URL.parse(publicUrl ?? '')?.hostname ?? ''];
  return names.find((name) => name.includes('.') && !isIP(name)) ?? domainOf(sender);
};

const domainOf = (address: string): string => address.slice(address.indexOf('@') + 1);

const isLoopback = (host: string): boolean =>
  host === 'localhost' || host === '::1' || /^127\.\d+\.\d+\.\d+$/.test(host);

/**
 * What stays on this machine needs no protection, and Debian's Postfix offers STARTTLS with a self-signed certificate.
 * nodemailer would ask the name server for `localhost`, which could then lead elsewhere.
 */
const onThisMachine = (host: string) => ({
  host: host === 'localhost' ? '127.0.0.1' : host,
  tls: { rejectUnauthorized: false },
});

const transportTo = ({ host, port, isTls, login, oauth }: SmtpConfig, name: string, token?: Secret) =>
  createTransport({
    name,
    port,
    secure: isTls,
    // A password or token never leaves this machine unencrypted. Without one, TLS is used if the server offers it.
    ...(!isTls && isLoopback(host)
      ? onThisMachine(host)
      : { host, requireTLS: !isTls && (login !== null || oauth !== undefined) }),
    ...(login === null ? {} : { auth: { user: login.user, pass: login.password.reveal() } }),
    ...(oauth && { auth: { type: 'OAuth2' as const, user: oauth.user, accessToken: token?.reveal() } }),
    connectionTimeout: 10_000,
    greetingTimeout: 10_000,
    socketTimeout: 20_000,
    maxResponseSize: 16_384,
    allowInternalNetworkInterfaces: true,
    logger: false,
  });
