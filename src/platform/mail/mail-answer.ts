import type { MailFailure, MailUnreached } from '../../kernel/findings/mail-failures.ts';

/** How much of a server's answer is kept. */
export const REPLY_CHARACTERS = 500;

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
export const OF_THE_LOGIN = 'EAUTH';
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
